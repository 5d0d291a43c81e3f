package judge

import (
	"bytes"
	"slices"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/engine/tool/workshop/internal/picture"
	"kaenlog/engine/tool/workshop/internal/world"
)

// endEvent is the kind of the row with which the page ends a history.
const endEvent world.EventKind = "end"

// pictured replays a history for the page. It returns the cards at the start, and the rows with the
// cards that each one changes. The last row says how the history ends.
func (p player) pictured(faults history) (jsonenc.Object, error) {
	run, err := p.replay(faults)
	if err != nil {
		return nil, err
	}
	rows := shorten(run)
	problem := p.level.Check(run)
	if run.HasEndedNormally() {
		rows = append(rows, endRow(run, problem))
	}
	indexes := []int{-1}
	for _, row := range rows {
		indexes = append(indexes, row.last)
	}
	snapshots, err := world.Snapshots(&p.Setup, p.program, faults, indexes)
	if err != nil {
		return nil, err
	}

	painter := picture.Painter{Language: run.Language, Setup: &p.Setup, File: &run.File,
		ShowsCustomers: p.level.ShowsCustomers}
	var shown cardTracker
	start := shown.changes(painter.Cards(snapshots[-1]))
	var list jsonenc.List
	for _, row := range rows {
		if row.Kind == endEvent {
			painter.Marked = problem.Subjects
		}
		list = append(list, append(rowJSON(row),
			"isMarked", slices.Contains(problem.Subjects, row.Subject),
			"message", picture.Message(row.Event),
			"cards", shown.changes(painter.Cards(snapshots[row.last]))))
	}
	return jsonenc.Object{
		"cards", start,
		"rows", list,
		"faults", run.FaultPhrases(),
		"otherData", p.Name == level.OtherData,
		"placement", encodePlacement(p.placementOf(run)),
	}, nil
}

// endRow leaves the problem to the headline, which stands above the picture.
func endRow(run *world.Run, problem level.Problem) Row {
	text := run.Say("The goal is met.", "ได้ตามเป้าหมาย")
	if problem.Severity != level.None {
		text = run.Say("The goal is not met.", "ไม่ได้ตามเป้าหมาย")
	}
	return Row{world.Event{Kind: endEvent, Text: text}, len(run.Events) - 1}
}

// cardTracker has the JSON of each card as the page knows it.
type cardTracker struct{ known [][]byte }

// changes returns those of some cards that the page does not know yet.
func (t *cardTracker) changes(cards []jsonenc.Object) jsonenc.List {
	if t.known == nil {
		t.known = make([][]byte, len(cards))
	}
	changed := jsonenc.List{}
	for i, card := range cards {
		encoded := jsonenc.Append(nil, card)
		if !bytes.Equal(encoded, t.known[i]) {
			t.known[i] = encoded
			changed = append(changed, jsonenc.Raw(encoded))
		}
	}
	return changed
}
