package compat

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// storyNames lists the kinds, tables, fields, settings and commands that a release's stories add.
const storyNames = "story-names.txt"

type object = map[string]any

// requireStories compares the story of each demo and recorded scenario with its record. A release
// without a record of its own has that of the release before, though it may know more names.
func (k klog) requireStories(t *testing.T) {
	teller := storyTeller{klog: k, told: map[string][]byte{}}
	if recording != "" {
		names := map[string]bool{}
		collect := func(name string) bool { names[name] = true; return true }
		for name, story := range teller.storiesOf(t, filepath.Join("testdata", recording)) {
			record(t, name, outlineOf(t, story, collect))
		}
		recordLines(t, storyNames, slices.Sorted(maps.Keys(names)))
	}
	released := map[string]bool{}
	isReleased := func(name string) bool { return released[name] }
	for _, folder := range recorded(t, "stories") {
		release := filepath.Dir(folder)
		if path := filepath.Join(release, storyNames); exists(path) {
			text, err := os.ReadFile(path)
			check(t, err)
			for _, name := range splitLines(string(text)) {
				released[name] = true
			}
		}
		records := inForce(t, release, "stories/*")
		for name, story := range teller.storiesOf(t, release) {
			requireEqual(t, records[filepath.Base(name)], outlineOf(t, story, isReleased))
		}
	}
	var fields []string
	for _, story := range teller.told {
		fields = append(fields, jsonFields(t, "story", story)...)
	}
	requireReleased(t, "story.txt", fields)
}

// storyTeller runs each command once, however many releases have it.
type storyTeller struct {
	klog klog
	told map[string][]byte // the story JSON, by the command and its input
}

// storiesOf returns today's story JSON for a release's scenarios, by the name of its record.
func (s storyTeller) storiesOf(t *testing.T, release string) map[string][]byte {
	all := map[string][]byte{}
	add := func(name, command string, script []byte) {
		all["stories/"+name+".txt"] = s.tell(t, command, script)
	}
	for _, demo := range []string{"produce-demo --truncate-tail", "dedup-demo --resend",
		"recovery-demo"} {
		add(strings.Fields(demo)[0], demo, nil)
	}
	for _, name := range []string{"tour", "slip"} {
		add(name, "play -", []byte(scripts[name]))
	}
	for name, path := range inForce(t, release, "scenarios/*") {
		archive, err := txtar.ParseFile(path)
		check(t, err)
		add(strings.TrimSuffix(name, ".txtar"), "play -", archive.Files[0].Data)
	}
	return all
}

func (s storyTeller) tell(t *testing.T, command string, script []byte) []byte {
	key := command + "\n" + string(script)
	if s.told[key] == nil {
		out, _ := s.klog.pipe(t, script, t.TempDir(), command+" --format json --story")
		var result struct{ Story json.RawMessage }
		check(t, json.Unmarshal(out, &result))
		s.told[key] = result.Story
	}
	return s.told[key]
}

// outline is a story as a program for one release reads it: a line for each event, change and
// command, without the wording, and without the names that the release did not have.
type outline struct {
	facts
	knows   func(name string) bool
	numbers map[any]any // by event id: its number among the events of known kinds
}

func outlineOf(t *testing.T, data []byte, knows func(string) bool) []byte {
	var story struct {
		Setup    []any
		Steps    [][]object
		Complete bool
		Commands []object
	}
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	check(t, decoder.Decode(&story))
	o := outline{knows: knows, numbers: map[any]any{}}
	o.changes(story.Setup)
	for i, events := range story.Steps {
		o.add("step %d", i+1)
		for _, event := range events {
			o.event(event)
		}
	}
	o.add("complete %t", story.Complete)
	for _, c := range story.Commands {
		if knows(fmt.Sprint("command ", c["line"])) {
			o.add("next %q %s %s %s possible=%t", c["line"], c["name"], o.value("", c["actor"]),
				o.value("", c["partition"]), c["impossible"] == nil)
		}
	}
	return []byte(strings.Join(o.facts, "\n") + "\n")
}

func (o *outline) event(e object) {
	kind, changes := e["kind"], e["changes"].([]any)
	if o.knows(fmt.Sprint("kind ", kind)) {
		o.numbers[e["id"]] = len(o.numbers) + 1
		e["request"], e["cause"] = o.numbers[e["request"]], o.numbers[e["cause"]]
		maps.DeleteFunc(e, func(name string, value any) bool {
			return value == nil || name == "id" || name == "kind" || name == "changes" ||
				name == "weight" || name == "key" // emphasis may change, like wording
		})
		o.add("%d %s %s", len(o.numbers), kind, o.value("event", e))
	}
	o.changes(changes)
}

func (o *outline) changes(changes []any) {
	for _, each := range changes {
		c := each.(object)
		table := fmt.Sprint("table ", c["table"])
		if !o.knows(table) || c["table"] == "settings" && !o.knows(fmt.Sprint("setting ", c["id"])) {
			continue
		}
		if set := o.value(table, c["set"]); set != "{}" {
			o.add("  %s %s %s", c["table"], c["id"], set)
		}
	}
}

func (o *outline) value(path string, value any) string {
	var parts []string
	switch value := value.(type) {
	case object:
		for _, name := range slices.Sorted(maps.Keys(value)) {
			if name != "text" && name != "label" && o.knows(path+"."+name) {
				parts = append(parts, name+"="+o.value(path+"."+name, value[name]))
			}
		}
		return "{" + strings.Join(parts, " ") + "}"
	case []any:
		for _, item := range value {
			parts = append(parts, o.value(path, item))
		}
		return "[" + strings.Join(parts, " ") + "]"
	case string:
		return fmt.Sprintf("%q", value)
	case nil:
		return "null"
	}
	return fmt.Sprint(value)
}

func TestAnOutlineHasNeitherWordingNorAdditions(t *testing.T) {
	const story = `{"complete": true, "notes": [{"line": 1}], "commands": [{"line": "new"}],
		"setup": [{"table": "settings", "id": "new", "set": {"value": "1"}}],
		"steps": [[{"id": 1, "kind": "new", "changes": [{"table": "new", "id": "n1", "set": null}]},
			{"id": 2, "kind": "append", "label": "+ tea", "new": 1, "changes": []},
			{"id": 3, "kind": "append", "cause": 2, "text": "A appends tea.", "changes": [
				{"table": "copies", "id": "c1", "set": {"new": 1}},
				{"table": "copies", "id": "c2", "set": {"offset": 7, "new": 1}}]}]]}`
	const want = "step 1\n1 append {}\n2 append {cause=1}\n  copies c2 {offset=7}\ncomplete true\n"
	isOld := func(name string) bool { return !strings.HasSuffix(name, "new") }
	if got := outlineOf(t, []byte(story), isOld); string(got) != want {
		t.Errorf("got:\n%swant:\n%s", got, want)
	}
}
