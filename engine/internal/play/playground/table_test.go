package playground

// These tests compare the table of controls with what each control really writes.

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/play/control"
	"kaenlog/engine/internal/syntax"
)

// setups are scripts such that each control can work after at least one.
var setups = []string{
	"producer p --transactional\n",
	"config cleanup.policy=compact\nsend a=1\nconsumer k --group g\nrebalance\npoll\n",
	"",
	"send a\ncrash\n",
	"config replicas=3\nsend a\nisolate C\n",
	"config replicas=3\nisolate A\n",
	"consumer k --group g\nfreeze k\n",
	"producer p --transactional\ntxn begin\nsend a\nconsumer k\npoll\nsend b --delay\n",
	"config mode=kafka\nconsumer k\n",
	"config mode=kafka\ncrash controller\n",
	"config mode=kafka replicas=2\nproducer p\nconsumer k --group g --fail-on x\n",
	"config mode=kafka\nproducer p acks=1\nconsumer k --rate 1/s\nkill p\nkill k\n",
}

// withoutControl are the commands that no row of the table writes. The byte view writes flip.
var withoutControl = []string{"flip", "fault", "show", "describe", "logs", "expect", "demo",
	"request"}

// plainLines are the buttons for Kafka mode's applications whose lines step mode accepts too.
var plainLines = []string{"send-bad", "stop-group", "start-producer"}

type row struct {
	Kind                            string
	Commands, KafkaCommands, Fields []string
	IsKafkaOnly                     bool
}

type controlTable struct {
	Controls map[string]row
	Fields   map[string]struct {
		Initial               string
		Choices, KafkaChoices []string
	}
}

func readTable(t *testing.T) (table controlTable) {
	data, _ := New(nil)(nil, request{"describe": "controls"})
	if err := json.Unmarshal(data, &table); err != nil {
		t.Fatal(err)
	}
	return table
}

// editOf returns the request that uses a control after a setup, with only the fields of its row.
func (table controlTable) editOf(name, setup string) request {
	c := table.Controls[name]
	r := request{"edit": c.Kind, "name": name, "setup": setup}
	switch {
	case name == "records":
		r["edit"] = name
		r["records"] = "a b"
	case name == "run":
		r["edit"] = name
		r["ms"] = "1000"
	case c.Kind == "switch" && !control.IsOn(setup, name):
		r["on"] = "true"
	}
	for _, field := range c.Fields {
		r[field] = table.Fields[field].Initial
	}
	return r
}

// written returns the lines that an edit adds in a lesson that allows only some commands, or "".
func written(t *testing.T, edit request, commands []string) string {
	r := maps.Clone(edit)
	r["commands"] = "show " + strings.Join(commands, " ") // an empty list would allow all
	data, _ := New(nil)([]byte(r["setup"]), r)
	var answer struct{ Script string }
	if err := json.Unmarshal(data, &answer); err != nil {
		t.Fatal(err)
	}
	return strings.TrimPrefix(answer.Script, r["setup"])
}

// checkCommands finds a setup in one mode after which a control works with the given commands, and
// checks that it needs each of them. It returns the edit that worked.
func (table controlTable) checkCommands(t *testing.T, name string, isKafka bool, commands []string,
) request {
	for _, setup := range setups {
		edit := table.editOf(name, setup)
		if strings.Contains(setup, "mode=kafka") != isKafka || written(t, edit, commands) == "" {
			continue
		}
		for i, command := range commands {
			others := slices.Delete(slices.Clone(commands), i, i+1)
			if written(t, edit, others) != "" {
				t.Errorf("%s does not write %s: remove that from its row's commands", name, command)
			}
		}
		return edit
	}
	t.Fatalf("%s never works with the commands %q: check commands, fields and isKafkaOnly in its "+
		"row in package control, or add a script that it needs to setups", name, commands)
	return nil
}

func TestEachControlWritesWhatItsRowSays(t *testing.T) {
	table := readTable(t)
	for name, c := range table.Controls {
		if c.Commands == nil && (c.Kind == "input" || c.Kind == "panel") {
			continue
		}
		t.Run(name, func(t *testing.T) {
			if c.KafkaCommands != nil {
				table.checkCommands(t, name, true, c.KafkaCommands)
			}
			edit := table.checkCommands(t, name, c.IsKafkaOnly, c.Commands)
			lines := written(t, edit, c.Commands)
			needsKafkaLine := c.Kind == "button" && c.IsKafkaOnly && !slices.Contains(plainLines, name)
			if needsKafkaLine && control.OutlineOf(lines).Mode == "step" {
				t.Errorf("step mode accepts %q: remove isKafkaOnly from the row of %s", lines, name)
			}
			// The waits for a timeout count as used only beside a group or a transaction.
			outline := control.OutlineOf(lines + "consumer k --group g\ntxn begin\n")
			if !slices.Contains(outline.Controls, name) {
				t.Errorf("%s writes %q, which does not match the trace in its row", name, lines)
			}
			for _, field := range c.Fields {
				menu := table.Fields[field]
				for _, choice := range slices.Concat(menu.Choices, menu.KafkaChoices) {
					edit[field] = choice
					if !strings.Contains(written(t, edit, c.Commands), choice) {
						t.Errorf("%s does not write the %s %q: correct fieldTable", name, field, choice)
					}
				}
			}
		})
	}
}

func TestEveryCommandHasAControl(t *testing.T) {
	covered := slices.Clone(withoutControl)
	for _, c := range readTable(t).Controls {
		covered = append(covered, c.Commands...)
	}
	for _, command := range syntax.CommandNames() {
		if !slices.Contains(covered, command) {
			t.Errorf("no control writes %s: add a row in package control, or list it in withoutControl",
				command)
		}
	}
}
