package step

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// This file has the methods of a Consumer that is a member of a group. rebalance.go decides which
// member acts when.

// PollGroup does the member's part of a rebalance, as the start of a poll does. A member's first
// poll takes the other new members of its group along. So they share a generation, as they would
// under Kafka's initial rebalance delay.
func (c *Consumer) PollGroup() error {
	var polling []*Consumer
	for _, other := range c.cluster.Members() {
		comesAlong := c.isNew() && other.isNew() && other.Group == c.Group && !other.Member.Frozen
		if other == c || comesAlong {
			polling = append(polling, other)
		}
	}
	return c.cluster.groups.poll(polling)
}

// Leave closes the member: it commits if it does so automatically, gives up its partitions, and
// leaves its group.
func (c *Consumer) Leave() (err error) {
	c.Polled = nil
	c.autoCommit()
	c.Member.Close()
	if c.Member.State == event.Closed { // or else the commit has found it fenced
		err = c.cluster.groups.runRounds(nil)
	}
	c.cluster.Emit(nil, event.ConsumerExited{Consumer: c.Self()})
	return err
}

// isNew reports whether the member has never tried to join.
func (c *Consumer) isNew() bool {
	return c.Member.State == event.Unjoined && c.Member.JoinReason == event.JoinFirst
}

// sendsHeartbeats reports whether the member is sending heartbeats. One that waits for a response
// needs none.
func (c *Consumer) sendsHeartbeats() bool {
	return !c.Member.Frozen && !c.Member.IsWaiting() && c.Member.InGeneration()
}

// heartbeat sends a heartbeat, and reports whether the response was news.
func (c *Consumer) heartbeat() (isNews bool) {
	c.Member.Heartbeat(func(outcome kerr.Code) {
		isNews = true
		c.handleError(outcome)
	})
	return isNews
}

// join sends JoinGroup, after an auto-commit for the partitions that the member may lose.
func (c *Consumer) join() {
	m := c.Member
	reason := m.JoinReason
	m.AnnounceJoin()
	if !m.IsPrepared() {
		c.autoCommit()
		if m.Ended() {
			return
		}
		m.PrepareJoin()
	}
	m.SendJoin(reason)
}

// handleResponse takes a running member's next step in a rebalance, if the coordinator has answered
// the last. It reports whether it has done so.
func (c *Consumer) handleResponse() bool {
	m := c.Member
	if m.Frozen || m.Ended() {
		return false
	}
	response := m.Receive()
	switch {
	case response == nil:
		return false
	case response.Err != kerr.None:
		c.handleError(response.Err)
	case response.Joined != nil:
		m.SendSync(response.Joined, c.partitionCount)
	default:
		c.joinedAs = m.Identity()
		c.joinedGeneration = m.Generation
		added := m.TakeAssignment(response.Assigned)
		c.findPositions(added, false)
	}
	return true
}

// partitionCount is a client.PartitionCounter. A member's metadata is never out of date.
func (c *Consumer) partitionCount(topic string) int {
	return len(c.cluster.Metadata().Topic(topic).Partitions())
}

// handleError acts on the outcome of a request. Nothing in step mode should cause an error that a
// member cannot handle, so that is a failure of the simulation.
func (c *Consumer) handleError(code kerr.Code) {
	handled := c.Member.HandleError(code)
	if !handled {
		c.cluster.Coordinator().Fail(kerr.New(code, "the coordinator has refused a member's request"))
	}
}

// finishPoll follows the rebalance in a poll. It asks again for the offsets that were unstable
// before the poll, and sends an auto-commit if one is due.
func (c *Consumer) finishPoll(unstable []*meta.Partition) {
	lost := client.Without(unstable, c.Member.Owned)
	stillOwned := client.Without(unstable, lost)
	c.findPositions(c.withoutPosition(stillOwned), true)
	if c.Member.State == event.Stable && c.cluster.NowMs() >= c.NextAutoCommitMs {
		c.PostponeAutoCommit()
		c.autoCommit()
	}
}

func (c *Consumer) autoCommit() {
	if c.AutoCommit {
		c.commitAsMember(c.Member.Owned, true)
	}
}

// commitAsMember commits the positions in some of the member's partitions, in one request.
func (c *Consumer) commitAsMember(partitions []*meta.Partition, isAuto bool) kerr.Code {
	return c.sendAsMember(c.NewCommit(c.withPosition(partitions), isAuto))
}

// CommitOffset commits a given offset for a member, and leaves its position alone.
func (c *Consumer) CommitOffset(p *meta.Partition, offset int64) kerr.Code {
	commit := c.NewCommit([]*meta.Partition{p}, false)
	commit.Request.Offsets[0].Offset = offset
	commit.Event.Offsets[0] = offset
	return c.sendAsMember(commit)
}

func (c *Consumer) sendAsMember(commit client.Commit) kerr.Code {
	outcome, send := c.Member.CheckCommit(commit, c.Member.State == event.Stable)
	if !send {
		return outcome
	}
	c.cluster.Spend(sim.WriteOperations)
	outcome = c.sendCommit(commit)
	c.handleError(outcome)
	return outcome
}
