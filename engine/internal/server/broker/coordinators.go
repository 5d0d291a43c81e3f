package broker

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/vfs"
)

// The coordinators' topics.
const (
	OffsetsTopic      = meta.OffsetsTopic      // the groups and their committed offsets
	TransactionsTopic = meta.TransactionsTopic // the transactional ids
)

// internalOverrides are those topics' settings in a data root. A batch has room for a record of
// group.Settings.MaxGroupBytes, and a start reads little more than two segments.
var internalOverrides = []meta.Override{
	{Name: "cleanup.policy", Text: "compact"},
	{Name: "compression.type", Text: "producer"},
	{Name: "max.message.bytes", Text: "5242880"},
	{Name: "segment.bytes", Text: "8388608"},
}

func coordinatorOf(topic string) string {
	if topic == OffsetsTopic {
		return "the group coordinator"
	}
	return "the transaction coordinator"
}

// errInternal refuses a client's change to a coordinator's topic.
func errInternal(topic string) error {
	return meta.ErrTopicName.WithMsg("only " + coordinatorOf(topic) + " may change " + topic)
}

// In a scenario a segment is small, so that compaction keeps the log short.
const scenarioSegmentBytes = 16 << 10

// scenarioGroupBytes has room for as many members as a script can have, each with all assignors.
// The group's record still fits into a segment, because it has only the chosen assignor.
const scenarioGroupBytes = 22 << 10

func anyPartition(group.Partition) bool { return true }

// OpenCoordinator starts a coordinator that is a broker of its own, with its log in the root of
// fsys. It takes a commit in any partition.
func OpenCoordinator(fsys vfs.FS, nowMs func() int64, settings group.Settings,
	hooks GroupHooks) (*Coordinator, error) {
	settings.MaxGroupBytes = scenarioGroupBytes
	cluster := meta.NewCluster(meta.Settings{
		SegmentBytes: scenarioSegmentBytes,
		Compacts:     true,
		Transactions: true,
		Groups:       settings,
	})
	b := New(Config{Metadata: cluster, FS: fsys, NowMs: nowMs, Groups: hooks})
	t, err := b.hostInternal(OffsetsTopic)
	if err == nil {
		err = b.startGroups(t, anyPartition)
	}
	if err != nil {
		return nil, errors.Join(err, b.Close())
	}
	return b.groups.Load(), nil
}

// ScenarioTxns is what a scenario gives to its transaction coordinator.
type ScenarioTxns struct {
	Observe       func(txn.Event) // as in TxnHooks
	NewProducerID func() (int64, error)
	Version       txn.Version
}

// OpenTransactions starts a transaction coordinator beside one that OpenCoordinator has started.
// Its ids never expire, it takes any partition, and its driver carries the markers.
func (c *Coordinator) OpenTransactions(cfg ScenarioTxns) (*TxnCoordinator, error) {
	b := c.broker
	t, err := b.hostInternal(TransactionsTopic)
	if err != nil {
		return nil, err
	}
	b.cfg.Transactions.Observe = cfg.Observe
	b.raiseEpochs(t)
	err = b.startTransactions(t, txn.Config{Version: int64(cfg.Version),
		NewProducerID: cfg.NewProducerID, Exists: anyPartition})
	return b.transactions.Load(), err
}

func (b *Broker) hostInternal(name string) (*meta.Topic, error) {
	t, err := b.cfg.Metadata.NewTopic(name, 1, nil, 0)
	if err != nil {
		return nil, err
	}
	b.cfg.Metadata.Add(t)
	return t, b.Host(t.Partitions())
}

// Close stops a coordinator that OpenCoordinator has started. Waiting requests get no response.
func (c *Coordinator) Close() error { return c.broker.Close() }

// Coordinator returns the group coordinator of a broker that has a data root. Its first use creates
// OffsetsTopic, or takes over one that was copied into the root.
//
// Errors: ErrNotCoordinator.
//
// Differs from Kafka: a new topic has one partition, not 50, which would take 200 open files.
func (b *Broker) Coordinator() (*Coordinator, error) {
	err := b.ensureStarted(OffsetsTopic, func() bool { return b.groups.Load() != nil })
	return b.groups.Load(), err
}

// TxnCoordinator does the same for the transaction coordinator and TransactionsTopic.
func (b *Broker) TxnCoordinator() (*TxnCoordinator, error) {
	err := b.ensureStarted(TransactionsTopic, func() bool { return b.transactions.Load() != nil })
	return b.transactions.Load(), err
}

