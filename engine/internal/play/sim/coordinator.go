package sim

import (
	"cmp"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

// decodeWork is the Work of one byte of the coordinator's log: decoding costs far more than
// reading.
const decodeWork = 25

// Coordinator runs a broker.Coordinator. It is either part of a broker for one leader epoch of the
// offsets log, or a machine with a disk of its own, which is always up.
type Coordinator struct {
	Node *Node // nil for a machine of its own

	cluster *Cluster
	disk    *crashfs.FS // of such a machine
	core    *broker.Coordinator
	waiting int   // the requests that core has not answered
	changes int   // the number of its events
	err     error // the first failure of the simulation

	groups []string // that a restart may find changed

	txns *broker.TxnCoordinator // nil before StartTransactions
}

// Coordinator returns the coordinator, or nil before StartCoordinator. In Kafka mode,
// it is the one that was elected last, or nil once that has ended.
func (c *Cluster) Coordinator() *Coordinator { return c.coordinator }

// StartCoordinator returns the coordinator's own machine, which the first call starts on an empty
// disk. Only step mode has one.
//
// Errors: only failures of the simulation.
func (c *Cluster) StartCoordinator() (*Coordinator, error) {
	if c.coordinator == nil {
		coordinator := &Coordinator{cluster: c, disk: crashfs.New()}
		if err := coordinator.open(); err != nil {
			return nil, err
		}
		c.coordinator = coordinator
	}
	return c.coordinator, nil
}

func (c *Coordinator) open() (err error) {
	hooks := broker.GroupHooks{
		Observe:     c.observe,
		NewMemberID: c.cluster.members.newID,
		Topics:      broker.TopicsOf(c.cluster.metadata),
	}
	c.core, err = broker.OpenCoordinator(vfs.FromHackpad(c.disk, vfs.Options{Durable: true}),
		c.cluster.NowMs, c.cluster.metadata.Settings.Groups, hooks)
	if err == nil && c.txns != nil {
		err = c.openTransactions()
	}
	return err
}

// Restart cuts the power, and starts the coordinator again. The requests that were waiting are
// never answered.
//
// Errors: only failures of the simulation.
func (c *Coordinator) Restart() error {
	c.SpendOnLog()
	c.cluster.operations += restartOperations
	c.disk = c.disk.Crash(nil)
	if err := c.open(); err != nil {
		return err
	}
	e := event.CoordinatorRestarted{Lost: c.waiting, Transactions: c.Transactions()}
	c.waiting = 0
	for _, name := range c.groups {
		e.Groups = append(e.Groups, c.Group(name))
	}
	c.cluster.Emit(nil, e)
	return c.err
}

// Groups returns the running group coordinator, for a client's requests.
func (c *Coordinator) Groups() *broker.Coordinator { return c.core }

// Fail notes a failure of the simulation, unless err is nil.
func (c *Coordinator) Fail(err error) { c.err = cmp.Or(c.err, err) }

// Err returns the first such failure.
func (c *Coordinator) Err() error { return c.err }

// Activity counts the messages and the changes to groups so far.
func (c *Coordinator) Activity() int { return c.cluster.messages + c.changes }

// SpendOnLog counts the Work of decoding the whole logs.
func (c *Coordinator) SpendOnLog() {
	if c.cluster.work += decodeWork * c.core.Size(); c.txns != nil {
		c.cluster.work += decodeWork * c.txns.Size()
	}
}

// Await keeps track of a request that may have to wait in its group. handle passes it on, and calls
// answered before it reports the response.
func (c *Coordinator) Await(sent Sent, handle func(answered func())) {
	isAnswered := false
	c.waiting++
	c.cluster.operations += WriteOperations
	handle(func() {
		isAnswered = true
		c.waiting--
	})
	if !isAnswered {
		sent.Park()
	}
}

// Join passes on a consumer's JoinGroup, and returns the member id that it is given, if any.
func (c *Coordinator) Join(who event.Consumer, req *group.Join) (newID string) {
	members := &c.cluster.members
	members.joining = who
	members.latest = ""
	c.addGroup(req.Group)
	c.core.Join(req)
	return members.latest
}

// ConsumerHeartbeat passes on a consumer's ConsumerGroupHeartbeat.
func (c *Coordinator) ConsumerHeartbeat(
	req *group.ConsumerHeartbeat,
) (group.ConsumerHeartbeatResult, error) {
	c.addGroup(req.Group)
	return c.core.ConsumerHeartbeat(req)
}

func (c *Coordinator) addGroup(name string) {
	if !slices.Contains(c.groups, name) {
		c.groups = append(c.groups, name)
	}
}

func (c *Coordinator) observe(e group.Event) {
	changed := event.GroupChanged{Kind: e.Kind, Cause: e.Cause, Group: c.describe(e.Group),
		Subject: c.cluster.members.share(e.Member)}
	if e.Kind == group.MemberReplaced {
		changed.Replaced = c.cluster.members.share(e.Detail)
	} else {
		changed.Reason = event.JoinReason(e.Detail)
	}
	c.changes++
	c.cluster.operations += MemberOperations * int64(1+len(e.Group.Members))
	c.cluster.Emit(nil, changed)
}

// Group returns a group as the coordinator knows it. One that nobody has joined yet is Dead.
func (c *Coordinator) Group(name string) event.Group {
	d, _ := c.core.Describe(name) // the state says that it is missing
	return c.describe(d)
}

func (c *Coordinator) describe(d group.Description) event.Group {
	return event.Group{
		Name:       d.ID,
		State:      d.State,
		Generation: d.Generation,
		Protocol:   d.Protocol,
		Leader:     c.cluster.members.owners[d.Leader],
		Members:    c.cluster.Shares(d.Members),

		UsesConsumerProtocol: d.UsesConsumerProtocol,
	}
}

// Committed returns a group's offset in a partition, which is -1 for none. It sends no message.
func (c *Coordinator) Committed(groupName string, p *meta.Partition) group.Offset {
	found, err := c.core.Committed(groupName, []group.Partition{TopicPartition(p)})
	if c.Fail(err); err != nil {
		return group.Offset{Offset: -1}
	}
	return found[0]
}

// Holds reports whether a group has committed exactly these offsets. It sends no message.
func (c *Coordinator) Holds(groupName string, offsets []group.Offset) bool {
	partitions := make([]group.Partition, len(offsets))
	for i, o := range offsets {
		partitions[i] = o.Partition
	}
	found, err := c.core.Committed(groupName, partitions)
	c.Fail(err)
	return slices.EqualFunc(found, offsets, func(a, b group.Offset) bool {
		return a.Offset == b.Offset && a.LeaderEpoch == b.LeaderEpoch
	})
}

// Compact compacts all the records so far.
func (c *Coordinator) Compact() error {
	report, err := c.core.Compact()
	c.cluster.work += 3 * report.BytesBefore
	c.cluster.spendCompaction(report)
	c.cluster.Emit(nil, event.Compacted{CompactionReport: report})
	return err
}

// Records returns the records of the log, oldest first.
func (c *Coordinator) Records() (all []event.OffsetsRecord, _ error) {
	c.SpendOnLog()
	records, err := c.core.Records()
	for _, r := range records {
		found := event.OffsetsRecord{LogOffset: r.LogOffset, ProducerID: r.ProducerID,
			IsMarker: r.IsMarker, Commit: r.Commit}
		if commit, ok := kafkafmt.ParseOffsetCommit(r.Key, r.Value); ok {
			found.Offset = commit
		} else if g, ok := kafkafmt.ParseGroupMetadata(r.Key, r.Value); ok {
			var members []group.Member
			for _, m := range g.Members {
				members = append(members, group.Member{ID: m.ID, Assignment: m.Assignment})
			}
			found.Group = event.Group{Name: g.Group, Generation: g.Generation}
			found.Group.Members = c.cluster.Shares(members)
		} else if part, ok := kafkafmt.ParseConsumerGroupRecord(r.Key, r.Value); ok {
			found.Consumer = c.cluster.describeRecord(part)
		}
		all = append(all, found)
	}
	return all, err
}

// TopicPartition returns a partition as the coordinators name it.
func TopicPartition(p *meta.Partition) group.Partition {
	return group.Partition{Topic: p.Topic.Name, Index: p.Index}
}
