package realkafka

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"os/exec"
	"sync"
)

// LogDriver is a JVM that runs Kafka's storage classes without a broker: see java/LogDriver.java.
// It ends at Close, or when this process does.
//
// Concurrency: its logs may be used from different goroutines. It answers one request at a time.
type LogDriver struct {
	mu      sync.Mutex
	cmd     *exec.Cmd
	stdin   io.WriteCloser
	replies *json.Decoder
	stderr  bytes.Buffer
}

// StartLogDriver starts the JVM.
func StartLogDriver() (*LogDriver, error) {
	cmd, err := Java("LogDriver")
	if err != nil {
		return nil, err
	}
	d := &LogDriver{cmd: cmd}
	cmd.Stderr = &d.stderr
	if d.stdin, err = cmd.StdinPipe(); err != nil {
		return nil, err
	}
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	d.replies = json.NewDecoder(stdout)
	return d, cmd.Start()
}

// Close ends the JVM. Logs that are still open are left as after a kill.
func (d *LogDriver) Close() error {
	d.stdin.Close()
	if err := d.cmd.Wait(); err != nil {
		return fmt.Errorf("LogDriver: %w\n%s", err, &d.stderr)
	}
	return nil
}

// Refusal is an exception that a broker would return to its client as an error code.
type Refusal struct {
	Code    int16
	Message string
}

func (r *Refusal) Error() string { return fmt.Sprintf("Kafka error %d: %s", r.Code, r.Message) }

// LogOptions says how a log is opened.
type LogOptions struct {
	// Settings are topic settings by Kafka's names; an unknown name is an error. For segments below
	// 1 MiB, use internal.segment.bytes.
	Settings map[string]string

	NowMs                  int64 // the log's clock
	ProducerIDExpirationMs int32 // 0 means Kafka's default, one day
	MapBytes               int32 // of the cleaner's offset map; 0 means 256 KiB
	LogStart               int64 // as in log-start-offset-checkpoint

	// Unless Clean says that the last stop was clean, Kafka recovers the segment that holds
	// RecoveryPoint and all later ones.
	Clean         bool
	RecoveryPoint int64
}

// Log is an open UnifiedLog with its own clock, which also sets the modification times of its .log
// files. Nothing happens in the background: the high watermark, retention, compaction and the
// expiry of producers wait for their calls, and deleted files are removed at once.
//
// Errors: a *Refusal if Kafka refuses a request. Any other error means that the driver failed.
type Log struct {
	driver *LogDriver
	dir    string
}

type fields map[string]any

// Open opens or creates the log in dir, whose last element must have the form TOPIC-PARTITION. Its
// high watermark is its log start offset, and the whole log is dirty.
func (d *LogDriver) Open(dir string, o LogOptions) (*Log, error) {
	l := &Log{d, dir}
	return l, l.call("open", fields{"settings": o.Settings, "ms": o.NowMs, "clean": o.Clean,
		"recoveryPoint": o.RecoveryPoint, "mapBytes": cmp.Or(o.MapBytes, 256<<10),
		"logStart":               o.LogStart,
		"producerIdExpirationMs": cmp.Or(o.ProducerIDExpirationMs, 24*60*60*1000)}, nil)
}

func (l *Log) call(op string, request fields, result any) error {
	d := l.driver
	d.mu.Lock()
	defer d.mu.Unlock()
	request["op"], request["dir"] = op, l.dir
	var reply json.RawMessage
	err := json.NewEncoder(d.stdin).Encode(request)
	if err == nil {
		err = d.replies.Decode(&reply)
	}
	if err != nil {
		return fmt.Errorf("%s %s: %w (%v)", op, l.dir, err, d.Close())
	}
	var status struct {
		Refusal
		Failure string
	}
	switch err := json.Unmarshal(reply, &status); {
	case err != nil:
		return err
	case status.Failure != "":
		return fmt.Errorf("%s %s: %s", op, l.dir, status.Failure)
	case status.Code != 0:
		return &status.Refusal
	case result == nil:
		return nil
	}
	return json.Unmarshal(reply, result)
}

// SetTime sets the log's clock.
func (l *Log) SetTime(ms int64) error { return l.call("time", fields{"ms": ms}, nil) }

// Appended is the result of Append. For a duplicate, the offsets are those of the original.
type Appended struct {
	BaseOffset, LastOffset int64
	AppendTime             int64
	Duplicate              bool
}

// Append appends a producer's batch as the leader. It does not move the high watermark.
func (l *Log) Append(batch []byte, leaderEpoch int32) (a Appended, err error) {
	err = l.call("append", fields{"batch": batch, "leaderEpoch": leaderEpoch}, &a)
	return a, err
}

// AppendTransactional appends a transactional batch that the coordinator has accepted, under
// transaction.version 1 or 2.
func (l *Log) AppendTransactional(batch []byte, version int) (a Appended, err error) {
	err = l.call("append", fields{"batch": batch, "transactionVersion": version}, &a)
	return a, err
}

// Marker ends a producer's transaction.
type Marker struct {
	ProducerID       int64
	ProducerEpoch    int16
	CoordinatorEpoch int32
	Commit           bool
}

