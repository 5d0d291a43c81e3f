package sim

import (
	"errors"
	"math"
)

// NowMs returns the time.
func (c *Cluster) NowMs() int64 { return c.nowMs }

// Wait advances the clock from one timer to the next. In step mode, idle producers expire then.
//
// Errors: only failures of the simulation.
//
// Differs from Kafka, in step mode: Kafka checks for lag every half of the limit, and for expired
// producers every ten minutes.
func (c *Cluster) Wait(ms int64) error {
	stepMode := c.controller == nil
	if c.untilMs = c.nowMs + ms; stepMode {
		c.brokers.Set(c.nowMs)
	}
	for c.timers.hasDue(c.untilMs) && !c.Exhausted() {
		atMs, fire := c.timers.pop()
		c.nowMs = max(c.nowMs, atMs)
		if !stepMode {
			c.operations += timerOperations
		}
		err := fire()
		if err == nil && !stepMode && c.endedFetches != nil {
			err = c.poll() // answers a fetch command now, and not whenever the wait happens to end
		}
		if err != nil {
			return err
		}
	}
	if !c.Exhausted() {
		c.nowMs = c.untilMs
	}
	for _, n := range c.nodes {
		if stepMode && n.Up() {
			n.broker.ExpireProducers()
		}
	}
	c.Pause()
	return nil
}

// After calls a function once, when a wait has advanced the clock by so much.
func (c *Cluster) After(ms int64, fire func() error) {
	c.timers.once(c.nowMs+ms, fire)
}

// transmit calls a function when a message that is sent now has crossed the network.
func (c *Cluster) transmit(arrive func() error) {
	c.After(c.metadata.Settings.NetworkLatencyMs, arrive)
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
