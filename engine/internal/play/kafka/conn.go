package kafka

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// synTimeoutMs is when TCP first repeats an attempt to connect. It doubles each time.
const synTimeoutMs = 1000

// Conn is a client's connection to one run of a broker, in Kafka mode. The broker reads a request
// only when it has answered the one before.
//
// Source: SocketServer's Processor, 4.1.0.
//
// Differs from Kafka: it is ready after one round trip, without ApiVersions, and never idles out.
// When the client hangs up, the broker reads none of the requests that still queue.
type Conn struct {
	cluster *Cluster
	node    *Broker
	client  event.Actor

	notify func(event.Break) // nil once the client's end is closed

	// The broker's end.
	stream *sim.Stream // nil until it has accepted
	closed bool
	busy   bool
	queue  []*Call
}

// Dial connects a client to a broker. notify gets Unbroken or ConnectRefused, or nothing while the
// machine has no power. Later it gets Reset, if the broker's end closes first.
func (c *Cluster) Dial(client event.Actor, n *Broker, notify func(event.Break)) *Conn {
	conn := &Conn{cluster: c, node: n, client: client, notify: notify}
	c.transmit(func() error { return conn.accept(synTimeoutMs) })
	return conn
}

func (c *Conn) accept(retryMs int64) error {
	switch n := c.node; {
	case c.notify == nil:
	case !n.Powered():
		c.cluster.After(retryMs, func() error { return c.accept(2 * retryMs) })
	case !n.Serving():
		c.tell(event.ConnectRefused)
	default:
		c.stream = n.NewStream()
		n.connections = append(n.connections, c)
		c.tell(event.Unbroken)
	}
	return nil
}

func (c *Conn) tell(state event.Break) {
	c.cluster.transmit(func() error {
		if c.notify != nil {
			c.notify(state)
		}
		return nil
	})
}

// Close closes the client's end. What it has sent still crosses the network.
func (c *Conn) Close() {
	c.notify = nil
	c.cluster.transmit(func() error {
		c.reset()
		return nil
	})
}

// reset closes the broker's end.
func (c *Conn) reset() {
	if c.closed {
		return
	}
	for _, call := range c.queue {
		call.lose(event.Unreachable)
	}
	if c.closed, c.queue = true, nil; c.notify != nil {
		c.tell(event.Reset)
	}
}

// Call is a request on a Conn.
type Call struct {
	API    string   // Kafka's name, for fault rules
	Topics []string // likewise
	OneWay bool     // it has no response

	// Handle is the broker reading the request. It calls Reply, at once or later.
	Handle func(n *Broker) error

	// The call is reported as two Messages, unless Body is nil. With IsNews, both wait until the
	// response arrives, and are left out if it returns false then.
	Body      any
	Partition *meta.Partition // if it has exactly one
	IsNews    func() bool

	conn     *Conn
	answered func()
	sent     sim.Sent
	faults   fault.Hits
	hangsUp  bool         // the broker closes the connection after it
	produce  *sim.Request // or nil
}

// Send sends a request on a connection that is ready. answered is called if its response arrives.
func (c *Conn) Send(call *Call, answered func()) {
	if call.conn, call.answered = c, answered; call.produce != nil {
		c.stream.Write(call.produce)
	}
	c.cluster.transmit(func() error {
		if c.closed || !call.Alive() {
			call.lose(event.Unreachable)
			return nil
		}
		c.queue = append(c.queue, call)
		return c.read()
	})
}

// read has the broker handle the requests that queue, up to one that must wait.
func (c *Conn) read() (err error) {
	for err == nil && !c.busy && len(c.queue) > 0 && c.queue[0].Alive() {
		call, n := c.queue[0], c.node
		c.busy, c.queue[0], c.queue = true, nil, c.queue[1:]
		call.faults = append(call.faults,
			c.cluster.intercept(c.client, n.Actor(), call.API, "", call.Topics...)...)
		if call.faults.Has(fault.DropRequest) {
			call.lose(event.Dropped)
			call.afterDelay(c.reset)
			break
		}
		if call.IsNews == nil || call.faults.Has(fault.DropResponse) {
			call.report(event.Delivered)
		}
		err = errors.Join(call.Handle(n), n.Poll())
	}
	return err
}

// Alive reports whether the process to which the call was sent still runs.
func (c *Call) Alive() bool { return c.conn.stream.Alive() }

// Injected returns the error that a fault rule wants for a topic, or kerr.None. Handle answers that
// error, and does nothing for the topic.
func (c *Call) Injected(topic string) kerr.Code { return c.faults.Code(topic) }

// Reply sends the response, if the process lives, and lets the broker read the next request.
func (c *Call) Reply(body any) {
	c.afterDelay(func() {
		conn, dropped := c.conn, c.faults.Has(fault.DropResponse)
		switch {
		case c.OneWay:
		case dropped:
			c.respond(event.Dropped, body)
		default:
			conn.cluster.transmit(func() error {
				if conn.notify == nil {
					c.respond(event.Unreachable, body)
				} else {
					c.respond(event.Delivered, body)
					c.answered()
				}
				return nil
			})
		}
		if conn.busy = false; dropped || c.hangsUp {
			conn.reset()
		} else if len(conn.queue) > 0 {
			conn.cluster.After(0, conn.read) // not now, as this may be inside Broker.Poll
		}
	})
}

// afterDelay has the process act, at once unless a fault rule delays the call.
func (c *Call) afterDelay(act func()) {
	if ms := c.faults.DelayMs(); ms > 0 {
		c.conn.cluster.After(ms, func() error {
			if c.Alive() {
				act()
			}
			return nil
		})
	} else if c.Alive() {
		act()
	}
}

// report emits the request's Message.
func (c *Call) report(fate event.Fate) {
	if conn := c.conn; c.Body != nil {
		c.sent = conn.cluster.Request(conn.client, conn.node.Actor(), c.Partition, fate, c.Body)
	}
	if c.produce != nil {
		c.produce.Sent = c.sent
	}
}

// lose reports a request that no broker handles.
func (c *Call) lose(fate event.Fate) {
	if c.IsNews == nil || fate == event.Dropped {
		c.report(fate)
	}
	if c.produce != nil {
		c.produce.ReportHandled()
	}
}

// respond emits the response's Message.
func (c *Call) respond(fate event.Fate, body any) {
	if fate == event.Delivered && c.IsNews != nil && c.IsNews() {
		c.report(fate)
	}
	if produce, ok := body.(event.Produce); ok {
		produce.Responded = fate == event.Delivered
		body = produce
	}
	if c.sent.ID != 0 {
		c.sent.Respond(fate, body)
	}
}
