package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/evidence"
	"kaenlog/engine/internal/view/model"
)

// evidenceRows keeps the tables of package evidence. A story without them has a nil *evidenceRows,
// which ignores follow, show, showMetrics and endSecond.
type evidenceRows struct {
	model    *model.Model
	words    narration.Language
	timeline *timeline
	tables   *tables
	logs     *evidence.Logs
	metrics  *evidence.Metrics

	newLines         []evidence.Line
	areTopicsCurrent bool
	groupRows        []row // those that are shown, in both tables about groups
	values           map[evidence.Series]int64
}

func newEvidenceRows(c *common) *evidenceRows {
	er := &evidenceRows{
		model:    c.model,
		words:    c.words.Language,
		timeline: c.timeline,
		tables:   c.tables,
		metrics:  evidence.NewMetrics(c.model),
		values:   map[evidence.Series]int64{},
	}
	er.logs = evidence.NewLogs(c.model, er.words, func(line evidence.Line) {
		er.newLines = append(er.newLines, line)
	})
	return er
}

func isEvidenceTable(table string) bool {
	switch table {
	case "logLines", "groupOffsets", "groupStates", "topicConfigs", "topicPartitions", "metrics":
		return true
	}
	return false
}

// follow takes an event that the model has applied.
func (er *evidenceRows) follow(e event.Event) {
	if er == nil {
		return
	}
	er.logs.Observe(e)
	er.metrics.Observe(e)
	if evidence.ChangesTopics(e.What) {
		er.areTopicsCurrent = false
	}
}

// show updates all tables but the metrics.
func (er *evidenceRows) show(e *entry) {
	if er == nil {
		return
	}
	er.showLines(e)
	er.showGroups(e)
	if !er.areTopicsCurrent {
		er.showTopics(e)
		er.areTopicsCurrent = true
	}
}

// showMetrics must be called only at the end of a second.
func (er *evidenceRows) showMetrics(e *entry) {
	if er == nil {
		return
	}
	for _, m := range er.metrics.Read(er.timeline.nowMs) {
		if old, ok := er.values[m.Series]; ok && old == m.Value {
			continue
		}
		er.values[m.Series] = m.Value
		er.tables.show(e, row{"metrics", m.Chart + "/" + m.Line},
			"chart", m.Chart,
			"line", m.Line,
			"value", m.Value)
	}
}

func (er *evidenceRows) endSecond() {
	if er != nil {
		er.metrics.EndSecond()
	}
}

func (er *evidenceRows) showLines(e *entry) {
	er.logs.Advance(er.timeline.nowMs)
	for _, line := range er.newLines {
		fields := append(line.Fields(), "actor", ActorID(line.Client))
		er.tables.add(e, row{"logLines", er.tables.newID("line")}, fields...)
	}
	er.newLines = er.newLines[:0]
}

func (er *evidenceRows) showGroups(e *entry) {
	var shown []row
	for _, g := range evidence.DescribeGroups(er.model, er.words) {
		state := row{"groupStates", g.Name}
		er.tables.show(e, state, g.Fields()...)
		shown = append(shown, state)
		for _, offset := range g.Offsets {
			r := row{"groupOffsets", g.Name + "/" + offset.Partition.Name}
			er.tables.show(e, r, offset.Fields(g.Name)...)
			shown = append(shown, r)
		}
	}
	if slices.Equal(shown, er.groupRows) {
		return
	}
	for _, r := range er.groupRows {
		if !slices.Contains(shown, r) {
			er.tables.hide(e, r)
		}
	}
	er.groupRows = shown
}

func (er *evidenceRows) showTopics(e *entry) {
	for _, t := range evidence.DescribeTopics(er.model) {
		er.tables.show(e, row{"topicConfigs", t.Name}, t.Fields()...)
		for index := range t.Partitions {
			r := row{"topicPartitions", t.Name + "-" + itoa(int64(index))}
			er.tables.show(e, r, t.PartitionFields(index)...)
		}
	}
}
