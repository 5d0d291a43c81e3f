package step

import (
	"math"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
)

// groups decides which members act when. A member starts a join only while it polls. It then stays
// in that poll, so it finishes the round whenever the coordinator answers.
type groups struct {
	cluster *sim.Cluster
	members []*Consumer // of all groups, oldest first; some may have ended since the last add
	timer   *sim.Timer  // see tick; nil until the first add
}

// Members returns the members of all groups that have not ended, oldest first.
func (c *Cluster) Members() []*Consumer { return c.groups.living() }

// Rebalance makes every running member poll, without fetching, until none has more to do.
func (c *Cluster) Rebalance() error {
	isFrozen := func(c *Consumer) bool { return c.Member.Frozen }
	return c.groups.poll(slices.DeleteFunc(c.Members(), isFrozen))
}

func (g *groups) living() []*Consumer {
	hasEnded := func(c *Consumer) bool { return c.Member.Ended() }
	return slices.DeleteFunc(slices.Clone(g.members), hasEnded)
}

func (g *groups) add(c *Consumer) {
	if g.timer == nil {
		g.timer = g.cluster.NewTimer(sim.GroupsTurn, g.tick)
	}
	g.members = append(g.living(), c)
}

// reconnect is called after a restart of the coordinator.
func (g *groups) reconnect() {
	for _, c := range g.members {
		c.Member.Reconnect()
	}
}

// poll runs the polls of some members together, up to where they would fetch.
func (g *groups) poll(polling []*Consumer) error {
	unstable := make([][]*meta.Partition, len(polling))
	for i, c := range polling {
		c.LastPollMs = g.cluster.NowMs()
		unstable[i] = c.withoutPosition(c.Member.Owned)
	}
	err := g.runRounds(polling)
	for i, c := range polling {
		c.finishPoll(unstable[i])
	}
	return err
}

// runRounds repeats a round until nothing changes. In each, all running members handle their
// responses. Those that poll also send a heartbeat, and join if they must.
func (g *groups) runRounds(polling []*Consumer) error {
	coordinator := g.cluster.Coordinator()
	for coordinator.Err() == nil && !g.cluster.Exhausted() {
		coordinator.Groups().Poll()
		g.handleResponses()
		hasNews := sendHeartbeats(polling)
		hasJoins := sendJoins(polling)
		if !hasNews && !hasJoins {
			break
		}
	}
	return coordinator.Err()
}

// handleResponses continues until no running member has one. A leader's SyncGroup, for example,
// brings the others their responses.
func (g *groups) handleResponses() {
	for again := true; again; {
		again = false
		for _, c := range g.members {
			handled := c.handleResponse()
			again = again || handled
		}
	}
}

// sendHeartbeats reports whether any of the members has received news.
func sendHeartbeats(members []*Consumer) (hasNews bool) {
	for _, c := range members {
		if c.sendsHeartbeats() {
			isNews := c.heartbeat()
			hasNews = hasNews || isNews
		}
	}
	return hasNews
}

// sendJoins reports whether any of the members had to join. Those outside their group go first,
// because the others could otherwise end the round without them.
func sendJoins(members []*Consumer) (hasJoins bool) {
	for _, outsidersTurn := range []bool{true, false} {
		for _, c := range members {
			c.Member.NoticeNewPartitions(c.partitionCount)
			isOutsider := c.Member.State == event.Unjoined
			if c.Member.MustJoin() && isOutsider == outsidersTurn {
				c.join()
				hasJoins = true
			}
		}
	}
	return hasJoins
}

// wake runs tick at this moment of a wait, if there has ever been a member.
func (g *groups) wake() {
	if len(g.members) > 0 {
		g.timer.Set(g.cluster.NowMs())
	}
}

// tick acts on the deadlines of the members and the coordinator, during a wait. Running members
// send a heartbeat before the coordinator checks their sessions, so they need no timers of their
// own.
//
// Differs from Kafka: there they send one every three seconds, so a session ends up to that much
// earlier, and news arrives up to that much later.
func (g *groups) tick() error {
	coordinator := g.cluster.Coordinator()
	g.handleResponses() // a thawed member may have one
	sendHeartbeats(g.members)

	activityBefore := coordinator.Activity()
	for _, c := range g.members {
		if c.sendsHeartbeats() && g.cluster.NowMs() >= c.Member.PollDeadlineMs() {
			c.Member.LeaveAtPollDeadline()
		}
	}
	err := g.runRounds(nil)
	if coordinator.Activity() != activityBefore {
		sendHeartbeats(g.members)
	}
	g.timer.Set(g.nextDeadlineMs())
	return err
}

func (g *groups) nextDeadlineMs() int64 {
	nextMs, ok := g.cluster.Coordinator().Groups().NextDeadline()
	if !ok {
		nextMs = math.MaxInt64
	}
	for _, c := range g.members {
		if c.sendsHeartbeats() {
			nextMs = min(nextMs, c.Member.PollDeadlineMs())
		}
	}
	return nextMs
}
