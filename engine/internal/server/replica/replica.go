// Package replica makes a partition one of several copies of a log: a leader that tracks the ISR
// (leader.go), or a follower that fetches and truncates (follower.go). A broker without followers
// has the simple case of a leader (alone.go).
//
// It has no network and no controller. Its broker tells each replica its role, passes fetches to
// it, and tells a leader what has become of the ISR changes that it proposes.
//
// Concurrency: one goroutine at a time.
package replica

import (
	"errors"
	"math/bits"
	"path"
	"slices"
	"strings"

	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// Kafka's defaults.
const (
	DefaultLagTimeMaxMs  = 30_000
	DefaultFetchMaxBytes = 1 << 20
)

// The errors of requests to a replica.
var (
	ErrNotLeader    = kerr.New(kerr.NotLeaderOrFollower, "this broker is not the leader")
	ErrUnderMinISR  = kerr.New(kerr.NotEnoughReplicas, "the ISR is below min.insync.replicas")
	ErrFencedEpoch  = kerr.New(kerr.FencedLeaderEpoch, "the request's leader epoch is out of date")
	ErrUnknownEpoch = kerr.New(kerr.UnknownLeaderEpoch, "the request's leader epoch is not known yet")
)

// ID numbers the replicas from 0.
type ID int

// String returns the broker's name: A for 0.
func (id ID) String() string {
	if id >= 0 && id < 26 {
		return "ABCDEFGHIJKLMNOPQRSTUVWXYZ"[id : id+1] // without an allocation
	}
	return string(rune('A' + id))
}

// Set is a set of replicas.
type Set uint

// Of returns the set of one replica.
func Of(id ID) Set { return 1 << id }

// Has reports whether id is in the set.
func (s Set) Has(id ID) bool { return id >= 0 && s&Of(id) != 0 }

// Len returns the number of members.
func (s Set) Len() int { return bits.OnesCount(uint(s)) }

// Names lists the members in order.
func (s Set) Names() []string {
	names := make([]string, 0, s.Len())
	for id := ID(0); s>>id != 0; id++ {
		if s.Has(id) {
			names = append(names, id.String())
		}
	}
	return names
}

// String returns the names, separated by commas.
func (s Set) String() string { return strings.Join(s.Names(), ",") }

// Config is the same for all replicas of a partition.
type Config struct {
	Count         int   // the replication factor
	MinISR        int   // min.insync.replicas; more than Count means Count, as in Kafka
	LagTimeMaxMs  int64 // replica.lag.time.max.ms
	FetchMaxBytes int   // replica.fetch.max.bytes

	// TruncateToHighWatermark selects the rule from before KIP-101: a broker that becomes a follower
	// truncates to its own high watermark, and fetches do not compare epochs.
	TruncateToHighWatermark bool
}

// Host is what a replica needs from its broker.
type Host struct {
	ID       ID
	FS       vfs.FS
	Dir      string // of the partition: TOPIC-INDEX in the data root
	SkipSync bool   // a follower does not sync what it has copied
	NowMs    func() int64
	Trace    trace.Sink

	Checkpoints *Checkpoints // of the data root; not needed for LeadAlone

	// Alive reports whether a replica may join the ISR. In Kafka, it is not fenced.
	Alive func(ID) bool
}

// Replica is one copy of a partition. It is a follower until Lead is called.
type Replica struct {
	cfg  Config
	host Host
	log  *partition.Partition

	epoch  int32 // the leader epoch that the controller last announced
	epochs Epochs
	leader *leadership // nil for a follower
}

// New returns a replica. Load or LeadAlone must be called before it is used.
func New(cfg Config, host Host) *Replica { return &Replica{cfg: cfg, host: host} }

// Reconfigure replaces Config.MinISR and Host.SkipSync, which follow from the topic's settings.
func (r *Replica) Reconfigure(minISR int, skipSync bool) {
	r.cfg.MinISR = minISR
	r.host.SkipSync = skipSync
}

// Load restores the log start offset, the high watermark and the epoch cache of a log that has just
// been opened. A crash may have left the log shorter than its checkpoints say. One that ends below
// its log start offset is emptied, torn tail included, and restarts there.
//
// Errors: the file system's; kafkafmt.ErrDamaged.
// Source: LogLoader.load and Partition.createLog, 4.1.0.
func (r *Replica) Load(log *partition.Partition) (err error) {
	r.log = log
	if r.epochs, err = ReadEpochs(r.host.FS, r.host.Dir); err != nil {
		return err
	}
	start, highWatermark := r.host.Checkpoints.Of(path.Base(r.host.Dir))
	if start > log.LogEnd() {
		if _, err := log.TruncateTail(); err != nil {
			return err
		}
		return r.restartAt(start)
	}
	if err := log.AdvanceLogStart(start); err != nil {
		return err
	}
	log.SetHighWatermark(highWatermark)
	return errors.Join(r.setEpochs(r.epochs.below(log.LogEnd())), r.Save())
}

// Epochs returns the leader epoch cache.
func (r *Replica) Epochs() Epochs { return r.epochs }

// setEpochs saves the cache at once: it must be durable before any batch of a new epoch.
func (r *Replica) setEpochs(epochs Epochs) error {
	if slices.Equal(epochs, r.epochs) {
		return nil
	}
	if err := WriteEpochs(r.host.FS, r.host.Dir, epochs); err != nil {
		return err
	}
	r.epochs = epochs
	return nil
}

// CheckFetch returns why a client that knows this leader epoch may not read, or nil. With NoEpoch,
// only the role is checked.
//
// Source: Partition.checkCurrentLeaderEpoch and getLocalLog, 4.1.0.
func (r *Replica) CheckFetch(leaderEpoch int32) error {
	switch {
	case leaderEpoch != NoEpoch && leaderEpoch < r.epoch:
		return ErrFencedEpoch
	case leaderEpoch > r.epoch:
		return ErrUnknownEpoch
	case r.leader == nil:
		return ErrNotLeader
	}
	return nil
}

// CheckProduce returns why a batch with these acks is refused before it is appended, or nil.
//
// Source: Partition.appendRecordsToLeader, 4.1.0.
func (r *Replica) CheckProduce(acks int16) error {
	switch {
	case r.leader == nil:
		return ErrNotLeader
	case acks == partition.AcksAll && !r.Enough():
		return ErrUnderMinISR
	}
	return nil
}
