package workshop

import (
	"bytes"
	"cmp"
	"slices"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/workshop/level"
	"kaenlog/engine/internal/workshop/picture"
	"kaenlog/engine/internal/workshop/world"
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
	snapshots, err := world.Snapshots(&p.level.Setup, p.program, faults, indexes)
	if err != nil {
		return nil, err
	}

	painter := picture.Painter{Language: run.Language, Setup: &p.level.Setup, File: &run.File,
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
		"placement", encodePlacement(placementOf(run)),
	}, nil
}

func endRow(run *world.Run, problem level.Problem) Row {
	text := cmp.Or(problem.Headline, run.Say("The goal is met.", "ได้ตามเป้าหมาย"))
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

// placedFault is a fault with the name of the call at which it has struck.
type placedFault struct {
	world.Fault
	callName string
}

func placementOf(run *world.Run) (placement []placedFault) {
	for _, e := range run.Events {
		if e.Kind == world.FaultEvent {
			placement = append(placement, placedFault{run.Faults[len(placement)], e.Call})
		}
	}
	return placement
}

// historyLike returns the history of this program that is nearest to one of another program. It
// leaves out a fault whose kind cannot strike.
func (p player) historyLike(placement []placedFault) (faults history, _ error) {
	for _, wanted := range placement[:min(len(placement), p.level.MaxFaults)] {
		run, err := p.replay(faults)
		if err != nil {
			return nil, err
		}
		var candidates []placedFault
		for i, fault := range run.Next {
			if fault.Kind == wanted.Kind {
				candidates = append(candidates, placedFault{fault, run.NextCalls[i]})
			}
		}
		if len(candidates) > 0 {
			nearest := slices.MinFunc(candidates, func(a, b placedFault) int {
				return slices.Compare(a.distanceTo(wanted), b.distanceTo(wanted))
			})
			faults = append(faults, nearest.Fault)
		}
	}
	return faults, nil
}

// distanceTo lists the differences between two faults, the most important first.
func (f placedFault) distanceTo(other placedFault) []int {
	distance := func(a, b int) int { return max(a-b, b-a) }
	isOtherCall := distance(cmp.Compare(f.callName, other.callName), 0)
	return []int{isOtherCall, distance(f.Variant, other.Variant), distance(f.Call, other.Call)}
}
