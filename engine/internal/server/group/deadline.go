package group

import (
	"maps"
	"slices"
	"strings"
)

// NextDeadline returns a time before which Poll has nothing to do, or false if it never has.
func (c *Coordinator) NextDeadline() (ms int64, ok bool) { return c.nextMs, c.nextMs != never }

// Poll acts on the deadlines up to and including nowMs. A request leaves those at its own time
// alone, so that members that join an empty group at one moment share a generation.
func (c *Coordinator) Poll(nowMs int64) {
	c.nowMs = nowMs
	c.expire(nowMs)
}

func (c *Coordinator) advance(nowMs int64) {
	c.nowMs = nowMs
	c.expire(nowMs - 1)
}

// expire acts on each group's deadlines up to untilMs, the earliest first. A heartbeat only
// postpones a deadline, so it need not update nextMs, and this scan is rare.
func (c *Coordinator) expire(untilMs int64) {
	if untilMs < c.nextMs {
		return
	}
	c.nextMs = never
	var due []*group
	for _, g := range c.groups {
		if ms, _ := c.nextTimeout(g); ms <= untilMs {
			due = append(due, g)
		} else {
			c.nextMs = min(c.nextMs, ms)
		}
	}
	for _, g := range byID(due) {
		for ms, t := c.nextTimeout(g); ms <= untilMs && g.state != Dead; ms, t = c.nextTimeout(g) {
			c.timeOut(g, t)
		}
		c.account(g)
	}
}

// timeout is what a deadline is for. Its zero value is the group's phase, or its being unused.
type timeout struct {
	session   *member
	pendingID string
	consumer  *consumer
}

func (c *Coordinator) nextTimeout(g *group) (ms int64, t timeout) {
	if g.consumers != nil && len(g.consumers.members) > 0 {
		m := g.consumers.nextTimeout()
		return m.deadlineMs(), timeout{consumer: m}
	}
	ms = never
	for _, p := range g.pending {
		if p.expiresMs < ms {
			ms, t = p.expiresMs, timeout{pendingID: p.id}
		}
	}
	for _, m := range g.members {
		if (m.isNew || m.join == nil && m.sync == nil) && m.sessionEndMs < ms {
			ms, t = m.sessionEndMs, timeout{session: m}
		}
	}
	if end := min(g.phaseEndMs, c.idleEndMs(g)); end < ms {
		return end, timeout{}
	}
	return ms, t
}

// idleEndMs returns when an unused group is deleted.
//
// Differs from Kafka: it expires each offset by itself, also those of a topic that a live group
// does not read.
func (c *Coordinator) idleEndMs(g *group) int64 {
	ms, since := c.cfg.OffsetsRetentionMs, max(g.stateMs, g.lastCommitMs)
	if len(g.offsets) == 0 {
		ms = c.cfg.EmptyRetentionMs
	}
	if g.state != Empty || len(g.pending) > 0 || len(g.uncommitted) > 0 || ms == 0 ||
		since > never-ms {
		return never
	}
	if g.consumers != nil && len(g.offsets) > 0 {
		// No record says since when such a group is empty, so Kafka counts from the commit.
		return max(g.lastCommitMs+ms, g.stateMs+min(ms, c.cfg.EmptyRetentionMs))
	}
	return since + ms
}

func (c *Coordinator) timeOut(g *group, t timeout) {
	switch {
	case t.consumer != nil:
		c.timeOutConsumer(g, t.consumer)
	case t.session != nil && t.session.isNew:
		c.remove(g, t.session, WaitedTooLong, "")
		c.endJoinsIfAllCame(g)
	case t.session != nil:
		c.remove(g, t.session, SessionExpired, "")
		c.rebalance(g, Event{Cause: SessionExpired, Member: t.session.ID})
	case t.pendingID != "":
		g.dropPending(t.pendingID)
		c.endJoinsIfAllCame(g)
	case g.state == Empty:
		c.delete(g, Idle)
	case g.state == PreparingRebalance:
		c.timeOutJoins(g)
	default:
		c.timeOutSyncs(g)
	}
}

// sorted returns all groups in an order that is the same in every run.
func (c *Coordinator) sorted() []*group { return byID(slices.Collect(maps.Values(c.groups))) }

func byID(groups []*group) []*group {
	slices.SortFunc(groups, func(a, b *group) int { return strings.Compare(a.id, b.id) })
	return groups
}
