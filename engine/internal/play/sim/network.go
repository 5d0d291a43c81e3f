package sim

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// CoordinatorActor is the coordinator as one end of a message.
var CoordinatorActor = event.Actor{Role: event.CoordinatorRole}

func (n *Node) actor() event.Actor { return event.Actor{Role: event.BrokerRole, Name: n.Name} }

// Sent is a request that can be answered.
type Sent struct {
	event.Message
	cluster   *Cluster
	partition *meta.Partition // if it has exactly one
}

// Request sends a request. The caller has the addressee handle it, if it is delivered.
func (c *Cluster) Request(from, to event.Actor, p *meta.Partition, fate event.Fate, body any) Sent {
	return c.carry(p, event.Message{From: from, To: to, Fate: fate, Body: body})
}

func (c *Cluster) carry(p *meta.Partition, m event.Message) Sent {
	c.messages++
	m.ID = c.messages
	c.Emit(p, m)
	return Sent{m, c, p}
}

// Respond sends the response.
func (s Sent) Respond(fate event.Fate, body any) {
	s.cluster.carry(s.partition,
		event.Message{Request: s.ID, From: s.To, To: s.From, Fate: fate, Body: body})
}

// park reports that the request has to wait.
func (s Sent) park() { s.cluster.Emit(s.partition, event.Parked{Request: s.Message}) }

// delayed is a request that stays in the network.
type delayed struct {
	event.Message
	to     *Node // nil for the coordinator
	handle func(late Sent) (Delivery, error)
}

// Delivery is the outcome of a request that has arrived late.
type Delivery struct {
	Request *Request  // nil for a request to the coordinator
	Err     kerr.Code // of the coordinator
}

// Delay sends a request to the coordinator that arrives only with Deliver. handle answers it then.
func (c *Cluster) Delay(from event.Actor, body any, handle func(late Sent) (Delivery, error)) {
	held := c.Request(from, CoordinatorActor, nil, event.Delayed, body)
	c.delayed = append(c.delayed, delayed{held.Message, nil, handle})
}

// Delayed returns the number of requests that are in the network.
func (c *Cluster) Delayed() int { return len(c.delayed) }

// Deliver lets the oldest of them arrive.
//
// Errors: only failures of the simulation.
func (c *Cluster) Deliver() (Delivery, error) {
	d := c.delayed[0]
	c.delayed[0], c.delayed = delayed{}, c.delayed[1:]
	late := event.Message{Held: d.ID, From: d.From, To: d.To, Body: d.Body}
	if d.to != nil {
		late.Fate = fateAt(d.to, false)
	}
	return d.handle(c.carry(nil, late))
}

// fateAt returns the fate of a client's request to a node.
func fateAt(n *Node, drop bool) event.Fate {
	switch {
	case drop:
		return event.Dropped
	case !n.Up():
		return event.Unreachable
	}
	return event.Delivered
}
