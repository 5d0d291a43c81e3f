package client

import (
	"bytes"
	"cmp"
	"math"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

// pollOperations is what a polled record counts for, since it stays in memory until processed.
const pollOperations = 20

// Consumer is one run of a consumer's process. Unless it is a Member, it chooses its partitions
// itself, and commits for a group of its own name.
type Consumer struct {
	event.ConsumerStarted
	Member *Member // nil unless it is one
	Loop   *Loop   // nil in step mode

	pool        *Pool
	cluster     *sim.Cluster
	coordinator *sim.Coordinator
	topics      []*meta.Topic // the one that it started with, then those that it has named
	positions   map[*meta.Partition]int64
	polled      []batch.NewRecord // not processed yet
	asksAgain   bool              // while it locates partitions whose offsets were unstable

	lastPollMs, nextAutoCommitMs int64

	// Who it was when it last got its share, which a transaction's offsets carry.
	joinedAs group.Identity
	joinedIn int32
}

// NewConsumer starts a consumer as cfg describes it, but for its Run. A member sends nothing until
// it polls, which in Kafka mode its Loop does during a wait.
//
// Errors: only failures of the simulation.
func (p *Pool) NewConsumer(cfg event.ConsumerStarted) (*Consumer, error) {
	coordinator, err := p.cluster.StartCoordinator()
	if err != nil {
		return nil, err
	}
	p.consumers++
	cfg.Run = p.consumers
	shared := &p.cluster.Metadata().Settings
	if !shared.KafkaMode {
		cfg.Settings = DefaultLoopSettings(shared.Consumers)
	}
	c := &Consumer{ConsumerStarted: cfg, pool: p, cluster: p.cluster, coordinator: coordinator,
		positions: map[*meta.Partition]int64{}, joinedAs: group.Identity{Group: cfg.Name}, joinedIn: -1}
	if shared.KafkaMode {
		c.Loop = p.newLoop(c)
	}
	if p.cluster.Emit(nil, cfg); cfg.IsMember {
		c.Member = p.newMember(c)
	}
	c.Subscribe(p.cluster.Metadata().Topic(cfg.Topic))
	return c, nil
}

func (c *Consumer) id() event.Consumer { return c.ConsumerStarted.Consumer }

func (c *Consumer) actor() event.Actor {
	return event.Actor{Role: event.ConsumerRole, Name: c.Name}
}

// own returns the partitions of a member, or of a loop.
func (c *Consumer) own() []*meta.Partition {
	if c.IsMember {
		return c.Member.Owned
	}
	return c.Loop.assigned
}

// Subscribe makes a topic one of the consumer's own. Unless it is a member, it finds its position
// in each partition that is new to it.
func (c *Consumer) Subscribe(t *meta.Topic) {
	e := event.Subscribed{Consumer: c.id(), Topic: t.Name, AtStart: c.topics == nil}
	if !slices.Contains(c.topics, t) {
		c.topics = append(c.topics, t)
	}
	var added []*meta.Partition
	switch c.Loop.interrupt(); {
	case c.IsMember:
	case c.Loop != nil: // its next poll locates them
		added = without(t.Partitions(), c.Loop.assigned)
		c.Loop.assigned = append(c.Loop.assigned, added...)
	default:
		added = c.unplaced(t.Partitions())
		c.locate(added)
		e.Unstable = c.unplaced(added) != nil
	}
	if e.AtStart || added != nil {
		c.cluster.Emit(nil, e)
	}
}

// HasPosition reports whether the consumer knows where to read in a partition. A loop does not
// while it resets or validates its position.
func (c *Consumer) HasPosition(p *meta.Partition) bool {
	_, ok := c.positions[p]
	return ok && (c.Loop == nil || c.Loop.cursors[p].valid())
}

// placed returns those of some partitions in which the consumer has a position.
func (c *Consumer) placed(partitions []*meta.Partition) []*meta.Partition {
	return without(partitions, c.unplaced(partitions))
}

func (c *Consumer) unplaced(partitions []*meta.Partition) (unplaced []*meta.Partition) {
	for _, p := range partitions {
		if !c.HasPosition(p) {
			unplaced = append(unplaced, p)
		}
	}
	return unplaced
}

// locate finds the consumer's position in partitions that are new to it: the committed offset or,
// without one, where auto.offset.reset says. A member or a read_committed consumer finds none where
// an open transaction has an offset.
func (c *Consumer) locate(partitions []*meta.Partition) {
	if len(partitions) == 0 {
		return
	}
	body := event.OffsetFetch{Group: c.Group, Partitions: sim.PartitionNames(partitions)}
	x := c.newExchange("OffsetFetch")
	sent := x.request(body)
	var epochs []int32
	for _, p := range partitions {
		o := c.coordinator.Committed(c.Group, p)
		unstable := o.Pending && (c.IsMember || c.ReadCommitted)
		if epochs = append(epochs, o.LeaderEpoch); unstable || x.refusal != kerr.None {
			o.Offset = -1
		}
		body.Offsets, body.Unstable = append(body.Offsets, o.Offset), append(body.Unstable, unstable)
		if !c.IsMember { // only this limits the number of such consumers
			c.coordinator.SpendOnLog()
		}
	}
	body.Err = x.refusal
	if err := x.respond(sent.Respond, body, body.Err); fault.Retriable(err) {
		return
	} else if err != kerr.None {
		c.Loop.throwFor(nil, err)
		return
	}
	for i, p := range partitions {
		if offset := body.Offsets[i]; body.Unstable[i] {
			c.cluster.Emit(p, event.Unstable{Consumer: c.id()})
		} else if offset >= 0 {
			c.position(p, event.Positioned{Offset: offset, Origin: event.FromCommit}, epochs[i])
		} else if c.Settings.NeverResets {
			c.Loop.throw(p, event.NoOffsetForPartitionException, kerr.None)
		} else {
			c.SeekToEnd(p, c.Settings.ResetToLatest, event.FromReset)
		}
	}
}

// SeekToEnd moves the position to the end of what the consumer may read, or else to the log start.
// A loop has to ask the leader first.
func (c *Consumer) SeekToEnd(p *meta.Partition, latest bool, why event.Origin) {
	if l := c.Loop; l != nil {
		l.cursors[p] = &cursor{reset: &event.Positioned{Origin: why, Latest: latest},
			epoch: replica.NoEpoch}
		l.interrupt()
		return
	}
	leader := c.cluster.LeaderOf(p)
	offsets, _ := leader.Offsets() // a log that cannot be opened is an error of its restart
	e := event.Positioned{Offset: offsets.Start, Origin: why, Latest: latest}
	if latest {
		e.Offset = leader.Latest(c.ReadCommitted)
	}
	c.position(p, e, replica.NoEpoch)
}

// SeekTo moves the position to an offset, which only the next fetch checks.
func (c *Consumer) SeekTo(p *meta.Partition, offset int64) {
	c.position(p, event.Positioned{Offset: offset, Origin: event.FromSeek}, replica.NoEpoch)
	c.Loop.interrupt()
}

// position sets a position, which follows a record of that leader epoch.
func (c *Consumer) position(p *meta.Partition, e event.Positioned, epoch int32) {
	e.From = -1
	if from, ok := c.positions[p]; ok {
		e.From = from
	}
	if c.Loop != nil {
		c.Loop.cursors[p] = &cursor{epoch: epoch}
	}
	e.Consumer, e.Late, c.positions[p] = c.id(), c.asksAgain, e.Offset
	c.cluster.Emit(p, e)
}

// Fetch takes up to most records at the consumer's position, and moves the position past them. It
// also returns how many there were.
//
// Source: FetchCollector.collectFetch, 4.1.0.
func (c *Consumer) Fetch(p *meta.Partition, most int64) (_ event.Polled, count int64) {
	fetch := func() event.Fetch {
		return c.cluster.Fetch(p, event.Fetch{Consumer: c.Name, Offset: c.positions[p],
			MaxBytes: math.MaxInt32, ReadCommitted: c.ReadCommitted, IsPoll: true}).Fetch
	}
	f := fetch()
	if f.Err == kerr.OffsetOutOfRange {
		c.SeekToEnd(p, c.Settings.ResetToLatest, event.FromOutOfRange)
		f = fetch()
	}
	return c.takeRecords(p, f, most)
}

func (c *Consumer) takeRecords(p *meta.Partition, f event.Fetch,
	most int64) (_ event.Polled, count int64) {
	c.positions[p] = f.End()
	for r := range f.Records(f.End()) {
		if r.IsMarker || r.IsDropped {
			continue
		}
		// A copy, or each poll would keep all that it has fetched in memory.
		c.polled = append(c.polled, batch.NewRecord{Key: bytes.Clone(r.Key), Value: bytes.Clone(r.Value)})
		c.cluster.Spend(pollOperations)
		if count++; count == most || c.cluster.Exhausted() {
			c.positions[p] = r.Offset + 1
			break
		}
	}
	e := event.Polled{Consumer: c.id(), Fetch: f, Position: c.positions[p]}
	c.cluster.Emit(p, e)
	return e, count
}

// Process has the application work on up to most of the polled records, and returns them.
func (c *Consumer) Process(most int64, sms bool) []batch.NewRecord {
	done := c.polled[:min(most, int64(len(c.polled)))]
	c.polled = c.polled[len(done):]
	c.cluster.Emit(nil, event.Processed{Consumer: c.id(), Count: len(done), SMS: sms})
	return done
}

// Commit commits the positions in some partitions, and returns the last error. A consumer that is
// not a member commits each by itself, and is refused while a group of its name has members.
func (c *Consumer) Commit(partitions []*meta.Partition) (last kerr.Code) {
	if c.IsMember {
		return c.Member.commit(c.placed(partitions), false)
	}
	for _, p := range c.placed(partitions) {
		commit, offsets := c.newCommit([]*meta.Partition{p})
		last = cmp.Or(c.sendCommit(commit, offsets, group.Identity{Group: c.Group}), last)
	}
	return last
}

func (c *Consumer) postponeAutoCommit() {
	c.nextAutoCommitMs = c.cluster.NowMs() + c.Settings.AutoCommitIntervalMs
}

func (c *Consumer) autoCommit() kerr.Code {
	if !c.AutoCommit {
		return kerr.None
	}
	return c.commitAll(true)
}

// commitAll commits all the positions of a member or a loop, in one request.
func (c *Consumer) commitAll(auto bool) kerr.Code {
	partitions := c.placed(c.own())
	if c.IsMember {
		return c.Member.commit(partitions, auto)
	} else if partitions == nil {
		return kerr.None
	}
	commit, offsets := c.newCommit(partitions)
	commit.Auto = auto
	return c.sendCommit(commit, offsets, group.Identity{Group: c.Group})
}

func (c *Consumer) newCommit(partitions []*meta.Partition) (_ event.Commit, all []group.Offset) {
	commit := event.Commit{Consumer: c.id(), Generation: -1,
		Partitions: sim.PartitionNames(partitions)}
	for _, p := range partitions {
		commit.Offsets = append(commit.Offsets, c.positions[p])
		o := group.Offset{Partition: sim.TopicPartition(p), Offset: c.positions[p], LeaderEpoch: -1}
		if c.Loop != nil {
			o.LeaderEpoch = c.Loop.cursors[p].epoch
		}
		all = append(all, o)
	}
	return commit, all
}

// sendCommit returns the outcome that the consumer sees.
func (c *Consumer) sendCommit(commit event.Commit, offsets []group.Offset,
	from group.Identity) kerr.Code {
	x := c.newExchange("OffsetCommit")
	if c.Loop != nil && commit.Auto && len(x.hits) == 0 && c.repeatQuietly(offsets) {
		return kerr.None
	} else if c.IsMember || c.Loop != nil {
		c.cluster.Spend(sim.WriteOperations)
	}
	sent := x.request(commit)
	if commit.Err = x.refusal; commit.Err == kerr.None {
		req := &group.Commit{Identity: from, Generation: commit.Generation, Offsets: offsets}
		commit.LogOffset = c.coordinator.Groups().Commit(req)
		commit.Err = kerr.CodeOf(req.Offsets[0].Err)
	}
	err := x.respond(sent.Respond, commit, commit.Err)
	c.cluster.Emit(nil, event.Committed{Commit: commit, Sent: true})
	return err
}

// repeatQuietly reports whether a commit would do no more than keep a member's session alive, and
// does that.
//
// Differs from Kafka: it stores such an auto-commit like any other.
func (c *Consumer) repeatQuietly(offsets []group.Offset) bool {
	if held := c.coordinator.Holds(c.Group, offsets); !held || !c.IsMember {
		return held
	}
	err := kerr.CodeOf(c.coordinator.Groups().Heartbeat(c.Member.identity(), c.Member.Generation))
	return err == kerr.None || err == kerr.RebalanceInProgress
}
