package story

import (
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
	"kaenlog/engine/trace"
)

// kafkaMode implements mode. Each item of news from package report gets an entry. All that happens
// between two of those, within one second of the clock, is one entry of routine traffic. Only
// events about files go to the narrators of step mode.
type kafkaMode struct {
	model      *model.Model
	words      wording
	timeline   *timeline
	tables     *tables
	partitions *partitionRows
	logRows    *logRows
	logs       *logEntries
	lookups    *lookupNarrator
	dispatcher *dispatcher
	clock      *clockNarrator
	traffic    *trafficNarrator
	news       *newsNarrator
	marks      *markRows
	gauges     *gaugeRows
	senders    *senderRows
	polls      *pollRows
	cluster    *clusterRows
	evidence   *evidenceRows // may be nil
	reporter   *report.Reporter

	draft         *draft         // traffic's draft, which takes all changes at first
	changesBefore int            // the length of the draft before the current event
	total         report.Traffic // the traffic of the current step
}

// goneWithoutAck avoids the word "lost", because the totals count only acknowledged records as
// lost.
var goneWithoutAck = narration.Message{
	"{0} has no ack, and is no longer in the log: {1}.",
	"{0} ยังไม่ได้ ack และไม่อยู่ใน log แล้ว เพราะ{1}",
}

func newKafkaMode(c *common, evidence *evidenceRows) *kafkaMode {
	reporter := report.New(c.model, c.words.Language)
	d := newDispatcher(c)
	traffic := newTrafficNarrator(c, reporter)
	marks := newMarkRows(c)
	m := &kafkaMode{
		model:      c.model,
		words:      c.words,
		timeline:   c.timeline,
		tables:     c.tables,
		partitions: c.partitions,
		logRows:    c.logRows,
		logs:       c.logs,
		lookups:    d.lookups,
		dispatcher: d,
		clock:      newClockNarrator(c),
		traffic:    traffic,
		news:       newNewsNarrator(c, reporter),
		marks:      marks,
		gauges:     newGaugeRows(c, marks, reporter),
		senders:    newSenderRows(c, reporter),
		polls:      newPollRows(c),
		cluster:    newClusterRows(c),
		evidence:   evidence,
		reporter:   reporter,
		draft:      traffic.draft,
	}

	c.partitions.roleFields = func(l *log) []any {
		return []any{"role", string(l.Role()), "zombie", l.IsZombie()}
	}
	c.logRows.onOffsetsMoved = func(e *entry, l *log) {
		if l == l.partition.leader {
			c.groups.show(e)
		}
	}
	c.logRows.usesDrafts = true
	c.logs.fallback = func() *entry { return traffic.draft.entry }
	c.records.onReview = m.senders.showJourney
	c.records.unacknowledgedLoss = goneWithoutAck
	c.groups.lagTrend = m.gauges.lagTrend
	return m
}

func (m *kafkaMode) begin(setup *entry) {
	m.cluster.show(setup)
	m.gauges.show(setup)
	m.evidence.show(setup)
	m.evidence.showMetrics(setup)
}

func (m *kafkaMode) before(e event.Event) {
	m.clock.waitedMs += e.TimeMs - m.timeline.nowMs
	m.passSeconds(e.TimeMs)
	if isAboutFiles(e.What) {
		m.flushTraffic()
		m.logRows.target = nil
		m.dispatcher.before(e)
		return
	}
	m.changesBefore = len(m.draft.changes)
	m.draft.entry.records = m.draft.entry.records[:0]
	m.logRows.target = m.draft.entry
}

func (m *kafkaMode) after(e event.Event) {
	if isAboutFiles(e.What) {
		m.dispatcher.after(e)
		m.logs.settle()
		m.timeline.clearCauses()
		m.updateRows(e)
		return
	}
	m.updateRows(e)
	items := m.news.itemsOf(e)
	if len(items) == 0 {
		m.traffic.count(e, len(m.draft.changes) > m.changesBefore)
		return
	}
	m.traffic.sumUp()
	m.gauges.showTotals(m.draft.entry)
	m.evidence.show(m.draft.entry)
	for _, it := range items {
		m.marks.showNews(m.draft.entry, it, e.What)
		news := m.timeline.add(it.Kind, nil)
		m.traffic.publishAll(news)
		m.news.describe(news, it, e.What)
	}
}

