package sim

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// This file has the Coordinator's part in transactions: its messages to and from the leaders.

// HasTransactions reports whether a transactional producer has started.
func (c *Cluster) HasTransactions() bool {
	return c.coordinator != nil && c.coordinator.txns != nil
}

// StartTransactions prepares the coordinator and the brokers for the first transactional id.
func (c *Cluster) StartTransactions() error {
	coordinator, err := c.StartCoordinator()
	if err != nil || c.HasTransactions() {
		return err
	}
	for _, n := range c.nodes {
		if n.Up() {
			n.broker.EnableTransactions()
		}
	}
	c.metadata.Settings.Transactions = true // also if all are down
	return coordinator.openTransactions()
}

func (c *Coordinator) openTransactions() (err error) {
	cluster := c.cluster
	c.attempts = map[txn.Marker]*attempt{}
	c.txns, err = c.core.OpenTransactions(broker.ScenarioTxns{
		Version:       cluster.metadata.Settings.Txns.Protocol(),
		Observe:       func(e txn.Event) { cluster.Emit(nil, event.TxnChanged{Event: e}) },
		NewProducerID: func() (int64, error) { return cluster.metadata.ProducerIDs.Next(cluster.nowMs) }})
	return err
}

// Transaction returns a transactional id as the coordinator knows it. It sends no message.
func (c *Coordinator) Transaction(id string) txn.Description {
	d, _ := c.txns.Describe(id) // the state says that it is missing
	return d
}

// Transactions returns all transactional ids in order. The Coordinator may be nil.
func (c *Coordinator) Transactions() []txn.Description {
	if c == nil || c.txns == nil {
		return nil
	}
	all, err := c.txns.List()
	c.Fail(err)
	return all
}

// TransactionRecords returns the records of TransactionsDir, oldest first.
func (c *Coordinator) TransactionRecords() (all []event.StoredTransaction, _ error) {
	c.SpendOnLog()
	records, err := c.txns.Records()
	for _, r := range records {
		if t, ok := kafkafmt.ParseTransaction(r.Key, r.Value); ok {
			all = append(all, event.StoredTransaction{LogOffset: r.LogOffset,
				Description: txn.DescriptionOf(t)})
		}
	}
	return all, err
}

// PartitionOf returns a partition of a transaction, or nil for OffsetsDir.
func (c *Cluster) PartitionOf(p txn.Partition) *meta.Partition {
	if t := c.metadata.Topic(p.Topic); t != nil {
		return t.Partitions()[p.Index]
	}
	return nil
}

// check carries the question of a broker that is handling a Produce request.
func (n *Node) check(asker *broker.Broker, req txn.Check) []error {
	if n.broker != asker { // see process
		return slices.Repeat([]error{ErrDown}, len(req.Partitions))
	}
	cluster := n.cluster
	body := event.TxnMessage{API: event.CheckTxn, ID: req.ID, Producer: req.Producer,
		Adds: req.Version == txn.V2}
	for _, p := range req.Partitions {
		body.Partitions = append(body.Partitions, cluster.PartitionOf(p).Name())
	}
	cluster.operations += WriteOperations
	sent := cluster.Request(n.actor(), CoordinatorActor, nil, event.Delivered, body)
	outcomes := cluster.coordinator.txns.Check(req)
	if i := slices.IndexFunc(outcomes, func(err error) bool { return err != nil }); i >= 0 {
		body.Err = kerr.CodeOf(outcomes[i])
	}
	sent.Respond(event.Delivered, body)
	return outcomes
}

// attempt is the last time that a marker was sent. The coordinator would go on trying, but here it
// does so only when that may end differently.
type attempt struct {
	broker      *broker.Broker // nil if the leader was down
	leaderEpoch int32
	isr         replica.Set
	waits       bool
	timedOut    bool
}

func (a *attempt) isDue(leader *Replica) bool {
	if a == nil {
		return true
	}
	p := leader.Partition
	return leader.Up() && (leader.broker != a.broker ||
		!a.waits && (a.timedOut || p.Epoch != a.leaderEpoch || p.ISR != a.isr))
}

