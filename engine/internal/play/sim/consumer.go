package sim

import (
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
)

// Consumer is one run of a consumer's process. Unless it is a Member, it chooses its partitions
// itself, and commits for a group of its own name.
type Consumer struct {
	Name, Group string
	Positions   map[*meta.Partition]int64

	ReadCommitted bool // set it before the consumer's first request

	coordinator *Coordinator
	isMember    bool
	asksAgain   bool // during a Locate of partitions whose offsets were unstable

	// Who it was when it last got its share, which a transaction's offsets carry.
	joinedAs group.Identity
	joinedIn int32
}

// NewConsumer returns a consumer that is not a Member, and has no position yet.
func (c *Coordinator) NewConsumer(name string) *Consumer {
	return &Consumer{Name: name, Group: name, Positions: map[*meta.Partition]int64{}, coordinator: c,
		joinedAs: group.Identity{Group: name}, joinedIn: -1}
}

func (c *Consumer) request(p *meta.Partition, body any) *Message {
	return c.coordinator.cluster.request(Actor{ConsumerRole, c.Name}, Actor{Role: CoordinatorRole}, p,
		Delivered, body)
}

// Committed returns the group's offset in a partition, or -1. It sends no message.
func (c *Consumer) Committed(p *meta.Partition) int64 {
	return c.coordinator.CommittedOffset(c.Group, p)
}

// Locate finds the consumer's position in partitions that are new to it: the committed offset or,
// without one, where auto.offset.reset says. A member or a read_committed consumer finds none where
// an open transaction has an offset.
func (c *Consumer) Locate(partitions []*meta.Partition) (found []Positioned) {
	if len(partitions) == 0 {
		return nil
	}
	cluster, body := c.coordinator.cluster, &OffsetFetch{Group: c.Group, Partitions: partitions}
	sent := c.request(nil, body)
	for _, p := range partitions {
		o := c.coordinator.committed(c.Group, p)
		unstable := o.Pending && (c.isMember || c.ReadCommitted)
		if unstable {
			o.Offset = -1
		}
		body.Offsets, body.Unstable = append(body.Offsets, o.Offset), append(body.Unstable, unstable)
		if !c.isMember { // only this limits the number of such consumers
			c.coordinator.spendOnLog()
		}
	}
	cluster.respond(sent, nil, Delivered)
	for i, p := range partitions {
		if offset := body.Offsets[i]; body.Unstable[i] {
			cluster.emit(nil, p, Unstable{c})
		} else if offset >= 0 {
			found = append(found, c.position(p, Positioned{Offset: offset, Origin: FromCommit}))
		} else {
			found = append(found, c.Reset(p, FromReset))
		}
	}
	return found
}

// Reset moves the position to where auto.offset.reset says.
func (c *Consumer) Reset(p *meta.Partition, why Origin) Positioned {
	return c.SeekToEnd(p, c.coordinator.settings().ResetToLatest, why)
}

// SeekToEnd moves the position to the end of what the consumer may read, or else to the log start.
func (c *Consumer) SeekToEnd(p *meta.Partition, latest bool, why Origin) Positioned {
	// A log that cannot be opened is an error of its broker's restart.
	leader := c.coordinator.cluster.LeaderOf(p)
	offsets, _ := leader.Offsets()
	if latest {
		end := leader.Latest(c.ReadCommitted)
		return c.position(p, Positioned{Offset: end, Origin: why, Latest: true})
	}
	return c.position(p, Positioned{Offset: offsets.Start, Origin: why})
}

// SeekTo moves the position to an offset, which only the next fetch checks.
func (c *Consumer) SeekTo(p *meta.Partition, offset int64) Positioned {
	return c.position(p, Positioned{Offset: offset, Origin: FromSeek})
}

func (c *Consumer) position(p *meta.Partition, e Positioned) Positioned {
	e.Consumer, e.Partition, e.Late, c.Positions[p] = c, p, c.asksAgain, e.Offset
	if c.isMember {
		c.coordinator.cluster.emit(nil, p, e)
	} else {
		c.coordinator.cluster.emitExtra(nil, p, e)
	}
	return e
}

// Commit commits the position in one partition. It is refused while the group has members.
func (c *Consumer) Commit(p *meta.Partition) *Commit {
	commit := c.newCommit([]*meta.Partition{p})
	c.send(commit, group.Identity{Group: c.Group})
	return commit
}

func (c *Consumer) newCommit(partitions []*meta.Partition) *Commit {
	commit := &Commit{Consumer: c, Generation: -1, Partitions: partitions}
	for _, p := range partitions {
		commit.Offsets = append(commit.Offsets, c.Positions[p])
	}
	return commit
}

func (c *Commit) offsets() (all []group.Offset) {
	for i, p := range c.Partitions {
		all = append(all, group.Offset{Partition: nameOf(p), Offset: c.Offsets[i], LeaderEpoch: -1})
	}
	return all
}

// Placed returns those of some partitions in which the consumer has a position.
func (c *Consumer) Placed(partitions []*meta.Partition) (placed []*meta.Partition) {
	for _, p := range partitions {
		if _, ok := c.Positions[p]; ok {
			placed = append(placed, p)
		}
	}
	return placed
}

func (c *Consumer) send(commit *Commit, from group.Identity) {
	req := &group.Commit{Identity: from, Generation: commit.Generation, Offsets: commit.offsets()}
	var only *meta.Partition
	if len(commit.Partitions) == 1 {
		only = commit.Partitions[0]
	}
	sent := c.request(only, commit)
	commit.LogOffset = c.coordinator.core.Commit(req)
	commit.Err = req.Offsets[0].Err
	c.coordinator.cluster.respond(sent, only, Delivered)
}

func nameOf(p *meta.Partition) group.Partition {
	return group.Partition{Topic: p.Topic.Name, Index: p.Index}
}
