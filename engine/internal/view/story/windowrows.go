package story

import (
	"maps"
	"slices"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/producer"
)

// window is what a row of the table windows shows: the last batches of one producer, by which a
// broker recognises a retry.
type window struct {
	epoch   int16
	batches string // as JSON
	count   int
	oldest  string // the sequences of the oldest batch
}

// windowChange is an append that has changed a producer's window.
type windowChange struct {
	entry      *entry
	producerID int64
}

// windowRows keeps the table windows.
type windowRows struct {
	words  wording
	tables *tables
}

func newWindowRows(c *common) *windowRows {
	return &windowRows{
		words:  c.words,
		tables: c.tables,
	}
}

// showAll updates every window of a log. A broker that is down has none.
func (wr *windowRows) showAll(e *entry, l *log) {
	shownIDs := slices.Sorted(maps.Keys(l.windows))
	for _, id := range append(shownIDs, l.ProducerIDs...) {
		wr.show(e, l, id)
	}
}

// show updates one producer's window. If an append pushes a batch out of it, the entry's sentence
// says so.
func (wr *windowRows) show(e *entry, l *log, id int64) {
	w, ok := l.Windows[id]
	if !ok {
		wr.forget(e, l, id)
		return
	}
	var batches jsonenc.Array
	now := window{epoch: w.Epoch, count: len(w.Batches)}
	for i, b := range w.Batches {
		if i == 0 {
			now.oldest = sequences(b.FirstSeq(), b.LastSeq)
		}
		batches.Add(jsonenc.Object{
			"firstSeq", int64(b.FirstSeq()),
			"lastSeq", int64(b.LastSeq),
			"baseOffset", b.FirstOffset(),
			"lastOffset", b.LastOffset,
		})
	}
	now.batches = string(batches)
	old, known := l.windows[id]
	if known && now == old {
		return
	}
	l.windows[id] = now
	l.hadWindow = true
	wr.tables.add(e, row{"windows", l.id + "/" + itoa(id)},
		"replica", l.id,
		"producerId", id,
		"epoch", int64(now.epoch),
		"batches", batches)
	if e.kind == "append" && l.Leads() && old.count == producer.WindowSize && old.epoch == now.epoch {
		e.weight = outcome
		e.text = wr.words.say(
			"{0} appends {1}{2}, which pushes {3} out of its window of {4} batches.",
			"{0} เขียน {1} ต่อท้าย{2} ทำให้ {3} หลุดจาก window ที่จำได้แค่ {4} batch",
			l.broker.title, wr.words.names(e.records), wr.words.in(l.partition), old.oldest, old.count)
	}
}

func (wr *windowRows) forget(e *entry, l *log, id int64) {
	if _, ok := l.windows[id]; ok {
		delete(l.windows, id)
		wr.tables.remove(e, row{"windows", l.id + "/" + itoa(id)})
	}
}
