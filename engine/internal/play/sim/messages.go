package sim

import (
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/trace"
)

// Role is a kind of Actor.
type Role string

// The roles.
const (
	ProducerRole    Role = "producer"
	ConsumerRole    Role = "consumer"
	BrokerRole      Role = "broker"
	CoordinatorRole Role = "coordinator"
)

// Actor is one end of a Message. The coordinator has no name.
type Actor struct {
	Role Role
	Name string
}

func (n *Node) actor() Actor { return Actor{BrokerRole, n.Name} }

// Fate is what the network does with a Message.
type Fate int

// The fates.
const (
	Delivered   Fate = iota
	Dropped          // on purpose: see Faults
	Unreachable      // the addressee is down, or has given up waiting for it
	Delayed          // it stays in the network until Cluster.Deliver
)

// Message is the event of a request or a response crossing the network. It comes before the events
// that it causes at the addressee, and is Extra unless it has a TxnHeader.
type Message struct {
	ID       int      // from 1
	Request  *Message // that a response answers; nil for a request
	Held     *Message // of a request that Deliver brings: the same request when it was Delayed
	From, To Actor
	Fate     Fate

	// Body is the same for a request and its response, and holds the outcome once that is sent:
	// *Request, *Fetch, *Fetched, *InitProducerID, or a pointer to one in groupmessages.go or
	// txnevents.go.
	Body any
}

// Type implements trace.Event.
func (m *Message) Type() string {
	if h := m.Txn(); h != nil {
		return h.name
	}
	return "message"
}

// Fields implements trace.Event.
func (m *Message) Fields() []trace.Field {
	if m.Txn() != nil {
		return m.txnFields()
	}
	return Fields("id", int64(m.ID))
}

// request sends a request. p is its partition, if it has exactly one.
func (c *Cluster) request(from, to Actor, p *meta.Partition, fate Fate, body any) *Message {
	return c.carry(p, &Message{From: from, To: to, Fate: fate, Body: body})
}

func (c *Cluster) carry(p *meta.Partition, m *Message) *Message {
	c.messages++
	if m.ID = c.messages; m.Txn() != nil {
		c.emit(nil, p, m)
	} else {
		c.emitExtra(nil, p, m)
	}
	return m
}

// respond sends the response to a request.
func (c *Cluster) respond(to *Message, p *meta.Partition, fate Fate) {
	c.carry(p, &Message{Request: to, From: to.To, To: to.From, Fate: fate, Body: to.Body})
}

// delayed is a request that stays in the network.
type delayed struct {
	*Message
	handle func(late *Message) error
}

// delay sends a request that arrives only with Deliver, if its addressee is up then.
func (c *Cluster) delay(from, to Actor, body any, handle func(*Message) error) *Message {
	m := c.request(from, to, nil, Delayed, body)
	c.delayed = append(c.delayed, delayed{m, handle})
	return m
}

// Delayed returns the number of requests that are in the network.
func (c *Cluster) Delayed() int { return len(c.delayed) }

// Deliver lets the oldest of them arrive, and returns it.
//
// Errors: only failures of the simulation.
func (c *Cluster) Deliver() (*Message, error) {
	d := c.delayed[0]
	c.delayed[0], c.delayed = delayed{}, c.delayed[1:]
	late := &Message{Held: d.Message, From: d.From, To: d.To, Body: d.Body}
	if r, ok := d.Body.(*Request); ok {
		r.Delayed, late.Fate = false, fateAt(r.Node, false)
	}
	if c.carry(nil, late); late.Fate != Delivered {
		return late, nil
	}
	return late, d.handle(late)
}

// fateAt returns the fate of a client's request to a node.
func fateAt(n *Node, drop bool) Fate {
	switch {
	case drop:
		return Dropped
	case !n.Up():
		return Unreachable
	}
	return Delivered
}

// deadline is when a producer stops waiting for a response. It does not hold the request, whose
// frame may be large.
type deadline struct {
	messageID int
	atMs      int64
	met       bool
}

// timeOut advances the clock to each deadline up to untilMs that has not been met. That concerns no
// broker, so it is no reason for Wait to stop.
func (c *Cluster) timeOut(untilMs int64) {
	for ; len(c.deadlines) > 0 && c.deadlines[0].atMs <= untilMs; c.deadlines = c.deadlines[1:] {
		if d := c.deadlines[0]; !d.met {
			c.nowMs = d.atMs
			c.emitExtra(nil, nil, TimedOut{d.messageID})
		}
	}
}
