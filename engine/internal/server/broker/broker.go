// Package broker is one Kafka broker without its sockets, encodings and clock. It owns the
// partitions with their replicas and checkpoints, producer ids, cleaning, the coordinators
// and the queue of waiting requests.
//
// A driver supplies a clock, a disk and a transport. It passes requests in, and calls Poll after
// each of them and whenever NextDeadline has passed. There are two drivers: sim, for scenarios and
// demos, and kafkaapi, for real clients.
//
//	produce.go, fetch.go, offsets.go   the requests of clients
//	producerules.go, flush.go          what a new batch has to satisfy; when it is synced
//	duplicate.go                       whether a duplicate is really a retry
//	prepare.go, remainder.go           a real client's fetch, which is read in pieces
//	partition.go, replication.go       a partition on this broker; its role, and followers' fetches
//	topics.go, deletetopic.go          creating, changing and deleting topics
//	autocreate.go, placement.go        which requests may create a topic, and with which replicas
//	clean.go, logstart.go              retention and compaction; DeleteRecords
//	memory.go                          the limit on logs that are in memory
//	root.go, recover.go, cleanstop.go  a data root that outlives the process
//	record.go, storedtopics.go         how it records its topics, and how a start opens them
//	shortened.go, lostmarkers.go       what a start corrects after a log has lost its end
//	retry.go, damage.go                what follows a transient error, and a damaged batch
//	groups.go, transactions.go         the two coordinators
//	coordinators.go                    their start and their timer
//	replicatedgroups.go                the group coordinator of a log that has followers
//	runner.go, statelog.go             how each runs its state machine; its log
//	markers.go                         the end of a transaction in its partitions
package broker

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/delay"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// Config is what a driver gives to a broker.
type Config struct {
	ID       replica.ID
	Metadata *meta.Cluster // the topics and settings of the cluster
	FS       vfs.FS
	Dir      string // the data root in FS
	NowMs    func() int64

	// These may be nil. Trace returns the sink for a partition's events or, given nil, the broker's.
	Trace func(*meta.Partition) trace.Sink
	Warn  func(line string) // what the operator should know

	// Alive reports whether another broker may join an ISR. Only a cluster of several needs it.
	Alive func(replica.ID) bool

	// Repair cuts a damaged tail off a log of a data root: see package repair. Without it, OpenRoot
	// refuses such a log.
	Repair func(RepairRequest) (RepairReport, error)

	// AsKafka turns on the rules that real clients rely on and the lessons leave out: a batch's
	// offsets are corrected, segments roll by their records' timestamps, and a start reads no more
	// than Kafka does.
	AsKafka bool
	Codec   Codec

	Groups       GroupHooks
	Transactions TxnHooks

	Demo Demo
}

// Codec lets a broker take compressed batches. The zero value refuses them.
type Codec struct {
	Produced, Stored batch.Decompressor // a new batch may be held to a stricter format
	Compress         func(codec batch.Codec, dst, records []byte) ([]byte, error)
}

// Demo holds what the golden output of the demos needs from a broker.
type Demo struct {
	Dir   string // of the only partition, instead of TOPIC-INDEX in the data root
	Label string // see segment.Config

	TooFewReplicas bool // every acks=all request fails after the append, as chapter 3 teaches
}

// SetTooFewReplicas changes that setting of Config.Demo. No other call may be in progress.
func (b *Broker) SetTooFewReplicas(on bool) { b.cfg.Demo.TooFewReplicas = on }

// Broker is a running broker.
//
// Concurrency: a broker without followers may be called from many goroutines, and locks each
// partition separately. One that replicates takes one call at a time.
type Broker struct {
	cfg     Config
	waiting delay.Queue

	flushTimer, coordinatorTimer timer
	retries                      retries

	// The coordinators are nil until they are used.
	groups       atomic.Pointer[Coordinator]
	transactions atomic.Pointer[TxnCoordinator]
	dormant      sync.Map // by topic name: see isDormant

	producerLocks [64]sync.Mutex // see lockProducer

	mu         sync.RWMutex
	byID       map[request.Partition]*Partition
	partitions []*Partition // the same in a fixed order, so that runs are deterministic

	checkpoints *replica.Checkpoints // nil without followers
	root        *root                // nil unless OpenRoot was called

	admin    sync.Mutex   // held while a topic or a log start is changed
	cleaning sync.Mutex   // held during Clean
	counting sync.Mutex   // held during recountLogBytes
	logBytes atomic.Int64 // in the logs at the last recount, and offered to them since
	full     atomic.Bool  // admit has refused the latest batch
}

