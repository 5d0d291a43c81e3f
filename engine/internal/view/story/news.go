package story

import (
	"cmp"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/report"
)

// newsNarrator turns the items of package report into entries.
type newsNarrator struct {
	words      wording
	actors     *actorRows
	partitions *partitionRows
	records    *recordRows
	reporter   *report.Reporter

	requests map[int]*entry  // the Produce requests that await a response, by message ID
	seen     map[string]bool // the keys of the recurring items in the current step
}

func newNewsNarrator(c *common, reporter *report.Reporter) *newsNarrator {
	return &newsNarrator{
		words:      c.words,
		actors:     c.actors,
		partitions: c.partitions,
		records:    c.records,
		reporter:   reporter,
		requests:   map[int]*entry{},
		seen:       map[string]bool{},
	}
}

// itemsOf returns the news of an event that should get an entry.
func (n *newsNarrator) itemsOf(e event.Event) []*report.Item {
	items := n.reporter.Observe(e)
	if m, ok := e.What.(event.Message); ok {
		if m.Request != 0 && n.requests[m.Request] == nil {
			return nil // a response is left out with its request
		}
		return items
	}
	fresh := items[:0]
	for _, it := range items {
		if it.Recurs {
			key := it.Key()
			if n.seen[key] {
				continue
			}
			n.seen[key] = true
		}
		fresh = append(fresh, it)
	}
	return fresh
}

// endStep allows each recurring item to appear once more.
func (n *newsNarrator) endStep() { clear(n.seen) }

// describe fills in the entry of an item. what is the event that the item is about.
func (n *newsNarrator) describe(e *entry, it *report.Item, what any) {
	look := lookOf(it.Kind)
	if it.Actor.Role != "" {
		e.from = n.actors.ensure(e, it.Actor)
	}
	for _, p := range it.Partitions {
		e.partitions = append(e.partitions, n.partitions.named(p.Name))
	}
	for _, r := range it.Records {
		if r.Partition == nil {
			e.records = append(e.records, n.records.of(r))
		} else {
			e.concern(n.records.of(r))
		}
	}
	e.text = cmp.Or(it.Caption, it.Text())
	e.err = it.Error
	e.weight = look.weight
	e.label = n.words.brief(look.en, look.th, e.records)
	if it.Minor && it.Kind != "produce" {
		e.weight = routine
	}
	switch what := what.(type) {
	case event.PartitionChanged:
		if it.Kind == "isr" {
			e.label += " " + what.To.ISR.String()
		}
	case event.Message:
		n.connect(e, what)
	}
}

// connect makes an entry a Produce request, or the response to one.
func (n *newsNarrator) connect(e *entry, m event.Message) {
	e.to = n.actors.ensure(e, m.To)
	e.fate = delivered
	if m.Request != 0 {
		e.request = n.requests[m.Request]
		e.label = "ack"
		delete(n.requests, m.Request)
	}
	switch {
	case m.Fate != event.Delivered:
		e.fate = dropped
		e.weight = fault
	case e.err != "":
		e.fate = failed
		e.label = n.words.errorName(e.err)
	case m.Request == 0:
		n.requests[m.ID] = e
	}
}
