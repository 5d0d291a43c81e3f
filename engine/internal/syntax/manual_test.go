package syntax

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/option"
	"kaenlog/scripts/check/doctable"
)

func TestManualTables(t *testing.T) {
	tables := map[string]*doctable.Table{
		"command":     {{"command", "meaning"}},
		"option":      {{"option", "meaning"}},
		"setting":     {{"setting", "default", "per topic", "meaning"}},
		"expectation": {{"name", "value"}},
	}
	for _, e := range Reference(narration.Language{}) {
		switch table := tables[e.Kind]; e.Kind {
		case "command":
			// Spaces let a long list of choices wrap.
			table.Add(doctable.Code(strings.ReplaceAll(e.Synopsis, "|", " | ")), e.Summary)
		case "setting":
			if e.Commands[0] != "config" { // a client's
				continue
			}
			perTopic := ""
			if slices.Contains(e.Commands, "topic") {
				perTopic = "yes"
			}
			table.Add(doctable.Code(e.Name), e.Default, perTopic, description(t, e))
		default:
			table.Add(doctable.Code(e.Name), description(t, e))
		}
	}
	clients := &doctable.Table{{"command", "settings, with their defaults"}}
	for _, name := range []string{"producer", "consumer"} {
		var all []string
		for _, p := range findSpec(name).settings {
			all = append(all, p.name+"="+p.setting.Default)
		}
		clients.Add(doctable.Code(name), doctable.Code(all...))
	}
	tables["client-setting"] = clients
	demos := &doctable.Table{{"demo", "sections, for `--until`", "other options"}}
	for _, d := range demo.Specs() {
		others := names(optionsOfDemo(d)[1:])
		demos.Add(doctable.Code(d.Name), doctable.Code(d.Sections...), doctable.Code(others...))
	}
	tables["demo"] = demos
	for kind, table := range tables {
		doctable.Check(t, "scenario-reference.md", kind+"s", table.String())
	}
}

// description returns the text of the site's reference, and the choices unless it names them all.
func description(t *testing.T, e Entry) string {
	t.Helper()
	file := "site/content/script/" + e.Kind + "s.json"
	data, err := os.ReadFile("../../../" + file)
	if err != nil {
		t.Fatal(err)
	}
	var texts map[string]struct{ En string }
	if err := json.Unmarshal(data, &texts); err != nil || texts[e.Name].En == "" {
		t.Fatalf("describe %s in %s (%v)", e.Name, file, err)
	}
	text := texts[e.Name].En
	isMissing := func(choice string) bool { return !strings.Contains(text, doctable.Code(choice)) }
	for _, command := range e.Commands {
		c := findSpec(command)
		p := findParam(slices.Concat(c.options, c.settings), e.Name)
		if p.spec().Kind == option.KindSwitch || strings.HasPrefix(p.choices(), BrokerNames) {
			continue
		}
		if choices := strings.Split(p.choices(), "|"); slices.ContainsFunc(choices, isMissing) {
			text += " The choices are " + doctable.Code(choices...) + "."
		}
	}
	return text
}