// isAboutFiles reports whether an event is described as in step mode. That includes the messages of
// the fetch command.
func isAboutFiles(what any) bool {
	switch what := what.(type) {
	case event.PartitionCreated, event.Damaged, event.Rewritten, event.LookedUp, event.Retained,
		event.Compacted, trace.Rolled, trace.SwapStep, trace.SwapDiscarded:
		return true
	case trace.SegmentDeleted:
		return what.Reason != "truncation"
	case event.Parked:
		return isAboutFiles(what.Request)
	case event.Message:
		f, ok := what.Body.(event.Fetch)
		return ok && !f.IsPoll
	}
	return false
}

// updateRows adds the changes that follow from an event to the draft, and counts the event.
func (m *kafkaMode) updateRows(e event.Event) {
	draft := m.draft.entry
	m.cluster.update(draft, e)
	p := m.partitions.named(e.Partition)
	m.senders.update(draft, p, e.What)
	m.polls.update(draft, p, e.What)
	m.cluster.reviewLogs(draft, e)
	m.marks.showGroupStart(draft, e.What)
	m.gauges.follow(e)
	m.evidence.follow(e)
	m.total.Add(m.model, e.What)
}

// passSeconds moves the clock, and ends each second on the way. It skips the rest once the gauges
// can no longer change without an event.
func (m *kafkaMode) passSeconds(untilMs int64) {
	hasCharts := m.model.HasHadLoad || m.evidence != nil
	isStalled := hasCharts && m.model.Sends.Waiting() > 0
	for passed := 0; m.gauges.secondEnd() < untilMs && !m.tables.isFull(); passed++ {
		if passed > model.PaceSeconds && !isStalled {
			break
		}
		m.timeline.nowMs = m.gauges.secondEnd()
		m.flushTraffic()
		m.timeline.dropIdle()
		m.gauges.endSecond()
		m.evidence.endSecond()
		m.timeline.nowMs++
	}
	m.timeline.nowMs = untilMs
}

// flushTraffic updates the gauges, and moves all changes so far to entries.
func (m *kafkaMode) flushTraffic() {
	m.gauges.show(m.draft.entry)
	m.evidence.show(m.draft.entry)
	changes := len(m.draft.changes)
	if m.timeline.nowMs == m.gauges.secondEnd() {
		m.evidence.showMetrics(m.draft.entry)
	}
	hasNewMetrics := len(m.draft.changes) > changes
	m.traffic.flush(hasNewMetrics)
}

func (m *kafkaMode) endPart(part Part) {
	m.flushTraffic()
	if !part.IsOpen {
		m.sumUpWait()
		m.news.endStep()
	}
	m.clock.waitedMs = 0
	m.total = report.Traffic{}
}

// sumUpWait adds the last entry of a step in which time has passed.
func (m *kafkaMode) sumUpWait() {
	if m.clock.waitedMs == 0 {
		return
	}
	e := m.clock.add(m.clock.waitedMs)
	state := m.reporter.Sum(m.total, m.model.Sends.Waiting())
	pending := m.reporter.Pending()
	if pending != nil && pending[0].Kind != "lag" {
		state = pending[0].Text()
	}
	if state != "" {
		e.weight = action
	}
	text := m.words.say(
		"The wait of {0} is over. {1}",
		"ผ่านไป {0} {1}",
		m.words.duration(m.clock.waitedMs), state)
	e.text = strings.TrimSpace(text)
}

func (m *kafkaMode) revise(step []*entry) { m.lookups.endStep(step) }

func (m *kafkaMode) timePrefix(timeMs int64) string { return m.reporter.Clock(timeMs) + " " }
