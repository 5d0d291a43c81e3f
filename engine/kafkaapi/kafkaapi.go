// Package kafkaapi is a single-node Kafka broker without its sockets. It decodes requests, passes
// them to the broker that scenarios also use, and encodes the responses. klog serve adds TCP, and
// so does package kaenlog/scripts/kafkatest for Go tests.
//
// Use it to learn Kafka and to test clients. They can produce, consume alone or in groups, use
// transactions, and manage topics and their settings, with the protocol versions of Kafka 4.1.
// Fault rules drop, delay or fail chosen requests: see Broker.AddFault. There is no replication or
// authentication. site/docs/serve.md lists the APIs, and differences.md how they differ from Kafka.
package kafkaapi

import (
	"cmp"
	"errors"
	"fmt"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/inspect/repair"
	"kaenlog/engine/vfs"
)

// Config describes a broker. Zero values mean the defaults.
type Config struct {
	FS    vfs.FS
	Dir   string // the data root in FS; it is created if it is missing
	NowMs func() int64

	DirLabel string // what DescribeLogDirs calls the data root; by default Dir, or else "memory"

	Partitions    int64 // of a new topic; default 1
	MaxPartitions int64 // of all topics together; default 1,000
	MaxLogBytes   int64 // the most that is appended, less what Clean frees; default no limit

	// As in partition.Config, but producers expire after a day by default.
	SegmentBytes, MaxMessageBytes, ProducerIDExpirationMs int64

	// TimestampAfterMaxMs is how far ahead of NowMs a record may be stamped; default an hour.
	TimestampAfterMaxMs int64

	// SegmentMs is Kafka's segment.ms, measured by the records' timestamps; default no limit.
	SegmentMs int64

	// What Clean does; by default nothing. With Compaction, every record needs a key.
	Retention  *partition.Retention
	Compaction *partition.Compaction

	// Every Nth Produce request fails with ErrDropped: before it is handled, or after. They are short
	// for the fault rules "Produce,drop-request,every=N" and "Produce,drop-response,every=N".
	DropRequest, DropAck int64

	// These may be nil, and are called from many goroutines.
	Narrate func(line string) // lines about batches, faults, groups, transactions and topics
	Warn    func(line string) // what the operator should know
	Thai    bool              // the language of Narrate

	given  meta.Given   // by Set
	faults []fault.Rule // by AddFault
}

// Broker answers Kafka requests.
//
// Concurrency: Handle, AddFault, Clean and ExpireProducers may be called from many goroutines, and
// FlushDue and PollCoordinators each from one beside them.
type Broker struct {
	cfg     Config
	core    *broker.Broker
	startMs int64

	faults     fault.Set
	workspaces chan *workspace
	encoder    encoders

	// For the narration.
	held   recent[request.Partition, int64] // where a partition last held up a reader
	starts recent[reader, int32]            // the generation in which a member last asked
	resets recent[reader, reset]

	consumers recent[[2]string, string] // see noteConsumer
}

// workspace is the memory for work that needs far more than its request's size. There are only a
// few, which bounds that memory however many clients there are.
type workspace struct {
	decoder codec.Decoder
	records []byte
}

const workspaceCount = 4

// Open locks the data root, and opens and recovers its partitions.
//
// Errors: the root is in use, belongs to a Kafka broker or is itself a partition; it is read-only;
// it has more than MaxPartitions; damage that needs klog recover; the file system's.
func Open(cfg Config) (*Broker, error) {
	if cfg.FS == nil || cfg.NowMs == nil {
		return nil, errors.New("the broker needs a file system and a clock")
	}
	b := &Broker{cfg: cfg, startMs: cfg.NowMs(), workspaces: make(chan *workspace, workspaceCount)}
	for range workspaceCount {
		b.workspaces <- &workspace{}
	}
	for _, r := range cfg.rules() {
		b.faults.Add(r)
	}
	groups := broker.GroupHooks{MatchTopics: b.matchTopics}
	var transactions broker.TxnHooks
	if cfg.Narrate != nil {
		groups.Observe, transactions.Observe = b.narrateGroup, b.narrateTransaction
	}
	b.core = broker.New(broker.Config{Metadata: meta.NewCluster(cfg.settings()), FS: cfg.FS,
		Dir: cmp.Or(cfg.Dir, "."), NowMs: cfg.NowMs, Warn: cfg.Warn, AsKafka: true, Groups: groups,
		Transactions: transactions, Repair: repair.Tail,
		Codec: broker.Codec{Produced: b.decompressor(false), Stored: b.decompressor(true),
			Compress: b.encoder.Append}})
	if err := b.core.OpenRoot(); err != nil {
		return nil, explainLimit(err)
	}
	return b, nil
}

