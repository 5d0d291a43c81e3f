package story

import (
	"math"
	"slices"
)

// What transactions add to a log: markers, the outcome of each record, the last stable offset, and
// from these what read_committed hides.

// The outcomes of a transaction's record in one log.
const open, committed, aborted = "open", "committed", "aborted"

// The reasons why read_committed hides a record, besides open and aborted.
const behindOpen, isMarker = "behind-open", "marker"

// markerSize is the size of a marker's batch in bytes.
const markerSize = 78

// stability is a log's part in transactions.
type stability struct {
	lastStable int64
	unmarked   map[int64][]*stored // by producer id: the batches that no marker follows yet
	isShaken   bool                // it has lost a transaction's batch, or got one back
}

// incomingMarker is the marker in the request that a broker is handling.
type incomingMarker struct {
	*record
	producerID int64
}

// followLastStable adds the last stable offset to every replica, once transactions are used.
func (s *Story) followLastStable(e *event) {
	if s.hasTransactions {
		return
	}
	s.hasTransactions = true
	for _, p := range s.partitionsOf(s.cluster.Metadata().Partitions()) {
		for _, l := range p.replicas {
			l.lastStable = l.offsets.HighWatermark
			s.set(e, l.row(), "lastStable", l.lastStable)
		}
	}
}

// newMarker makes the record of a marker that the coordinator sends.
func (s *Story) newMarker(e *event, p *partition, by *actor, decision string) *record {
	r := &record{id: s.newID("r"), short: decision, marker: decision, partition: p,
		name: s.say("the {0} marker", "{0} marker", decision),
		held: make([][holdings]int32, len(p.replicas)), why: notWritten,
		unwritten: s.say("no broker has written it", "ยังไม่มี broker เขียน")}
	s.add(e, r.row(), "key", nil, "value", nil, "name", r.short, "producer", by.id, "partition", p.id,
		"timeMs", s.nowMs, "sequence", nil, "acknowledged", false, "unreadable", s.explain(r),
		"marker", decision)
	return r
}

// marker returns "commit" or "abort", or "" for a batch of records or one that compaction emptied.
func (b *stored) marker() string {
	if len(b.copies) == 0 {
		return ""
	}
	return b.copies[0].record.marker
}

// track notes the next batch of a log, which opens or ends a transaction, or has no part in any.
func (s *Story) track(e *event, l *log, b *stored) {
	switch {
	case b.marker() != "":
		b.ends = l.unmarked[b.producerID]
		delete(l.unmarked, b.producerID)
		for _, each := range b.ends {
			s.setOutcome(e, each, b)
		}
	case b.isTransactional && len(b.copies) > 0:
		l.unmarked[b.producerID] = append(l.unmarked[b.producerID], b)
	}
}

// setOutcome notes the marker that follows a batch, or nil.
func (s *Story) setOutcome(e *event, b, marker *stored) {
	outcome := open
	if b.endedAt = math.MaxInt64; marker != nil {
		if outcome, b.endedAt = aborted, marker.base; marker.marker() == "commit" {
			outcome = committed
		}
	}
	if outcome == b.outcome {
		return
	}
	b.outcome = outcome
	for _, c := range b.copies {
		s.set(e, c.row(), "outcome", outcome)
		c.record.touch()
	}
}

// retrack finds the outcomes again, after a crash, damage or a truncation.
func (s *Story) retrack(e *event, l *log) {
	clear(l.unmarked)
	for _, b := range l.batches {
		s.track(e, l, b)
	}
	for _, b := range l.batches {
		if all := l.unmarked[b.producerID]; all != nil && b.base >= all[0].base && b.outcome != "" {
			s.setOutcome(e, b, nil)
		}
	}
}

// settleTransactions follows a log whose offsets settle has just read.
func (s *Story) settleTransactions(e *event, l *log) {
	if !s.hasTransactions {
		return
	}
	if l.isShaken {
		l.isShaken = false
		s.retrack(e, l)
	}
	before, now := l.lastStable, int64(0)
	s.cluster.Unmetered(func() { now = l.LastStable() })
	s.setLastStable(e, l, min(max(now, l.offsets.Start), l.offsets.HighWatermark))
	if e.kind == "high-watermark" && l.Leads() {
		s.sayStable(e, l, before)
	}
}

func (s *Story) setLastStable(e *event, l *log, to int64) {
	from := l.lastStable
	if l.lastStable = to; to == from {
		return
	}
	s.set(e, l.row(), "lastStable", to)
	for _, c := range l.copiesIn(min(from, to), max(from, to), math.MaxInt) {
		c.record.touch()
	}
	for _, p := range l.fetches {
		if p.readsCommitted && !p.isOver {
			p.bytes = l.bytesIn(p.offset, to)
			s.set(e, p.row(), "bytes", p.bytes)
		}
	}
}

