package story

import (
	"slices"

	"kaenlog/engine/internal/consumer/isolation"
	"kaenlog/engine/internal/event"
)

// This file has what transactions mean for a fetch: where it must stop, and which of its records
// the consumer drops.

// delivery is the records of a fetch response. Markers are in none of the lists.
type delivery struct {
	sent    []*recordCopy
	kept    []*recordCopy // those that the consumer passes to its application
	dropped []*recordCopy // those that it drops as aborted
}

// deliveryOf returns the copies of a response from its offset up to end.
func (n *fetchNarrator) deliveryOf(f event.Fetch, end int64) (d delivery) {
	for each, isDropped := range n.model.Delivered(f, end) {
		c := n.partitions.logOf(each.Stored.Log).copies[each]
		if isDropped {
			d.dropped = append(d.dropped, c)
		} else {
			d.kept = append(d.kept, c)
		}
		d.sent = append(d.sent, c)
	}
	return d
}

// sayDelivery rewrites the sentence of a response if a transaction affects it.
func (n *fetchNarrator) sayDelivery(e *entry, f event.Fetch, d delivery) {
	from := e.from.title
	to := e.to.title
	in := n.words.in(e.partitions[0])
	i := slices.IndexFunc(d.kept, func(c *recordCopy) bool {
		return c.Stored.Outcome == isolation.Open || c.Stored.Outcome == isolation.Aborted
	})
	switch {
	case d.sent == nil && f.Batches[len(f.Batches)-1].IsTransactional():
		e.label = "marker"
		e.text = n.words.say(
			"{0} sends no record{2}, only a marker, which {1} steps over.",
			"{0} ไม่มี record ให้{2} มีแค่ marker ซึ่ง {1} จะข้ามไป",
			from, to, in)
	case d.dropped != nil:
		e.text = n.words.say(
			"{0} sends {2}{3}, aborted or not, and tells {1} which transactions to drop.",
			"{0} ส่ง {2}{3} ให้ตามที่มีใน log พร้อมบอก {1} ว่า transaction ไหนถูก abort",
			from, to, n.words.names(e.records), in)
		n.filter(e, d, f.IsPoll)
	case i >= 0 && !f.ReadCommitted && d.kept[i].Stored.Outcome == isolation.Aborted:
		e.weight = surprise
		e.text = n.words.say(
			"With read_uncommitted, {0} reads {1}{2}, although {3} was aborted.",
			"{0} ใช้ read_uncommitted จึงได้ {1}{2} ทั้งที่ {3} ถูก abort ไปแล้ว",
			to, n.words.names(e.records), in, d.kept[i].record.name)
	case i >= 0 && !f.ReadCommitted:
		e.weight = outcome
		e.text = n.words.say(
			"With read_uncommitted, {0} reads {1}{2}, although {3} may still be aborted.",
			"{0} ใช้ read_uncommitted จึงได้ {1}{2} ทั้งที่ {3} ยังอาจถูก abort ได้",
			to, n.words.names(e.records), in, d.kept[i].record.name)
	}
}

// filter adds the entry of a consumer that drops aborted records.
func (n *fetchNarrator) filter(response *entry, d delivery, isPoll bool) {
	a := response.to
	e := n.timeline.add("filter", a)
	e.cause = response
	e.partitions = response.partitions
	e.records = recordsOf(d.dropped)
	aborted := n.words.withoutArticle(n.located(d.dropped))
	e.label = n.words.brief("drop {0}", "ทิ้ง {0}", e.records)
	e.text = n.words.say(
		"{0} drops the aborted {1}, so its application gets nothing.",
		"{0} ทิ้ง {1} ซึ่ง abort ไปแล้ว application จึงไม่ได้อะไรเลย",
		a.title, aborted)
	if d.kept != nil {
		e.text = n.words.say(
			"{0} drops the aborted {1}, and keeps only {2}.",
			"{0} ทิ้ง {1} ซึ่ง abort ไปแล้ว เหลือแค่ {2}",
			a.title, aborted, n.located(d.kept))
	}
	if !isPoll {
		return
	}
	for _, c := range d.dropped {
		r := n.reads.ensure(e, a, c, false)
		n.tables.set(e, r.row(), "dropped", true)
	}
}

// located names copies, and a single one with its offset: a retry often has the same name.
func (n *fetchNarrator) located(all []*recordCopy) string {
	if len(all) > 1 {
		return n.words.names(recordsOf(all))
	}
	return n.words.say("{0} at offset {1}", "{0} ที่ offset {1}", all[0].record.name, all[0].Offset())
}

// isHeldUp reports whether an open transaction keeps a fetch from the records that a log has.
func (n *fetchNarrator) isHeldUp(f event.Fetch, l *log) bool {
	return f.ReadCommitted && n.model.HasTransactions &&
		max(f.Offset, l.LastStable) < l.HighWatermark
}

// setHeldAt notes where an open transaction has stopped the poll that e answers, if one has.
func (n *fetchNarrator) setHeldAt(e *entry, f event.Fetch, p *partition) {
	r := assignment(e.to, p)
	if n.tables.isShown(r) && n.isHeldUp(f, p.leader) {
		n.tables.set(e, r, "heldAt", max(f.Offset, p.leader.LastStable))
	}
}

// sayHeldUp describes a read_committed fetch that gets nothing because a transaction is open.
func (n *fetchNarrator) sayHeldUp(e *entry, l *log) {
	e.label = n.words.say("nothing", "ไม่มี")
	e.weight = outcome
	e.text = n.words.say(
		"{0} gets nothing{1}: read_committed cannot pass {2}.",
		"{0} ยังไม่ได้ record{1} เพราะ read_committed ติด{2}",
		e.to.title, n.words.in(l.partition), n.words.Clause(n.words.obstacle(l)))
}
