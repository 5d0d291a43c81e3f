package model

import (
	"kaenlog/engine/internal/event"
)

// The records whose processing throws. None of them counts as processed. One that is sent to a
// dead-letter topic does not count as skipped either, because the application has kept it.

// Stuck is a record that a consumer keeps retrying.
type Stuck struct {
	Read
	Attempts int
}

// Stuck returns the record that holds up the first of a running consumer's partitions, if any.
func (r *Run) Stuck() (_ Stuck, isStuck bool) {
	if len(r.stuck) == 0 || r.Ended() {
		return Stuck{}, false
	}
	for _, p := range r.Placed() {
		if stuck, ok := r.stuck[p]; ok {
			return stuck, true
		}
	}
	return Stuck{}, false
}

func (m *Model) processingFailed(p *Partition, e event.ProcessingFailed) {
	c := m.Consumer(e.Consumer.Name)
	failed := c.Polled[0]
	if e.Policy == event.RetryOnError {
		c.stuck[p] = Stuck{failed, e.Attempt}
		c.Positions[p] = e.Position
		c.releasePolled(p)
		return
	}
	c.Released = []Read{failed}
	c.Polled = c.Polled[1:]
	g := c.Group
	g.reach(p, e.Offset+1)
	history := g.histories[failed.Record]
	if e.Policy == event.DeadLetterOnError && !history.IsDeadLettered {
		history.IsDeadLettered = true
		g.histories[failed.Record] = history
		m.DeadLettered.include(1, failed.Record)
	}
}

// releasePolled moves the records of a partition from Polled to Released.
func (c *Consumer) releasePolled(p *Partition) {
	var kept []Read
	c.Released = nil
	for _, read := range c.Polled {
		if read.Record.Partition == p {
			c.Released = append(c.Released, read)
		} else {
			kept = append(kept, read)
		}
	}
	c.Polled = kept
}
