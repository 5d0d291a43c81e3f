package client

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// NetworkException is the outcome of a request whose response does not arrive. No broker of the
// engine answers with it.
const NetworkException kerr.Code = 13

// Mode is what a Consumer needs from the code that drives it.
type Mode interface {
	// PlanExchange decides what happens to the consumer's next request to the coordinator. api is
	// Kafka's name for the request. SendCommit does not call it, and takes the plan as an argument.
	PlanExchange(api string) Exchange

	// ExchangeEnded is called with the outcome that the consumer sees. For a JoinGroup or a SyncGroup
	// that may be much later, and Member.Receive returns the response then. A routine heartbeat
	// causes no call.
	ExchangeEnded(x Exchange, outcome kerr.Code)

	// PartitionsGivenUp is called when a member has forgotten its positions in some partitions.
	PartitionsGivenUp(partitions []*meta.Partition)
}

// Exchange says what happens to one request to the coordinator, and to its response. If only API is
// set, both are delivered at once.
type Exchange struct {
	API               string
	Request, Response event.Fate

	// Unless Refusal is None, the coordinator does not carry out the request, and this is the error.
	// For a Request that is not delivered, it must be NetworkException.
	Refusal kerr.Code

	DelayMs  int64 // only passed on to Mode.ExchangeEnded
	HasFault bool  // a heartbeat with a fault is reported, even if its outcome is routine
}

// reportRequest reports the request of an exchange.
func (c *Consumer) reportRequest(x Exchange, body any) sim.Sent {
	return c.cluster.Request(c.Actor(), sim.CoordinatorActor, nil, x.Request, body)
}

// endExchange reports a response that has an error code, by calling respond. It returns the outcome
// that the consumer sees, which is another one if the response does not arrive.
func (c *Consumer) endExchange(x Exchange, respond func(event.Fate, any), body any,
	code kerr.Code) kerr.Code {
	if x.Request == event.Delivered {
		fate := x.Response
		if fate == event.Delivered && c.IsMember && c.Member.Ended() {
			fate = event.Unreachable
		}
		respond(fate, body)
		if fate != event.Delivered {
			code = NetworkException
		}
	}
	c.mode.ExchangeEnded(x, code)
	return code
}
