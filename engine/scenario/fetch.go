package scenario

import (
	"iter"
	"math"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/kerr"
)

// defaultMaxWaitMs is Kafka's fetch.max.wait.ms.
const defaultMaxWaitMs = 500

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

// record is a record that was read.
type record struct {
	offset     int64
	key, value []byte

	isMarker, isDropped bool // no application gets it then
}

// recordsFrom yields the records from an offset on, without markers. A read returns whole batches,
// so the first may begin earlier.
func recordsFrom(batches []batch.Batch, from int64) iter.Seq[record] {
	return func(yield func(record) bool) {
		for r := range recordsOf(&sim.Fetch{Batches: batches, Offset: from}) {
			if !r.isMarker && !yield(r) {
				return
			}
		}
	}
}

// recordsOf yields all that a fetch has read from its offset on.
func recordsOf(f *sim.Fetch) iter.Seq[record] {
	return func(yield func(record) bool) {
		for i, b := range f.Batches {
			for it := b.Records(); it.Next(); {
				r := record{b.OffsetOf(it.Record()), it.Record().Key, it.Record().Value, b.IsControl(),
					f.Dropped != nil && f.Dropped[i]}
				if r.offset >= f.Offset && !yield(r) {
					return
				}
			}
		}
	}
}

func (s *Session) fetch(c *command, r *sim.Replica) *Error {
	f := &sim.Fetch{Partition: r.Partition, Offset: c.Get("OFFSET").N,
		ReadCommitted: c.Get("--isolation").Text == syntax.ReadCommitted,
		MinBytes:      int(c.Number("--min-bytes", 1)),
		MaxBytes:      int(min(math.MaxInt32, c.Number("--max-bytes", math.MaxInt32)))}
	switch offsets, _ := r.Offsets(); c.Get("OFFSET").Text { // an error is the fetch's too
	case "earliest":
		f.Offset = offsets.Start
	case "latest":
		f.Offset = r.Latest(f.ReadCommitted)
	}
	if c.Has("--min-bytes") || c.Has("--max-wait") {
		f.MaxWaitMs = c.Number("--max-wait", defaultMaxWaitMs)
	}
	s.cluster.Fetch(f)
	s.last.fetches = nil
	s.printFetchSent(f, recordsOf(f))
	return nil
}

// printFetchSent reports a new fetch, and adds it to those that expect sees.
func (s *Session) printFetchSent(f *sim.Fetch, records iter.Seq[record]) {
	s.last.fetches, s.last.fetchIsLast = append(s.last.fetches, fetchResult{Fetch: f}), true
	s.last.memberError, s.last.call = "", nil
	if f.State == sim.Lost {
		s.printAt(f.Node.Replica(f.Partition), "broker", brokerDown)
	}
	s.printFetch(f, records)
}

// printFetchEnded reports a fetch that has waited.
func (s *Session) printFetchEnded(f *sim.Fetch) {
	at, size := f.Node.Replica(f.Partition), 0
	for _, b := range f.Batches {
		size += len(b)
	}
	switch {
	case f.State == sim.Lost:
		s.printAt(at, "broker", fetchLost, f.Offset)
	case f.TimedOut:
		s.printAt(at, "broker", waitIsOver, f.Offset, f.MaxWaitMs, size)
	default:
		s.printAt(at, "broker", wakes, f.Offset, size)
	}
	s.printFetch(f, recordsOf(f))
}

// printFetch reports the state of a fetch, and keeps the records of the latest for expect.
func (s *Session) printFetch(f *sim.Fetch, records iter.Seq[record]) {
	table, count := newTable("rll", "offset", "key", "value"), 0
	var keys, values, offsets list
	var all jsonenc.Array
	var hidden hiddenRecords
	for r := range records {
		if s.overflows(table.Size() + len(all) + hidden.size()) {
			return
		} else if hidden.add(r, s.options.JSON) {
			continue
		}
		count++
		table.Add(offsets.add(itoa(r.offset)), keys.add(syntax.Quote(r.key)),
			values.add(syntax.Quote(r.value)))
		if s.options.JSON {
			all.Add(r.json())
		}
	}
	for i := range s.last.fetches {
		if s.last.fetches[i].Fetch == f {
			s.last.fetches[i] = fetchResult{f, keys.String(), values.String(), offsets.String()}
		}
	}
	at := f.Node.Replica(f.Partition)
	switch code := kerr.CodeOf(f.Err); {
	case f.State == sim.Lost:
	case f.State == sim.Pending:
		s.printAt(at, "broker", parks, min(f.MinBytes, f.MaxBytes), f.MaxWaitMs)
	case code == kerr.OffsetOutOfRange:
		s.printAt(at, "broker", outOfRange, f.Offsets.Start, f.Offsets.End)
	case code == kerr.FencedLeaderEpoch:
		s.printAt(at, "broker", fencedFetch)
	case f.Err != nil:
		s.printAt(at, "broker", verbatim, syntax.CodeName(code)+": "+f.Err.Error())
	default:
		if len(f.Batches) > 0 && len(f.Batches[0]) > f.MaxBytes {
			s.printAt(at, "broker", oversized, len(f.Batches[0]))
		}
		if len(f.Batches) > 0 && f.Batches[0].BaseOffset() < f.Offset {
			s.printAt(at, "consumer", skips, f.Batches[0].BaseOffset(), f.Offset)
		}
		s.printHidden(f, &hidden)
		s.printAt(at, "consumer", fetched, count, f.Offsets.HighWatermark)
	}
	if count > 0 {
		s.printTable(table)
	}
	s.describeEach(f.Partition, "fetch", "fetches", func() jsonenc.Object {
		o := jsonenc.Object{"offset", f.Offset, "error", fetchError(f), "records", all}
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
	markers, values   list // the offsets of the former, and the dropped records
	nMarkers, dropped int
	json              jsonenc.Array // of the dropped records
}

// add reports whether the record is one of them.
func (h *hiddenRecords) add(r record, wantsJSON bool) bool {
	if r.isMarker {
		h.nMarkers++
		h.markers.add(itoa(r.offset))
	} else if r.isDropped {
		h.dropped++
		if h.values.add(syntax.Quote(r.value)); wantsJSON {
			h.json.Add(r.json())
		}
	}
	return r.isMarker || r.isDropped
}

func (h *hiddenRecords) size() int { return h.markers.Len() + h.values.Len() + len(h.json) }

// printHidden says what transactions have kept from a reader.
func (s *Session) printHidden(f *sim.Fetch, h *hiddenRecords) {
	at := f.Node.Replica(f.Partition)
	if f.ReadCommitted && f.LastStable < f.Offsets.HighWatermark {
		s.printAt(at, "broker", stopsAtStable, f.LastStable)
	}
	if h.dropped > 0 {
		s.printAt(at, "consumer", dropsAborted, h.dropped, h.values.String())
	}
	if h.nMarkers > 0 {
		s.printAt(at, "consumer", skipsMarkers, h.nMarkers, h.markers.String())
	}
}

func fetchError(f *sim.Fetch) string { return outcome(f.State, kerr.CodeOf(f.Err)) }

// list builds a list in the canonical form that expect compares.
type list struct{ strings.Builder }

// add appends an item, which is never empty, and returns it.
func (l *list) add(item string) string {
	if l.Len() > 0 {
		l.WriteByte(',')
	}
	l.WriteString(item)
	return item
}
