package transcript

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/trace"
)

// reported is what the JSON has said about a broker's segments so far.
type reported struct {
	segments []event.Segment
	listings int
}

// origin identifies a batch on all replicas.
type origin struct {
	leaderEpoch int32
	baseOffset  int64
}

// changes is what one step did to a broker.
type changes struct {
	batches      jsonenc.Array
	swapped      []int64 // the bases of the segments that compaction replaced, ascending
	producers    []int64 // whose windows changed
	windowsReset bool
	truncatedTo  int64 // -1 for no truncation
}

// appendBroker adds a broker's offsets, and what the step changed in its log and its windows.
func (w *Writer) appendBroker(all *jsonenc.Array, n *model.Log) {
	c := w.changesOf(n)
	segments, removed := w.segmentChanges(n, &c)
	var windows jsonenc.Array
	for i := 0; i < len(c.producers) && n.Up; i++ {
		id := c.producers[i]
		var bases jsonenc.Array
		for _, b := range n.Windows[id].Batches {
			bases.Add(b.FirstOffset())
		}
		windows.Add(jsonenc.Object{"producerId", id, "window", ranges(n, id), "baseOffsets", bases})
	}
	offsets := n.Bounds()
	all.Add(jsonenc.Object{"name", n.Name, "up", n.Up, "isolated", n.Isolated,
		"logStart", offsets.Start, "logEnd", offsets.End, "highWatermark", offsets.HighWatermark,
		"segments", segments, "removed", removed, "batches", c.batches,
		"windowsReset", c.windowsReset, "windows", windows})
	if c.truncatedTo >= 0 {
		all.Extend(jsonenc.Object{"truncatedTo", c.truncatedTo})
	}
}

func (w *Writer) changesOf(n *model.Log) changes {
	if w.model.Settings.KafkaMode {
		return w.netChanges(n)
	}
	c := changes{truncatedTo: -1}
	var next replica.Copying // the batch that is about to be written
	for _, e := range w.step.events {
		if e.Broker != n.Name || e.Partition != "" && e.Partition != n.Partition.Name {
			continue
		}
		switch e := e.What.(type) {
		case trace.Assigned:
			next = replica.Copying{Base: e.Base, Last: e.Last, LeaderEpoch: n.Partition.Epoch}
		case replica.Copying:
			next = e
		case trace.Written:
			if b := w.appendBatch(&c.batches, e.File, e.Pos, e.Size, next); b != nil && b.Producer.ID >= 0 {
				c.producers = append(c.producers, b.Producer.ID)
			}
		case trace.MarkerWritten:
			c.producers = append(c.producers, e.Producer)
		case trace.SegmentSwapped:
			c.swapped = append(c.swapped, e.Base)
		case trace.WindowRebuilt:
			c.producers = append(c.producers, e.Producer)
		case trace.ProducerExpired:
			c.producers = append(c.producers, e.Producer)
		case replica.Truncated:
			if e.To != e.From {
				c.windowsReset = true
			}
			if e.To < e.From {
				c.truncatedTo = e.To
			}
		case trace.Opened:
			c.windowsReset = true
		case fact:
			c.windowsReset = c.windowsReset || e[0] == "crashed"
		}
	}
	c.producers = slices.Compact(c.producers)
	return c
}

// appendBatch adds a stored batch to a list, and returns the one that a producer sent, or nil.
func (w *Writer) appendBatch(all *jsonenc.Array, file string, pos, size int64,
	b replica.Copying) *model.Batch {
	sent, send := w.origins[origin{b.LeaderEpoch, b.Base}], 0
	if sent != nil {
		send = sent.Send
	}
	all.Add(jsonenc.Object{"file", file, "pos", pos, "size", size, "baseOffset", b.Base,
		"lastOffset", b.Last, "leaderEpoch", int64(b.LeaderEpoch), "batch", send})
	return sent
}

// segmentChanges compares a broker's segments with what was reported. Unless they were listed
// again, only the last one can have changed.
func (w *Writer) segmentChanges(n *model.Log,
	c *changes) (changed jsonenc.Array, removed []string) {
	r, from := &w.reported[n.ID], 0
	if r.listings == n.Listings {
		from = max(len(r.segments)-1, 0)
	}
	before := r.segments[from:]
	for _, now := range n.Files()[from:] {
		for ; len(before) > 0 && before[0].Base < now.Base; before = before[1:] {
			removed = append(removed, before[0].Name())
		}
		same := len(before) > 0 && before[0] == now
		if len(before) > 0 && before[0].Base == now.Base {
			before = before[1:]
		}
		_, rewritten := slices.BinarySearch(c.swapped, now.Base)
		if same && !rewritten {
			continue
		}
		changed.Add(jsonenc.Object{"file", now.Name(), "baseOffset", now.Base, "size", now.Size,
			"synced", now.Synced})
		if rewritten {
			changed.Extend(jsonenc.Object{"rewritten", true})
			w.listRewritten(n, now, &c.batches)
		}
	}
	for _, gone := range before {
		removed = append(removed, gone.Name())
	}
	r.segments, r.listings = append(r.segments[:from], n.Files()[from:]...), n.Listings
	return changed, removed
}

func (w *Writer) listRewritten(l *model.Log, segment event.Segment, all *jsonenc.Array) {
	for _, b := range l.From(segment.Base) {
		if b.Segment != segment.Base {
			return
		}
		var kept jsonenc.Array
		for _, r := range b.Records {
			kept.Add(int64(r.Index))
		}
		w.appendBatch(all, segment.Name(), b.Pos, b.Size,
			replica.Copying{Base: b.Base, Last: b.Last, LeaderEpoch: b.Epoch})
		all.Extend(jsonenc.Object{"kept", kept})
	}
}
