package page

import (
	"fmt"
	"html/template"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/preset"
)

type hint struct {
	Number int
	HTML   template.HTML
}

// exercise renders ":::exercise PRESET [OLD]". Its sections, between "---" lines, are the task, the
// feedback, the hints and the explanation. With OLD the element keeps the id of that preset.
func (l *layout) exercise(n *markdown.Directive) block {
	args := strings.Fields(n.Arg)
	if len(args) != 1 && len(args) != 2 {
		l.errorf(n, "want :::exercise PRESET or :::exercise PRESET OLD, found %q", n.Arg)
		return block{}
	}
	p := l.presets[args[0]]
	if p.Goal == "" || p.Solution == "" {
		l.errorf(n, "unknown exercise %q: want a preset in %s with a goal and a solution", args[0],
			preset.Dir)
		return block{}
	}
	sections := splitAtRules(n)
	isEmpty := func(blocks []ast.Node) bool { return len(blocks) == 0 }
	if len(sections) != 4 || slices.ContainsFunc(sections, isEmpty) {
		l.errorf(n, "an exercise needs a task, feedback, hints and an explanation, between --- lines")
		return block{}
	}
	id := "playground-" + args[len(args)-1]
	l.addID(n, id)
	l.Interactive = true
	hints := l.hints(sections[2])
	l.addToOutline(n, fmt.Sprintf("%d hints", len(hints)))
	data := fields{"ID": id, "Name": args[0], "Preset": p,
		"Script": strings.TrimPrefix(p.Script, p.Setup), "Goal": l.withFeedback(p.Goal, sections[1]),
		"Task": l.html(sections[0]...), "Hints": hints, "Explanation": l.html(sections[3]...)}
	data["FormerSetup"] = ""
	if former := l.presets[args[len(args)-1]].Setup; former != p.Setup {
		data["FormerSetup"] = former // saved scripts begin with it
	}
	help := l.execute("exercise-help", data)
	if strings.Contains(string(help), `<sup class="source">`) { // its id would be on the page twice
		l.errorf(n, "a hint or an explanation cannot have a citation")
	}
	return block{kind: player, isExercise: true, html: l.execute("exercise", data), footnote: help}
}

// splitAtRules returns the runs of a directive's blocks between "---" lines.
func splitAtRules(n *markdown.Directive) [][]ast.Node {
	sections := [][]ast.Node{nil}
	for _, b := range markdown.Children(n) {
		if last := len(sections) - 1; b.Kind() == ast.KindThematicBreak {
			sections = append(sections, nil)
		} else {
			sections[last] = append(sections[last], b)
		}
	}
	return sections
}

// listItems returns the items of a section that is one list without an empty item, or else nil.
func listItems(section []ast.Node, isOrdered bool) []ast.Node {
	list, ok := section[0].(*ast.List)
	if !ok || len(section) > 1 || list.IsOrdered() != isOrdered {
		return nil
	}
	items := markdown.Children(list)
	if slices.ContainsFunc(items, func(item ast.Node) bool { return !item.HasChildren() }) {
		return nil
	}
	return items
}

func (l *layout) hints(section []ast.Node) (hints []hint) {
	for i, item := range listItems(section, true) {
		hints = append(hints, hint{i + 1, l.html(markdown.Children(item)...)})
	}
	if len(hints) == 0 {
		l.errorf(section[0], "want the hints as one numbered list")
	}
	return hints
}

// withFeedback ends each expect line of a goal with its bullet, as a comment. The bullet "auto"
// adds none, so that the engine says what is and what is wanted.
func (l *layout) withFeedback(goal string, section []ast.Node) string {
	lines, items := strings.Split(goal, "\n"), listItems(section, false)
	var expects []int
	for i, line := range lines {
		if strings.HasPrefix(line, "expect ") {
			expects = append(expects, i)
		}
	}
	if len(items) != len(expects) {
		l.errorf(section[0], "want the feedback as %d bullets, one for each expect line of the goal",
			len(expects))
		return goal
	}
	for i, item := range items {
		if item.ChildCount() > 1 || strings.Contains(string(l.html(item)), "</a>") {
			l.errorf(item, "feedback is one paragraph of plain text, without a link or a citation")
		}
		if text := markdown.PlainText(item, l.src); text != "auto" {
			lines[expects[i]] += " # " + text
		}
	}
	return strings.Join(lines, "\n")
}
