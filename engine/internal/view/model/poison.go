package model

import (
	"kaenlog/engine/internal/event"
)

// The records whose processing throws. None of them counts as processed. One that is sent to a
// dead-letter topic does not count as skipped either, because the application has kept it.

// Stuck returns the record that a running consumer keeps retrying, or the first of several.
func (r *Run) Stuck() (_ Read, isStuck bool) {
	if len(r.stuck) == 0 || r.Ended() {
		return Read{}, false
	}
	for _, p := range r.Placed() {
		if stuck, ok := r.stuck[p]; ok {
			return stuck, true
		}
	}
	return Read{}, false
}

// IsStuckIn reports whether the consumer has gone back in a partition to retry a record.
func (r *Run) IsStuckIn(p *Partition) bool { return r.stuck[p].Record != nil }

func (m *Model) processingFailed(p *Partition, e event.ProcessingFailed) {
	c := m.Consumer(e.Consumer.Name)
	failed := c.Polled[0]
	if e.Policy == event.RetryOnError {
		c.Positions[p] = e.Position
		if e.Position == e.Offset { // or else a seek has moved it away from the record
			c.stuck[p] = failed
		}
		c.releasePolled(p)
		if c.Settings.CommitsBefore { // its commit covers them all the same
			c.rewound[p] = c.Released
		}
		return
	}
	c.Released = []Read{failed}
	c.Polled = c.Polled[1:]
	g := c.Group
	g.reachByWork(c.Run, p, e.Offset+1)
	if e.Policy == event.DeadLetterOnError {
		g.forwarding[c.Run] = failed
	}
}

// settleDeadLetter follows the end of a consumer's send to its dead-letter topic. The group has
// handled the original only if a broker has written that copy.
func (m *Model) settleDeadLetter(run *Run, sent *Record) {
	g := run.Group
	original, ok := g.forwarding[run]
	delete(g.forwarding, run)
	history := g.histories[original.Record]
	if !ok || history.IsDeadLettered {
		return
	}
	m.skipped.isCurrent = false
	if sent.Fate() == NotWritten {
		g.reach(original.Record.Partition, original.Offset)
		return
	}
	if !history.isHandled() {
		history.handledMs = m.NowMs
	}
	history.IsDeadLettered = true
	g.histories[original.Record] = history
	m.DeadLettered++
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
