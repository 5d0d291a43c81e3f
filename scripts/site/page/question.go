package page

import (
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"

	"kaenlog/engine/demo"
	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/messages"
	"kaenlog/scripts/site/content/source"
)

type answer struct {
	Right          bool
	Text, Feedback template.HTML
}

// quiz renders a multiple-choice question: some blocks, then a list of answers.
func (l *layout) quiz(n *markdown.Directive) template.HTML {
	source.CheckID(l.pos(n), n.Arg, l.errs)
	l.addID(n, "quiz-"+n.Arg)
	blocks := markdown.Children(n)
	last := len(blocks) - 1
	if last < 1 || blocks[last].Kind() != ast.KindList {
		l.errorf(n, "a quiz needs a question, and must end with a list of answers")
		return ""
	}
	var answers []answer
	right := 0
	for _, item := range markdown.Children(blocks[last]) {
		a := l.answer(item)
		if answers = append(answers, a); a.Right {
			right++
			l.rightAnswers[l.Name+"#"+n.Arg] = len(answers) - 1
		}
	}
	if right != 1 || len(answers) < 2 {
		l.errorf(n, "quiz %s has %d answers, %d of them right: want two or more, and one [x]", n.Arg,
			len(answers), right)
	}
	return l.execute("quiz", fields{"ID": n.Arg, "Number": l.count["quiz"], "Answers": answers,
		"Question": l.html(blocks[:last]...)})
}

// answer reads a list item: a checkbox, the answer, and paragraphs of feedback.
func (l *layout) answer(item ast.Node) answer {
	blocks := markdown.Children(item)
	if len(blocks) == 0 {
		l.errorf(item, "empty answer")
		return answer{}
	}
	if !extension.IsTask(item) {
		l.errorf(item, "want - [ ] or - [x] before an answer")
		return answer{}
	}
	if len(blocks) < 2 {
		l.errorf(item, "an answer without feedback: indent a paragraph below it")
	}
	text := l.html(markdown.Children(blocks[0])...)
	return answer{markdown.IsChecked(item), text, l.html(blocks[1:]...)}
}

// predict is a question that a run of a demo answers.
type predict struct {
	ID, Demo, Command string
	Flags             string // as JSON, for the JavaScript API
	Path              valuePath
	Answer, Kind      string // Kind is "int" or "text"
	Line              string // the output line that contains the answer
	run               *demo.Run
}

// runPredict parses "ID DEMO FLAGS = section.line.value", runs the demo and finds the answer.
func runPredict(arg, lang string) (*predict, error) {
	call, path, ok := strings.Cut(arg, " = ")
	words := strings.Fields(call)
	if !ok || len(words) < 2 {
		return nil, fmt.Errorf("want :::predict ID DEMO FLAGS = section.line.value, found %q", arg)
	}
	spec, ok := demo.SpecOf(words[1])
	if !ok {
		return nil, fmt.Errorf("unknown demo %q", words[1])
	}
	p := &predict{ID: words[0], Demo: spec.Name, Kind: "text",
		Command: strings.Join(append([]string{"klog", spec.Commands[0]}, words[2:]...), " ")}
	values, err := p.parseFlags(spec, words[2:])
	if err != nil {
		return nil, err
	}
	if p.run, err = runDemo(spec, values, lang); err != nil {
		return nil, err
	}
	if p.run.Golden {
		return nil, errors.New("these are the golden flags, so the page already shows the answer")
	}
	if p.Path, err = parseValuePath(strings.TrimSpace(path)); err != nil {
		return nil, err
	}
	if p.Path.demo != "" {
		return nil, fmt.Errorf("the answer comes from this run: leave %q out", p.Path.demo+":")
	}
	value, line, err := p.Path.find(p.run)
	if _, ok := value.(int64); ok {
		p.Kind = "int"
	}
	p.Answer, p.Line = messages.FormatValue(value, p.Path.isID), line
	return p, err
}

// parseFlags reads command-line flags, and sets p.Flags.
func (p *predict) parseFlags(spec demo.Spec, words []string) ([]demo.Set, error) {
	var values []demo.Set
	byJSONName := map[string]string{}
	for i := 0; i < len(words); i++ {
		name, dashed := strings.CutPrefix(words[i], "--")
		f, ok := spec.FlagOf(name)
		if !ok || !dashed || f.Name != name || f.Kind == demo.KindPath {
			return nil, &demo.FlagError{Field: name, Found: words[i]}
		}
		text := "true"
		if f.Kind != demo.KindBool {
			if i++; i == len(words) {
				return nil, &demo.FlagError{Field: name, Allowed: f.Allowed()}
			}
			text = words[i]
		}
		values, byJSONName[f.JSON] = append(values, demo.Set{Name: name, Text: text}), text
	}
	flags, err := json.Marshal(byJSONName)
	p.Flags = string(flags)
	return values, err
}

// predict renders a predict directive: the question, a line "---", and the explanation.
func (l *layout) predict(n *markdown.Directive) template.HTML {
	p, blocks := l.predicts[n], markdown.Children(n)
	source.CheckID(l.pos(n), p.ID, l.errs)
	l.addID(n, "predict-"+p.ID)
	i := slices.IndexFunc(blocks, func(b ast.Node) bool { return b.Kind() == ast.KindThematicBreak })
	if i < 1 || i == len(blocks)-1 {
		l.errorf(n, ":::predict needs a question, a line ---, and an explanation")
		return ""
	}
	return l.execute("predict", fields{"Run": p, "Number": l.count["predict"], "Lang": l.Lang,
		"Question": l.html(blocks[:i]...), "Explanation": l.html(blocks[i+1:]...)})
}
