package sim

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
)

// OffsetsDir is the partition that holds committed offsets and groups.
const OffsetsDir = broker.OffsetsTopic + "-0"

// decodeWork is the Work of one byte of the coordinator's log: decoding costs far more than
// reading.
const decodeWork = 25

// Coordinator is a machine with a disk of its own that runs a broker.Coordinator, and the members
// that talk to it. It is always up.
type Coordinator struct {
	cluster *Cluster
	disk    *crashfs.FS
	core    *broker.Coordinator
	waiting []*Message // the requests that core has not answered
	changes int        // the number of its events
	err     error      // the first failure of the simulation

	groups  []string           // that have had a Member, oldest first
	members []*Member          // that have not ended, oldest first
	byID    map[string]*Member // every id that has been handed out
	joining *Member            // whose JoinGroup was the last

	txns        *broker.TxnCoordinator // nil before the first Transactor
	attempts    map[txn.Marker]*attempt
	interrupted bool     // the power is about to fail, so it takes no note of a marker
	calls       []*Call  // that have not ended, oldest first
	answered    []*Batch // whose Transactors have yet to hear of it
}

// Coordinator returns the coordinator, or nil before StartCoordinator.
func (c *Cluster) Coordinator() *Coordinator { return c.coordinator }

// StartCoordinator returns the coordinator, which the first call starts on an empty disk.
//
// Errors: only failures of the simulation.
func (c *Cluster) StartCoordinator() (*Coordinator, error) {
	if c.coordinator == nil {
		coordinator := &Coordinator{cluster: c, disk: crashfs.New(), byID: map[string]*Member{}}
		if err := coordinator.open(); err != nil {
			return nil, err
		}
		c.coordinator = coordinator
	}
	return c.coordinator, nil
}

func (c *Coordinator) open() (err error) {
	c.core, err = broker.OpenCoordinator(vfs.FromHackpad(c.disk, vfs.Options{Durable: true}),
		c.cluster.NowMs, broker.GroupHooks{Observe: c.observe, NewMemberID: c.newMemberID})
	if err == nil && c.txns != nil {
		err = c.openTransactions()
	}
	return err
}

// Restart cuts the power, and starts the coordinator again. A member whose request was waiting
// joins again at its next poll.
//
// Errors: only failures of the simulation.
func (c *Coordinator) Restart() error {
	c.spendOnLog()
	c.cluster.operations += restartOperations
	c.disk = c.disk.Crash(nil)
	if err := c.open(); err != nil {
		return err
	}
	for _, m := range c.members {
		if m.pending != nil && !m.pending.answered {
			m.pending, m.rejoin, m.lastPollMs = nil, JoinReconnected, c.cluster.nowMs
		}
	}
	e := CoordinatorRestarted{Lost: c.waiting, Transactions: c.Transactions()}
	c.waiting = nil
	for _, name := range c.groups {
		e.Groups = append(e.Groups, c.Group(name))
	}
	c.cluster.emit(nil, nil, e)
	return c.err
}

func (c *Coordinator) fail(err error) { c.err = cmp.Or(c.err, err) }

func (c *Coordinator) settings() *meta.ConsumerSettings {
	return &c.cluster.metadata.Settings.Consumers
}

// spendOnLog counts the Work of decoding the whole logs.
func (c *Coordinator) spendOnLog() {
	if c.cluster.work += decodeWork * c.core.Size(); c.txns != nil {
		c.cluster.work += decodeWork * c.txns.Size()
	}
}

// newMemberID returns an id that sorts as the member's name does: no character of a name sorts
// before a space.
//
// Differs from Kafka: a dynamic member learns its id at once, and not by MEMBER_ID_REQUIRED.
func (c *Coordinator) newMemberID(string) string {
	m := c.joining
	id := m.Name + " " + strconv.Itoa(len(c.byID)+1)
	if c.byID[id], m.lastID = m, id; m.InstanceID == "" {
		m.ID = id
	}
	return id
}

func (c *Coordinator) observe(e group.Event) {
	told := GroupEvent{Event: e, Subject: c.byID[e.Member], Leader: c.byID[e.Group.Leader]}
	if e.Kind == group.MemberReplaced {
		told.Replaced = c.byID[e.Detail]
	}
	plan := c.shares(e.Group.Members)
	for _, share := range plan {
		told.Members = append(told.Members, share.Member)
	}
	if e.Kind == group.Assigned {
		told.Plan = plan
	}
	c.changes++
	c.cluster.operations += memberOperations * int64(1+len(plan))
	c.cluster.emit(nil, nil, told)
}

