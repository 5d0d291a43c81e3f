package broker

import (
	"fmt"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
)

// GroupHooks connect a coordinator to its driver. Each may be nil.
type GroupHooks struct {
	// Observe is called in the events' order, outside all locks, and before the replies that an event
	// has caused. It must not call the coordinator.
	Observe func(group.Event)

	// NewMemberID returns a different id each time. The default is the prefix and a UUID.
	NewMemberID func(prefix string) string

	// These are described at group.Config. By default, the topics are the broker's own.
	Topics      group.Topics
	MatchTopics func(regex string) (names []string, err error)
}

// Coordinator runs a group.Coordinator on the log of OffsetsTopic; its methods are described there,
// and its errors, durability and concurrency at runner. A join or a sync waits inside its group,
// which has to know who has come, so it is not in the broker's queue.
type Coordinator struct {
	runner
	exists  func(group.Partition) bool
	idCount uint64 // guarded by mu
}

type groupMachine struct {
	*group.Coordinator
	observe  func(group.Event)
	producer *batch.Producer // of the pending records
}

func (m *groupMachine) take() output {
	taken := m.Take()
	out := output{replies: taken.Replies}
	for _, r := range taken.Records {
		out.records = append(out.records, record{r.Group, r.Key, r.Value, nil})
	}
	for _, r := range taken.Pending {
		out.records = append(out.records, record{r.Group, r.Key, r.Value, m.producer})
	}
	if m.observe != nil && len(taken.Events) > 0 {
		out.tell = func() {
			for _, e := range taken.Events {
				m.observe(e)
			}
		}
	}
	return out
}

func (m *groupMachine) abandon() []group.Reply {
	m.Abandon(ErrNotCoordinator)
	return m.Take().Replies
}

func (b *Broker) startGroups(t *meta.Topic, exists func(group.Partition) bool) error {
	c := &Coordinator{exists: exists, broker: b, log: b.stateLog(t),
		stuck: "groups cannot rebalance or commit"}
	c.load = c.loadGroups
	if err := c.start(); err != nil {
		return err
	}
	b.groups.Store(c)
	b.coordinatorTimer.wake()
	return nil
}

func (c *Coordinator) loadGroups() (machine, error) {
	hooks, nowMs := c.broker.cfg.Groups, c.broker.cfg.NowMs()
	cfg := group.Config{Settings: c.broker.cfg.Metadata.Settings.Groups, Exists: c.exists,
		NewMemberID: hooks.NewMemberID, HasFollowers: c.broker.replicates(),
		Topics: hooks.Topics, MatchTopics: hooks.MatchTopics}
	if cfg.Topics == nil {
		cfg.Topics = TopicsOf(c.broker.cfg.Metadata)
	}
	if cfg.NewMemberID == nil {
		cfg.NewMemberID = c.newMemberID
	}
	groups := group.New(cfg)
	err := c.log.replay(func(e logEntry, belongs func(string) bool) {
		if commit, _, ok := kafkafmt.ParseMarker(e.batch); ok {
			groups.EndTransaction(e.batch.ProducerID(), commit, belongs)
		} else if e.batch.IsTransactional() {
			groups.ReplayPending(e.key, e.value, e.batch.ProducerID(), belongs, nowMs)
		} else if !e.batch.IsControl() {
			groups.Replay(e.key, e.value, belongs, nowMs)
		}
	})
	if err != nil {
		return nil, err
	}
	return &groupMachine{Coordinator: groups, observe: hooks.Observe}, nil
}

// newMemberID returns the prefix and a UUID, which it derives from the clock and a count since the
// engine has no random source. The mixing is SplitMix64's.
func (c *Coordinator) newMemberID(prefix string) string {
	mix := func(x uint64) uint64 {
		x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
		x = (x ^ x>>27) * 0x94d049bb133111eb
		return x ^ x>>31
	}
	c.idCount++
	low := mix(c.idCount)
	high := mix(uint64(c.broker.cfg.NowMs()) ^ low)
	low ^= mix(high)
	return fmt.Sprintf("%s-%08x-%04x-%04x-%04x-%012x", prefix, high>>32, high>>16&0xffff,
		high&0xffff, low>>48, low&(1<<48-1))
}

// call makes one call of the state machine: see runner.run.
func (c *Coordinator) call(f func(groups *group.Coordinator, nowMs int64)) (int64, error) {
	return c.run(func(m machine, nowMs int64) { f(m.(*groupMachine).Coordinator, nowMs) })
}

// Poll acts on the deadlines up to now.
func (c *Coordinator) Poll() {
	if c.isDue() {
		_, _ = c.call((*group.Coordinator).Poll) // it has warned, and answered those that waited
	}
}