// sendMarker sends a marker, unless it is on its way or bound to fail again.
func (c *Coordinator) sendMarker(m txn.Marker) {
	cluster, p := c.cluster, c.cluster.PartitionOf(m.Partition)
	if cluster.operations += MemberOperations; p != nil && !c.attempts[m].isDue(cluster.LeaderOf(p)) {
		return
	}
	cluster.operations += WriteOperations
	if p == nil {
		c.markOffsets(m)
		return
	}
	body := event.TxnMessage{API: event.WriteMarker, ID: m.ID, Producer: m.Producer,
		Retry: c.attempts[m] != nil, Commit: m.Commit, Partitions: []string{p.Name()}, Offset: -1}
	leader := cluster.LeaderOf(p)
	a := &attempt{broker: leader.broker, leaderEpoch: p.Epoch, isr: p.ISR, waits: leader.Up()}
	c.attempts[m] = a
	sent := cluster.Request(CoordinatorActor, leader.actor(), p,
		fateAt(leader.Node, false), body)
	if !leader.Up() {
		return
	}
	end := leader.Log().LogEnd()
	leader.broker.WriteMarker(m, func(offset int64, err error) {
		if leader.broker != a.broker { // the power has failed during this Poll
			return
		}
		a.waits, a.timedOut = false, kerr.CodeOf(err) == kerr.RequestTimedOut
		body.Offset, body.Err = max(offset, body.Offset), kerr.CodeOf(err)
		body.LastStable = leader.Log().LastStableOffset()
		if c.attempts[m] != a { // the coordinator has restarted, or has turned to a new leader
			sent.Respond(event.Unreachable, body)
		} else if sent.Respond(event.Delivered, body); err == nil {
			c.markerWritten(m)
		}
	})
	if leader.Log().LogEnd() > end {
		body.Offset = end
		cluster.txnWrites++
	}
	if body.Waited = a.waits; a.waits {
		sent.Body = body
		sent.park()
	}
}

func (c *Coordinator) markerWritten(m txn.Marker) {
	if delete(c.attempts, m); !c.interrupted {
		c.Fail(c.txns.MarkerWritten(m))
	}
}

// Unmarked returns the brokers' partitions that lack the marker of a transaction that is decided.
func (c *Coordinator) Unmarked(id string) (partitions []*meta.Partition) {
	for _, m := range c.txns.Markers() {
		if p := c.cluster.PartitionOf(m.Partition); m.ID == id && p != nil {
			partitions = append(partitions, p)
		}
	}
	return partitions
}

// CrashDuring restarts the coordinator while it ends a transaction: before its first marker, or
// after it.
func (c *Coordinator) CrashDuring(id string, afterMarker bool) {
	markers := c.txns.Markers()
	i := slices.IndexFunc(markers, func(m txn.Marker) bool { return m.ID == id })
	if afterMarker && i >= 0 {
		c.interrupted = true
		c.sendMarker(markers[i])
		c.interrupted = false
	}
	c.Fail(c.Restart())
}

// takeTurn lets the producers hear their responses, sends the markers that are due, and continues
// the calls that can. It reports whether there was a message, which may have woken a request.
func (c *Coordinator) takeTurn() (acted bool) {
	if c == nil || c.txns == nil || c.err != nil || c.cluster.Exhausted() {
		return false
	}
	cluster, before := c.cluster, c.cluster.messages
	for _, b := range c.answered {
		b.Txn.Answered(b)
	}
	c.answered = nil
	for _, m := range c.txns.Markers() {
		c.sendMarker(m)
	}
	if cluster.Clients.Resume() {
		cluster.txnWrites++
		return true // the markers go first again
	}
	return cluster.messages != before
}

// expireTransactions aborts those whose time is up.
func (c *Coordinator) expireTransactions() (err error) {
	if c != nil && c.txns != nil {
		c.txns.Poll()
		err = c.cluster.Settle()
	}
	return err
}

// Txns returns the running transaction coordinator, for a client's requests.
func (c *Coordinator) Txns() *broker.TxnCoordinator { return c.txns }

// pendingOffset is where an open transaction has stored an offset.
type pendingOffset struct {
	group     string
	partition *meta.Partition
}

// CommitOffsets passes on a TxnOffsetCommit, and returns the offset of its first record.
func (c *Coordinator) CommitOffsets(t *Transactional, by txn.Producer, req *group.Commit) int64 {
	id := t.TransactionalID
	c.addGroup(req.Group)
	for _, o := range req.Offsets {
		c.pending[id] = append(c.pending[id],
			pendingOffset{req.Group, c.cluster.PartitionOf(o.Partition)})
	}
	return c.txns.CommitOffsets(id, by, t.Version, req)
}

// markOffsets writes a marker into the coordinator's own log.
func (c *Coordinator) markOffsets(m txn.Marker) {
	offset, err := c.core.WriteMarker(m)
	c.Fail(err)
	e := event.OffsetsMarked{ID: m.ID, Commit: m.Commit, Offset: offset}
	for _, at := range c.pending[m.ID] {
		e.Committed = append(e.Committed, event.GroupOffset{Group: at.group,
			Partition: at.partition.Name(), Offset: c.Committed(at.group, at.partition).Offset})
	}
	delete(c.pending, m.ID)
	c.cluster.Emit(nil, e)
	c.markerWritten(m)
}
