// Package model is the one account of what has happened in a cluster: its logs, the fate of each
// record, and its clients, groups and transactions. It is built from events alone, and has no
// prose. Expectations, the transcript and the story all read it. Only events change it.
//
// A log is kept by the batch, and all copies of a batch share its records. So the model grows with
// what producers send, and hardly with retries and replicas.
package model

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// Model is the state after the events so far.
//
// Concurrency: one goroutine at a time.
type Model struct {
	NowMs      int64
	Settings   meta.Settings
	Brokers    []*Broker    // by ID
	Topics     []*Topic     // oldest first
	Partitions []*Partition // by topic and index

	// In Kafka mode.
	ControllerDown bool
	OffsetsLog     OffsetsLog
	Sends          Sends // of all producers
	LastFailed     *Record
	HasHadLoad     bool
	answered       int     // the records before the oldest that waits
	opened         int     // the Outgoing batches
	copyEnd        CopyEnd // what the current event does to the copies that it ends
	skipped        skippedCount
	ProcessedTwice Harm // the records that a group has processed more than once, at any offset
	DeadLettered   int  // the records that a group has sent to a dead-letter topic

	// In the order in which they first started.
	Producers []*Producer
	Consumers []*Consumer
	Groups    []*Group // without those of consumers that are not members

	HasTransactions bool           // a transactional producer has started
	Transactions    []*Transaction // by id
	SMS             []*Record      // one for each that has gone out

	observer  LogObserver // of the current event
	records   []*Record   // by id, as are batches and runs
	batches   []*Batch
	runs      []*Run
	markers   map[int]*Batch // by the request that has yet to be answered
	producers map[string]*Producer
	consumers map[string]*Consumer
	groups    map[string]*Group
}

// New returns a model that has had no event.
func New() *Model {
	return &Model{markers: map[int]*Batch{},
		producers: map[string]*Producer{}, consumers: map[string]*Consumer{},
		groups: map[string]*Group{}}
}

// Apply takes the next event, and reports each change of a log to the observer, which may be nil.
// Only the driver of a cluster calls it. Views read the model.
func (m *Model) Apply(e event.Event, observer LogObserver) {
	m.observer = observer
	if observer == nil {
		m.observer = unobserved{}
	}
	m.NowMs = e.TimeMs
	m.copyEnd = copyEndOf(e.What)
	m.skipped.observe(e.What)
	m.applyWhat(e)
	for _, state := range e.Logs {
		m.applyLog(state)
	}
}

func (m *Model) applyWhat(e event.Event) {
	switch what := e.What.(type) {
	case event.Message:
		m.message(what)
	case event.ClusterCreated, event.TopicCreated, event.PartitionCreated, event.Elected,
		event.ISRChanged, event.PartitionChanged, event.Learned, event.ControllerPower,
		event.TopicAltered:
		m.applyMetadata(e)
	case event.Starting, event.Started, event.Stopped, event.PowerCut, event.Isolation,
		event.Stopping, event.Killed, event.Wiped, event.BrokerChanged, event.Slowed:
		m.Broker(e.Broker).apply(what)
	case event.ProducerStarted:
		m.startProducer(what)
	case event.ProducerKilled:
		m.producerKilled(what)
	case event.ProducerState:
		m.producers[what.Name].ProducerState = what
	case event.RecordsQueued:
		if m.addRecords(what.Records); m.Settings.KafkaMode {
			m.handedOver(what)
		}
	case event.LoadChanged, event.SendBlocked, event.RecordBuffered, event.BatchFilled,
		event.BatchResent, event.Retrying, event.Completed:
		m.applySender(e)
	case event.BatchRenumbered:
		m.Batch(what.Batch).Producer = what.Producer
	case event.ProduceHandled:
		for _, part := range what.Batches {
			m.Batch(part.ID).Verdict = part.Verdict()
		}
	case event.BatchCreated:
		m.addBatch(m.Partition(e.Partition), what)
	case event.OffsetsLogCreated, event.OffsetsLogChanged, event.CoordinatorLoaded,
		event.OffsetsStored, event.OffsetsReset, event.CoordinatorFound, event.CoordinatorLost,
		event.CoordinatorMissing, event.CommitBlocked:
		m.applyCoordinator(what)
	case event.ConsumerStarted, event.Subscribed, event.Positioned, event.RateChanged,
		event.ConsumerKilled, event.Polled, event.Processed, event.ProcessingFailed,
		event.ConsumerThrew, event.ConsumerExited, event.Membership:
		m.applyConsumer(e)
	case event.GroupChanged:
		m.groupChanged(what)
	case event.CoordinatorRestarted:
		m.reload(what)
	case event.TxnChanged:
		m.setTransaction(what.Transaction)
	case event.OffsetsMarked:
		m.offsetsMarked(what)
	default:
		if e.Broker != "" && e.Partition != "" {
			m.Log(e.Broker, e.Partition).apply(what)
		}
	}
}

func (m *Model) applyConsumer(e event.Event) {
	switch what := e.What.(type) {
	case event.ConsumerStarted:
		m.startConsumer(what)
	case event.Subscribed:
		m.Run(what.Consumer).subscribe(m.Topic(what.Topic))
	case event.Positioned:
		r, p := m.Run(what.Consumer), m.Partition(e.Partition)
		r.Positions[p] = what.Offset
		delete(r.stuck, p)
		delete(r.rewound, p)
		r.Group.begin(p.Topic, r)
		r.Group.reach(p, what.Offset)
	case event.RateChanged:
		m.Run(what.Consumer).Settings.Rate = what.Rate
	case event.ConsumerKilled:
		m.exited(what.Consumer)
	case event.Polled:
		m.polled(what)
	case event.Processed:
		m.processed(what)
	case event.ProcessingFailed:
		m.processingFailed(m.Partition(e.Partition), what)
	case event.ConsumerThrew:
		if what.DropsPolled {
			m.Consumer(what.Consumer.Name).dropPolled()
		}
	case event.ConsumerExited:
		m.exited(what.Consumer)
	case event.Membership:
		m.setMembership(what)
	}
}

func (m *Model) message(msg event.Message) {
	isRequest := msg.Request == 0
	switch body := msg.Body.(type) {
	case event.Produce:
		m.produce(msg, body)
	case event.JoinGroup:
		m.Run(body.Member).waits = isRequest
	case event.SyncGroup:
		m.Run(body.Member).waits = isRequest
	case event.Commit:
		if m.Settings.KafkaMode {
			return // there, a commit counts from event.OffsetsStored on
		}
		for i := 0; !isRequest && body.Err == kerr.None && i < len(body.Offsets); i++ {
			m.Run(body.Consumer).Group.commit(m.Partition(body.Partitions[i]), body.Offsets[i])
		}
	case event.TxnMessage:
		m.txnMessage(msg, body)
	}
}

// find returns the first item that matches, or nil.
func find[T any](all []*T, matches func(*T) bool) *T {
	if i := slices.IndexFunc(all, matches); i >= 0 {
		return all[i]
	}
	return nil
}
