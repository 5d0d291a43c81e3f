package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// stepMode implements mode. It describes each message, and each thing that a broker or a client
// does.
type stepMode struct {
	model      *model.Model
	timeline   *timeline
	logs       *logEntries
	groups     *groupRows
	lookups    *lookupNarrator
	network    *networkNarrator
	dispatcher *dispatcher
	clock      *clockNarrator
	waits      *waitNarrator
}

func newStepMode(c *common) *stepMode {
	if c.model.IsReplicated() {
		c.partitions.roleFields = func(l *log) []any { return []any{"role", string(l.Role())} }
	}
	c.logRows.onOffsetsMoved = func(e *entry, _ *log) { c.groups.show(e) }
	d := newDispatcher(c)
	return &stepMode{
		model:      c.model,
		timeline:   c.timeline,
		logs:       c.logs,
		groups:     c.groups,
		lookups:    d.lookups,
		network:    d.network,
		dispatcher: d,
		clock:      newClockNarrator(c),
		waits:      newWaitNarrator(c, d.producers, d.transactions),
	}
}

func (m *stepMode) begin(*entry) {}

func (m *stepMode) before(e event.Event) {
	// A pause gets no entry of the clock. endPart adds one for the time that remains.
	if _, isPause := e.What.(event.Paused); !isPause {
		m.clock.tick(e.TimeMs)
	}
	m.dispatcher.before(e)
}

func (m *stepMode) after(e event.Event) { m.dispatcher.after(e) }

func (m *stepMode) endPart(Part) {
	m.clock.tick(m.model.NowMs)
	m.logs.settle()
	m.groups.show(m.timeline.lastKept())
	m.network.showAnswered()
	m.timeline.clearCauses()
}

func (m *stepMode) revise(step []*entry) {
	m.lookups.endStep(step)
	m.waits.sumUp(step, m.clock.waitedMs)
	m.clock.waitedMs = 0
}

func (m *stepMode) timePrefix(int64) string { return "" }