// AppendMarker appends a marker from the coordinator, stamped with the log's clock.
func (l *Log) AppendMarker(m Marker) (a Appended, err error) {
	err = l.call("marker", fields{"producerId": m.ProducerID, "producerEpoch": m.ProducerEpoch,
		"coordinatorEpoch": m.CoordinatorEpoch, "commit": m.Commit}, &a)
	return a, err
}

// DeleteRecords raises the log start offset, at most to the high watermark.
func (l *Log) DeleteRecords(offset int64) error {
	return l.call("deleteRecords", fields{"offset": offset}, nil)
}

// LogEnd, given to SetHighWatermark, stands for the log end offset.
const LogEnd = math.MaxInt64

// SetHighWatermark moves the high watermark in either direction, but not outside the log.
func (l *Log) SetHighWatermark(offset int64) error {
	return l.call("highWatermark", fields{"offset": offset}, nil)
}

// TruncateTo truncates the log as a follower does.
func (l *Log) TruncateTo(offset int64) error {
	return l.call("truncate", fields{"offset": offset}, nil)
}

// Roll starts a new segment.
func (l *Log) Roll() error { return l.call("roll", fields{}, nil) }

// Flush syncs the log, and moves the recovery point to its end.
func (l *Log) Flush() error { return l.call("flush", fields{}, nil) }

// Retain applies retention if the cleanup policy includes delete, and counts the deleted segments.
func (l *Log) Retain() (deleted int, err error) {
	var r struct{ Deleted int }
	err = l.call("retain", fields{}, &r)
	return r.Deleted, err
}

// Pass is the result of Compact.
type Pass struct {
	Ran                          bool
	FirstDirty, FirstUncleanable int64
}

// Compact runs one pass of the cleaner, if the cleanup policy includes compact and the dirty share
// exceeds min.cleanable.dirty.ratio. With whole, it first forgets where the last pass ended, as
// when cleaner-offset-checkpoint is lost. That forces a pass over a log that is already clean.
func (l *Log) Compact(whole bool) (p Pass, err error) {
	err = l.call("compact", fields{"whole": whole}, &p)
	return p, err
}

// ExpireProducers runs the periodic check for idle producers.
func (l *Log) ExpireProducers() error { return l.call("expireProducers", fields{}, nil) }

// Read returns the bytes that a fetch from offset gets, up to the high watermark or the log end.
// They come from one segment, and may end inside a batch. The first batch ignores maxBytes.
func (l *Log) Read(offset int64, maxBytes int32, toLogEnd bool) ([]byte, error) {
	isolation := "HIGH_WATERMARK"
	if toLogEnd {
		isolation = "LOG_END"
	}
	f, err := l.read(offset, maxBytes, isolation)
	return f.Bytes, err
}

// Fetched is the result of ReadCommitted.
type Fetched struct {
	Bytes   []byte
	Aborted []AbortedTransaction
}

// AbortedTransaction tells a consumer to drop a producer's records from an offset to its marker.
type AbortedTransaction struct{ ProducerID, FirstOffset int64 }

// ReadCommitted is Read up to the last stable offset.
func (l *Log) ReadCommitted(offset int64, maxBytes int32) (Fetched, error) {
	return l.read(offset, maxBytes, "TXN_COMMITTED")
}

func (l *Log) read(offset int64, maxBytes int32, isolation string) (f Fetched, err error) {
	err = l.call("read", fields{"offset": offset, "maxBytes": maxBytes, "isolation": isolation}, &f)
	return f, err
}

// OffsetForTime returns the offset and the timestamp of the first record that is stamped ms or
// later, or -1 and -1. It ignores the high watermark.
func (l *Log) OffsetForTime(ms int64) (offset, foundMs int64, err error) {
	var r struct{ Offset, Timestamp int64 }
	err = l.call("search", fields{"ms": ms}, &r)
	return r.Offset, r.Timestamp, err
}

// LogState is the result of State.
type LogState struct {
	LogStart, LogEnd, HighWatermark, LastStable, RecoveryPoint int64

	Segments  []struct{ BaseOffset, Size, Modified int64 }
	Producers []ProducerState // by id
}

// ProducerState is what Kafka remembers of an idempotent producer.
type ProducerState struct {
	ID            int64
	Epoch         int16
	LastTimestamp int64

	CoordinatorEpoch int32 // of its last marker, or -1
	TransactionStart int64 // the first offset of its open transaction, or -1

	Batches []struct { // oldest first
		FirstSequence, LastSequence int32
		BaseOffset, LastOffset      int64
	}
}

// State returns the log's offsets, segments and producers.
func (l *Log) State() (s LogState, err error) {
	err = l.call("state", fields{}, &s)
	return s, err
}

// Close flushes and closes the log as a clean shutdown does.
func (l *Log) Close() error { return l.call("close", fields{}, nil) }

// Kill drops the log and leaves its files as a killed broker does: nothing written is lost, and the
// active segment's indexes keep their preallocated size.
func (l *Log) Kill() error { return l.call("kill", fields{}, nil) }
