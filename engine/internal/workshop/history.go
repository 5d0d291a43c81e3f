package workshop

import (
	"slices"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/workshop/world"
)

// foldEvent is the kind of a row that stands for rows which are left out.
const foldEvent world.EventKind = "fold"

const (
	maxPeriod  = 24 // the most rows in a block that is folded
	minRepeats = 2  // of a block, after its first time

	stuckRows = 30 // after the last fault of a history that makes no progress
)

// Row is an event of a history, or stands for several.
type Row struct {
	world.Event
	last int // the index of the last event that it stands for
}

// shorten folds the rows of a history that repeat, and cuts off a history that makes no progress.
func shorten(run *world.Run) []Row {
	rows := fold(run.Events, run.Language)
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

func fold(events []world.Event, l narration.Language) (rows []Row) {
	for next := 0; next < len(events); {
		period, repeats := findRepeats(events[next:])
		for i := next; i < next+period; i++ {
			rows = append(rows, Row{events[i], i})
		}
		next += period * (1 + repeats)
		if repeats == 0 {
			continue
		}
		text := l.Say("The last {0} rows repeat {1} more times.", "{0} แถวล่าสุดซ้ำอีก {1} รอบ",
			period, repeats)
		if period == 1 {
			text = l.Say("This repeats {0} more times.", "เป็นแบบนี้อีก {0} ครั้ง", repeats)
		}
		isSecondCopy := rows[len(rows)-1].IsSecondCopy
		folded := world.Event{Kind: foldEvent, Text: text, IsSecondCopy: isSecondCopy}
		rows = append(rows, Row{folded, next - 1})
	}
	return rows
}

// findRepeats returns the length of the shortest block that repeats at the start of the events, and
// how often it does. Without one, it returns 1 and 0.
func findRepeats(events []world.Event) (period, repeats int) {
	for period := 1; period <= min(maxPeriod, len(events)); period++ {
		repeats := 0
		for block := range slices.Chunk(events[period:], period) {
			if !slices.Equal(block, events[:period]) {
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
