package syntax

import (
	"slices"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/play/takeover"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/internal/text/textfmt"
)

// This file has the command demo. Its names, flags and sections come from the table of demos.

var untilOption = param{name: "--until", kind: kindSection, hint: "SECTION"}

var (
	useSection = message{"a section of the demo", "ชื่อหัวข้อของ demo"}

	errLateDemo = message{"demo must be the first command, because it starts the broker itself",
		"demo ต้องเป็นคำสั่งแรก เพราะ demo เป็นคนเปิด broker เอง"}
	errDemoAndConfig = message{"demo sets up the broker itself, so remove either demo or config",
		"demo ตั้งค่า broker เอง ให้ลบ demo หรือ config ออกอย่างใดอย่างหนึ่ง"}
	errAlwaysRuns = message{"demo always runs the section that {0} adds, so remove {0}",
		"demo รันหัวข้อที่ {0} เพิ่มให้อยู่แล้ว ให้ลบ {0} ออก"}
	errNotOfDemo = message{"{0} is not an option of demo {1}: use {2}",
		"{0} ไม่ใช่ option ของ demo {1} ให้ใช้ {2}"}
)

func demoArg() []param {
	var all []string
	for _, d := range demo.Specs() {
		all = append(all, d.Name)
	}
	return []param{{name: "NAME", kind: kindChoice, hint: strings.Join(all, "|")}}
}

// demoOptions returns the options that some demos take. A flag that several of them have is last.
func demoOptions(demos ...demo.Spec) []param {
	all := []param{untilOption}
	for _, d := range demos {
		for _, f := range d.Flags {
			// A switch adds a section, which always runs. A flag without a golden value changes only the
			// output, or where the files go.
			if f.Kind != demo.KindBool && f.Golden != "" {
				p := flagOption(f)
				all = append(slices.DeleteFunc(all, func(old param) bool { return old.name == p.name }), p)
			}
		}
	}
	return all
}

// addsSection reports whether an option is a demo's switch on the command line, such as --resend.
func addsSection(name string) bool {
	return slices.ContainsFunc(demo.Specs(), func(d demo.Spec) bool {
		f, _ := d.FlagOf(strings.TrimPrefix(name, "--"))
		return f.Kind == demo.KindBool && f.Golden != ""
	})
}

func isSectionOf(name, word string) bool {
	d, _ := demo.SpecOf(name)
	return slices.Contains(d.Sections, word)
}

func flagOption(f demo.Flag) param {
	p := param{name: "--" + f.Name, kind: kindInt, hint: "N", min: f.Min, max: f.Max}
	if f.Acks {
		p.kind, p.hint = kindAcks, "A"
	} else if f.Kind == demo.KindRange {
		p.kind, p.hint = kindRange, "A..B"
	}
	return p
}

// optionsOfDemo returns the options of one demo, in which --until offers its sections.
func optionsOfDemo(d demo.Spec) []param {
	all := demoOptions(d)
	all[0] = param{name: untilOption.name, kind: kindChoice, hint: strings.Join(d.Sections, "|")}
	return all
}

// addSections adds what --until takes for each demo to a table of help.
func addSections(table *textfmt.Table, l language) {
	for _, d := range demo.Specs() {
		table.Add(untilOption.name, d.Name+": "+l.or(strings.Join(d.Sections, "|")))
	}
}

func checkDemo(p *Parser, c *Command) *Error {
	switch {
	case p.mode == anyMode: // it does not know what comes before the line
	case p.started:
		return p.fail(c.Column, errLateDemo)
	case p.configs != nil:
		return p.fail(c.Column, errDemoAndConfig)
	}
	d, _ := demo.SpecOf(c.Get("NAME").Text)
	own := optionsOfDemo(d)
	for _, v := range c.Values {
		switch {
		case v.name == untilOption.name && !slices.Contains(d.Sections, v.Text):
			return p.fail(v.Column, errInvalid, v.name, option.Quote(v.Text), own[0].usage(p.language))
		case v.name != "NAME" && findParam(own, v.name) == nil:
			return p.fail(v.Column, errNotOfDemo, v.name, d.Name, p.or(strings.Join(names(own), "|")))
		}
	}
	p.hasDemo = true
	return nil
}

// DemoPlan returns what a demo command would run.
//
// Errors: none for a command that has parsed, unless the table of demos contradicts itself.
func (c *Command) DemoPlan() (takeover.Plan, error) {
	d, _ := demo.SpecOf(c.Get("NAME").Text)
	section, flags := d.Sections[len(d.Sections)-1], map[string]string{}
	for _, v := range c.Values {
		if v.name == untilOption.name {
			section = v.Text
		} else if flag, ok := strings.CutPrefix(v.name, "--"); ok {
			flags[flag] = v.Text
		}
	}
	return takeover.Prepare(d.Name, section, flags)
}
