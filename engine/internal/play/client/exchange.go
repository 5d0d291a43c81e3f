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
	// Send carries a request to the coordinator. It calls Deliver if the request gets there, and then
	// End. Either may happen before Send returns, or later.
	Send(x *Exchange)

	// PartitionsGivenUp is called when a member has forgotten its positions in some partitions.
	PartitionsGivenUp(partitions []*meta.Partition)
}

// Kafka's names for the requests to the coordinator.
const (
	JoinGroupAPI    = "JoinGroup"
	SyncGroupAPI    = "SyncGroup"
	HeartbeatAPI    = "Heartbeat"
	LeaveGroupAPI   = "LeaveGroup"
	OffsetFetchAPI  = "OffsetFetch"
	OffsetCommitAPI = "OffsetCommit"

	ConsumerHeartbeatAPI = "ConsumerGroupHeartbeat"
)

// Delivery says what happens to one request, and to its response. The zero value delivers both.
type Delivery struct {
	Request, Response event.Fate

	// Unless Refusal is None, the coordinator does not carry out the request, and this is the error.
	// For a Request that is not delivered, it must be NetworkException.
	Refusal kerr.Code

	HasFault bool // a request with a fault is reported, even if it is routine
}

// Exchange is one request to the coordinator, and its response.
type Exchange struct {
	API      string
	consumer *Consumer

	// serve runs at the coordinator, which may be nil if there is a Refusal. It calls reportRequest
	// and then respond, or else only respondQuietly.
	serve func(at *sim.Coordinator)

	// done runs at the consumer. It may be nil.
	done func(outcome kerr.Code)

	delivery   Delivery
	onResponse func(outcome kerr.Code)
	sent       sim.Sent
	isRoutine  bool // it has been answered without events
	hasEnded   bool
}

func (c *Consumer) newExchange(api string) *Exchange { return &Exchange{API: api, consumer: c} }

// Deliver passes the request to a coordinator. When that responds, onResponse is called with the
// outcome that the consumer will see.
func (x *Exchange) Deliver(at *sim.Coordinator, d Delivery, onResponse func(outcome kerr.Code)) {
	x.delivery = d
	x.onResponse = onResponse
	x.serve(at)
}

// End passes the outcome to the consumer. A later response of the coordinator is not reported.
func (x *Exchange) End(outcome kerr.Code) {
	x.hasEnded = true
	if outcome == NetworkException {
		x.isRoutine = false
	}
	if x.done != nil {
		x.done(outcome)
	}
}

func (x *Exchange) reportRequest(body any) {
	c := x.consumer
	x.sent = c.cluster.Request(c.Actor(), sim.CoordinatorActor, nil, x.delivery.Request, body)
}

// carryOut runs a request at the coordinator, unless it is refused. It calls answer with the error
// code once the coordinator's records are replicated, or have failed to be.
func (x *Exchange) carryOut(at *sim.Coordinator, request func() error, answer func(kerr.Code)) {
	if x.delivery.Refusal != kerr.None {
		answer(x.delivery.Refusal)
		return
	}
	code := kerr.CodeOf(request())
	// Kafka reports a rebalance to a heartbeat as a result, which waits, and not as an exception.
	isResult := code == kerr.None || x.API == HeartbeatAPI && code == kerr.RebalanceInProgress
	if !isResult {
		answer(code)
		return
	}
	at.Groups().AwaitReplicas(func(err error) {
		if err != nil {
			code = kerr.CodeOf(err)
		}
		answer(code)
	})
}

// respond reports a response that has an error code, and sends it on its way.
func (x *Exchange) respond(body any, code kerr.Code) {
	c := x.consumer
	if x.delivery.Request == event.Delivered && !x.hasEnded {
		fate := x.delivery.Response
		if fate == event.Delivered && c.IsMember && c.Member.Ended() {
			fate = event.Unreachable
		}
		x.sent.Respond(fate, body)
		if fate != event.Delivered {
			code = NetworkException
		}
	}
	x.onResponse(code)
}

func (x *Exchange) respondQuietly(code kerr.Code) {
	x.isRoutine = true
	x.onResponse(code)
}
