package broker

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"unicode/utf16"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/partition"
)

// stateLog is the partitions of a coordinator's topic.
type stateLog []*Partition

func (b *Broker) stateLog(t *meta.Topic) (l stateLog) {
	for _, m := range t.Partitions() {
		l = append(l, b.Partition(m.ID()))
	}
	return l
}

// record is a record for a stateLog. A nil value deletes its key.
type record struct {
	owner      string // the group or the transactional id
	key, value []byte
	producer   *batch.Producer // whose transaction it is in, or nil
}

// partitionOf returns the partition that stores an owner, by the hash of a Java string.
//
// Source: GroupCoordinatorService.partitionFor, 4.1.0.
func (l stateLog) partitionOf(owner string) *Partition {
	if len(l) == 1 {
		return l[0]
	}
	hash := int32(0)
	for _, unit := range utf16.Encode([]rune(owner)) {
		hash = 31*hash + int32(unit)
	}
	return l[max(hash, -hash, 0)%int32(len(l))]
}

// appended says what an append has written.
type appended struct {
	end    int64        // the offset after the last record
	rolled []*Partition // that have begun a segment
}

// append writes records without syncing them. They share a batch unless that would be large.
func (l stateLog) append(records []record, nowMs int64) (a appended, _ error) {
	const recordOverhead = 16
	for len(records) > 0 {
		p, producer := l.partitionOf(records[0].owner), records[0].producer
		room := min(p.Settings().SegmentBytes/2, 512<<10)
		var next []batch.NewRecord
		for _, r := range records {
			room -= int64(recordOverhead + len(r.key) + len(r.value))
			if len(next) > 0 && (room < 0 || l.partitionOf(r.owner) != p || r.producer != producer) {
				break
			}
			next = append(next, batch.NewRecord{Timestamp: nowMs, Key: r.key, Value: r.value})
		}
		records = records[len(next):]
		b, err := batch.Append(nil, *cmp.Or(producer, &batch.NoProducer), next)
		if err = cmp.Or(err, p.rollPastDamage()); err != nil {
			return a, err
		} else if producer != nil {
			kafkafmt.SetTransactional(b)
		}
		segments := len(p.Log.Segments())
		r := p.Log.AppendWith(partition.ProduceRules{FromCoordinator: true}, b, partition.AcksLeader)
		if r.Err != nil {
			p.withdrawLost() // by the sync of a roll
			return a, r.Err
		}
		p.changed() // a follower's fetch may wait for it
		if a.end = r.Last + 1; len(p.Log.Segments()) > segments {
			a.rolled = append(a.rolled, p)
		}
	}
	return a, nil
}

// logEnds holds the ends of some partitions at one moment.
type logEnds map[*Partition]int64

// unsettled returns the partitions whose last records are not synced and published yet.
func (l stateLog) unsettled() (ends logEnds) {
	for _, p := range l {
		if end := p.Log.LogEnd(); end > p.Log.HighWatermark() {
			if ends == nil {
				ends = logEnds{}
			}
			ends[p] = end
		}
	}
	return ends
}

// settle syncs and publishes them, as Produce does.
func (ends logEnds) settle() (err error) {
	for p, end := range ends {
		err = errors.Join(err, p.syncAndPublish(end))
	}
	return err
}

// compactRolled compacts partitions without waiting for Clean, since commits can come much faster.
// A broker that replicates leaves that to its cleaner, which its followers need anyway.
func (b *Broker) compactRolled(rolled []*Partition) {
	if len(rolled) == 0 || b.replicates() || !b.cleaning.TryLock() {
		return
	}
	defer b.cleaning.Unlock()
	for _, p := range rolled {
		if _, err := p.Compact(); err != nil && !IsDeleted(err) {
			b.warn("%s: compacting: %v", p.Name(), err)
		}
	}
}

// logEntry is a record of a stateLog, or a marker. Its bytes are valid during a visit.
type logEntry struct {
	batch      batch.Batch
	offset     int64
	key, value []byte
}

// replay visits the whole log. belongs reports whether an owner is stored in the entry's partition.
func (l stateLog) replay(visit func(e logEntry, belongs func(owner string) bool)) error {
	_ = l.unsettled().settle() // what a sync cannot save, it cuts off
	for _, p := range l {
		misplaced := false
		belongs := func(owner string) bool { return l.partitionOf(owner) == p }
		noting := func(owner string) bool {
			misplaced = misplaced || !belongs(owner)
			return belongs(owner)
		}
		err := p.eachEntry(func(e logEntry) {
			if e.batch.IsControl() { // a transaction may also have groups in other partitions
				visit(e, belongs)
			} else {
				visit(e, noting)
			}
		})
		if err != nil {
			return fmt.Errorf("partition %s: %w", p.Name(), err)
		}
		if misplaced {
			p.broker.warn("%s: ignoring records that belong in another partition; copy all partitions "+
				"of %s, or none", p.Name(), p.Topic.Name)
		}
	}
	return nil
}

// eachEntry visits the entries below the high watermark. In a broker that replicates it visits
// them all, because a new leader's high watermark may be behind what was acknowledged.
func (p *Partition) eachEntry(visit func(logEntry)) (err error) {
	const maxBytes = 1 << 20
	end := p.Log.HighWatermark()
	if p.broker.replicates() {
		end = p.Log.LogEnd()
	}
	var data []byte
	for offset := p.Log.Start(); offset < end; {
		if p.broker.replicates() {
			data, err = p.Log.FetchUncommitted(data[:0], offset, maxBytes)
		} else {
			data, err = p.Log.Fetch(data[:0], offset, maxBytes, true)
		}
		if err != nil || len(data) == 0 {
			return err
		}
		for rest := batch.Batch(data); len(rest) > 0; rest = rest[rest.Size():] {
			b := rest[:rest.Size()]
			offset = b.LastOffset() + 1
			err := p.broker.cfg.Codec.Stored.Walk(b, func(it batch.Iter) error {
				for it.Next() {
					visit(logEntry{b, b.OffsetOf(it.Record()), it.Record().Key, it.Record().Value})
				}
				return it.Err()
			})
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// The rest shows a scenario's coordinator, whose log is one partition.

// StoredRecord is a record of a coordinator's log.
type StoredRecord struct {
	LogOffset  int64
	Key, Value []byte // for kafkafmt.ParseOffsetCommit, ParseGroupMetadata or ParseTransaction

	ProducerID int64 // of the transaction that it is in or ends, or -1
	IsMarker   bool  // it has no Key or Value then
	Commit     bool  // of a marker
}

// Records returns the records of the log, oldest first.
func (r *runner) Records() (all []StoredRecord, _ error) {
	err := r.log[0].eachEntry(func(e logEntry) {
		stored := StoredRecord{LogOffset: e.offset, ProducerID: e.batch.ProducerID()}
		if stored.Commit, _, stored.IsMarker = kafkafmt.ParseMarker(e.batch); !stored.IsMarker {
			stored.Key, stored.Value = bytes.Clone(e.key), bytes.Clone(e.value)
		}
		all = append(all, stored)
	})
	return all, err
}

// Size returns the bytes of the log.
func (r *runner) Size() int64 { return r.log[0].Log.Size() }

// Compact starts a new segment, and compacts all the records so far.
func (r *runner) Compact() (partition.CompactionReport, error) {
	if err := r.log[0].Roll(); err != nil {
		return partition.CompactionReport{}, err
	}
	return r.log[0].Compact()
}
