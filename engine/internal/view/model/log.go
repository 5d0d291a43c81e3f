package model

import (
	"iter"
	"math"
	"sort"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/consumer/isolation"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// Standing is the state of a batch or a record in one log.
type Standing string

// The standings.
const (
	Cached   Standing = "cached" // only in the page cache
	Synced   Standing = "synced"
	Torn     Standing = "torn"     // the file ends inside the batch
	Corrupt  Standing = "corrupt"  // the batch fails a check
	Stranded Standing = "stranded" // it comes after a corrupt one

	// The file no longer has it.
	Lost      Standing = "lost"
	Compacted Standing = "compacted"
	Deleted   Standing = "deleted"
)

// IsIntact reports whether the log has it.
func (s Standing) IsIntact() bool { return s == Cached || s == Synced }

// IsGone reports whether the file no longer has it.
func (s Standing) IsGone() bool { return s == Lost || s == Compacted || s == Deleted }

// Log is one broker's replica of one partition.
type Log struct {
	*Broker
	Partition *Partition
	Knows     meta.Leadership // in Kafka mode: the broker's own view, or nothingKnown

	event.Offsets // while the broker is down, those that it would start with
	LastStable    int64
	Unreadable    string // why the log cannot be opened, or ""

	Segments    []event.Segment
	Batches     []*Stored              // the intact ones, in order
	Tail        []*Stored              // after those: from the first damaged one on
	Windows     map[int64]event.Window // by producer id
	ProducerIDs []int64                // of Windows, oldest first
	Listings    int                    // how often any segment but the last may have changed

	Incoming *Batch // the last that was delivered to it as the leader, or nil

	model   *Model
	size    int64           // of Segments
	next    replica.Copying // the batch that is about to be written
	copying bool            // from a leader
	judged  batch.Producer  // in the header of Incoming

	lastServed int64 // the high watermark when its broker became defunct

	// While a power cut has left a segment swap unfinished: see Files and Live.
	midSwap   bool
	listed    []event.Segment
	afterSwap []*Stored

	unmarked      map[int64][]*Stored // by producer id: the batches that no marker follows yet
	outcomesStale bool                // it has lost a transaction's batch, or got one back
}

// Stored is a batch in a log.
type Stored struct {
	Batch              *Batch
	Log                *Log
	Segment, Pos, Size int64
	Base, Last         int64
	Epoch              int32
	Standing           Standing
	Records            []*Record      // without the compacted ones
	Producer           batch.Producer // as it was written: the Batch may have been renumbered since
	Copied             bool           // by a follower

	Outcome isolation.Outcome // of a transaction's records
	Ends    []*Stored         // of a marker: the batches that it decides

	endedAt      int64     // the offset of the records' marker
	duplicates   []*Record // that the leader had already
	older, newer *Stored   // the copies of the same batch in this log
	original     *Stored   // the leader's append that it is, or is a copy of
	isCleaned    bool      // of an original: it is in Partition.cleaned
	isCounted    bool      // in batchCopies.uncleaned
	copied       []*Stored // of an original: by followers
}

// From returns the batch's records from an offset on.
func (b *Stored) From(first int64) []*Record { return b.Records[search(b.Records, first-b.Base):] }

// HasDuplicates reports whether any of its copies IsDuplicate.
func (b *Stored) HasDuplicates() bool { return len(b.duplicates) > 0 }

// Copy is a record in a log.
type Copy struct {
	Stored *Stored
	Record *Record
}

// Offset returns where it is.
func (c Copy) Offset() int64 { return c.Stored.Base + int64(c.Record.Index) }

// IsDuplicate reports whether a retry wrote it while the leader still had the record.
func (c Copy) IsDuplicate() bool { return contains(c.Stored.duplicates, c.Record) }

// Standing returns the state of the copy.
func (c Copy) Standing() Standing {
	switch {
	case !contains(c.Stored.Records, c.Record):
		return Compacted
	case c.Stored.Standing == Lost && c.Record.cleaned == Deleted: // as the leader has done already
		return Deleted
	}
	return c.Stored.Standing
}

// search returns where the record with an index is, or would be, among those of one batch.
func search(records []*Record, index int64) int {
	return sort.Search(len(records), func(i int) bool { return int64(records[i].Index) >= index })
}

func contains(records []*Record, r *Record) bool {
	i := search(records, int64(r.Index))
	return i < len(records) && records[i] == r
}

// Leads reports whether the controller names this replica as the leader.
func (l *Log) Leads() bool { return l.Partition.Leader == l && !l.Partition.Leaderless }

// ActsAsLeader reports whether the replica takes itself for the leader.
func (l *Log) ActsAsLeader() bool { return l.view().Leader == l.ID }

// IsZombie reports whether the replica still leads in an epoch that the controller has ended.
func (l *Log) IsZombie() bool { return l.ActsAsLeader() && l.view().Epoch < l.Partition.Epoch }

// Role is what a replica is to its partition.
type Role string

// The roles.
const (
	Leader   Role = "leader"
	Zombie   Role = "zombie"
	InSync   Role = "in-sync"
	Behind   Role = "behind"
	Eligible Role = "eligible"
	Offline  Role = "offline"
)

// Role returns the replica's. A former leader that is just about to hear the news is no Zombie.
func (l *Log) Role() Role {
	switch p := l.Partition; {
	case !l.Up && !l.starting:
		return Offline
	case l.IsZombie() && (l.CutOff || l.Fenced):
		return Zombie
	case p.ELR.Has(l.ID):
		return Eligible
	case !p.ISR.Has(l.ID), l.defunct && l.model.Settings.KafkaMode:
		return Behind
	case l.Leads():
		return Leader
	}
	return InSync
}

// view returns the leader and the epoch that the broker acts on.
func (l *Log) view() meta.Leadership {
	if l.model.Settings.KafkaMode {
		return l.Knows
	}
	return meta.Leadership{Leader: l.Partition.Leader.ID, Epoch: l.Partition.Epoch}
}

// IsCopying reports whether the write that is under way is a follower's.
func (l *Log) IsCopying() bool { return l.copying }

// Bounds returns the offsets, which are zero if the log cannot be opened.
func (l *Log) Bounds() event.Offsets {
	if l.Unreadable != "" {
		return event.Offsets{}
	}
	return l.Offsets
}

// Files returns the segments that have a .log file. A power cut in the middle of a swap leaves some
// under other names, until the restart.
func (l *Log) Files() []event.Segment {
	if l.midSwap {
		return l.listed
	}
	return l.Segments
}

// Active returns the last segment, which is empty if the broker has not created it yet.
func (l *Log) Active() event.Segment {
	if len(l.Segments) == 0 {
		return event.Segment{}
	}
	return l.Segments[len(l.Segments)-1]
}

// TornBytes returns the size of what follows the last intact batch in the file.
func (l *Log) TornBytes() int64 {
	if n := len(l.Batches); n > 0 && l.Batches[n-1].Segment == l.Active().Base {
		return l.Active().Size - l.Batches[n-1].Pos - l.Batches[n-1].Size
	}
	return l.Active().Size
}

// From returns the batches that end at or after an offset.
func (l *Log) From(offset int64) []*Stored {
	return l.Batches[sort.Search(len(l.Batches), func(i int) bool {
		return l.Batches[i].Last >= offset
	}):]
}

// Live returns the batches that a read from the log start would find, committed or not. While the
// broker is down, those are the ones that it would start with.
func (l *Log) Live() []*Stored {
	if l.Start == l.End {
		return nil
	}
	if l.midSwap {
		return l.afterSwap
	}
	return l.From(l.Start)
}

// Values yields the records of Live from the log start on, without markers.
func (l *Log) Values() iter.Seq[Copy] {
	return func(yield func(Copy) bool) {
		for c := range copiesOf(l.Live(), l.Start, math.MaxInt64) {
			if c.Stored.Marker() == "" && !yield(c) {
				return
			}
		}
	}
}

// Copies yields the records and markers from offset first up to end.
func (l *Log) Copies(first, end int64) iter.Seq[Copy] { return copiesOf(l.From(first), first, end) }

func copiesOf(batches []*Stored, first, end int64) iter.Seq[Copy] {
	return func(yield func(Copy) bool) {
		for i := 0; i < len(batches) && batches[i].Base < end; i++ {
			b := batches[i]
			for _, r := range b.From(first) {
				if c := (Copy{b, r}); c.Offset() >= end || !yield(c) {
					return
				}
			}
		}
	}
}

// BytesIn returns the size of the batches that a read from first up to end would return.
func (l *Log) BytesIn(first, end int64) (size int64) {
	for _, b := range l.From(first) {
		if b.Last >= end {
			break
		}
		size += b.Size
	}
	return size
}

// NextSize returns the size of the batch that the log is about to write.
func (l *Log) NextSize() int64 {
	if l.copying {
		return l.fetched().Size
	}
	return l.Incoming.Size
}
