package step

import (
	"errors"
	"math"

	"kaenlog/engine/internal/play/sim"
)

// Wait lets time pass. The followers keep up, the members send heartbeats, and whatever has a
// deadline times out. Idle producers expire at the end.
//
// Differs from Kafka: Kafka checks for lag every half of the limit, and for expired producers every
// ten minutes.
func (c *Cluster) Wait(ms int64) error {
	if c.brokersTimer == nil {
		c.brokersTimer = c.NewTimer(sim.BrokersTurn, c.runBrokers)
	}
	c.waitEndMs = c.NowMs() + ms
	c.brokersTimer.Set(c.NowMs())
	err := c.Advance(c.waitEndMs, func(fire func() error) error { return fire() })
	if err != nil {
		return err
	}
	for _, n := range c.Nodes() {
		if n.Up() {
			n.Core().ExpireProducers()
		}
	}
	c.Pause()
	return nil
}

// runBrokers lets the followers catch up, and the brokers act on their deadlines. It runs at both
// ends of a wait, when a request or a transaction times out, and when a follower lags too far.
func (c *Cluster) runBrokers() error {
	if err := errors.Join(c.expireTransactions(), c.Replicate()); err != nil {
		return err
	}
	nextLagMs, hasShrunk := c.shrinkISRs()
	progressBefore := c.transactionProgress()
	err := c.Settle()
	if err == nil && (hasShrunk || c.transactionProgress() != progressBefore) {
		err = c.Replicate() // the followers learn the new high watermark
	}
	if c.NowMs() < c.waitEndMs {
		c.brokersTimer.Set(min(c.waitEndMs, nextLagMs, c.nextDeadlineMs()))
	}
	c.groups.wake()
	return err
}

// nextDeadlineMs returns when the next waiting request or transaction times out, or math.MaxInt64.
func (c *Cluster) nextDeadlineMs() int64 {
	nextMs := int64(math.MaxInt64)
	if c.HasTransactions() {
		nextMs, _ = c.Coordinator().Txns().NextDeadline()
	}
	for _, n := range c.Nodes() {
		if !n.Up() {
			continue
		}
		if ms, ok := n.Core().NextDeadline(); ok {
			nextMs = min(nextMs, ms)
		}
	}
	return nextMs
}
