package step

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/kerr"
)

// delayed is a request that stays in the network. Calling it lets the request arrive.
type delayed func() (Delivery, error)

// Delivery is the outcome of a request that has arrived late.
type Delivery struct {
	Request *sim.Request // nil for a request to the coordinator
	Err     kerr.Code    // of the coordinator
}

// delay keeps a request in the network until Deliver.
func (c *Cluster) delay(arrive delayed) { c.delayed = append(c.delayed, arrive) }

// Delayed returns the number of requests that are in the network.
func (c *Cluster) Delayed() int { return len(c.delayed) }

// Deliver lets the oldest delayed request arrive. There must be one.
func (c *Cluster) Deliver() (Delivery, error) {
	arrive := c.delayed[0]
	c.delayed[0] = nil // so that its frame can be collected
	c.delayed = c.delayed[1:]
	return arrive()
}