// Close syncs and closes the partitions, saves their producer snapshots and unlocks the data root.
// No call of Handle may be in progress.
func (b *Broker) Close() error { return b.core.Close() }

// ExpireProducers forgets idle producers. Call it regularly; Kafka does so every ten minutes.
// A producer's age comes from its last batch's timestamp. So one whose timestamps are older than
// producer.id.expiration.ms is forgotten at every call, and its retry can then be stored twice.
func (b *Broker) ExpireProducers() { b.core.ExpireProducers() }

// PollCoordinators acts on the timeouts of group members, rebalances and transactions, and retries
// what a storage error has interrupted. Call it again after waitMs, or when sooner receives. While
// there is no deadline, waitMs is math.MaxInt64. Without these calls, a group's deadline takes
// effect at the next group request, and no transaction times out.
//
// Concurrency: one call at a time, beside Handle and Clean.
func (b *Broker) PollCoordinators() (waitMs int64, sooner <-chan struct{}) {
	defer b.poll()
	return b.core.PollCoordinators()
}

// poll ends the waits that a request or a cleaning has made unnecessary. Only a broker with
// followers can fail in it.
func (b *Broker) poll() { _ = b.core.Poll() }

func (b *Broker) withWorkspace(use func(*workspace)) {
	w := <-b.workspaces
	defer func() { b.workspaces <- w }()
	use(w)
}

// decompressor decompresses in a workspace: see codec.Decoder.Lenient.
func (b *Broker) decompressor(lenient bool) batch.Decompressor {
	return func(compressed batch.Batch, use func(batch.Iter) error) (err error) {
		b.withWorkspace(func(w *workspace) {
			var records batch.Iter
			w.decoder.Lenient = lenient
			if records, err = w.decoder.Records(compressed); err == nil {
				err = use(records)
			}
		})
		return err
	}
}

func (b *Broker) warn(format string, args ...any) {
	if b.cfg.Warn != nil {
		b.cfg.Warn(fmt.Sprintf(format, args...))
	}
}

// wireCode returns the error code that a client gets for err.
func wireCode(err error) kerr.Code {
	if isInjected(err) {
		return kerr.CodeOf(err)
	}
	switch code := kerr.CodeOf(err); {
	case code == kerr.UnknownTopicID, broker.IsDeleted(err): // but see call.errorCode
		return kerr.UnknownTopicOrPartition
	case code == kerr.UnknownServerError: // an error of the file system
		return kerr.KafkaStorageError
	default:
		return code
	}
}

const fileLimitAdvice = "raise the limit on open files (ulimit -n); each partition needs four"

func explainLimit(err error) error {
	if oserr.TooManyFiles(err) {
		return fmt.Errorf("%w; %s", err, fileLimitAdvice)
	}
	return err
}

// report returns the wireCode of a write, and warns of errors that need the operator.
func (b *Broker) report(subject string, err error) int16 {
	code := wireCode(err)
	switch {
	case err == nil, isInjected(err), broker.IsDeleted(err):
	case errors.Is(err, partition.ErrStopped):
		b.warn("%s: refuses writes after a storage error, until the broker is restarted", subject)
	case errors.Is(err, segment.ErrWrite):
		b.warn("%s: %v; fix the cause, and restart the broker", subject, explainLimit(err))
	case oserr.DiskFull(err):
		b.warn("%s: the disk is full; writes resume when you or retention free some space", subject)
	case oserr.TooManyFiles(err): // without the subject, so that it is not repeated for each topic
		b.warn("cannot open a file: %s", fileLimitAdvice)
	case code == kerr.KafkaStorageError:
		b.warn("%s: %v", subject, err)
	case code == kerr.InvalidTimestamp: // its numbers would make each warning a new one
		b.warn("%s: refuses records with invalid timestamps; check the producer's clock and that it "+
			"sends milliseconds, or raise message.timestamp.after.max.ms or "+
			"message.timestamp.before.max.ms", subject)
	case code == kerr.PolicyViolation, code == kerr.InvalidTopicException:
		b.warn("%v", err)
	}
	return int16(code)
}
