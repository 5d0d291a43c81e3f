package incident

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
)

// The states of a goal at one moment. Only the state at the script's end decides.
const (
	met    = "met"
	missed = "missed"
	open   = "open" // it has no value yet, or one that has still to rise
)

// goal is one line of an incident's goal: a number that must end within a range.
type goal struct {
	label   string
	command *syntax.Command
	want    syntax.Value
	points  []point // when its state or text has changed
}

// point is a goal's state from some moment on.
type point struct {
	timeMs      int64
	state, text string
}

// parseGoals reads a goal with the parser that has read its script.
func parseGoals(parser *syntax.Parser, text string) (goals []*goal, _ *Problem) {
	commands, errs := parser.Fork().Script([]byte(text))
	if len(errs) > 0 {
		return nil, problemAt("goal", errs[0].Line, "the goal does not parse: %s", errs[0].Message)
	}
	if len(commands) == 0 {
		return nil, problemAt("goal", 1, "an incident needs a goal")
	}
	lines := syntax.Lines(text)
	isOption := func(v syntax.Value) bool { return strings.HasPrefix(v.Name(), "--") }
	for _, c := range commands {
		wants := slices.DeleteFunc(slices.Clone(c.Values), isOption)
		if c.Name() != "expect" || len(wants) != 1 || !wants[0].IsNumber() {
			return nil, problemAt("goal", c.Line, "each line of an incident's goal must expect one "+
				"number or duration, as in expect failed-count=0")
		}
		label := lines[c.Line-1].Comment()
		if label == "" {
			return nil, problemAt("goal", c.Line,
				"the line needs a label for the reader, as in # No order fails.")
		}
		goals = append(goals, &goal{label: label, command: c, want: wants[0]})
	}
	return goals, nil
}

// least returns the lowest value that meets the goal.
func (g *goal) least() int64 {
	if low, _, isRange := g.want.Range(); isRange {
		return low.N
	}
	return g.want.N
}

func (g *goal) text() string { return strings.Join(g.command.Echo, " ") }

// value returns the goal's present value, or "" if it has none.
func (g *goal) value(s *run.Session) string {
	value, _ := s.Measure(g.command, g.want)
	return value
}

func (g *goal) isMet(s *run.Session) bool {
	value, hasValue := s.Measure(g.command, g.want)
	return hasValue && g.want.Admits(value)
}

// sample adds a point, if the goal has changed since the last one.
func (g *goal) sample(s *run.Session, words narration.Language, isEnd bool) {
	value, hasValue := s.Measure(g.command, g.want)
	number := g.want.NumberOf(value)
	now := point{timeMs: s.Model().NowMs, state: missed, text: "–"}
	if hasValue {
		now.text = g.describe(number, words, isEnd)
	}
	switch {
	case hasValue && g.want.Admits(value):
		now.state = met
	case !isEnd && (!hasValue || number < g.least()):
		now.state = open
	}
	if len(g.points) > 0 {
		last := g.points[len(g.points)-1]
		if last.state == now.state && last.text == now.text {
			return
		}
	}
	g.points = append(g.points, now)
}

// levels are the subjects that rise and fall. The others add up over the run.
var levels = []string{"lag", "idle", "members", "assigned", "isr", "elr"}

// describe returns a value as the page shows it beside the label.
func (g *goal) describe(number int64, words narration.Language, isEnd bool) string {
	text := strconv.FormatInt(number, 10)
	if g.want.IsTime() {
		tenths := (number + 99) / 100 // rounded up, so that a miss never shows the limit itself
		seconds := strconv.FormatFloat(float64(tenths)/10, 'f', -1, 64)
		text = words.Say("{0} s", "{0} วินาที", seconds)
	}
	switch {
	case isEnd:
		return text
	case slices.Contains(levels, g.want.Subject()):
		return words.Say("{0} now", "ตอนนี้ {0}", text)
	}
	return words.Say("{0} so far", "ตอนนี้ {0}", text)
}

func (g *goal) json() jsonenc.Object {
	var points jsonenc.Array
	for _, p := range g.points {
		points.Add(jsonenc.Object{"timeMs", p.timeMs, "state", p.state, "text", p.text})
	}
	return jsonenc.Object{"label", g.label, "points", points}
}
