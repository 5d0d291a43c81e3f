package broker

import (
	"cmp"
	"math"
	"slices"
	"sync"
	"sync/atomic"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// TxnHooks connect transactions to a driver. Neither may call this broker.
type TxnHooks struct {
	// Observe is called in the events' order, once their records are stored. It may be nil.
	Observe func(txn.Event)

	// Check carries a leader's question to the coordinator. A driver whose broker takes transactions
	// must set it, unless it calls OpenRoot: that broker asks its own coordinator.
	Check func(txn.Check) []error
}

// TxnCoordinator runs a txn.Coordinator on the log of TransactionsTopic; its methods are described
// there, and its errors, durability and concurrency at runner.
//
// In a data root it writes the markers itself, before the request that has decided them returns.
// Otherwise the driver carries each of Markers to its leader.
type TxnCoordinator struct {
	runner

	// retryMs is when Poll looks for markers that no request is writing, or math.MaxInt64.
	retryMs atomic.Int64

	// settled holds, by transactional id, the partitions that have its prepared transaction's marker.
	// The machine forgets them whenever it is loaded again, and each retry would add a marker.
	settled sync.Map
}

type txnMachine struct {
	*txn.Coordinator
	observe func(txn.Event)
	settled *sync.Map
}

func (m *txnMachine) take() (out output) {
	taken := m.Take()
	for _, e := range taken.Events {
		if e.Kind == txn.Prepared { // what is left there is from the transaction before
			m.settled.Delete(e.Transaction.ID)
		}
	}
	for _, r := range taken.Records {
		out.records = append(out.records, record{owner: r.ID, key: r.Key, value: r.Value})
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

func (m *txnMachine) abandon() []group.Reply { return nil } // no request waits

func (b *Broker) startTransactions(t *meta.Topic, cfg txn.Config) error {
	c := &TxnCoordinator{broker: b, log: b.stateLog(t),
		stuck: "transactions cannot begin or end"}
	c.retryMs.Store(math.MaxInt64)
	c.load = func() (machine, error) {
		m := txn.New(cfg)
		err := c.log.replay(func(e logEntry, belongs func(string) bool) {
			if !e.batch.IsTransactional() {
				m.Replay(e.key, e.value, belongs)
			}
		})
		if err != nil {
			return nil, err
		}
		m.Resume(b.cfg.NowMs())
		c.retryAfter(0)
		return &txnMachine{m, b.cfg.Transactions.Observe, &c.settled}, nil
	}
	if err := c.start(); err != nil {
		return err
	}
	b.transactions.Store(c)
	b.coordinatorTimer.wake()
	return nil
}

// raiseEpochs gives a topic that an earlier coordinator has written a new leader epoch, which is
// the coordinator epoch of the markers. No request may be running.
func (b *Broker) raiseEpochs(t *meta.Topic) {
	for _, p := range b.stateLog(t) {
		if p.Log.LogEnd() == 0 {
			continue
		}
		dir := b.cfg.dir(p.Partition)
		saved, _ := replica.ReadEpochs(b.cfg.FS, dir) // the batches have them too
		epochs := saved.Reconcile(p.Log, false).Raise(p.Log.LogEnd())
		if err := replica.WriteEpochs(b.cfg.FS, dir, epochs); err != nil {
			b.warn("%s: saving its leader epochs: %v", p.Name(), err) // an equal epoch does no harm
		}
		p.replica.LeadAlone(p.Log, epochs)
		p.Epoch = epochs.Latest()
	}
}

// call makes one call of the state machine. An error of the log replaces its own.
func (c *TxnCoordinator) call(f func(m *txn.Coordinator, nowMs int64) error) (refusal error) {
	_, err := c.run(func(m machine, nowMs int64) { refusal = f(m.(*txnMachine).Coordinator, nowMs) })
	return cmp.Or(err, refusal)
}

// callEach does the same for a call with an outcome for each of n partitions.
func (c *TxnCoordinator) callEach(n int, f func(*txn.Coordinator, int64) []error) (errs []error) {
	err := c.call(func(m *txn.Coordinator, nowMs int64) error { errs = f(m, nowMs); return nil })
	if err != nil {
		return slices.Repeat([]error{err}, n)
	}
	return errs
}

// decide does the same for a call that may end the transaction of id.
func (c *TxnCoordinator) decide(id string,
	f func(*txn.Coordinator, int64) (txn.Producer, error)) (next txn.Producer, _ error) {
	var markers []txn.Marker
	err := c.call(func(m *txn.Coordinator, nowMs int64) (err error) {
		next, err = f(m, nowMs)
		markers = m.Markers(id)
		return err
	})
	if len(markers) > 0 && c.writesMarkers() {
		c.finish(id, markers[0].Producer.ID)
	}
	if err != nil {
		return txn.NoProducer, err
	}
	return next, nil
}

// Init gives a producer its id and epoch, and fences the one before it.
func (c *TxnCoordinator) Init(id string, timeoutMs int32,
	current txn.Producer) (txn.Producer, error) {
	return c.decide(id, func(m *txn.Coordinator, nowMs int64) (txn.Producer, error) {
		return m.Init(id, timeoutMs, current, nowMs)
	})
}

// End commits or aborts a transaction. It succeeds once that is stored, even if a marker fails.
func (c *TxnCoordinator) End(req txn.End) (txn.Producer, error) {
	return c.decide(req.ID, func(m *txn.Coordinator, nowMs int64) (txn.Producer, error) {
		return m.End(req, nowMs)
	})
}

// errAddInternal has the code that Kafka answers, also without ACLs.
var errAddInternal = kerr.New(kerr.TopicAuthorizationFailed,
	"a producer cannot add an internal topic to its transaction")

// AddPartitions adds partitions to a transaction, and returns each one's outcome.
func (c *TxnCoordinator) AddPartitions(id string, p txn.Producer,
	partitions []txn.Partition) []error {
	isInternal := func(p txn.Partition) bool { return IsInternalTopic(p.Topic) }
	if !slices.ContainsFunc(partitions, isInternal) {
		return c.add(id, p, partitions)
	}
	outcomes := slices.Repeat([]error{txn.ErrNotAttempted}, len(partitions))
	for i, p := range partitions {
		if isInternal(p) {
			outcomes[i] = errAddInternal
		}
	}
	return outcomes
}

func (c *TxnCoordinator) add(id string, p txn.Producer, partitions []txn.Partition) []error {
	return c.callEach(len(partitions), func(m *txn.Coordinator, nowMs int64) []error {
		return m.AddPartitions(id, p, partitions, nowMs)
	})
}

// Check answers a leader's question, with an outcome for each partition.
func (c *TxnCoordinator) Check(req txn.Check) []error {
	return c.callEach(len(req.Partitions), func(m *txn.Coordinator, nowMs int64) []error {
		return m.Check(req, nowMs)
	})
}

// AddOffsets adds the partition that stores a group.
func (c *TxnCoordinator) AddOffsets(id string, p txn.Producer, groupID string) error {
	groups, err := c.broker.Coordinator()
	if err != nil {
		return err
	}
	return c.add(id, p, []txn.Partition{groups.log.partitionOf(groupID).name()})[0]
}

// CommitOffsets handles a TxnOffsetCommit request, with the results of Coordinator.Commit. The
// offsets count once the transaction has committed.
func (c *TxnCoordinator) CommitOffsets(id string, p txn.Producer, v txn.Version,
	req *group.Commit) (firstLogOffset int64) {
	groups, err := c.broker.Coordinator()
	wanted := false
	for i := 0; err == nil && i < len(req.Offsets); i++ {
		o := &req.Offsets[i]
		if o.Err == nil && !groups.exists(o.Partition) {
			o.Err = group.ErrNoPartition
		}
		wanted = wanted || o.Err == nil
	}
	if wanted {
		defer c.broker.lockProducer(p.ID).Unlock()
		err = joinTransaction(txn.Check{ID: id, Producer: p, Version: v},
			[]*Partition{groups.log.partitionOf(req.Group)}, c.Check)[0]
		if err == nil {
			return groups.commitInTransaction(req, p)
		}
	}
	for i := range req.Offsets {
		req.Offsets[i].Err = cmp.Or(req.Offsets[i].Err, err)
	}
	return -1
}

// Describe returns a transactional id.
func (c *TxnCoordinator) Describe(id string) (d txn.Description, _ error) {
	err := c.call(func(m *txn.Coordinator, _ int64) (err error) {
		d, err = m.Describe(id)
		return err
	})
	return d, err
}

// List returns all transactional ids.
func (c *TxnCoordinator) List() (all []txn.Description, _ error) {
	err := c.call(func(m *txn.Coordinator, _ int64) error { all = m.List(); return nil })
	return all, err
}

// Poll acts on the deadlines up to now.
func (c *TxnCoordinator) Poll() {
	if ms, _ := c.NextDeadline(); ms > c.broker.cfg.NowMs() {
		return
	}
	if c.isDue() { // an error is a warning, and a later Poll tries again
		_ = c.call(func(m *txn.Coordinator, nowMs int64) error { m.Poll(nowMs); return nil })
	}
	if c.writesMarkers() {
		c.finishAll()
	}
}

// NextDeadline returns a time before which Poll has nothing to do, or false if it never has.
func (c *TxnCoordinator) NextDeadline() (ms int64, ok bool) {
	ms = min(c.nextMs.Load(), max(c.retryMs.Load(), c.resumeMs.Load()))
	return ms, ms != math.MaxInt64
}
