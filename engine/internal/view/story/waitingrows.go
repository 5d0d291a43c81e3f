package story

import (
	"slices"

	"kaenlog/engine/internal/view/model"
)

// parked is a request that waits at a broker or the coordinator.
type parked struct {
	id     string
	isOver bool

	// Only a fetch has these fields.
	offset         int64
	bytes          int64 // how many it could return so far
	minBytes       int64
	readsCommitted bool
}

func (p *parked) row() row { return row{"waiting", p.id} }

// waitingRows keeps the table waiting, which lists the parked requests.
type waitingRows struct {
	model    *model.Model
	words    wording
	timeline *timeline
	tables   *tables
}

func newWaitingRows(c *common) *waitingRows {
	return &waitingRows{
		model:    c.model,
		words:    c.words,
		timeline: c.timeline,
		tables:   c.tables,
	}
}

// park marks a request as waiting.
func (wr *waitingRows) park(request *entry) {
	request.fate = waiting
	request.parked = &parked{id: wr.tables.newID("w")}
}

// add creates the row of a parked request. bytes and minBytes are nil unless it is a fetch.
func (wr *waitingRows) add(e, request *entry, bytes, minBytes any) {
	request.to.parked = append(request.to.parked, request.parked)
	wr.tables.add(e, request.parked.row(),
		"from", request.from.id,
		"to", request.to.id,
		"partitions", partitionIDs(request.partitions),
		"records", recordIDs(request.records),
		"bytes", bytes,
		"minBytes", minBytes)
}

// addUnfinished creates the row of a frame whose broker waits for the rest of it.
func (wr *waitingRows) addUnfinished(e, request *entry) {
	wr.add(e, request, nil, nil)
	wr.tables.set(e, request.parked.row(), "unfinished", true)
}

// remove removes the row of a request if it still waits. p may be nil.
func (wr *waitingRows) remove(e *entry, p *parked) {
	if p != nil && !p.isOver {
		p.isOver = true
		wr.tables.remove(e, p.row())
	}
}

// fillFetches adds the bytes that the high watermark has passed to the fetches that wait for a log.
func (wr *waitingRows) fillFetches(e *entry, l *log, from int64) {
	l.fetches = slices.DeleteFunc(l.fetches, func(p *parked) bool { return p.isOver })
	for _, p := range l.fetches {
		if p.readsCommitted && wr.model.HasTransactions {
			continue // see showLastStable
		}
		more := l.BytesIn(max(from, p.offset), l.HighWatermark)
		if more > 0 {
			p.bytes += more
			wr.tables.set(e, p.row(), "bytes", p.bytes)
		}
	}
}

// addEntry adds the entry of a broker that parks a request. The caller writes its sentence.
func (wr *waitingRows) addEntry(request *entry) *entry {
	e := wr.timeline.add("park", request.to)
	e.label = wr.words.say("waits", "รอ")
	e.partitions = request.partitions
	e.records = request.records
	e.weight = outcome
	return e
}
