package sim

import (
	"container/heap"
	"errors"
	"math"
)

// NowMs returns the time.
func (c *Cluster) NowMs() int64 { return c.nowMs }

// Wait advances the clock from one timer to the next. Then idle producers expire.
//
// Errors: only failures of the simulation.
//
// Differs from Kafka: it checks for lag every half of the limit, and for expired producers every
// ten minutes.
func (c *Cluster) Wait(ms int64) error {
	c.untilMs = c.nowMs + ms
	c.brokers.Set(c.nowMs)
	for c.timers.Len() > 0 && c.timers.timers[0].atMs <= c.untilMs && !c.Exhausted() {
		t := heap.Pop(&c.timers).(*Timer)
		c.nowMs = max(c.nowMs, t.atMs)
		if err := t.fire(); err != nil {
			return err
		}
	}
	for _, n := range c.nodes {
		if n.Up() {
			n.broker.ExpireProducers()
		}
	}
	c.Pause()
	return nil
}

// runBrokers has the followers catch up, and the brokers act on their deadlines. Its timer fires at
// both ends of a wait, and where a request or a transaction times out or a follower lags too far.
func (c *Cluster) runBrokers() error {
	if err := errors.Join(c.coordinator.expireTransactions(), c.Replicate()); err != nil {
		return err
	}
	lagMs, shrunk := c.shrinkISRs()
	writes := c.txnWrites
	err := c.Settle()
	if err == nil && (shrunk || c.txnWrites != writes) {
		err = c.Replicate() // the followers learn the new high watermark
	}
	if c.nowMs < c.untilMs {
		c.brokers.Set(min(c.untilMs, lagMs, c.nextDeadline()))
	}
	if c.Clients != nil {
		c.Clients.Wake()
	}
	return err
}

// nextDeadline returns when the next waiting request or transaction times out, or math.MaxInt64.
func (c *Cluster) nextDeadline() int64 {
	next := int64(math.MaxInt64)
	if c.HasTransactions() {
		next, _ = c.coordinator.txns.NextDeadline()
	}
	for _, n := range c.nodes {
		if !n.Up() {
			continue
		}
		if ms, ok := n.broker.NextDeadline(); ok {
			next = min(next, ms)
		}
	}
	return next
}
