package page

import (
	"cmp"
	"html"
	"html/template"
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/messages"
	"kaenlog/scripts/site/content/picture"
)

// picture renders ":::trace DEMO#NAME": a diagram at its last step, and a sentence for each step.
func (l *layout) picture(n *markdown.Directive) template.HTML {
	demoName, name, _ := strings.Cut(n.Arg, "#")
	g, names := l.demos[demoName], picture.Names(demoName)
	if g == nil || name == "" {
		l.errorf(n, "want :::trace DEMO#NAME with a known demo, found %q", n.Arg)
		return ""
	}
	if !slices.Contains(names, name) {
		l.errorf(n, "unknown picture %s: the demo has %s", n.Arg,
			cmp.Or(strings.Join(names, ", "), "none"))
		return ""
	}
	p, err := picture.Of(g.run, name)
	if err != nil {
		l.errorf(n, "%v", err)
		return ""
	}
	l.addID(n, "picture-"+name)
	var steps []fields
	for _, step := range p.Steps {
		text := l.messages.Get("picture." + step.Word)
		steps = append(steps, fields{"Word": step.Word, "Text": stepSentence(text, step.Values)})
	}
	return l.execute("picture", fields{"Key": n.Arg, "ID": "picture-" + name, "Width": p.Width,
		"Height": p.Height, "SVG": svg(p), "Steps": steps, "Last": steps[len(steps)-1],
		"Caption": l.T("picture." + name + ".caption"), "Counter": l.messages.Get("picture.ui.step")})
}

// svg returns all shapes of a picture. Those that the last step hides have the class "off".
func svg(p *picture.Picture) template.HTML {
	var b strings.Builder
	for _, s := range p.Shapes {
		b.WriteString("<" + string(s.Kind))
		for pair := range slices.Chunk(s.Attributes(), 2) {
			name, value := pair[0], pair[1]
			if name == "class" && !s.At(len(p.Steps)) {
				value += " off"
			}
			b.WriteString(" " + name + `="` + html.EscapeString(value) + `"`)
		}
		b.WriteString(">" + html.EscapeString(s.Text) + "</" + string(s.Kind) + ">")
	}
	return template.HTML(b.String())
}

// stepSentence fills in a step's message, with each value in a span.
func stepSentence(text string, values []demo.Value) template.HTML {
	return template.HTML(messages.Expand(html.EscapeString(text), func(name string, id bool) string {
		i := slices.IndexFunc(values, func(v demo.Value) bool { return v.Name == name })
		if i < 0 {
			return ""
		}
		value := html.EscapeString(messages.FormatValue(values[i].V, id))
		return `<span data-v="` + name + `">` + value + "</span>"
	}))
}

// checkPictureMessages checks that the catalogue has exactly the messages that pictures can use,
// including steps that only occur with other flags than the golden ones.
func (e *edition) checkPictureMessages() {
	known := map[string][]string{"ui.step": {"step", "steps"}, "ui.controls": {"caption"},
		"ui.first": nil, "ui.back": nil, "ui.next": nil, "ui.last": nil, "ui.all": nil}
	for _, spec := range demo.Specs() {
		for _, name := range picture.Names(spec.Name) {
			maps.Copy(known, picture.Words(name))
		}
	}
	for key, placeholders := range known {
		e.messages.Require("picture."+key, placeholders...)
	}
	for key, m := range e.messages.Fields {
		name, isPicture := strings.CutPrefix(key, "picture.")
		if _, ok := known[name]; isPicture && !ok {
			e.errs.Add(m.Pos, "no picture uses the message %q", key)
		}
	}
}