// Join calls j.Done once it has the result: before it returns, or from a later call.
func (c *Coordinator) Join(j *group.Join) {
	taken := false
	_, err := c.call(func(g *group.Coordinator, nowMs int64) { taken = true; g.Join(j, nowMs) })
	if !taken {
		j.Deliver(err)
	}
}

// Sync calls s.Done in the same way.
func (c *Coordinator) Sync(s *group.Sync) {
	taken := false
	_, err := c.call(func(g *group.Coordinator, nowMs int64) { taken = true; g.Sync(s, nowMs) })
	if !taken {
		s.Deliver(err)
	} else if err == nil && s.AwaitsReplicas {
		c.replicateAssignment(s)
	}
}

// ask runs a call that is answered at once. An error of the log replaces its own.
func (c *Coordinator) ask(call func(*group.Coordinator, int64) error) (refusal error) {
	_, err := c.call(func(g *group.Coordinator, nowMs int64) { refusal = call(g, nowMs) })
	if err != nil {
		return err
	}
	return refusal
}

// Heartbeat keeps a member's session alive.
func (c *Coordinator) Heartbeat(id group.Identity, generation int32) error {
	return c.ask(func(g *group.Coordinator, nowMs int64) error {
		return g.Heartbeat(id, generation, nowMs)
	})
}

// Leave removes members, and sets each one's outcome.
func (c *Coordinator) Leave(groupID string, leavers []group.Leaver) error {
	return c.ask(func(g *group.Coordinator, nowMs int64) error {
		return g.Leave(groupID, leavers, nowMs)
	})
}

// Commit sets each offset's outcome. It returns where in the log the stored ones begin, if there
// are any.
func (c *Coordinator) Commit(req *group.Commit) (firstLogOffset int64) {
	return c.commit(req, func(m *groupMachine, nowMs int64) { m.Commit(req, nowMs) })
}

// commitInTransaction does the same for a producer that has joined its transaction.
func (c *Coordinator) commitInTransaction(req *group.Commit, p txn.Producer) int64 {
	return c.commit(req, func(m *groupMachine, nowMs int64) {
		m.producer = &batch.Producer{ID: p.ID, Epoch: p.Epoch}
		m.CommitInTransaction(req, p.ID, nowMs)
	})
}

func (c *Coordinator) commit(req *group.Commit, f func(*groupMachine, int64)) int64 {
	end, err := c.run(func(m machine, nowMs int64) { f(m.(*groupMachine), nowMs) })
	for i := range req.Offsets {
		if o := &req.Offsets[i]; o.Err == nil {
			o.Err, end = err, end-1
		}
	}
	return end
}

// WriteMarker ends a transaction in a partition of OffsetsTopic, which settles its offsets.
func (c *Coordinator) WriteMarker(m txn.Marker) (offset int64, _ error) {
	p := c.log[m.Partition.Index]
	err := c.ask(func(g *group.Coordinator, _ int64) (err error) {
		if offset, err = p.appendMarker(m); err == nil {
			g.EndTransaction(m.Producer.ID, m.Commit,
				func(groupID string) bool { return c.log.partitionOf(groupID) == p })
		}
		return err
	})
	return offset, err
}

// Committed returns a group's offsets in some partitions or, given nil, all that it has.
func (c *Coordinator) Committed(groupID string,
	partitions []group.Partition) (offsets []group.Offset, err error) {
	_, err = c.call(func(g *group.Coordinator, nowMs int64) {
		offsets = g.Committed(groupID, partitions, nowMs)
	})
	return offsets, err
}

// DeleteOffsets deletes some of a group's offsets, and sets each one's outcome.
func (c *Coordinator) DeleteOffsets(groupID string, offsets []group.Offset) error {
	return c.ask(func(g *group.Coordinator, nowMs int64) error {
		return g.DeleteOffsets(groupID, offsets, nowMs)
	})
}

// Describe returns a group.
func (c *Coordinator) Describe(groupID string) (d group.Description, _ error) {
	err := c.ask(func(g *group.Coordinator, nowMs int64) (err error) {
		d, err = g.Describe(groupID, nowMs)
		return err
	})
	return d, err
}

// List returns all groups, without their members.
func (c *Coordinator) List() (all []group.Description, err error) {
	_, err = c.call(func(g *group.Coordinator, nowMs int64) { all = g.List(nowMs) })
	return all, err
}

// Delete deletes an empty group with its offsets.
func (c *Coordinator) Delete(groupID string) error {
	return c.ask(func(g *group.Coordinator, nowMs int64) error { return g.Delete(groupID, nowMs) })
}
