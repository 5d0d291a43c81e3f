package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
	"kaenlog/engine/trace"
)

// trafficMs is the longest time that one entry of routine traffic covers.
const trafficMs = 1000

// trafficNarrator sums up the events of Kafka mode that are not news. Their changes collect in a
// draft. A record's way through the cluster changes the same rows many times, and the entry keeps
// only the result.
type trafficNarrator struct {
	model    *model.Model
	words    wording
	timeline *timeline
	tables   *tables
	reporter *report.Reporter

	draft     *draft
	routine   int   // how many of the draft's changes are known to be routine
	routineMs int64 // when the last of those happened

	// These fields describe the routine since the last entry of traffic.
	counts    report.Traffic
	hasCopied bool
	hasSynced bool

	// isCutting is true during a truncation. Its changes are not routine, although they come before
	// the event that is its news.
	isCutting bool
}

func newTrafficNarrator(c *common, reporter *report.Reporter) *trafficNarrator {
	return &trafficNarrator{
		model:    c.model,
		words:    c.words,
		timeline: c.timeline,
		tables:   c.tables,
		reporter: reporter,
		draft:    newDraft(),
	}
}

// count notes an event that is not news. hasChanged is whether it has changed any row.
func (n *trafficNarrator) count(e event.Event, hasChanged bool) {
	n.counts.Add(n.model, e.What)
	switch e.What.(type) {
	case trace.Truncated, trace.SegmentDeleted:
		n.isCutting = true
	case trace.Written:
		n.hasCopied = n.hasCopied || n.model.Log(e.Broker, e.Partition).IsCopying()
	case trace.Synced:
		n.hasSynced = n.hasSynced || hasChanged
	}
	if hasChanged && !n.isCutting {
		n.markRoutine()
	}
}

// markRoutine notes that all changes in the draft are routine.
func (n *trafficNarrator) markRoutine() {
	n.routine = len(n.draft.changes)
	n.routineMs = n.timeline.nowMs
}

// sumUp adds the entry of the routine so far, if there is anything to say about it.
func (n *trafficNarrator) sumUp() {
	text := n.reporter.Sum(n.counts, 0)
	label := n.words.say("traffic", "งานปกติ")
	switch {
	case n.counts.Acknowledged > 0:
		label = "ack ×" + itoa(int64(n.counts.Acknowledged))
	case text != "":
	case n.hasCopied:
		text = n.words.say(
			"Followers copy records from their leader.",
			"follower คัดลอก record จาก leader")
	case n.hasSynced:
		label = n.words.say("to disk", "ลง disk")
		text = n.words.say(
			"Records go from the page cache to the disk.",
			"record ใน page cache ลง disk แล้ว")
	default:
		return
	}
	n.add(label, text)
}

// add adds an entry of traffic with the routine changes.
func (n *trafficNarrator) add(label, text string) {
	e := n.timeline.add("traffic", nil)
	e.label = label
	e.text = text
	if n.routine > 0 {
		e.timeMs = n.routineMs
	}
	n.publish(e, n.routine)
	n.counts = report.Traffic{}
	n.hasCopied = false
	n.hasSynced = false
}

// publish moves the first count changes of the draft to an entry. They include all routine ones.
func (n *trafficNarrator) publish(e *entry, count int) {
	for _, c := range n.draft.merge(count) {
		n.tables.write(e, *c)
	}
	n.draft.drop(count)
	n.routine = 0
}

// publishAll moves all changes of the draft to an entry of news.
func (n *trafficNarrator) publishAll(e *entry) {
	n.publish(e, len(n.draft.changes))
	n.isCutting = false
}

// flush empties the draft. Changes that have no sentence of their own go to the last entry, if that
// is recent. With keepsTime, it must be of the same millisecond.
func (n *trafficNarrator) flush(keepsTime bool) {
	n.isCutting = false
	if n.routine < len(n.draft.changes) {
		n.markRoutine()
	}
	n.sumUp()
	if n.routine == 0 {
		return
	}
	last := n.timeline.lastKept()
	unanswered := n.model.Sends.Waiting()
	isRecent := last != nil && n.routineMs-last.timeMs < trafficMs
	switch {
	case isRecent && (!keepsTime || last.timeMs == n.routineMs):
		n.publish(last, n.routine)
	case unanswered > 0:
		n.add(n.words.say("waiting", "รอ"), n.reporter.Sum(n.counts, unanswered))
	default:
		n.add(n.words.say("traffic", "งานปกติ"), n.words.say(
			"Brokers and clients bring each other up to date.",
			"broker กับ client อัปเดตสถานะให้กันตามปกติ"))
	}
}
