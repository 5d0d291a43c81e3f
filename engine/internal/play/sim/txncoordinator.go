package sim

import (
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// This file has the Coordinator's part in transactions: its messages to and from the leaders.

// TransactionsDir is the partition that holds the states of the transactional ids.
const TransactionsDir = broker.TransactionsTopic + "-0"

// HasTransactions reports whether a Transactor has started.
func (c *Cluster) HasTransactions() bool {
	return c.coordinator != nil && c.coordinator.txns != nil
}

// startTransactions prepares the coordinator and the brokers for the first Transactor.
func (c *Cluster) startTransactions() error {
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
		Observe:       func(e txn.Event) { cluster.emit(nil, nil, TxnEvent{e}) },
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
	c.fail(err)
	return all
}

// StoredTransaction is a record of TransactionsDir.
type StoredTransaction struct {
	LogOffset int64
	txn.Description
}

// TransactionRecords returns the records of TransactionsDir, oldest first.
func (c *Coordinator) TransactionRecords() (all []StoredTransaction, _ error) {
	c.spendOnLog()
	records, err := c.txns.Records()
	for _, r := range records {
		if t, ok := kafkafmt.ParseTransaction(r.Key, r.Value); ok {
			all = append(all, StoredTransaction{r.LogOffset, txn.DescriptionOf(t)})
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

func namesOf(partitions []*meta.Partition) (names []txn.Partition) {
	for _, p := range partitions {
		names = append(names, nameOf(p))
	}
	return names
}

// check carries the question of a broker that is handling a Produce request.
func (n *Node) check(asker *broker.Broker, req txn.Check) []error {
	if n.broker != asker { // see process
		return slices.Repeat([]error{ErrDown}, len(req.Partitions))
	}
	cluster := n.cluster
	body := &CheckTxn{TxnHeader: TxnHeader{ID: req.ID, Producer: req.Producer, name: "check-txn"},
		Adds: req.Version == txn.V2}
	for _, p := range req.Partitions {
		body.Partitions = append(body.Partitions, cluster.PartitionOf(p))
	}
	cluster.operations += writeOperations
	sent := cluster.request(n.actor(), Actor{Role: CoordinatorRole}, nil, Delivered, body)
	outcomes := cluster.coordinator.txns.Check(req)
	if i := slices.IndexFunc(outcomes, func(err error) bool { return err != nil }); i >= 0 {
		body.Err = outcomes[i]
	}
	cluster.respond(sent, nil, Delivered)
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
	if cluster.operations += memberOperations; p != nil && !c.attempts[m].isDue(cluster.LeaderOf(p)) {
		return
	}
	cluster.operations += writeOperations
	body := &WriteMarker{TxnHeader: TxnHeader{ID: m.ID, Producer: m.Producer,
		Retry: c.attempts[m] != nil, name: "write-marker"}, Commit: m.Commit, Partition: p, Offset: -1}
	if p == nil {
		body.Offset, body.Err = c.core.WriteMarker(m)
		c.fail(body.Err)
		cluster.emit(nil, nil, OffsetsMarked{body})
		c.markerWritten(m)
		return
	}
	leader := cluster.LeaderOf(p)
	a := &attempt{broker: leader.broker, leaderEpoch: p.Epoch, isr: p.ISR, waits: leader.Up()}
	c.attempts[m] = a
	sent := cluster.request(Actor{Role: CoordinatorRole}, leader.actor(), p,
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
		body.Offset, body.Err = max(offset, body.Offset), err
		body.LastStable = leader.Log().LastStableOffset()
		if c.attempts[m] != a { // the coordinator has restarted, or has turned to a new leader
			cluster.respond(sent, p, Unreachable)
		} else if cluster.respond(sent, p, Delivered); err == nil {
			c.markerWritten(m)
		}
	})
	if leader.Log().LogEnd() > end {
		body.Offset = end
		cluster.txnWrites++
	}
	if body.Waited = a.waits; a.waits {
		cluster.emitExtra(leader.Node, p, Parked{sent})
	}
}

func (c *Coordinator) markerWritten(m txn.Marker) {
	if delete(c.attempts, m); !c.interrupted {
		c.fail(c.txns.MarkerWritten(m))
	}
}

// unmarked returns the brokers' partitions that lack the marker of a transaction that is decided.
func (c *Coordinator) unmarked(id string) (partitions []*meta.Partition) {
	for _, m := range c.txns.Markers() {
		if p := c.cluster.PartitionOf(m.Partition); m.ID == id && p != nil {
			partitions = append(partitions, p)
		}
	}
	return partitions
}

// crashDuring restarts the coordinator while it ends a transaction.
func (c *Coordinator) crashDuring(id string, at CrashPoint) {
	markers := c.txns.Markers()
	i := slices.IndexFunc(markers, func(m txn.Marker) bool { return m.ID == id })
	if at == AfterMarker && i >= 0 {
		c.interrupted = true
		c.sendMarker(markers[i])
		c.interrupted = false
	}
	c.fail(c.Restart())
}

// takeTurn lets the producers hear their responses, sends the markers that are due, and continues
// the calls that can. It reports whether there was a message, which may have woken a request.
func (c *Coordinator) takeTurn() (acted bool) {
	if c == nil || c.txns == nil || c.err != nil || c.cluster.exhausted() {
		return false
	}
	cluster, before := c.cluster, c.cluster.messages
	for _, b := range c.answered {
		b.Transactor.hear(b)
	}
	c.answered = nil
	for _, m := range c.txns.Markers() {
		c.sendMarker(m)
	}
	for _, call := range c.calls {
		if cluster.operations += memberOperations; call.Transactor.canProceed() {
			call.Transactor.proceed()
			cluster.txnWrites++
			return true // the markers go first again
		}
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
