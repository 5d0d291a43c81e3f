package kafka

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/sim"
)

// synTimeoutMs is when TCP first repeats an attempt to connect. It doubles each time.
const synTimeoutMs = 1000

// connection connects a client to one run of a broker. The broker reads a request only when it has
// answered the one before.
//
// Source: SocketServer's Processor, 4.1.0.
//
// Differs from Kafka: it is ready after one round trip, without ApiVersions, and is never closed
// for being idle. When the client closes it, the broker reads none of the queued requests.
type connection struct {
	cluster *Cluster
	broker  *Broker
	client  event.Actor

	// The client's end.
	onChange func(event.Break) // see dial; nil once this end is closed

	// The broker's end.
	stream  *sim.Stream // nil until the broker has accepted the connection
	isReset bool        // this end is closed
	isBusy  bool        // the broker has read a request, and has not answered it
	queue   []*call     // the requests that have arrived, and have not been read
}

// dial connects a client to a broker. onChange is called with Unbroken or ConnectRefused, but not
// while the machine has no power. Later it is called with Reset, if the broker's end closes first.
func (c *Cluster) dial(from event.Actor, to *Broker, onChange func(event.Break)) *connection {
	conn := &connection{cluster: c, broker: to, client: from, onChange: onChange}
	c.transmit(func() error { return conn.accept(synTimeoutMs) })
	return conn
}

func (c *connection) isClosedByClient() bool { return c.onChange == nil }

// accept is called when an attempt to connect arrives at the broker's machine.
func (c *connection) accept(retryMs int64) error {
	if c.isClosedByClient() {
		return nil
	}
	switch {
	case !c.broker.Powered():
		c.cluster.After(retryMs, func() error { return c.accept(2 * retryMs) })
	case !c.broker.Serving():
		c.notifyClient(event.ConnectRefused)
	default:
		c.stream = c.broker.NewStream()
		c.broker.connections = append(c.broker.connections, c)
		c.notifyClient(event.Unbroken)
	}
	return nil
}

// notifyClient sends the connection's new state across the network.
func (c *connection) notifyClient(state event.Break) {
	c.cluster.transmit(func() error {
		if !c.isClosedByClient() {
			c.onChange(state)
		}
		return nil
	})
}

// close closes the client's end. What the client has sent still crosses the network.
func (c *connection) close() {
	c.onChange = nil
	c.cluster.transmit(func() error {
		c.reset()
		return nil
	})
}

// reset closes the broker's end.
func (c *connection) reset() {
	if c.isReset {
		return
	}
	for _, req := range c.queue {
		req.reportLost(event.Unreachable)
	}
	c.isReset = true
	c.queue = nil
	if !c.isClosedByClient() {
		c.notifyClient(event.Reset)
	}
}

// send sends a request on a connection that is ready. onResponse is called if its response arrives.
func (c *connection) send(req *call, onResponse func()) {
	req.conn = c
	req.onResponse = onResponse
	if req.produce != nil {
		c.stream.Write(req.produce)
	}
	c.cluster.transmit(func() error {
		if c.isReset || !c.stream.Alive() {
			req.reportLost(event.Unreachable)
			return nil
		}
		c.queue = append(c.queue, req)
		return c.readRequests()
	})
}

// readRequests passes the queued requests to the broker, until one is not answered at once.
func (c *connection) readRequests() error {
	for !c.isBusy && len(c.queue) > 0 && c.stream.Alive() {
		req := c.queue[0]
		c.queue[0] = nil // the queue's array must not keep the request in memory
		c.queue = c.queue[1:]
		c.isBusy = true
		if err := c.handle(req); err != nil {
			return err
		}
	}
	return nil
}

// handle applies the fault rules to a request, and runs its handler unless they drop it.
func (c *connection) handle(req *call) error {
	hits := c.cluster.intercept(c.client, c.broker.Actor(), req.api, req.group, req.topics...)
	req.faults = append(req.faults, hits...)
	if req.faults.Has(fault.DropRequest) {
		req.reportLost(event.Dropped)
		req.afterDelay(c.reset)
		return nil
	}
	if req.isNews == nil || req.faults.Has(fault.DropResponse) {
		req.reportRequest(event.Delivered)
	}
	err := req.handler(c.broker)
	return errors.Join(err, c.broker.Poll())
}

// respond sends the response to the request that the broker has read, and goes on to the next.
func (c *connection) respond(req *call, body any) {
	isDropped := req.faults.Has(fault.DropResponse)
	switch {
	case req.isOneWay: // there is nothing to send
	case isDropped:
		req.reportResponse(event.Dropped, body)
	default:
		c.cluster.transmit(func() error {
			c.receiveResponse(req, body)
			return nil
		})
	}
	c.isBusy = false
	if isDropped || req.closesConnection {
		c.reset()
	} else if len(c.queue) > 0 {
		c.cluster.After(0, c.readRequests) // not directly, because this may run inside Broker.Poll
	}
}

// receiveResponse is called when a response arrives at the client's machine.
func (c *connection) receiveResponse(req *call, body any) {
	if c.isClosedByClient() {
		req.reportResponse(event.Unreachable, body)
		return
	}
	req.reportResponse(event.Delivered, body)
	req.onResponse()
}