// New returns a broker without partitions. Either Start or OpenRoot comes next.
func New(cfg Config) *Broker {
	return &Broker{cfg: cfg, byID: map[request.Partition]*Partition{}}
}

// Start opens or creates the partitions in the cluster's metadata. It repairs nothing: a torn tail
// stays until the log's TruncateTail is called. Replicas have no role until ApplyRole.
//
// Errors: those of partition.Open and replica.Replica.Load; the broker is closed then.
func (b *Broker) Start() (err error) {
	if b.replicates() {
		b.checkpoints, err = replica.ReadCheckpoints(b.cfg.FS, b.cfg.Dir)
	}
	if err == nil {
		err = b.Host(b.cfg.Metadata.Partitions())
	}
	if err != nil {
		err = errors.Join(err, b.Close())
	}
	return err
}

// Metadata returns what the broker knows about its cluster.
func (b *Broker) Metadata() *meta.Cluster { return b.cfg.Metadata }

func (b *Broker) replicates() bool {
	return b.cfg.Metadata.Settings.Replicates()
}

// Partition returns the broker's copy of a partition, or nil if it is not open.
func (b *Broker) Partition(id request.Partition) *Partition {
	b.mu.RLock()
	defer b.mu.RUnlock()
	return b.byID[id]
}

// Partitions returns the open partitions.
func (b *Broker) Partitions() []*Partition {
	b.mu.RLock()
	defer b.mu.RUnlock()
	return slices.Clip(b.partitions)
}

func (b *Broker) find(id request.Partition) (*Partition, error) {
	if p := b.Partition(id); p != nil {
		return p, nil
	}
	if b.Partition(request.Partition{Topic: id.Topic}) != nil {
		return nil, request.ErrUnknownPartition
	}
	return nil, request.ErrUnknownTopic
}

// InitProducerID returns a producer id that has never been used.
//
// Errors: the file system's.
// Source: TransactionCoordinator.handleInitProducerId, 4.1.0.
func (b *Broker) InitProducerID() (int64, error) {
	return b.cfg.Metadata.ProducerIDs.Next(b.cfg.NowMs())
}

// ExpireProducers forgets idle producers: see partition.Partition.ExpireProducers.
func (b *Broker) ExpireProducers() {
	for _, p := range b.Partitions() {
		p.Log.ExpireProducers()
	}
}

// Poll acts on what has changed: it advances the high watermarks that wait for followers, saves the
// checkpoints, acts on the coordinators' timeouts, and completes the requests that need wait no
// longer, oldest first.
//
// Errors: the file system's, in saving a checkpoint.
func (b *Broker) Poll() (err error) {
	if b.replicates() {
		for _, p := range b.Partitions() {
			err = errors.Join(err, p.advance(p.Settings()))
		}
	}
	b.pollCoordinators()
	b.waiting.Poll(b.cfg.NowMs())
	return err
}

// NextDeadline returns the earliest time at which a waiting request times out or, in a broker that
// replicates, its groups have a deadline.
func (b *Broker) NextDeadline() (ms int64, ok bool) {
	ms, ok = b.waiting.NextDeadline()
	c := b.groups.Load()
	if c == nil || !b.replicates() {
		return ms, ok
	}
	groupsMs, hasGroups := c.NextDeadline()
	if hasGroups && (!ok || groupsMs < ms) {
		return groupsMs, true
	}
	return ms, ok
}

// Close syncs and closes all partitions. Waiting requests get no response. After OpenRoot it also
// records the clean stop, and unlocks the data root.
func (b *Broker) Close() (err error) {
	b.cancelRetries()
	b.mu.Lock()
	open := b.partitions
	b.partitions = nil // a second call records nothing: the root may be another broker's by then
	clear(b.byID)
	b.mu.Unlock()
	for _, p := range open {
		if b.cfg.Metadata.Settings.KafkaMode {
			err = errors.Join(err, p.Checkpoint())
		}
		err = errors.Join(err, p.Log.Flush(p.Log.LogEnd()), p.Log.Close())
	}
	if b.root != nil {
		if err == nil && b.cfg.FS.Durable() {
			b.markCleanStop(open)
		}
		b.root.unlock()
	}
	return err
}

func (b *Broker) sink(p *meta.Partition) trace.Sink {
	if b.cfg.Trace == nil {
		return nil
	}
	return b.cfg.Trace(p)
}

func (b *Broker) warn(format string, args ...any) {
	if b.cfg.Warn != nil {
		b.cfg.Warn(fmt.Sprintf(format, args...))
	}
}
