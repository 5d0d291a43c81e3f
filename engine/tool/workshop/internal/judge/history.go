package judge

import (
	"slices"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/tool/workshop/internal/world"
)

// foldEvent is the kind of a row that stands for rows which are left out.
const foldEvent world.EventKind = "fold"

const (
	maxPeriod  = 24 // the most rows in a block that is folded
	minRepeats = 2  // of a block, after its first time

	stuckRows = 30 // after the last fault of a history that makes no progress

	routineRows = 30 // at each end of a routine that has no pattern to fold
)

// Row is an event of a history, or stands for several.
type Row struct {
	world.Event
	last int // the index of the last event that it stands for
}

// shorten folds the rows of a history that repeat, and cuts off a history that makes no progress.
func shorten(run *world.Run) []Row {
	rows := cutRoutines(fold(run.Events, run.Language), run.Language)
	if run.Ending != world.Stuck {
		return rows
	}
	end := stuckRows
	for i, row := range rows {
		if row.Kind == world.FaultEvent {
			end = i + 1 + stuckRows
		}
	}
	text := run.Say("The program goes on until we stop it.", "โปรแกรมวนต่อไปจนเราต้องสั่งหยุด")
	rest := Row{world.Event{Kind: foldEvent, Text: text}, len(run.Events) - 1}
	return append(rows[:min(end, len(rows))], rest)
}

// fold keeps one copy of each block of rows that repeats. It folds again while that helps, since a
// loop of retries may itself be in a loop.
func fold(events []world.Event, l narration.Language) []Row {
	rows := make([]Row, len(events))
	for i, e := range events {
		rows[i] = Row{e, i}
	}
	for {
		folded := foldOnce(rows, l)
		if len(folded) == len(rows) {
			return rows
		}
		rows = folded
	}
}

func foldOnce(rows []Row, l narration.Language) (folded []Row) {
	for len(rows) > 0 {
		period, repeats := findRepeats(rows)
		end := period * (1 + repeats)
		if repeats == 0 {
			folded = append(folded, rows[0])
		} else {
			block := foldOnce(rows[:period], l)
			folded = append(folded, block...)
			folded = append(folded, foldRow(rows[:end], period, len(block), l))
		}
		rows = rows[end:]
	}
	return folded
}

// foldRow returns the row that replaces all blocks but the first. Each block has period rows, and
// shown is how many rows the first takes once it has been folded itself.
func foldRow(blocks []Row, period, shown int, l narration.Language) Row {
	repeats := len(blocks)/period - 1
	text := l.Say("The last {0} rows repeat {1} more times", "{0} แถวล่าสุดซ้ำอีก {1} รอบ",
		shown, repeats)
	if period == 1 {
		text = l.Say("This repeats {0} more times", "เป็นแบบนี้อีก {0} ครั้ง", repeats)
	}
	hasSameText := func(a, b Row) bool { return a.Text == b.Text }
	if slices.EqualFunc(blocks[period:], blocks[:len(blocks)-period], hasSameText) {
		text += l.Say(".", "")
	} else {
		text += l.Say(", with other values.", " โดยค่าเปลี่ยนไป")
	}
	first, last := blocks[period], blocks[len(blocks)-1]
	return Row{world.Event{Kind: foldEvent, Text: text, IsSecondCopy: last.IsSecondCopy,
		IsRoutine: first.IsRoutine}, last.last}
}

// findRepeats returns the length of the shortest block that repeats at the start of the rows, and
// how often it does. Without one, it returns 1 and 0.
func findRepeats(rows []Row) (period, repeats int) {
	for period := 1; period <= min(maxPeriod, len(rows)); period++ {
		repeats := 0
		for block := range slices.Chunk(rows[period:], period) {
			if !slices.EqualFunc(block, rows[:period], Row.repeats) {
				break
			}
			repeats++
		}
		if repeats >= minRepeats {
			return period, repeats
		}
	}
	return 1, 0
}

// repeats reports whether a row says nothing new. In a routine, it may have other values than the
// earlier row, as long as it acts on the same order or commit.
func (r Row) repeats(earlier Row) bool {
	e := r.Event
	endsAlike := (e.Result == "") == (earlier.Result == "") // a run's last poll does not return
	if e.IsRoutine && e.Kind != world.NoteEvent && endsAlike {
		e.Text, e.Result = earlier.Text, earlier.Result
	}
	e.IsRoutine = earlier.IsRoutine
	return e == earlier.Event
}

// cutRoutines leaves out the middle of each routine that is still long after folding.
func cutRoutines(rows []Row, l narration.Language) (kept []Row) {
	for len(rows) > 0 {
		end := 1
		for end < len(rows) && rows[end].IsRoutine == rows[0].IsRoutine {
			end++
		}
		stretch := rows[:end]
		if rows[0].IsRoutine {
			stretch = withoutMiddle(stretch, l)
		}
		kept = append(kept, stretch...)
		rows = rows[end:]
	}
	return kept
}

func withoutMiddle(rows []Row, l narration.Language) []Row {
	from, to := routineRows, len(rows)-routineRows
	if to-from < routineRows {
		return rows
	}
	text := l.Say("It goes on like this, and {0} rows are left out.",
		"เป็นแบบนี้ต่อไปอีก ตรงนี้ข้ามไป {0} แถว", rows[to-1].last-rows[from-1].last)
	middle := Row{world.Event{Kind: foldEvent, Text: text}, rows[to-1].last}
	return slices.Concat(rows[:from], []Row{middle}, rows[to:])
}
