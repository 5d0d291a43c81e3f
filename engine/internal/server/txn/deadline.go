package txn

import "slices"

// RetryMs is how long the coordinator waits before it tries again what the disk has refused.
const RetryMs = 1000

// NextDeadline returns a time before which Poll has nothing to do, or false if it never has.
func (c *Coordinator) NextDeadline() (ms int64, ok bool) { return c.nextMs, c.nextMs != never }

// Poll aborts the transactions that have been open for their timeout, and forgets the ids that have
// been unused for too long.
//
// Differs from Kafka: it looks for timeouts every 10 seconds, and for unused ids every hour.
func (c *Coordinator) Poll(nowMs int64) {
	if nowMs < c.nextMs {
		return
	}
	c.nextMs = never
	var due []string
	for id, t := range c.byID {
		if ms := c.deadline(t); ms <= nowMs {
			due = append(due, id)
		} else {
			c.nextMs = min(c.nextMs, ms)
		}
	}
	slices.Sort(due)
	for _, id := range due {
		if t := c.byID[id]; t.State != Ongoing {
			t.State = Dead
			c.store(t, Event{Kind: Expired, Before: t.Producer}, nowMs)
		} else if c.abort(t, TimedOut, nowMs) != nil { // it got no new producer id
			c.nextMs = min(c.nextMs, nowMs+RetryMs)
		}
	}
}

func (c *Coordinator) deadline(t *transaction) int64 {
	switch ms := c.cfg.IDExpirationMs; {
	case t.State == Ongoing:
		return t.StartMs + int64(t.TimeoutMs)
	case t.isPrepared() || ms == 0 || t.updatedMs > never-ms:
		return never
	default:
		return t.updatedMs + ms
	}
}