// shares returns the members by name, with their assignments.
func (c *Coordinator) shares(members []group.Member) (all []Share) {
	members = slices.Clone(members)
	slices.SortFunc(members, func(a, b group.Member) int { return strings.Compare(a.ID, b.ID) })
	for _, m := range members {
		all = append(all, Share{c.byID[m.ID], c.partitionsIn(m.Assignment), c.byID[m.ID].lastID != m.ID})
	}
	return all
}

func (c *Coordinator) partitionsIn(assignment []byte) (all []*meta.Partition) {
	topics, _ := kafkafmt.ParseAssignment(assignment) // a Member has encoded it
	for _, t := range topics {
		for _, index := range t.Partitions {
			all = append(all, c.cluster.metadata.Topic(t.Topic).Partitions()[index])
		}
	}
	return all
}

// GroupNames returns the groups in which a Member has been started, oldest first.
func (c *Coordinator) GroupNames() []string { return c.groups }

// Members returns the members of all groups that have not ended, oldest first.
func (c *Coordinator) Members() []*Member { return slices.Clone(c.members) }

// Group returns a group as the coordinator knows it. One that nobody has joined yet is Dead.
func (c *Coordinator) Group(name string) Group {
	d, _ := c.core.Describe(name) // the state says that it is missing
	g := Group{Name: name, State: d.State, Generation: d.Generation, Leader: c.byID[d.Leader],
		Members: c.shares(d.Members)}
	for _, share := range g.Members {
		m := share.Member
		hasAsked := !share.Stale && m.pending != nil && slices.Contains(c.waiting, m.pending.sent)
		if !hasAsked && (d.State == group.PreparingRebalance ||
			d.State == group.CompletingRebalance && m == g.Leader) {
			g.Awaited = append(g.Awaited, m)
		}
	}
	return g
}

// CommittedOffset returns a group's offset in a partition, or -1. It sends no message.
func (c *Coordinator) CommittedOffset(groupName string, p *meta.Partition) int64 {
	return c.committed(groupName, p).Offset
}

func (c *Coordinator) committed(groupName string, p *meta.Partition) group.Offset {
	found, err := c.core.Committed(groupName, []group.Partition{nameOf(p)})
	if c.fail(err); err != nil {
		return group.Offset{Offset: -1}
	}
	return found[0]
}

// Lag returns the high watermark minus the group's offset or, without one, minus the log start. As
// in Kafka's tool, it is negative if the offset is beyond the high watermark.
func (c *Coordinator) Lag(groupName string, p *meta.Partition) int64 {
	offsets, _ := c.cluster.LeaderOf(p).Offsets() // as in SeekToEnd
	if committed := c.CommittedOffset(groupName, p); committed >= 0 {
		return offsets.HighWatermark - committed
	}
	return offsets.HighWatermark - offsets.Start
}

// Compact compacts all the records so far.
func (c *Coordinator) Compact() (partition.CompactionReport, error) {
	report, err := c.core.Compact()
	c.cluster.work += 3 * report.BytesBefore
	c.cluster.spendCompaction(report)
	return report, err
}

// StoredRecord is a record of the coordinator's log: a marker, a commit, or else a group.
type StoredRecord struct {
	broker.StoredRecord
	Offset *kafkafmt.OffsetCommit

	Group      string
	Generation int32
	Members    []Share
}

// Records returns the records of the log, oldest first.
func (c *Coordinator) Records() (all []StoredRecord, _ error) {
	c.spendOnLog()
	records, err := c.core.Records()
	for _, r := range records {
		if r.IsMarker {
			all = append(all, StoredRecord{StoredRecord: r})
		} else if commit, ok := kafkafmt.ParseOffsetCommit(r.Key, r.Value); ok {
			all = append(all, StoredRecord{StoredRecord: r, Offset: &commit})
		} else if g, ok := kafkafmt.ParseGroupMetadata(r.Key, r.Value); ok {
			var members []group.Member
			for _, m := range g.Members {
				members = append(members, group.Member{ID: m.ID, Assignment: m.Assignment})
			}
			all = append(all, StoredRecord{r, nil, g.Group, g.Generation, c.shares(members)})
		}
	}
	return all, err
}
