package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/isolation"
	"kaenlog/engine/internal/view/model"
)

// What transactions mean for a consumer: what it is sent and what it drops, offsets that are not
// settled, and work that no abort undoes.

func isolationName(readsCommitted bool) string {
	if readsCommitted {
		return "read_committed"
	}
	return "read_uncommitted"
}

func (s *Story) setIsolation(e *entry, a *actor, readsCommitted bool) {
	if readsCommitted != a.readsCommitted {
		a.readsCommitted = readsCommitted
		s.set(e, a.row(), "isolation", isolationName(readsCommitted))
	}
}

// delivery is a fetch response, as its consumer sorts it. Markers are in none of the lists.
type delivery struct {
	sent, kept, dropped []*recordCopy
}

// deliveryOf takes the copies of a response from its offset up to end.
func (s *Story) deliveryOf(f event.Fetch, end int64) (d delivery) {
	for each, isDropped := range s.model.Delivered(f, end) {
		c := s.copies[each]
		if isDropped {
			d.dropped = append(d.dropped, c)
		} else {
			d.kept = append(d.kept, c)
		}
		d.sent = append(d.sent, c)
	}
	return d
}

// sayDelivery rewrites the sentence of a response that a transaction has a part in, and tells of
// the records that the consumer drops.
func (s *Story) sayDelivery(e *entry, f event.Fetch, d delivery) {
	from, to, in := e.from.title, e.to.title, s.in(e.partitions[0])
	i := slices.IndexFunc(d.kept, func(c *recordCopy) bool {
		return c.Stored.Outcome == isolation.Open || c.Stored.Outcome == isolation.Aborted
	})
	switch {
	case d.sent == nil && f.Batches[len(f.Batches)-1].IsTransactional():
		e.label = "marker"
		e.text = s.say("{0} sends no record{2}, only a marker, which {1} steps over.",
			"{0} ไม่มี record ให้{2} มีแค่ marker ซึ่ง {1} จะข้ามไป", from, to, in)
	case d.dropped != nil:
		e.text = s.say("{0} sends {2}{3}, aborted or not, and tells {1} which transactions to drop.",
			"{0} ส่ง {2}{3} ให้ตามที่มีใน log พร้อมบอก {1} ว่า transaction ไหนถูก abort",
			from, to, s.names(e.records), in)
		s.filter(e, d, f.IsPoll)
	case i >= 0 && !f.ReadCommitted && d.kept[i].Stored.Outcome == isolation.Aborted:
		e.weight = surprise
		e.text = s.say("With read_uncommitted, {0} reads {1}{2}, although {3} was aborted.",
			"{0} ใช้ read_uncommitted จึงได้ {1}{2} ทั้งที่ {3} ถูก abort ไปแล้ว",
			to, s.names(e.records), in, d.kept[i].record.name)
	case i >= 0 && !f.ReadCommitted:
		e.weight = outcome
		e.text = s.say("With read_uncommitted, {0} reads {1}{2}, although {3} may still be aborted.",
			"{0} ใช้ read_uncommitted จึงได้ {1}{2} ทั้งที่ {3} ยังอาจถูก abort ได้",
			to, s.names(e.records), in, d.kept[i].record.name)
	}
}

func (s *Story) filter(response *entry, d delivery, isPoll bool) {
	a := response.to
	e := s.tell("filter", a)
	e.cause, e.partitions, e.records = response, response.partitions, recordsOf(d.dropped)
	e.label = s.brief("drop {0}", "ทิ้ง {0}", e.records)
	e.text = s.say("{0} drops the aborted {1}, so its application gets nothing.",
		"{0} ทิ้ง {1} ซึ่ง abort ไปแล้ว application จึงไม่ได้อะไรเลย", a.title, s.located(d.dropped))
	if d.kept != nil {
		e.text = s.say("{0} drops the aborted {1}, and keeps only {2}.",
			"{0} ทิ้ง {1} ซึ่ง abort ไปแล้ว เหลือแค่ {2}", a.title, s.located(d.dropped), s.located(d.kept))
	}
	for i := 0; isPoll && i < len(d.dropped); i++ {
		s.set(e, s.readOf(e, a, d.dropped[i], false).row(), "dropped", true)
	}
}

// located names copies, and a single one with its offset: a retry often has the same name.
func (s *Story) located(all []*recordCopy) string {
	if len(all) > 1 {
		return s.names(recordsOf(all))
	}
	return s.say("{0} at offset {1}", "{0} ที่ offset {1}", all[0].record.name, all[0].Offset())
}

// isHeldUp reports whether an open transaction keeps a fetch from the records that a log has.
func (s *Story) isHeldUp(f event.Fetch, l *log) bool {
	return f.ReadCommitted && s.model.HasTransactions &&
		max(f.Offset, l.LastStable) < l.HighWatermark
}

// setHeldAt notes where an open transaction has stopped the poll that e answers, if one has.
func (s *Story) setHeldAt(e *entry, f event.Fetch, p *partition) {
	if r := assignment(e.to, p); s.shown[r] != nil && s.isHeldUp(f, p.leader) {
		s.set(e, r, "heldAt", max(f.Offset, p.leader.LastStable))
	}
}

// sayHeldUp tells a read_committed fetch that gets nothing because a transaction is open.
func (s *Story) sayHeldUp(e *entry, l *log) {
	e.label = s.say("nothing", "ไม่มี")
	e.weight = outcome
	e.text = s.say("{0} gets nothing{1}: read_committed cannot pass {2}.",
		"{0} ยังไม่ได้ record{1} เพราะ read_committed ติด{2}",
		e.to.title, s.in(l.partition), s.words.Clause(s.obstacle(l)))
}

func (s *Story) unstable(p *partition, u event.Unstable) {
	e := s.tell("unstable", s.consumer(u.Consumer.Name))
	e.partitions, e.label = []*partition{p}, s.say("no position", "ไม่มี position")
	e.text = s.say(
		"{0} cannot start{1} yet: an open transaction may still move the committed offset.",
		"{0} ยังเริ่มอ่าน record{1} ไม่ได้ เพราะ transaction ที่เปิดอยู่อาจเปลี่ยน offset ที่ commit ไว้",
		e.from.title, s.in(p))
}

// sentSMS tells of an SMS for each record that a consumer has just processed.
func (s *Story) sentSMS(work *entry, done []model.Work) {
	e := s.tellAlone("effect", work.from, "SMS")
	e.partitions, e.records = work.partitions, work.records
	var repeated []*record
	for i, r := range e.records {
		if done[i].RepeatsSMS {
			repeated = append(repeated, r)
		}
		s.add(e, row{"effects", s.newID("x")}, "actor", e.from.id, "record", r.id, "name", "SMS",
			"repeated", done[i].RepeatsSMS)
	}
	e.text = s.say("{0} sends an SMS about {1}, outside Kafka.", "{0} ส่ง SMS เรื่อง {1} ออกไปนอก Kafka",
		e.from.title, s.names(e.records))
	if repeated != nil {
		e.label = s.say("SMS again", "SMS ซ้ำ")
		e.weight = harm
		e.text = s.say("{0} sends the SMS about {1} again: a transaction covers only what is in Kafka.",
			"{0} ส่ง SMS เรื่อง {1} ซ้ำอีกครั้ง เพราะ transaction ครอบคลุมแค่สิ่งที่อยู่ใน Kafka",
			e.from.title, s.names(repeated))
	}
}
