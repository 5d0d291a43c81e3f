package story

import (
	"math"
	"slices"

	"kaenlog/engine/internal/consumer/isolation"
	"kaenlog/engine/internal/view/model"
)

// logEntries adds entries about logs, and completes them later. A broker's own events come in the
// middle of a change, so the resulting state of a log arrives only with a later event. That state
// belongs to the last entry about the log.
type logEntries struct {
	model    *model.Model
	words    wording
	timeline *timeline
	records  *recordRows
	logRows  *logRows
	windows  *windowRows

	touched []*log // the logs that have had an entry since the last settle

	// fallback returns the entry for changes that no entry has claimed. The mode may replace it.
	fallback func() *entry
}

func newLogEntries(c *common) *logEntries {
	return &logEntries{
		model:    c.model,
		words:    c.words,
		timeline: c.timeline,
		records:  c.records,
		logRows:  c.logRows,
		windows:  c.windows,
		fallback: c.timeline.lastKept,
	}
}

// add adds an entry about a log.
func (le *logEntries) add(kind string, l *log) *entry {
	e := le.timeline.add(kind, l.broker)
	e.partitions = []*partition{l.partition}
	le.touch(e, l)
	return e
}

// ongoing returns the step's last entry if it has this kind and log, and otherwise nil.
func (le *logEntries) ongoing(kind string, l *log) *entry {
	e := le.timeline.last()
	if e != nil && e == l.latest && e.kind == kind {
		return e
	}
	return nil
}

// extend returns the ongoing entry, or adds one.
func (le *logEntries) extend(kind string, l *log) *entry {
	e := le.ongoing(kind, l)
	if e != nil {
		return e
	}
	return le.add(kind, l)
}

// touch makes an entry the one that the next settle completes for a log.
func (le *logEntries) touch(e *entry, l *log) {
	if l.latest == nil {
		le.touched = append(le.touched, l)
	}
	l.latest = e
}

// settle completes the last entry of each log that has been touched.
func (le *logEntries) settle() {
	for _, l := range le.touched {
		if l.latest != nil {
			le.complete(l.latest, l)
		}
	}
	le.touched = le.touched[:0]
	le.flush()
}

func (le *logEntries) complete(e *entry, l *log) {
	wasStable := l.shownStable
	le.logRows.claim(e, l)
	if le.model.HasTransactions && e.kind == "high-watermark" && l.Leads() {
		le.sayStable(e, l, wasStable)
	}
	for _, change := range l.appends {
		le.windows.show(change.entry, l, change.producerID)
	}
	if l.allWindows != nil {
		le.windows.showAll(l.allWindows, l)
	}
	l.latest = nil
	l.appends = l.appends[:0]
	l.allWindows = nil
	l.cutting = nil
	le.records.review(e, l.partition)
}

// flush moves the changes that no entry has claimed to the fallback entry. Without one, it drops
// them.
func (le *logEntries) flush() {
	if !le.logRows.hasUnclaimed() {
		return
	}
	e := le.fallback()
	if e == nil {
		e = &entry{}
	}
	le.logRows.claimAll(e)
}

// sayStable rewrites the sentence of a leader's high watermark, if a transaction matters to it.
func (le *logEntries) sayStable(e *entry, l *log, before int64) {
	in := le.words.in(l.partition)
	now := l.LastStable
	var freed []*record
	for _, c := range l.copiesIn(before, now, math.MaxInt) {
		if c.record.Batch.Marker == "" && c.Stored.Outcome != isolation.Aborted {
			freed = append(freed, c.record)
		}
	}
	hasMarker := slices.ContainsFunc(e.records, func(r *record) bool { return r.Batch.Marker != "" })
	switch {
	case now > before && hasMarker && freed != nil:
		e.label = "stable " + itoa(now)
		e.text = le.words.say(
			"The marker lets the last stable offset{0} rise to {1}, so read_committed can read {2}.",
			"marker ทำให้ last stable offset{0} ขึ้นเป็น {1} ตอนนี้ read_committed จึงอ่าน {2} ได้แล้ว",
			in, now, le.words.names(freed))
	case now > before && hasMarker:
		e.label = "stable " + itoa(now)
		e.text = le.words.say(
			"The last stable offset{0} passes the marker and rises to {1}, so read_committed can move on.",
			"last stable offset{0} ผ่าน marker ขึ้นไปเป็น {1} ทำให้ read_committed อ่านต่อไปได้",
			in, now)
	case now < l.HighWatermark:
		e.text = le.words.say(
			"The high watermark{0} rises to {1}, but {3} keeps the last stable offset at {2}.",
			"high watermark{0} ขึ้นเป็น {1} แต่ last stable offset ยังอยู่ที่ {2} เพราะติด{3}",
			in, l.HighWatermark, now, le.words.Clause(le.words.obstacle(l)))
	}
}
