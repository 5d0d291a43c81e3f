package page

import (
	"cmp"
	"encoding/json"
	"html/template"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/content/guide"
	"kaenlog/scripts/site/content/markdown"
)

// guide adds ":::guide NAME": a player, and the list of its steps.
func (l *layout) guide(n *markdown.Directive) {
	g := l.guides[n.Arg]
	if g == nil {
		l.errorf(n, "unknown guide %q: it is not in %s", n.Arg, guide.Dir)
		return
	}
	l.used[g.Pos], l.Interactive = true, true
	id, anchor, text := playerID(n.Arg, g), "", ""
	if g.Scenario != "" {
		anchor, text = "golden-"+g.Scenario, l.goldenText(n, g.Scenario)
	} else {
		text = scenario.Play([]byte(g.Tracks[0].Script), scenario.Options{Thai: l.Lang == "th"}).Text()
	}
	if id == anchor {
		anchor = ""
	} else {
		l.addID(n, id)
	}
	data, err := json.Marshal(g)
	if err != nil {
		l.errorf(n, "%v", err)
	}
	var still template.HTML
	if l.playerLayout() == "card" {
		still = l.still(n, g.Tracks[0].Script, g.Tracks[0].Bounds[0])
	}
	steps, slider := l.guideList(n, g)
	l.add(n, block{kind: player, html: l.execute("guide", fields{"ID": id, "Anchor": anchor,
		"Guide": g, "Preset": cmp.Or(g.Preset, g.Scenario), "Script": g.Tracks[0].Script,
		"JSON": string(data), "Layout": l.playerLayout(), "Text": text, "Still": still,
		"Runs": l.record(n.Arg, g), "Mark": l.markText(g.Scenario), "WhatIfs": l.whatIfs(n.Arg)}),
		steps: l.execute("guide-steps", fields{"ID": id, "Steps": steps, "Slider": slider})})
}

// playerID returns the id of a guide's element, under which the reader's script is saved.
func playerID(name string, g *guide.Guide) string {
	switch {
	case g.ID != "":
		return g.ID
	case g.Preset != "":
		return "playground-" + g.Preset
	case g.Scenario != "":
		return "golden-" + g.Scenario
	}
	return "guide-" + name
}

// guideAnswer renders ":::answer", the paragraph that would spoil the guide before it.
func (l *layout) guideAnswer(n *markdown.Directive) template.HTML {
	before, ok := n.PreviousSibling().(*markdown.Directive)
	if !ok || before.Name != "guide" || l.guides[before.Arg] == nil || !n.HasChildren() {
		l.errorf(n, ":::answer must follow a guide, and contain a paragraph")
		return ""
	}
	g, guesses := l.guides[before.Arg], 0
	for _, s := range g.Steps {
		if s.Guess != nil {
			guesses++
		}
	}
	summary := "page.answer.after-" + []string{"steps", "guess", "guesses"}[min(guesses, 2)]
	return l.execute("answer", fields{"ID": playerID(before.Arg, g), "Summary": summary,
		"Text": l.html(markdown.Children(n)...)})
}

type guideStep struct {
	Label, Text template.HTML
	IsSwitch    bool

	Question, Right template.HTML // of its guess
	Choices         []template.HTML
}

// guideList reads the directive's list: an item for each step, and a last one for any slider.
func (l *layout) guideList(n *markdown.Directive, g *guide.Guide) ([]guideStep, *guideSlider) {
	list, ok := n.FirstChild().(*ast.List)
	if !ok || !list.IsOrdered() || n.ChildCount() != 1 {
		l.errorf(n, "a guide must contain one numbered list, with each step's text indented")
		return nil, nil
	}
	items := markdown.Children(list)
	var slider *guideSlider
	if g.Slider != nil {
		slider = l.guideSlider(list.LastChild(), g.Slider)
		items = items[:len(items)-1]
	}
	if len(items) != len(g.Steps) {
		l.errorf(n, "the list has %d steps, but %s has %d", len(items), g.Pos, len(g.Steps))
		return nil, nil
	}
	return l.guideSteps(n, items, g), slider
}

// guideSteps reads each item's label, any guess, and what happened.
func (l *layout) guideSteps(n ast.Node, items []ast.Node, g *guide.Guide) (steps []guideStep) {
	for i, item := range items {
		blocks := markdown.Children(item)
		if len(blocks) == 0 || !isParagraph(blocks[0]) {
			l.errorf(n, "step %d must begin with its label", i+1)
			continue
		}
		step := guideStep{Label: l.buttonLabel(item, "a step's label", markdown.Children(blocks[0])),
			IsSwitch: g.Steps[i].Switch != ""}
		blocks = blocks[1:]
		switch guess := g.Steps[i].Guess; {
		case guess == nil && !slices.ContainsFunc(blocks, isChoiceList):
		case guess == nil:
			l.errorf(item, `step %d has choices, but no "guess" at %s`, i+1, g.Pos)
		case len(blocks) < 3 || !isChoiceList(blocks[1]):
			l.errorf(item, "step %d needs a question, a list of - [ ] choices, and why", i+1)
		default:
			step.Question = l.html(markdown.Children(blocks[0])...)
			step.Choices, step.Right = l.choices(blocks[1], guess)
			l.rightAnswers["guess#"+guess.ID] = guess.Right
			blocks = blocks[2:]
		}
		step.Text = l.html(blocks...)
		steps = append(steps, step)
	}
	return steps
}

func (l *layout) buttonLabel(at ast.Node, what string, words []ast.Node) template.HTML {
	label := l.html(words...)
	if strings.Contains(string(label), "</a>") {
		l.errorf(at, "%s is a button, so it cannot have a link or a citation", what)
	}
	return label
}

// isChoiceList reports whether a block is a list of lines that each begin with a checkbox.
func isChoiceList(n ast.Node) bool {
	return n.Kind() == ast.KindList && !slices.ContainsFunc(markdown.Children(n),
		func(item ast.Node) bool { return item.ChildCount() != 1 || !extension.IsTask(item) })
}

// choices reads the choices of a guess, and checks that the page marks the one that holds.
func (l *layout) choices(list ast.Node, g *guide.Guess) (all []template.HTML, right template.HTML) {
	if list.ChildCount() != g.ChoiceCount() {
		l.errorf(list, "the list has %d choices, but %s has %d", list.ChildCount(), g.Pos,
			g.ChoiceCount())
		return nil, ""
	}
	for i, item := range markdown.Children(list) {
		if markdown.IsChecked(item) != (i == g.Right) {
			l.errorf(item, "the engine finds that choice %d is right: mark only that [x]", g.Right+1)
		}
		all = append(all, l.buttonLabel(item, "a choice", markdown.Children(item.FirstChild())))
	}
	return all, all[g.Right]
}

func (c *course) checkGuidesAreUsed() {
	for name, g := range c.guides {
		if !c.used[g.Pos] {
			c.errs.Add(g.Pos, "no page shows the guide %q", name)
		}
	}
}
