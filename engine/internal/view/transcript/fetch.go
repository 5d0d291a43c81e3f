package transcript

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/kerr"
)

var (
	fetched = message{"reads {0:record}; high watermark {1}",
		"อ่านได้ {0} record · high watermark {1}"}
	outOfRange = message{"OFFSET_OUT_OF_RANGE: a fetch can start at offsets {0} to {1}",
		"OFFSET_OUT_OF_RANGE: เริ่ม fetch ได้ที่ offset {0} ถึง {1}"}
	oversized = message{"returns the first batch whole, although its {0} bytes exceed the limit",
		"ส่ง batch แรกให้ทั้งก้อน แม้ขนาด {0} byte จะเกินที่ขอ"}
	skips = message{"gets the whole batch from offset {0}, and skips to {1}",
		"ได้มาทั้ง batch ตั้งแต่ offset {0} จึงข้ามไปที่ {1}"}
	parks = message{"parks the fetch until it has {0:byte} to return, for at most {1} ms",
		"พัก fetch ไว้จนกว่าจะมีข้อมูลครบ {0} byte โดยรอไม่เกิน {1} ms"}
	wakes = message{"wakes the fetch from offset {0}, and returns {1:byte}",
		"ปลุก fetch จาก offset {0} แล้วส่งให้ {1} byte"}
	waitIsOver = message{"ends the fetch from offset {0} after {1} ms, and returns {2:byte}",
		"fetch จาก offset {0} รอครบ {1} ms แล้ว จึงส่งเท่าที่มี {2} byte"}
	fetchLost = message{"is down, so the waiting fetch from offset {0} is lost",
		"ดับไป fetch จาก offset {0} ที่รออยู่จึงหายไปด้วย"}
	stopsAtStable = message{
		"returns nothing from the last stable offset on: a transaction is open at offset {0}",
		"ไม่ส่งอะไรตั้งแต่ last stable offset เป็นต้นไป เพราะมี transaction เปิดอยู่ที่ offset {0}"}
	dropsAborted = message{"drops {0:aborted record}: {1}", "ทิ้ง {0} record ที่ abort ไปแล้ว: {1}"}
	skipsMarkers = message{"skips {0:marker}, at offset {1}", "ข้าม {0} marker ที่ offset {1}"}
	fencedFetch  = message{"FENCED_LEADER_EPOCH: a new leader epoch has begun, so fetch again",
		"FENCED_LEADER_EPOCH: ขึ้น leader epoch ใหม่แล้ว ต้อง fetch อีกครั้ง"}
)

// Fetched reports a new fetch, with its records up to end.
func (w *Writer) Fetched(f event.Fetch, end int64) {
	if w == nil {
		return
	}
	if f.State == event.Lost {
		w.printAt(w.model.Log(f.Broker, f.Partition), "broker", brokerDown)
	}
	w.printFetch(f, end)
}

// printFetchEnded reports a fetch that has waited.
func (w *Writer) printFetchEnded(f event.Fetch) {
	at, size := w.model.Log(f.Broker, f.Partition), 0
	for _, b := range f.Batches {
		size += len(b)
	}
	switch {
	case f.State == event.Lost:
		w.printAt(at, "broker", fetchLost, f.Offset)
	case f.TimedOut:
		w.printAt(at, "broker", waitIsOver, f.Offset, f.MaxWaitMs, size)
	default:
		w.printAt(at, "broker", wakes, f.Offset, size)
	}
	w.printFetch(f, f.End())
}

// printFetch reports the state of a fetch.
func (w *Writer) printFetch(f event.Fetch, end int64) {
	table, count := newTable("rll", "offset", "key", "value"), 0
	var all jsonenc.Array
	var hidden hiddenRecords
	for r := range f.Records(end) {
		if w.overflows(table.Size() + len(all) + hidden.size()) {
			return
		} else if hidden.add(r, w.json) {
			continue
		}
		count++
		table.Add(itoa(r.Offset), literal.Quote(r.Key), literal.Quote(r.Value))
		if w.json {
			all.Add(recordJSON(r.Offset, r.Key, r.Value))
		}
	}
	at := w.model.Log(f.Broker, f.Partition)
	switch code := f.Err; {
	case f.State == event.Lost:
	case f.State == event.Pending:
		w.printAt(at, "broker", parks, min(f.MinBytes, f.MaxBytes), f.MaxWaitMs)
	case code == kerr.OffsetOutOfRange:
		w.printAt(at, "broker", outOfRange, f.Offsets.Start, f.Offsets.End)
	case code == kerr.FencedLeaderEpoch:
		w.printAt(at, "broker", fencedFetch)
	case f.Err != kerr.None:
		w.printAt(at, "broker", verbatim, syntax.CodeName(code)+": "+f.Reason)
	default:
		if len(f.Batches) > 0 && len(f.Batches[0]) > f.MaxBytes {
			w.printAt(at, "broker", oversized, len(f.Batches[0]))
		}
		if len(f.Batches) > 0 && f.Batches[0].BaseOffset() < f.Offset {
			w.printAt(at, "consumer", skips, f.Batches[0].BaseOffset(), f.Offset)
		}
		w.printHidden(f, &hidden)
		w.printAt(at, "consumer", fetched, count, f.Offsets.HighWatermark)
	}
	if count > 0 {
		w.printTable(table)
	}
	w.describeEach(at.Partition, "fetch", "fetches", func() jsonenc.Object {
		o := jsonenc.Object{"offset", f.Offset, "error", syntax.Result(f.State, f.Err), "records", all}
		if f.MaxWaitMs > 0 {
			o = append(o, "minBytes", f.MinBytes, "deadlineMs", f.DeadlineMs)
		}
		if f.ReadCommitted {
			o = append(o, "isolation", syntax.ReadCommitted, "lastStable", f.LastStable,
				"dropped", hidden.json)
		}
		return o
	})
}

// hiddenRecords are those of a response that the application does not get.
type hiddenRecords struct {
	markers, values   syntax.List // the offsets of the former, and the dropped records
	nMarkers, dropped int
	json              jsonenc.Array // of the dropped records
}

// add reports whether the record is one of them.
func (h *hiddenRecords) add(r event.FetchedRecord, wantsJSON bool) bool {
	if r.IsMarker {
		h.nMarkers++
		h.markers.Add(itoa(r.Offset))
	} else if r.IsDropped {
		h.dropped++
		h.values.Add(literal.Quote(r.Value))
		if wantsJSON {
			h.json.Add(recordJSON(r.Offset, r.Key, r.Value))
		}
	}
	return r.IsMarker || r.IsDropped
}

func (h *hiddenRecords) size() int { return h.markers.Len() + h.values.Len() + len(h.json) }

// printHidden says what transactions have kept from a reader.
func (w *Writer) printHidden(f event.Fetch, h *hiddenRecords) {
	at := w.model.Log(f.Broker, f.Partition)
	if f.ReadCommitted && f.LastStable < f.Offsets.HighWatermark {
		w.printAt(at, "broker", stopsAtStable, f.LastStable)
	}
	if h.dropped > 0 {
		w.printAt(at, "consumer", dropsAborted, h.dropped, h.values.String())
	}
	if h.nMarkers > 0 {
		w.printAt(at, "consumer", skipsMarkers, h.nMarkers, h.markers.String())
	}
}
