package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/kerr"
)

// call is a client's request on a connection. Only Produce is encoded. For any other API, the
// handler writes the response into a value that the client reads when the response has arrived.
type call struct {
	api      string   // Kafka's name for the request, which fault rules match
	topics   []string // fault rules match these too
	group    string   // and this
	isOneWay bool     // it has no response

	// handler runs when the broker reads the request. It calls reply, at once or later.
	handler func(at *Broker) error

	// The request and the response are each reported as an event.Message, unless body is nil. If
	// isNews is set, both wait until the response arrives, and are left out if it returns false then.
	// A message that a fault rule drops is reported even so.
	body   any
	isNews func() bool

	produce          *sim.Request // nil for any other API
	faults           fault.Hits
	closesConnection bool // the broker closes the connection when it has handled the request

	conn       *connection // nil until the request is sent
	onResponse func()
	sent       sim.Sent // zero until the request has been reported
}

// isBrokerAlive reports whether the process to which the request was sent still runs.
func (c *call) isBrokerAlive() bool { return c.conn.stream.Alive() }

// injectedError returns the error that a fault rule sets for a topic, or kerr.None. The handler
// must answer with that error, and do nothing else for the topic.
func (c *call) injectedError(topic string) kerr.Code { return c.faults.Code(topic) }

// reply sends the response, and lets the broker read the next request.
func (c *call) reply(body any) {
	c.afterDelay(func() { c.conn.respond(c, body) })
}

// afterDelay calls a function after the delay of the fault rules, or at once if there is none. It
// does not if the broker's process has ended by then.
func (c *call) afterDelay(act func()) {
	delayMs := c.faults.DelayMs()
	if delayMs > 0 {
		c.conn.cluster.After(delayMs, func() error {
			if c.isBrokerAlive() {
				act()
			}
			return nil
		})
	} else if c.isBrokerAlive() {
		act()
	}
}

func (c *call) reportRequest(fate event.Fate) {
	conn := c.conn
	if c.body != nil {
		c.sent = conn.cluster.Request(conn.client, conn.broker.Actor(), nil, fate, c.body)
	}
	if c.produce != nil {
		c.produce.Sent = c.sent
	}
}

// reportLost reports a request that no broker handles.
func (c *call) reportLost(fate event.Fate) {
	if c.isNews == nil || fate == event.Dropped {
		c.reportRequest(fate)
	}
	if c.produce != nil {
		c.produce.ReportHandled()
	}
}

func (c *call) reportResponse(fate event.Fate, body any) {
	isDelivered := fate == event.Delivered
	if isDelivered && c.isNews != nil && c.isNews() {
		c.reportRequest(event.Delivered)
	}
	if produce, ok := body.(event.Produce); ok {
		produce.Responded = isDelivered
		body = produce
	}
	if c.sent.ID != 0 {
		c.sent.Respond(fate, body)
	}
}