// sayStable rewrites the sentence of a leader's high watermark, if a transaction matters to it.
func (s *Story) sayStable(e *event, l *log, before int64) {
	in, now := s.in(l.partition), l.lastStable
	var freed []*record
	for _, c := range l.copiesIn(before, now, math.MaxInt) {
		if c.record.marker == "" && c.batch.outcome != aborted {
			freed = append(freed, c.record)
		}
	}
	hasMarker := slices.ContainsFunc(e.records, func(r *record) bool { return r.marker != "" })
	switch {
	case now > before && hasMarker && freed != nil:
		e.label = "stable " + itoa(now)
		e.text = s.say("The marker lets the last stable offset{0} rise to {1}, so read_committed can "+
			"read {2}.", "marker ทำให้ last stable offset{0} ขึ้นเป็น {1} ตอนนี้ read_committed จึงอ่าน {2} ได้แล้ว",
			in, now, s.names(freed))
	case now > before && hasMarker:
		e.label = "stable " + itoa(now)
		e.text = s.say("The last stable offset{0} passes the marker and rises to {1}, so read_committed "+
			"can move on.", "last stable offset{0} ผ่าน marker ขึ้นไปเป็น {1} ทำให้ read_committed อ่านต่อไปได้",
			in, now)
	case now < l.offsets.HighWatermark:
		e.text = s.say("The high watermark{0} rises to {1}, but {3} keeps the last stable offset at {2}.",
			"high watermark{0} ขึ้นเป็น {1} แต่ last stable offset ยังอยู่ที่ {2} เพราะติด{3}",
			in, l.offsets.HighWatermark, now, s.clause(s.obstacle(l)))
	}
}

// obstacle names the transaction at a log's last stable offset.
func (s *Story) obstacle(l *log) string {
	first := l.copiesIn(l.lastStable, math.MaxInt64, 1)
	if len(first) > 0 && first[0].batch.outcome != "" {
		return s.say("the open transaction with {0}", "transaction ของ {0} ที่ยังเปิดอยู่",
			first[0].record.name)
	}
	return s.say("an open transaction", "transaction ที่ยังเปิดอยู่")
}

// sayTransactional rewrites the sentence of a leader that has appended a transaction's batch.
func (s *Story) sayTransactional(e *event, l *log, b *stored) {
	at := s.words.Offsets(b.base, b.last) + s.in(l.partition)
	var ended []*record
	for _, each := range b.ends {
		ended = append(ended, recordsOf(each.copies)...)
	}
	switch {
	case b.marker() == "" && e.cause.isLate:
		e.text = s.say("{0} cannot tell that {1} is late, so at {2} it joins the transaction that is "+
			"open now.", "{0} ไม่รู้ว่า {1} มาช้า จึงเขียนที่ {2} รวมเข้ากับ transaction ที่เปิดอยู่ตอนนี้",
			l.Name, s.names(e.records), at)
	case b.marker() == "":
		e.text = s.say("{0} appends {1} at {2} right away, although the transaction is still open.",
			"{0} เขียน {1} ต่อท้ายที่ {2} ทันที แม้ transaction จะยังเปิดอยู่", l.Name, s.names(e.records), at)
	case ended == nil:
		e.text = s.say("{0} appends the marker at {1}; no record is waiting for it, so it does no harm.",
			"{0} เขียน marker ที่ {1} ซึ่งไม่มี record ไหนรออยู่ จึงไม่มีผลอะไร", l.Name, at)
	case b.marker() == "commit":
		e.text = s.say("{0} appends the commit marker at {1}, which makes {2} count.",
			"{0} เขียน commit marker ที่ {1} ทำให้ {2} มีผล", l.Name, at, s.names(ended))
	default:
		e.text = s.say("{0} appends the abort marker at {1}: {2} {3} in the log, but as aborted.",
			"{0} เขียน abort marker ที่ {1} โดย {2} ยังอยู่ใน log แต่ถือว่า abort แล้ว",
			l.Name, at, s.names(ended), plural(len(ended), "stays", "stay"))
	}
}

// whyHidden returns why read_committed does not get a readable record, or "" if it gets any copy.
func (r *record) whyHidden() (why string) {
	leader := r.partition.leader
	for _, c := range r.copies {
		switch b := c.batch; {
		case c.log != leader || c.holding != heldReadable:
		case r.marker != "":
			why = isMarker
		case b.outcome == aborted:
			why = aborted
		case c.offset < leader.lastStable: // after a restart, even if its marker is not replicated yet
			return ""
		case b.outcome != "" && b.endedAt >= leader.offsets.HighWatermark:
			why = open
		default:
			why = behindOpen
		}
	}
	return why
}

// reviewHidden reports a change in what read_committed makes of a record.
func (s *Story) reviewHidden(e *event, r *record) {
	why := r.whyHidden()
	if why == r.hidden {
		return
	}
	r.hidden = why
	r.touch()
	var text string
	switch why {
	case "":
		s.set(e, r.row(), "hidden", nil)
		return
	case open:
		text = s.say("read_committed does not get {0} yet: its transaction has not ended in this "+
			"partition.", "read_committed ยังอ่าน {0} ไม่ได้ เพราะ transaction ยังไม่จบใน partition นี้", r.name)
	case aborted:
		text = s.say("{0} is in the log, but read_committed drops it: its transaction was aborted.",
			"{0} อยู่ใน log แต่ read_committed จะทิ้งไป เพราะ transaction ถูก abort แล้ว", r.name)
	case behindOpen:
		text = s.say("read_committed does not get {0} yet: an earlier transaction is still open, and "+
			"order is kept.", "read_committed ยังอ่าน {0} ไม่ได้ เพราะต้องอ่านตามลำดับ "+
			"และมี transaction ก่อนหน้าที่ยังเปิดอยู่", r.name)
	default:
		text = s.say("This {0} marker takes an offset, but no application ever gets it.",
			"{0} marker นี้กิน offset หนึ่งตำแหน่ง แต่ application จะไม่เคยได้รับ", r.marker)
	}
	s.set(e, r.row(), "hidden", reason(why, text))
}
