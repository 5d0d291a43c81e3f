package story

import (
	"math"
	"slices"

	"kaenlog/engine/internal/play/isolation"
	"kaenlog/engine/internal/view/model"
)

// followLastStable adds the last stable offset to every replica, once transactions are used.
func (s *Story) followLastStable(e *entry) {
	if s.showsLastStable {
		return
	}
	s.showsLastStable = true
	for _, p := range s.model.Partitions {
		for _, l := range s.partitions[p.Name].replicas {
			s.set(e, l.row(), "lastStable", l.LastStable)
		}
	}
}

func (s *Story) showLastStable(e *entry, l *log, from int64) {
	to := l.LastStable
	s.set(e, l.row(), "lastStable", to)
	for _, c := range s.copiesBetween(l, from, to) {
		c.record.touch()
	}
	for _, p := range l.fetches {
		if p.readsCommitted && !p.isOver && l.Up {
			p.bytes = l.BytesIn(p.offset, to)
			s.set(e, p.row(), "bytes", p.bytes)
		}
	}
}

// sayStable rewrites the sentence of a leader's high watermark, if a transaction matters to it.
func (s *Story) sayStable(e *entry, l *log, before int64) {
	in, now := s.in(l.partition), l.LastStable
	var freed []*record
	for _, c := range s.copiesIn(l, before, now, math.MaxInt) {
		if c.record.Batch.Marker == "" && c.Stored.Outcome != isolation.Aborted {
			freed = append(freed, c.record)
		}
	}
	hasMarker := slices.ContainsFunc(e.records, func(r *record) bool { return r.Batch.Marker != "" })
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
	case now < l.HighWatermark:
		e.text = s.say("The high watermark{0} rises to {1}, but {3} keeps the last stable offset at {2}.",
			"high watermark{0} ขึ้นเป็น {1} แต่ last stable offset ยังอยู่ที่ {2} เพราะติด{3}",
			in, l.HighWatermark, now, s.words.Clause(s.obstacle(l)))
	}
}

// obstacle names the transaction at a log's last stable offset.
func (s *Story) obstacle(l *log) string {
	first := s.copiesIn(l, l.LastStable, math.MaxInt64, 1)
	if len(first) > 0 && first[0].Stored.Outcome != "" {
		return s.say("the open transaction with {0}", "transaction ของ {0} ที่ยังเปิดอยู่",
			first[0].record.name)
	}
	return s.say("an open transaction", "transaction ที่ยังเปิดอยู่")
}

// sayTransactional rewrites the sentence of a leader that has appended a transaction's batch.
func (s *Story) sayTransactional(e *entry, l *log, b *model.Stored) {
	at := s.offsets(b.Base, b.Last) + s.in(l.partition)
	var ended []*record
	for _, each := range b.Ends {
		ended = append(ended, recordsOf(s.copiesOf(each))...)
	}
	switch {
	case b.Marker() == "" && e.cause.isLate:
		e.weight = harm
		e.text = s.say("{0} cannot tell that {1} is late, so it joins the open transaction, at {2}.",
			"{0} ไม่รู้ว่า {1} มาช้า จึงเขียนที่ {2} รวมเข้ากับ transaction ที่เปิดอยู่ตอนนี้",
			l.broker.title, s.names(e.records), at)
	case b.Marker() == "":
		e.text = s.say("{0} appends {1} at {2} right away, although the transaction is still open.",
			"{0} เขียน {1} ต่อท้ายที่ {2} ทันที แม้ transaction จะยังเปิดอยู่",
			l.broker.title, s.names(e.records), at)
	case ended == nil:
		e.text = s.say("{0} appends the marker at {1}; no record is waiting for it, so it does no harm.",
			"{0} เขียน marker ที่ {1} ซึ่งไม่มี record ไหนรออยู่ จึงไม่มีผลอะไร", l.broker.title, at)
	case b.Marker() == "commit":
		e.text = s.say("{0} appends the commit marker at {1}, which makes {2} count.",
			"{0} เขียน commit marker ที่ {1} ทำให้ {2} มีผล", l.broker.title, at, s.names(ended))
	default:
		e.text = s.say("{0} appends the abort marker at {1}: {2} {3} in the log, but as aborted.",
			"{0} เขียน abort marker ที่ {1} โดย {2} ยังอยู่ใน log แต่ถือว่า abort แล้ว",
			l.broker.title, at, s.names(ended), plural(len(ended), "stays", "stay"))
	}
}

// reviewHidden reports a change in what read_committed makes of a record.
func (s *Story) reviewHidden(e *entry, r *record) {
	why := r.Hidden()
	if why == r.hidden {
		return
	}
	r.hidden = why
	r.touch()
	var text string
	switch why {
	case model.Visible:
		s.set(e, r.row(), "hidden", nil)
		return
	case model.InOpen:
		text = s.say("read_committed does not get {0} yet: its transaction has not ended in this "+
			"partition.", "read_committed ยังอ่าน {0} ไม่ได้ เพราะ transaction ยังไม่จบใน partition นี้", r.name)
	case model.InAborted:
		text = s.say("{0} is in the log, but read_committed drops it: its transaction was aborted.",
			"{0} อยู่ใน log แต่ read_committed จะทิ้งไป เพราะ transaction ถูก abort แล้ว", r.name)
	case model.BehindOpen:
		text = s.say("read_committed does not get {0} yet: an earlier transaction is still open, and "+
			"order is kept.", "read_committed ยังอ่าน {0} ไม่ได้ เพราะต้องอ่านตามลำดับ "+
			"และมี transaction ก่อนหน้าที่ยังเปิดอยู่", r.name)
	default:
		text = s.say("This {0} marker takes an offset, but no application ever gets it.",
			"{0} marker นี้กิน offset หนึ่งตำแหน่ง แต่ application จะไม่เคยได้รับ", r.Batch.Marker)
	}
	s.set(e, r.row(), "hidden", reason(string(why), text))
}
