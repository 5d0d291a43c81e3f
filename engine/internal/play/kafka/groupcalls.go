package kafka

import (
	"cmp"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/kerr"
)

// This file has a consumer's requests about its group, and what it does about their outcomes.

// findCoordinatorCall is a FindCoordinator request and, once it is answered, its response.
type findCoordinatorCall struct {
	call
	coordinator *Broker // nil after an error
	err         kerr.Code
	hasEnded    bool // at the client
}

func newFindCoordinatorCall(group string) *findCoordinatorCall {
	c := &findCoordinatorCall{}
	c.call = call{api: "FindCoordinator", group: group, handler: c.handle}
	return c
}

// handle names the leader of the offsets log, by metadata that may be out of date.
//
// Source: KafkaApis.getCoordinator, 4.1.0.
func (c *findCoordinatorCall) handle(at *Broker) error {
	if c.hasEnded {
		return nil
	}
	c.err = c.injectedError("")
	log := at.cluster.OffsetsLog()
	if c.err == kerr.None && log != nil {
		c.coordinator = at.knownLeader(log).broker
	}
	if c.coordinator == nil {
		c.err = cmp.Or(c.err, kerr.CoordinatorNotAvailable)
	}
	c.reply(nil)
	return nil
}

// groupCall carries a client.Exchange, which reports its messages itself.
type groupCall struct {
	call
	loop     *Loop
	exchange *client.Exchange

	code       kerr.Code // in the response
	isAnswered bool      // the response has reached the client
}

func newGroupCall(l *Loop, x *client.Exchange) *groupCall {
	c := &groupCall{loop: l, exchange: x}
	c.call = call{api: x.API, group: l.Group, topics: []string{l.Topic}, handler: c.handle}
	return c
}

func (c *groupCall) handle(at *Broker) error {
	coordinator := at.Coordinator()
	delivery := c.loop.deliveryUnder(c.faults)
	if coordinator == nil {
		delivery.Refusal = cmp.Or(delivery.Refusal, kerr.NotCoordinator)
	}
	c.exchange.Deliver(coordinator, delivery, func(code kerr.Code) {
		c.code = code
		c.reply(nil)
	})
	if coordinator == nil {
		return nil
	}
	return coordinator.Err()
}

// outcome returns what the consumer sees of a call that has ended.
func (c *groupCall) outcome() kerr.Code {
	if !c.isAnswered {
		return client.NetworkException
	}
	return c.code
}

// deliveryUnder returns what some fault rules do to a request to the coordinator, besides delays.
func (l *Loop) deliveryUnder(hits fault.Hits) client.Delivery {
	d := client.Delivery{Refusal: hits.Code(l.Topic), HasFault: len(hits) > 0}
	switch {
	case hits.Has(fault.DropRequest):
		d.Request = event.Dropped
		d.Refusal = client.NetworkException
	case hits.Has(fault.DropResponse):
		d.Response = event.Dropped
	}
	return d
}

// isRetriable reports whether the consumer repeats a request that it has sent by itself.
func (l *Loop) isRetriable(outcome kerr.Code) bool {
	return fault.Retriable(outcome) || l.membership.isStale(outcome)
}

// backOffAfter holds up the consumer's next requests to the coordinator, if an outcome needs that.
func (l *Loop) backOffAfter(outcome kerr.Code, hadFault bool) {
	readyMs := l.cluster.NowMs()
	// A member fixes an error about its membership by joining again at once. Any other error would
	// repeat itself, so the consumer backs off.
	if outcome != kerr.None && (hadFault || !l.IsMember || l.isRetriable(outcome)) {
		readyMs += consumerBackoffMs
	}
	l.coordinatorReadyMs = max(l.coordinatorReadyMs, readyMs)
}
