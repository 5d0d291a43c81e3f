package model

import (
	"errors"
	"math"
	"slices"
	"sort"

	"kaenlog/engine/internal/server/replica"
)

// The story and expect ask different questions about a record. Record.Fate tells the story why it
// cannot be read now. Partition.Survivors tells expect whether it is still safe: there, a record
// survives in the ISR while its leader is down, and cleaning loses nothing.

// Holding is what a copy is worth to a reader if its broker leads.
type Holding int

// The holdings, from the worst.
const (
	NotHeld Holding = iota
	HeldDamaged
	HeldBelowStart
	HeldUncommitted
	HeldReadable
)

// IsCommitted reports whether the copy is below its log's high watermark. In Kafka mode a dead
// broker has only an old checkpoint of that, so the last that it has served counts.
func (c Copy) IsCommitted() bool {
	l := c.Stored.Log
	if !l.Up && l.model.Settings.KafkaMode {
		return c.Offset() < l.lastServed
	}
	return c.Offset() < l.HighWatermark
}

// Holding returns what the copy is worth.
func (c Copy) Holding() Holding {
	switch standing, l := c.Standing(), c.Stored.Log; {
	case standing.IsGone():
		return NotHeld
	case !standing.IsIntact():
		return HeldDamaged
	case c.Offset() < l.Start:
		return HeldBelowStart
	case c.IsCommitted():
		return HeldReadable
	}
	return HeldUncommitted
}

// HeldBy returns the best of a broker's copies of the record.
func (r *Record) HeldBy(id replica.ID) (best Holding) {
	// No copy after an uncommitted one can be readable.
	for s := r.Batch.copies[id].oldest; s != nil && best < HeldUncommitted; s = s.newer {
		best = max(best, Copy{s, r}.Holding())
	}
	return best
}

// Fate is why a consumer cannot read a record from the leader's log.
//
// The story calls a record lost only when a crash or a truncation has taken its last copy, and
// until then not-on-leader or damaged. expect acknowledged-lost looks only at Survivors. The story
// also marks a copy as a duplicate if the leader had another when it was written, even if one of
// them is lost later, while expect duplicated counts the extra copies among the Survivors.
type Fate string

// The fates.
const (
	Readable     Fate = ""
	NotWritten   Fate = "not-written"
	Uncommitted  Fate = "uncommitted"
	Damaged      Fate = "damaged"
	WasCompacted      = Fate(Compacted)
	WasDeleted        = Fate(Deleted)
	NotOnLeader  Fate = "not-on-leader" // but a follower has it
	WasLost      Fate = "lost"
)

// Fate returns the record's, whether or not the leader is up.
func (r *Record) Fate() Fate {
	if r.Batch == nil || r.Batch.Appends == 0 {
		return NotWritten
	}
	switch r.HeldBy(r.Batch.Partition.Leader.ID) {
	case HeldReadable:
		return Readable
	case HeldUncommitted:
		return Uncommitted
	case HeldBelowStart:
		return WasDeleted
	case HeldDamaged:
		return Damaged
	}
	if r.cleaned != "" {
		return Fate(r.cleaned)
	}
	for _, l := range r.Batch.Partition.Replicas {
		if r.HeldBy(l.ID) > HeldBelowStart {
			return NotOnLeader
		}
	}
	return WasLost
}

// leaderAppend is where a leader has written a producer's batch.
type leaderAppend struct {
	batch      *Batch
	epoch      int32
	base, last int64
}

func (p *Partition) noteAppend(b *Stored) {
	b.index()
	if b.Batch.Appends++; b.Batch.Marker == "" {
		p.appends = append(p.appends, leaderAppend{b.Batch, b.Epoch, b.Base, b.Last})
	}
}

// Appends returns how many batches of producers the leaders have written.
func (p *Partition) Appends() int { return len(p.appends) }

// Candidates returns the leader's log and, while that is down, those that may succeed it: the ISR
// or, in Kafka mode, all.
func (p *Partition) Candidates() []*Log {
	if p.Leader.model.Settings.KafkaMode && p.LacksLeader() {
		return p.Replicas
	}
	return slices.DeleteFunc(slices.Clone(p.Replicas),
		func(l *Log) bool { return !l.Leads() && (p.Leader.Up || !p.ISR.Has(l.ID)) })
}

// Survivors counts how often each batch is in the partition, or has been cleaned from it. Of the
// Candidates, the one with the most copies counts.
//
// Errors: one of those logs cannot be opened.
func (p *Partition) Survivors() (map[*Batch]int, error) {
	most := map[*Batch]int{}
	for _, l := range p.Candidates() {
		if err := l.Err(); err != nil {
			return nil, err
		}
		copies := l.survivors()
		for b, count := range most {
			copies[b] = max(copies[b], count)
		}
		most = copies
	}
	return most, nil
}

// Err returns why the log cannot be opened, or nil.
func (l *Log) Err() error {
	if l.Unreadable == "" {
		return nil
	}
	return errors.New(l.Unreadable)
}

// survivors counts the appends that the log has, or that its retention or compaction has removed.
// The others are lost: the log ends before them, or has reused their offsets.
func (l *Log) survivors() map[*Batch]int {
	log := l.Live()
	copies := make(map[*Batch]int, len(log))
	if l.model.Settings.KafkaMode { // two leaders may append at once, so that order says nothing
		for _, b := range l.history() {
			copies[b.Batch]++
		}
		return copies
	}
	claimed := make([]bool, len(log))
	reusedFrom := int64(math.MaxInt64) // by the appends after this one
	for _, w := range slices.Backward(l.Partition.appends) {
		i := sort.Search(len(log), func(i int) bool { return log[i].Last >= w.base })
		switch isTaken := i < len(log) && log[i].Base <= w.last; {
		case !isTaken && w.last < min(l.End, reusedFrom):
			copies[w.batch]++
		case isTaken && !claimed[i] && log[i].Batch.Marker == "" && log[i].Base == w.base &&
			log[i].Epoch == w.epoch:
			copies[w.batch]++
			claimed[i] = true
		}
		reusedFrom = min(reusedFrom, w.base)
	}
	return copies
}
