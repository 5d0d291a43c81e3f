package files

import (
	"cmp"
	"slices"
	"strconv"

	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/producer"
	"kaenlog/engine/tool/inspect"
	"kaenlog/scripts/check/referee/realkafka"
)

// ourLog is the subject that runs in our engine, on real files that it does not sync.
type ourLog struct {
	dir      *directory
	settings settings
	nowMs    int64
	log      *partition.Partition
}

func (o *ourLog) open(clean bool) {
	s := o.settings
	asKafka := s[restartAsKafka] == "true"
	fsys, name := o.dir.place()
	o.log = must(partition.Open(fsys, name,
		partition.Config{
			SegmentBytes: s.int("segment.bytes"),
			SegmentMs:    s.int("segment.ms"), IndexBytes: s.int("segment.index.bytes"),
			IndexIntervalBytes: s.int("index.interval.bytes"),
			RollByTimestamp:    true, RestartAsKafka: asKafka, CleanStop: clean && asKafka,
			NowMs:       func() int64 { return o.nowMs },
			RequireKeys: s.policy("compact"), Transactions: true,
			ProducerIDExpirationMs: s.int(expirationMs)}))
	if o.log.TornBytes() > 0 { // repaired as by klog serve
		check(o.log.Close())
		must(inspect.Repair(&inspect.Target{FS: fsys, Name: name, Label: name},
			inspect.RepairOptions{CutIntactBatches: true})) // Kafka's rule
		o.open(false)
	}
	o.deleteRecords(min(o.dir.logStart, o.log.LogEnd()))
}

// stop simulates a kill by undoing what Close writes.
func (o *ourLog) stop(clean bool) {
	if !clean {
		defer o.dir.keep()()
	}
	check(o.log.Close())
}

func (o *ourLog) append(batch []byte) string { return o.appendTransactional(batch, 0) }

func (o *ourLog) appendTransactional(batch []byte, version int) string {
	rules := partition.ProduceRules{CorrectMaxTimestamp: true, Renumber: true,
		EpochPerTransaction: version == 2}
	return o.flush(o.log.AppendWith(rules, batch, partition.AcksLeader))
}

func (o *ourLog) appendMarker(m realkafka.Marker) string {
	return o.flush(o.log.AppendMarker(partition.Marker{ProducerID: m.ProducerID,
		ProducerEpoch: m.ProducerEpoch, CoordinatorEpoch: m.CoordinatorEpoch, Commit: m.Commit}))
}

func (o *ourLog) flush(r partition.Result) string {
	check(o.log.Flush(o.log.LogEnd()))
	return describeAppend(r.Base, r.Last, r.Verdict.Kind == producer.Duplicate,
		int16(kerr.CodeOf(r.Err)))
}

func (o *ourLog) setTime(ms int64)              { o.nowMs = ms }
func (o *ourLog) setHighWatermark(offset int64) { o.log.SetHighWatermark(offset) }
func (o *ourLog) truncate(offset int64)         { check(o.log.TruncateTo(offset)) }
func (o *ourLog) deleteRecords(offset int64)    { check(o.log.AdvanceLogStart(offset)) }
func (o *ourLog) lastStable() int64             { return o.log.LastStableOffset() }
func (o *ourLog) roll()                         { check(o.log.Roll()) }
func (o *ourLog) expire()                       { o.log.ExpireProducers() }

func (o *ourLog) retain() {
	if s := o.settings; s.policy("delete") {
		check(o.log.Retain(partition.Retention{Ms: s.int("retention.ms"),
			Bytes: s.int("retention.bytes")}))
	}
}

func (o *ourLog) compact(force bool) bool {
	s := o.settings
	c := partition.Compaction{DeleteRetentionMs: s.int("delete.retention.ms"),
		MinLagMs: s.int("min.compaction.lag.ms"), MapBytes: s.int(mapBytes)}
	if !force {
		c.MinDirtyRatio = must(strconv.ParseFloat(s["min.cleanable.dirty.ratio"], 64))
	}
	return s.policy("compact") && !must(o.log.Compact(c)).Skipped
}

// read returns nothing between the high watermark and the log end, as the broker does.
func (o *ourLog) read(offset int64) ([]byte, int16) {
	if offset <= o.log.LogEnd() {
		offset = min(offset, o.log.HighWatermark())
	}
	data, err := o.log.Fetch(nil, offset, 1, true)
	return data, int16(kerr.CodeOf(err))
}

// readCommitted reads as Broker.Prepare does.
func (o *ourLog) readCommitted(offset int64, maxBytes int) (f realkafka.Fetched, code int16) {
	view := o.log.View(true)
	if view.End < offset && offset <= o.log.LogEnd() {
		return f, 0
	}
	slice, err := view.Slice(offset, maxBytes, true)
	if err != nil || slice.Len() == 0 {
		return f, int16(kerr.CodeOf(err))
	}
	for _, a := range must(o.log.Aborted(offset, slice.OffsetBound())) {
		f.Aborted = append(f.Aborted, realkafka.AbortedTransaction(a))
	}
	for slice.Len() > 0 {
		f.Bytes = must(slice.Append(f.Bytes, slice.Len()))
	}
	return f, 0
}

func (o *ourLog) search(ms int64) (offset, foundMs int64) {
	offset, foundMs, err := o.log.OffsetForTime(ms)
	check(err)
	return offset, foundMs
}

func (o *ourLog) offsets() (start, highWatermark, end int64) {
	return o.log.Start(), o.log.HighWatermark(), o.log.LogEnd()
}

func (o *ourLog) producers() (all []producerEntry) {
	for _, p := range o.log.Producers() {
		e := producerEntry{p.ID, p.Epoch, p.LastSequence, -1, p.LastTimestampMs, p.CoordinatorEpoch,
			p.TransactionStart}
		if w, _ := o.log.Window(p.ID); w.Len() > 0 {
			e.lastOffset = w.At(w.Len() - 1).LastOffset
		}
		all = append(all, e)
	}
	slices.SortFunc(all, func(a, b producerEntry) int { return cmp.Compare(a.id, b.id) })
	return all
}
