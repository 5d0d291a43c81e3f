package page

import (
	"html/template"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/demo/golden"
	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/source"
)

// goldenDemo is a demo with the run that reproduces its golden file in one language.
type goldenDemo struct {
	demo.Spec
	run *demo.Run
}

// goldenFlags returns the flags that a demo's golden output depends on.
func goldenFlags(spec demo.Spec) (flags []demo.Flag) {
	for _, f := range spec.Flags {
		if f.Golden != "" {
			flags = append(flags, f)
		}
	}
	return flags
}

func goldenValues(spec demo.Spec) (values []demo.Set) {
	for _, f := range goldenFlags(spec) {
		values = append(values, demo.Set{Name: f.Name, Text: f.Golden})
	}
	return values
}

func runDemo(spec demo.Spec, values []demo.Set, lang string) (*demo.Run, error) {
	options, err := spec.Parse(append(values, demo.Set{Name: "lang", Text: lang}))
	if err != nil {
		return nil, err
	}
	return demo.Do(spec, nil, options)
}

// loadDemos runs each demo in each language, and compares its output with the golden file.
func (c *course) loadDemos() {
	c.demosIn = map[string]map[string]*goldenDemo{}
	for _, lang := range Languages() {
		c.demosIn[lang] = map[string]*goldenDemo{}
		for _, spec := range demo.Specs() {
			dir, want := "engine/demo/golden/", golden.Text(spec.GoldenName)
			if lang == "en" {
				dir, want = dir+"en/", golden.English(spec.GoldenName)
			}
			file := dir + spec.GoldenName + ".txt"
			run, err := runDemo(spec, append(goldenValues(spec), demo.Set{Name: "story", Text: "true"}),
				lang)
			if err != nil {
				c.errs.Add(source.Start(file), "running the demo %q: %v", spec.Name, err)
				continue
			}
			compareGolden(file, want, run.Text(), c.errs)
			c.demosIn[lang][spec.Name] = &goldenDemo{spec, run}
		}
	}
}

// compareGolden reports the first line at which a run's output differs from the golden file.
func compareGolden(file, want, got string, errs *source.Errors) {
	// The last element has no newline, so neither list can be a proper prefix of the other.
	wants, gots := strings.SplitAfter(want, "\n"), strings.SplitAfter(got, "\n")
	for i := range wants {
		if wants[i] != gots[i] {
			errs.Add(source.Pos{File: file, Line: i + 1}, "the run prints %q, but the file has %q",
				gots[i], wants[i])
			return
		}
	}
}

// goldenByFile returns the demo of a golden file, or reports the name and returns nil.
func (e *edition) goldenByFile(file mention) *goldenDemo {
	for _, g := range e.demos {
		if g.GoldenName == file.text {
			return g
		}
	}
	e.errs.Add(file.Pos, "unknown golden file %q", file.text)
	return nil
}

// command returns the command line that prints the golden output.
func (g *goldenDemo) command(lang string) string {
	var command strings.Builder
	command.WriteString("klog " + g.Commands[0])
	for _, f := range goldenFlags(g.Spec) {
		if f.Kind != demo.KindBool {
			command.WriteString(" --" + f.Name + " " + f.Golden)
		} else if f.Golden == "true" {
			command.WriteString(" --" + f.Name)
		}
	}
	if lang == "en" {
		command.WriteString(" --lang en")
	}
	return command.String()
}

// goldenOutput renders ":::golden FILE" or ":::golden FILE#SECTION".
func (l *layout) goldenOutput(n *markdown.Directive) block {
	file, only, hasSection := strings.Cut(n.Arg, "#")
	if file == "" || hasSection && only == "" || strings.ContainsAny(n.Arg, " \t") {
		l.errorf(n, "want :::golden FILE, FILE#SECTION or SCENARIO, found %q", n.Arg)
		return block{}
	}
	g := l.goldenByFile(mention{l.pos(n), file})
	if g == nil {
		return block{}
	}
	var shown []demo.Section
	for _, s := range g.run.Sections {
		if !hasSection || s.ID == only {
			shown = append(shown, s)
			l.addID(n, g.Name+"-"+s.ID)
			l.section.Golden = strings.TrimSpace(l.section.Golden + " " + g.Name + "#" + s.ID)
		}
	}
	if shown == nil {
		l.errorf(n, "%s has no section %q", file, only)
	}
	l.Interactive = true
	if !hasSection {
		l.offerDemo(g)
	}
	return block{kind: player, html: l.execute("demo", fields{"Demo": g.Name, "Only": only,
		"Command": g.command(l.Lang), "Sections": shown, "IsRepeat": false})}
}

// wholeDemo renders ":::whole-demo": the demo that the page also shows section by section. The
// anchors stay with those sections.
func (l *layout) wholeDemo(n *markdown.Directive) block {
	if l.golden.text == "" {
		l.errorf(n, `:::whole-demo needs "golden: FILE" in the front matter`)
		return block{}
	}
	g := l.goldenByFile(l.golden)
	if g == nil {
		return block{}
	}
	l.offerDemo(g)
	return block{kind: player, html: l.execute("demo", fields{"Demo": g.Name, "Only": "",
		"Command": g.command(l.Lang), "Sections": g.run.Sections, "IsRepeat": true})}
}

// demosPage shows all the demos, each under an h2 whose id is its name.
const demosPage = "demos"

// demoLinks returns the links beside that page's title, which are its table of contents.
func (d *document) demoLinks() template.HTML {
	if d.Name != demosPage {
		return ""
	}
	return d.execute("demo-links", d.sections)
}

// offerDemo puts a line under a lesson's title that runs the whole demo of the current section.
func (l *layout) offerDemo(g *goldenDemo) {
	if l.IsLesson() && l.section != nil {
		l.strip = l.execute("demo-strip", fields{"Demo": g.Name, "Section": l.section.ID})
	}
}

// checkGoldenIsComplete checks that a page with "golden:" front matter shows every section.
func (d *document) checkGoldenIsComplete() {
	if d.golden.text == "" {
		return
	}
	g := d.goldenByFile(d.golden)
	if g == nil {
		return
	}
	var shown strings.Builder
	for _, s := range d.sections {
		shown.WriteString(" " + s.Golden + " ")
	}
	for _, s := range g.run.Sections {
		if !strings.Contains(shown.String(), " "+g.Name+"#"+s.ID+" ") {
			d.errs.Add(d.golden.Pos, "section %q of %s is not on this page", s.ID, g.GoldenName)
		}
	}
}
