package page

import (
	"html/template"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/kerr"
	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/source"
)

// scriptDir has a file for each of scriptKinds, which adds to each name in the engine's table: a
// sentence in each language, or for a command an example; optionally the lesson about it ("see"),
// and what Kafka's clients call it ("also").
const scriptDir = "site/content/script"

var scriptKinds = []string{"commands", "options", "settings", "expectations", "errors"}

// scriptRow is a name of the scenario language, or one of Kafka's errors.
type scriptRow struct {
	scenario.Entry
	Code, Example string

	text, see *source.Node // text is Markdown; see may be nil
}

var notInID = regexp.MustCompile(`[^a-z0-9]+`)

func scriptID(kind, name string) string {
	prefix := strings.Replace(kind, "expectation", "expect", 1)
	return notInID.ReplaceAllString(prefix+"-"+strings.ToLower(name), "-")
}

// ID returns the row's anchor, such as "setting-retention-ms".
func (r scriptRow) ID() string { return scriptID(r.Kind, r.Name) }

var synopsisWord = regexp.MustCompile(`\[(--[a-z-]+)(?:[^\[\]]|\[[^\]]*\])*\]|\S+`)

// Arguments returns what follows a command's name in its synopsis, with each option's anchor.
func (r scriptRow) Arguments() (all []fields) {
	for _, m := range synopsisWord.FindAllStringSubmatch(strings.TrimPrefix(r.Synopsis, r.Name), -1) {
		argument := fields{"Text": m[0], "Option": ""}
		if m[1] != "" {
			argument["Option"] = scriptID("option", m[1])
		}
		all = append(all, argument)
	}
	return all
}

// engineRows returns what the engine's tables say about one of scriptKinds.
func (e *edition) engineRows(kinds string) (rows []scriptRow) {
	for _, entry := range scenario.Reference(scenario.Options{Thai: e.Lang == "th"}) {
		if entry.Kind+"s" == kinds {
			rows = append(rows, scriptRow{Entry: entry})
		}
	}
	for code := kerr.UnknownServerError; kinds == "errors" && code <= math.MaxUint8; code++ {
		if name := code.String(); !strings.HasPrefix(name, "CODE_") {
			rows = append(rows, scriptRow{Kind: "error", Name: name,
				Code: strconv.Itoa(int(code))})
		}
	}
	if kinds != "commands" { // whose table has related ones together
		slices.SortFunc(rows, func(a, b scriptRow) int { return strings.Compare(a.Name, b.Name) })
	}
	return rows
}

// scriptRows joins the engine's table with its file in scriptDir. Both must have the same names.
func (e *edition) scriptRows(kinds string) (rows []scriptRow) {
	file := source.ReadObject(e.repo, scriptDir+"/"+kinds+".json", e.errs)
	known := map[string]bool{}
	for _, r := range e.engineRows(kinds) {
		known[r.Name] = true
		n := file.Fields[r.Name]
		if n == nil {
			e.errs.Add(file.Pos, "the engine has the %s %q: describe it here", r.Kind, r.Name)
		} else if e.describe(&r, n) {
			rows = append(rows, r)
		}
	}
	for name, n := range file.Fields {
		if !known[name] {
			e.errs.Add(n.Pos, "%q is not one of the engine's %s", name, kinds)
		}
	}
	return rows
}

// describe completes a row from its object in scriptDir, and reports whether it then has a text.
func (e *edition) describe(r *scriptRow, n *source.Node) bool {
	r.text, r.see, r.Example = n.Fields[e.Lang], n.Fields["see"], n.Get("example")
	required := Languages()
	switch r.Kind {
	case "command":
		required = []string{"example"}
		r.text = &source.Node{Pos: n.Pos, Text: e.asSentence(r.Summary)}
		script := r.Example
		if strings.HasPrefix(r.Summary, "Kafka mode") {
			script = "config mode=kafka\n" + script
		}
		for _, err := range scenario.Play([]byte(script), scenario.Options{}).Errors() {
			if err.Code == scenario.CodeSyntax {
				e.errs.Add(n.Pos, "the example does not parse: %s", err.Message)
			}
		}
	case "expectation":
		r.Commands = nil // always expect
	case "setting":
		if strings.Contains(r.Default, " ") { // a description in English, which the text translates
			r.Default = ""
		}
	}
	n.CheckFields(required, []string{"see"}, []string{"also"}, e.errs)
	r.KafkaNames = append(r.KafkaNames, items(n.Fields["also"])...)
	return r.text != nil
}

var optionName = regexp.MustCompile(`--[a-z-]+`)

// asSentence turns a line of the engine's help into Markdown.
func (e *edition) asSentence(summary string) string {
	if e.Lang == "en" {
		summary = strings.ToUpper(summary[:1]) + summary[1:] + "."
	}
	return optionName.ReplaceAllString(summary, "`$0`")
}

// scriptReference renders ":::script KINDS".
func (l *layout) scriptReference(n *markdown.Directive) template.HTML {
	if !slices.Contains(scriptKinds, n.Arg) {
		l.errorf(n, "want :::script and one of %s, found %q", strings.Join(scriptKinds, ", "), n.Arg)
		return ""
	}
	var items []fields
	for _, r := range l.scriptRows(n.Arg) {
		l.addID(n, r.ID())
		item := l.explained(r.text, r.see)
		item["Row"] = r
		items = append(items, item)
	}
	return l.execute("script-reference", items)
}
