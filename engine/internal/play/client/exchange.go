package client

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/kerr"
)

// exchange is a consumer's request to the coordinator, with the fault rules that act on it.
//
// Differs from Kafka: a delay holds up the consumer's later requests, and an application that waits
// for the response. But the outcome is known, and reported, at once.
type exchange struct {
	from    *Consumer
	hits    fault.Hits
	refusal kerr.Code // unless it is None, the request must not be carried out
}

func (c *Consumer) newExchange(api string) exchange {
	hits := c.cluster.Intercept(c.actor(), sim.CoordinatorActor, api, c.Group, c.Topic)
	if hits.Has(fault.DropRequest) {
		return exchange{c, hits, networkException}
	}
	return exchange{c, hits, hits.Code(c.Topic)}
}

func (x exchange) request(body any) sim.Sent {
	fate := event.Delivered
	if x.hits.Has(fault.DropRequest) {
		fate = event.Dropped
	}
	return x.from.cluster.Request(x.from.actor(), sim.CoordinatorActor, nil, fate, body)
}

// respond sends a response that has this error, and returns the outcome that the consumer sees.
func (x exchange) respond(send func(event.Fate, any), body any, err kerr.Code) kerr.Code {
	c := x.from
	switch {
	case x.hits.Has(fault.DropRequest):
	case x.hits.Has(fault.DropResponse):
		send(event.Dropped, body)
		err = networkException
	case c.IsMember && c.Member.Ended(), x.hits.DelayMs() > c.Settings.RequestTimeoutMs:
		send(event.Unreachable, body)
		err = networkException
	default:
		send(event.Delivered, body)
	}
	if l := c.Loop; l != nil {
		pauseMs := min(x.hits.DelayMs(), c.Settings.RequestTimeoutMs)
		if err != kerr.None && (len(x.hits) > 0 || !c.IsMember) { // no join will put it right
			pauseMs += consumerBackoffMs
		}
		l.coordinatorMs = max(l.coordinatorMs, c.cluster.NowMs()+pauseMs)
	}
	return err
}
