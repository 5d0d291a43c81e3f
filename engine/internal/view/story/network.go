package story

import (
	"kaenlog/engine/internal/event"
)

// networkNarrator handles what all messages have in common: their two ends, their fate, and the
// link from a response to its request. Between open and close, the narrator of the message's body
// fills in the rest.
type networkNarrator struct {
	timeline     *timeline
	tables       *tables
	actors       *actorRows
	waiting      *waitingRows
	producerRows *producerRows
	groups       *groupRows

	requests map[int]*entry // by the ID of the event.Message
	answered *actor         // the transactional producer that got the last message, or nil
}

func newNetworkNarrator(c *common) *networkNarrator {
	return &networkNarrator{
		timeline:     c.timeline,
		tables:       c.tables,
		actors:       c.actors,
		waiting:      c.waiting,
		producerRows: c.producerRows,
		groups:       c.groups,
		requests:     map[int]*entry{},
	}
}

// isLeftOut reports whether a message is a member's OffsetFetch. The entry in which the member
// takes its partitions says what it finds there.
func (n *networkNarrator) isLeftOut(m event.Message) bool {
	if _, ok := m.Body.(event.OffsetFetch); !ok {
		return false
	}
	isMember := func(who event.Actor) bool {
		a := n.actors.find(who)
		return a != nil && a.member != nil
	}
	return isMember(m.From) || isMember(m.To)
}

// open adds the entry of a request or a response.
func (n *networkNarrator) open(m event.Message) *entry {
	if n.answered != n.actors.find(m.From) { // or else its request shows the change
		n.showAnswered()
	}
	n.answered = nil
	e := n.timeline.add("", nil)
	e.from = n.actors.ensure(e, m.From)
	e.to = n.actors.ensure(e, m.To)
	e.fate = delivered
	if m.Fate == event.Delayed {
		e.fate = delayed
	} else if m.Fate != event.Delivered {
		e.fate = dropped
	}
	e.isLate = m.Held != 0
	if m.Request == 0 {
		n.requests[m.ID] = e
		return e
	}
	e.request = n.requests[m.Request]
	if e.request != nil {
		if e.fate != dropped { // or else its producer may still time out
			delete(n.requests, m.Request)
		}
		e.cause = e.from.handling
		e.partitions = e.request.partitions
		n.waiting.remove(e, e.request.parked)
	}
	return e
}

// close shows what a message has changed at its two ends, and delivers it if it arrives.
func (n *networkNarrator) close(e *entry, m event.Message) {
	if e.to.role == event.CoordinatorRole {
		n.groups.show(e)
	}
	n.producerRows.show(e, e.from)
	if e.to.txn != nil {
		n.answered = e.to
	}
	if e.isLate {
		e.cause = n.requests[m.Held]
		n.tables.remove(e, e.cause.held)
	}
	switch {
	case e.fate == delayed:
		n.hold(e)
	case e.fate == dropped:
	case e.kind == "check-txn" && e.request != nil: // the leader goes on with the batch
	default:
		n.timeline.receive(e)
	}
}

// showAnswered shows what a transactional producer has learned from its last response.
func (n *networkNarrator) showAnswered() { n.producerRows.show(n.timeline.lastKept(), n.answered) }

// hold makes the row of a request that stays in the network.
func (n *networkNarrator) hold(e *entry) {
	e.held = row{"held", n.tables.newID("h")}
	n.tables.add(e, e.held,
		"kind", e.kind,
		"from", e.from.id,
		"to", e.to.id,
		"label", e.label,
		"partitions", partitionIDs(e.partitions),
		"records", recordIDs(e.records))
}

// request returns the entry of a request, or nil if a response to it has arrived.
func (n *networkNarrator) request(messageID int) *entry { return n.requests[messageID] }

// park marks a request as waiting, and returns its entry.
func (n *networkNarrator) park(m event.Message) *entry {
	request := n.requests[m.ID]
	n.waiting.park(request)
	return request
}
