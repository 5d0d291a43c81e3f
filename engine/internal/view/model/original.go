package model

import (
	"bytes"
	"cmp"
	"slices"
	"sort"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
)

// In Kafka mode a response takes time, and its sender may have lost or cleaned its batches when it
// arrives. But no leader there outlives its epoch, so a batch's header says which append it is.

// span is that part of the header.
type span struct {
	epoch      int32
	base, last int64
}

// index lets the batch's header lead to its original, and lists the batch as written.
func (b *Stored) index() {
	if p, at := b.Log.Partition, (span{b.Epoch, b.Base, b.Last}); b.Log.model.Settings.KafkaMode {
		p.originals[at] = include(p.originals[at], b.original)
		p.written = append(p.written, b)
	}
}

// hasRecordsOf reports whether the batch is the one in a response, by the keys and the values.
func (b *Batch) hasRecordsOf(data batch.Batch) bool {
	for it := data.Records(); it.Next(); {
		r := b.Records[it.Record().OffsetDelta]
		if !bytes.Equal(r.Key, it.Record().Key) || !bytes.Equal(r.Value, it.Record().Value) {
			return false
		}
	}
	return true
}

// fetched returns the batch that a follower is about to write, as the leader has sent it.
func (l *Log) fetched() *Stored {
	leader := l.Partition.Leader
	if !l.model.Settings.KafkaMode {
		return leader.From(l.next.Last)[0]
	}
	return leader.sent(l.next.Batch)
}

// served returns the batches of the log's response to a consumer, at least those below end.
func (l *Log) served(f event.Fetch, end int64) (all []*Stored) {
	if !l.model.Settings.KafkaMode {
		return l.From(f.Offset)
	}
	i := sort.Search(len(f.Batches), func(i int) bool { return f.Batches[i].LastOffset() >= f.Offset })
	for ; i < len(f.Batches) && f.Batches[i].BaseOffset() < end; i++ {
		all = append(all, l.sent(f.Batches[i]))
	}
	return all
}

// sent returns a batch of a response as it was sent: the log's own copy, if it still has the same.
func (l *Log) sent(data batch.Batch) *Stored {
	at := span{data.LeaderEpoch(), data.BaseOffset(), data.LastOffset()}
	all, own := l.Partition.originals[at], l.From(at.last)
	original := all[0]
	if len(all) > 1 { // damage, which no CRC finds there, has given one batch the span of another
		if len(own) > 0 && slices.Contains(all, own[0].original) {
			all = append([]*Stored{own[0].original}, all...)
		}
		original = find(all, func(b *Stored) bool { return b.Batch.hasRecordsOf(data) })
	}
	records := original.Batch.Records
	isWhole := int(data.Count()) == len(records)
	if !isWhole {
		records = nil
		for it := data.Records(); it.Next(); {
			records = append(records, original.Batch.Records[it.Record().OffsetDelta])
		}
	}
	if len(own) > 0 && own[0].original == original &&
		len(own[0].Records) == len(records) && (isWhole || slices.Equal(own[0].Records, records)) {
		return own[0]
	}
	was := *original
	was.Base, was.Last, was.Size, was.Records = at.base, at.last, data.Size(), records
	return &was
}

func (b *Stored) noteCleaned() {
	if p := b.Log.Partition; !b.original.isCleaned {
		b.original.isCleaned, p.cleaned = true, append(p.cleaned, b.original)
		b.Batch.cleaned++
		for _, each := range append(b.original.copied, b.original) {
			each.count()
		}
		b.Batch.recount()
	}
}

// history returns the log's batches by offset, with those that any replica has cleaned away.
func (l *Log) history() []*Stored {
	all := slices.Clone(l.Partition.cleaned)
	for _, b := range l.Live() {
		if !b.original.isCleaned {
			all = append(all, b)
		}
	}
	slices.SortFunc(all, func(a, b *Stored) int { return cmp.Compare(a.Base, b.Base) })
	return all
}
