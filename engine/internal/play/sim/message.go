package sim

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
)

// This file numbers messages and reports them as events. The caller decides what becomes of each.

// CoordinatorActor is the coordinator as one end of a message.
var CoordinatorActor = event.Actor{Role: event.CoordinatorRole}

// Actor returns the broker as one end of a message.
func (n *Node) Actor() event.Actor { return event.Actor{Role: event.BrokerRole, Name: n.Name} }

// ArrivalFate returns the fate of a request that reaches the node now.
func (n *Node) ArrivalFate() event.Fate {
	if n.Up() {
		return event.Delivered
	}
	return event.Unreachable
}

// Sent is a request that has been reported, and can be answered.
type Sent struct {
	event.Message
	cluster   *Cluster
	partition *meta.Partition // nil unless the request is about exactly one
}

// Request reports a request. If it is delivered, the caller then passes it to its addressee.
func (c *Cluster) Request(from, to event.Actor, p *meta.Partition, fate event.Fate, body any) Sent {
	return c.reportMessage(p, event.Message{From: from, To: to, Fate: fate, Body: body})
}

// Messages returns the number of messages that have been reported.
func (c *Cluster) Messages() int { return c.messages }

func (c *Cluster) reportMessage(p *meta.Partition, m event.Message) Sent {
	c.messages++
	m.ID = c.messages
	c.Emit(p, m)
	return Sent{Message: m, cluster: c, partition: p}
}

// Respond reports the response.
func (s Sent) Respond(fate event.Fate, body any) {
	response := event.Message{Request: s.ID, From: s.To, To: s.From, Fate: fate, Body: body}
	s.cluster.reportMessage(s.partition, response)
}

// Park reports that the addressee keeps the request waiting.
func (s Sent) Park() { s.cluster.Emit(s.partition, event.Parked{Request: s.Message}) }

// ArriveLate reports that a request whose fate was event.Delayed has left the network.
func (s Sent) ArriveLate(fate event.Fate) Sent {
	late := event.Message{Held: s.ID, From: s.From, To: s.To, Fate: fate, Body: s.Body}
	return s.cluster.reportMessage(s.partition, late)
}
