package files

import (
	"path/filepath"
	"slices"
	"strconv"

	hackos "github.com/hack-pad/hackpadfs/os"

	"kaenlog/engine/inspect"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/producer"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// ourLog is the subject that runs in our engine, on real files that it does not sync.
type ourLog struct {
	dir      *directory
	settings settings
	nowMs    int64
	log      *partition.Partition
}

func (o *ourLog) open(clean bool) {
	s, root := o.settings, hackos.NewFS()
	asKafka := s[restartAsKafka] == "true"
	if volume := filepath.VolumeName(o.dir.path); volume != "" {
		root = must(root.SubVolume(volume)).(*hackos.FS)
	}
	parent := must(root.Sub(must(root.FromOSPath(filepath.Dir(o.dir.path)))))
	fsys, name := vfs.FromHackpad(parent, vfs.Options{}), filepath.Base(o.dir.path)
	o.log = must(partition.Open(fsys, name,
		partition.Config{
			Config: segment.Config{SegmentBytes: s.int("segment.bytes"),
				SegmentMs: s.int("segment.ms"), IndexBytes: s.int("segment.index.bytes"),
				IndexIntervalBytes: s.int("index.interval.bytes"),
				RollByTimestamp:    true, RestartAsKafka: asKafka, CleanStop: clean && asKafka},
			NowMs:       func() int64 { return o.nowMs },
			RequireKeys: s.policy("compact"), Snapshots: true, Fencing: true,
			ProducerIDExpirationMs: s.int(expirationMs)}))
	if o.log.TornBytes() > 0 { // repaired as by klog serve
		check(o.log.Close())
		must(inspect.Recover(&inspect.Target{FS: fsys, Name: name, Label: name}, false, nil))
		o.open(false)
	}
}

// stop simulates a kill by undoing what Close writes.
func (o *ourLog) stop(clean bool) {
	if !clean {
		defer o.dir.keep()()
	}
	check(o.log.Close())
}

func (o *ourLog) append(batch []byte) string {
	rules := partition.ProduceRules{CorrectMaxTimestamp: true, Renumber: true}
	r := o.log.AppendWith(rules, batch, partition.AcksLeader)
	check(o.log.Flush(o.log.LogEnd()))
	return describeAppend(r.Base, r.Last, r.Verdict.Kind == producer.Duplicate,
		int16(kerr.CodeOf(r.Err)))
}

func (o *ourLog) setTime(ms int64)              { o.nowMs = ms }
func (o *ourLog) setHighWatermark(offset int64) { o.log.SetHighWatermark(offset) }
func (o *ourLog) truncate(offset int64)         { check(o.log.TruncateTo(offset)) }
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

func (o *ourLog) search(ms int64) (offset, foundMs int64) {
	offset, foundMs, err := o.log.OffsetForTime(ms)
	check(err)
	return offset, foundMs
}

func (o *ourLog) offsets() (start, highWatermark, end int64) {
	return o.log.Start(), o.log.HighWatermark(), o.log.LogEnd()
}

func (o *ourLog) producers() (all []producerEntry) {
	for _, id := range slices.Sorted(slices.Values(o.log.ProducerIDs())) {
		w, _ := o.log.Window(id)
		last := w.At(w.Len() - 1)
		all = append(all, producerEntry{id, w.Epoch(), last.LastSeq, last.LastOffset})
	}
	return all
}
