package kafka

import (
	"cmp"

	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/kerr"
)

// This file has a consumer's requests about a group that lives on the brokers.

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
