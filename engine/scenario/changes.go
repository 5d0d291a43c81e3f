package scenario

import (
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/trace"
)

// reported is what the JSON has said about a broker's segments so far.
type reported struct {
	segments []sim.Segment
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

// brokerJSON returns a broker's offsets, and what the step changed in its log and its windows.
func (s *Session) brokerJSON(n *sim.Replica) jsonenc.Object {
	c := s.changesOf(n)
	segments, removed := s.segmentChanges(n, &c)
	var windows jsonenc.List
	for i := 0; i < len(c.producers) && n.Up(); i++ {
		w, _ := n.Log().Window(c.producers[i])
		var bases jsonenc.List
		for i := range w.Len() {
			bases = append(bases, w.At(i).FirstOffset())
		}
		windows = append(windows,
			jsonenc.Object{"producerId", c.producers[i], "window", w.Ranges(), "baseOffsets", bases})
	}
	offsets, _ := n.Offsets() // a log that cannot be opened is restart's error
	o := jsonenc.Object{"name", n.Name, "up", n.Up(), "isolated", n.Isolated,
		"logStart", offsets.Start, "logEnd", offsets.End, "highWatermark", offsets.HighWatermark,
		"segments", segments, "removed", removed, "batches", c.batches,
		"windowsReset", c.windowsReset, "windows", windows}
	if c.truncatedTo >= 0 {
		o = append(o, "truncatedTo", c.truncatedTo)
	}
	return o
}

func (s *Session) changesOf(n *sim.Replica) changes {
	c := changes{truncatedTo: -1}
	var next replica.Copying // the batch that is about to be written
	for _, e := range s.step.events {
		if e.Node != n.Node || e.Partition != nil && e.Partition != n.Partition {
			continue
		}
		switch e := e.Event.(type) {
		case trace.Assigned:
			next = replica.Copying{Base: e.Base, Last: e.Last, LeaderEpoch: n.Partition.Epoch}
		case replica.Copying:
			next = e
		case trace.Written:
			from := s.origins[origin{next.LeaderEpoch, next.Base}]
			c.batches.Add(batchEntry(e.File, e.Pos, e.Size, next, from))
			if from > 0 && s.sends[from-1].batches[0].bytes.HasProducerID() {
				c.producers = append(c.producers, s.sends[from-1].batches[0].bytes.ProducerID())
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
		default:
			c.windowsReset = c.windowsReset || e.Type() == "opened" || e.Type() == "crashed"
		}
	}
	c.producers = slices.Compact(c.producers)
	return c
}

func batchEntry(file string, pos, size int64, b replica.Copying, send int) jsonenc.Object {
	return jsonenc.Object{"file", file, "pos", pos, "size", size, "baseOffset", b.Base,
		"lastOffset", b.Last, "leaderEpoch", int64(b.LeaderEpoch), "batch", send}
}

// segmentChanges compares a broker's segments with what was reported. Unless they were listed
// again, only the last one can have changed.
func (s *Session) segmentChanges(n *sim.Replica,
	c *changes) (changed jsonenc.List, removed []string) {
	r, from := &s.reported[n.ID], 0
	if r.listings == n.Listings() {
		from = max(len(r.segments)-1, 0)
	}
	before := r.segments[from:]
	for _, now := range n.Segments()[from:] {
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
		o := jsonenc.Object{"file", now.Name(), "baseOffset", now.Base, "size", now.Size,
			"synced", now.Synced}
		if rewritten {
			changed = append(changed, append(o, "rewritten", true))
			s.listRewritten(n, now, &c.batches)
		} else {
			changed = append(changed, o)
		}
	}
	for _, gone := range before {
		removed = append(removed, gone.Name())
	}
	r.segments, r.listings = append(r.segments[:from], n.Segments()[from:]...), n.Listings()
	return changed, removed
}

func (s *Session) listRewritten(n *sim.Replica, segment sim.Segment, all *jsonenc.Array) {
	data, _ := n.ReadFile(segment.Name()) // it has just been listed
	for pos, b := range batches(data) {
		if batch.CheckStored(b) != nil {
			return
		}
		kept := jsonenc.List{}
		for it := b.Records(); it.Next(); {
			kept = append(kept, int64(it.Record().OffsetDelta))
		}
		id := replica.Copying{Base: b.BaseOffset(), Last: b.LastOffset(), LeaderEpoch: b.LeaderEpoch()}
		all.Add(append(batchEntry(segment.Name(), int64(pos), b.Size(), id,
			s.origins[origin{id.LeaderEpoch, id.Base}]), "kept", kept))
	}
}
