package page

import (
	"fmt"
	"html/template"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/scripts/site/content/guide"
	"kaenlog/scripts/site/content/markdown"
)

// labelWithUnit matches a label such as "Session timeout (s)".
var labelWithUnit = regexp.MustCompile(`^(.*\S)\s*\(([^()<>]+)\)$`)

// guideSlider is the last item of a guide's list, as it reads without scripts.
type guideSlider struct {
	Label, Unit template.HTML
	Range       string
	Notes       []sliderNote
}

type sliderNote struct {
	Values string // a JSON list, for pages/lesson/guide.js
	Range  string // the same for a reader; "" if the note is for every value
	Text   template.HTML
}

// guideSlider reads a slider's list item: its label, a paragraph for every value, and a bullet for
// each of its notes.
func (l *layout) guideSlider(item ast.Node, s *guide.Slider) *guideSlider {
	blocks := markdown.Children(item)
	if len(blocks) < 2 || !isParagraph(blocks[0]) {
		l.errorf(item, "a slider needs a label, and then a paragraph or a list of notes")
		return nil
	}
	label := l.buttonLabel(item, "a slider's label", markdown.Children(blocks[0]))
	slider := &guideSlider{Label: label, Range: s.Describe(s.Values)}
	if match := labelWithUnit.FindStringSubmatch(string(label)); match != nil {
		slider.Label = template.HTML(match[1])
		slider.Unit = template.HTML(match[2])
	}
	blocks = blocks[1:]
	if isParagraph(blocks[0]) {
		text := l.noteText(blocks[0], slider.Range)
		slider.Notes = append(slider.Notes, sliderNote{Values: jsonList(s.Values), Text: text})
		blocks = blocks[1:]
	}
	var bullets []ast.Node
	if len(blocks) > 0 && blocks[0].Kind() == ast.KindList {
		bullets = markdown.Children(blocks[0])
		blocks = blocks[1:]
	}
	if len(blocks) > 0 || len(bullets) != len(s.Notes) {
		l.errorf(item, "the slider at %s takes at most one paragraph, and then %d bullets", s.Pos,
			len(s.Notes))
		return nil
	}
	for i, bullet := range bullets {
		if bullet.ChildCount() != 1 || !isParagraph(bullet.FirstChild()) {
			l.errorf(item, "note %d of the slider must be one paragraph", i+1)
			continue
		}
		note := sliderNote{Values: jsonList(s.Notes[i].Values), Range: s.Describe(s.Notes[i].Values)}
		note.Text = l.noteText(bullet.FirstChild(), note.Range)
		slider.Notes = append(slider.Notes, note)
	}
	return slider
}

// noteText renders a note, with a <var> wherever the player is to show the value.
func (l *layout) noteText(paragraph ast.Node, fallback string) template.HTML {
	text := string(l.html(markdown.Children(paragraph)...))
	return template.HTML(strings.ReplaceAll(text, guide.ValueMark, "<var>"+fallback+"</var>"))
}

func isParagraph(n ast.Node) bool { return n.Kind() == ast.KindParagraph }

func jsonList(values []int) string { return strings.ReplaceAll(fmt.Sprint(values), " ", ",") }
