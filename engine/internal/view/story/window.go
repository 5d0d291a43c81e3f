package story

import (
	"maps"
	"slices"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/producer"
)

// window is what has been reported of a producer's dedup window.
type window struct {
	epoch   int16
	batches string // as JSON
	count   int
	oldest  string // its sequences
}

// windowChange is an append that has changed a producer's window.
type windowChange struct {
	event      *entry
	producerID int64
}

// showWindows reports all of a log's windows that have changed. A broker that is down has none.
func (s *Story) showWindows(e *entry, l *log) {
	for _, id := range append(slices.Sorted(maps.Keys(l.windows)), l.ProducerIDs...) {
		s.showWindow(e, l, id)
	}
}

func (s *Story) showWindow(e *entry, l *log, id int64) {
	w, ok := l.Windows[id]
	if !ok {
		s.forgetWindow(e, l, id)
		return
	}
	var batches jsonenc.Array
	now := window{epoch: w.Epoch, count: len(w.Batches)}
	for i, b := range w.Batches {
		if i == 0 {
			now.oldest = sequences(b.FirstSeq(), b.LastSeq)
		}
		batches.Add(jsonenc.Object{"firstSeq", int64(b.FirstSeq()), "lastSeq", int64(b.LastSeq),
			"baseOffset", b.FirstOffset(), "lastOffset", b.LastOffset})
	}
	now.batches = string(batches)
	old, known := l.windows[id]
	if known && now == old {
		return
	}
	l.windows[id], l.hadWindow = now, true
	s.add(e, row{"windows", l.id + "/" + itoa(id)}, "replica", l.id, "producerId", id,
		"epoch", int64(now.epoch), "batches", batches)
	if e.kind == "append" && l.Leads() && old.count == producer.WindowSize && old.epoch == now.epoch {
		e.weight = outcome
		e.text = s.say("{0} appends {1}{2}, which pushes {3} out of its window of {4} batches.",
			"{0} เขียน {1} ต่อท้าย{2} ทำให้ {3} หลุดจาก window ที่จำได้แค่ {4} batch",
			l.broker.title, s.names(e.records), s.in(l.partition), old.oldest, old.count)
	}
}

// rebuilt tells a leader's start by what it remembers of its producers.
func (s *Story) rebuilt(l *log) string {
	count := 0
	for _, w := range l.windows {
		count += w.count
	}
	source := s.say("its last segment", "segment สุดท้าย")
	if l.Partition.Topic.Settings.Snapshots {
		source = s.say("a snapshot and its log", "snapshot กับ log")
	} else if l.Active().Size == 0 {
		source = s.say("its last segment with data", "segment สุดท้ายที่มีข้อมูล")
	}
	if count == 0 {
		return s.say("{0} starts, and remembers no producer: it finds none in {1}.",
			"{0} เปิดขึ้นมาโดยจำ producer ไม่ได้เลย เพราะไม่พบใน {1}", l.broker.title, source)
	}
	return s.say("{0} starts, and from {1} it remembers {2} {3}.",
		"{0} เปิดขึ้นมาและจำได้ {2} batch จาก {1}",
		l.broker.title, source, count, plural(count, "batch", "batches"))
}

func (s *Story) forgetWindow(e *entry, l *log, id int64) {
	if _, ok := l.windows[id]; ok {
		delete(l.windows, id)
		s.remove(e, row{"windows", l.id + "/" + itoa(id)})
	}
}