func (b *Broker) ensureStarted(topic string, running func() bool) (err error) {
	if running() {
		return nil
	}
	b.admin.Lock()
	defer b.admin.Unlock()
	if running() {
		return nil
	}
	t := b.cfg.Metadata.Topic(topic)
	if t == nil {
		t, err = b.createTopic(topic, 1, internalOverrides, false)
	}
	if err == nil {
		err = b.startCoordinator(t)
	}
	if err != nil {
		b.warn("%s cannot start: %v", coordinatorOf(topic), withRepair(err))
		return ErrNotCoordinator.WithCause(err)
	}
	if _, was := b.dormant.LoadAndDelete(topic); was {
		b.restoreTopicsFile()
	}
	return nil
}

// isDormant reports whether a coordinator's topic was found without its settings in the topics
// file, and has not been needed since. It may have been copied in to be read, so it stays as it is.
func (b *Broker) isDormant(topic string) bool {
	_, dormant := b.dormant.Load(topic)
	return dormant
}

// resumeCoordinators starts those whose topics the data root has, finishes the transactions that
// were decided, and corrects what refers to the records that a log has lost.
func (b *Broker) resumeCoordinators() error {
	if slices.ContainsFunc(b.Partitions(), (*Partition).hasOpenTransaction) {
		b.dormant.Delete(TransactionsTopic)
	}
	if len(b.root.deleted)+len(b.root.shortened) > 0 {
		b.dormant.Delete(OffsetsTopic)
	}
	for _, name := range [...]string{OffsetsTopic, TransactionsTopic} {
		t := b.cfg.Metadata.Topic(name)
		if t == nil || b.isDormant(name) {
			continue
		}
		if name == TransactionsTopic {
			b.raiseEpochs(t)
		}
		if err := b.startCoordinator(t); err != nil {
			return err
		}
	}
	undecided, err := b.restoreMarkers()
	if err = cmp.Or(err, b.refuseUndecided(undecided)); err != nil {
		return err
	}
	b.pollCoordinators() // only now, because a new marker would decide the records of a lost one
	if err := b.lowerCommits(); err != nil {
		return err
	}
	b.warnOfHangingTransactions()
	return b.unmarkShortened()
}

func (b *Broker) startCoordinator(t *meta.Topic) (err error) {
	cluster := b.cfg.Metadata
	exists := func(p group.Partition) bool { return cluster.Topic(p.Topic).Has(p.Index) }
	if t.Name == TransactionsTopic {
		err = b.startTransactions(t, txn.Config{Settings: cluster.Settings.Txns,
			NewProducerID: b.InitProducerID, Exists: exists})
	} else {
		err = b.startGroups(t, exists)
	}
	if err != nil {
		return fmt.Errorf("reading %s: %w", t.Name, err)
	}
	return nil
}

// dropStaleOffsets deletes the groups' offsets in those partitions of a topic that do not exist, so
// that a new partition of the same name does not inherit them.
func (b *Broker) dropStaleOffsets(topic string) error {
	c := b.groups.Load()
	if c == nil {
		return nil
	}
	_, err := c.call(func(g *group.Coordinator, nowMs int64) { g.DropStaleOffsets(topic, nowMs) })
	if err != nil {
		return fmt.Errorf("deleting the old offsets in the topic %s: %w", topic, errors.Unwrap(err))
	}
	return nil
}

// ListGroups returns all groups. Unlike Coordinator, it does not create their topic.
func (b *Broker) ListGroups() ([]group.Description, error) {
	if b.cfg.Metadata.Topic(OffsetsTopic) == nil {
		return nil, nil
	}
	c, err := b.Coordinator()
	if err != nil {
		return nil, err
	}
	return c.List()
}

// ListTransactions does the same for the transactional ids.
func (b *Broker) ListTransactions() ([]txn.Description, error) {
	if b.cfg.Metadata.Topic(TransactionsTopic) == nil {
		return nil, nil
	}
	c, err := b.TxnCoordinator()
	if err != nil {
		return nil, err
	}
	return c.List()
}

// PollCoordinators acts on the timeouts of groups and transactions, and retries what an error has
// interrupted. Call it again after waitMs, which may be math.MaxInt64, or when sooner receives.
//
// Concurrency: beside requests and Close.
func (b *Broker) PollCoordinators() (waitMs int64, sooner <-chan struct{}) {
	if waitMs = min(b.pollRetries(), b.pollCoordinators()); waitMs != math.MaxInt64 {
		waitMs = max(waitMs-b.cfg.NowMs(), 0)
	}
	b.waiting.Poll(b.cfg.NowMs()) // a marker may have let readers go on
	return waitMs, b.coordinatorTimer.channel()
}

// pollCoordinators returns their next deadline, or math.MaxInt64.
func (b *Broker) pollCoordinators() (nextMs int64) {
	nextMs = math.MaxInt64
	if c := b.transactions.Load(); c != nil {
		c.Poll()
		nextMs, _ = c.NextDeadline()
	}
	if c := b.groups.Load(); c != nil {
		c.Poll()
		nextMs = min(nextMs, c.nextMs.Load())
	}
	return nextMs
}
