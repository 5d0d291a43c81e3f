//go:build unix

package main

import (
	"encoding/json"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// Between them, the steps of these two scripts have every field that the manual lists.
const (
	stepModeFields = `printf 'config replicas=2 partitions=2\nsend a=tea b=rice c=soup d=cake\n` +
		`replicate\nfetch 0\nconsumer ann --group cooks\nrebalance\npoll\n' | ` +
		`klog play - --format json --story --goal 'expect log-end=99'`
	kafkaModeFields = `printf 'config mode=kafka\nsend tea\nwait 1s\n' | klog play - --format json`
	takeoverFields  = `printf 'demo dedup\nshow frame\nrequest --set 0=7f\n' | ` +
		`klog play - --format json`

	auditFields   = "echo acks=1 | klog audit - --faults 1 --remedies --format json"
	verdictFields = "klog workshop produce | klog workshop produce - --format json"
)

// A program reads these fields by the names that the manual's tables give them.
func TestTheJSONHasEachFieldThatTheManualLists(t *testing.T) {
	for _, c := range []struct {
		page, heading, table string
		path                 string // from the document to the objects that the table describes
		commands             []string
	}{
		{"json.md", "## The result of a demo", "field", "",
			[]string{"klog dedup-demo --format json --story"}},
		{"json.md", "## The result of a scenario", "field", "", []string{stepModeFields}},
		{"json.md", "### Steps", "field of a step", "steps",
			[]string{stepModeFields, kafkaModeFields, takeoverFields}},
		{"json.md", "## The story", "field of `story`", "story", []string{stepModeFields}},
		{"json.md", "### Events", "field of an event", "story steps", []string{stepModeFields}},
		{"audit.md", "## JSON", "field", "", []string{auditFields}},
		{"audit.md", "## JSON", "field of a problem", "problems lost", []string{auditFields}},
		{"workshop.md", "## JSON output", "field", "", []string{verdictFields}},
	} {
		t.Run(c.page+" "+c.heading+" "+c.table, func(t *testing.T) {
			t.Parallel()
			_, rest, _ := strings.Cut(manualSection(t, c.page, c.heading), "\n| "+c.table+" |")
			table, _, _ := strings.Cut(rest, "\n\n")
			firstCells := regexp.MustCompile(`(?m)^\|[^|]+`).FindAllString(table, -1)
			wantFields(t, strings.Join(firstCells, ""), c.path, c.commands...)
		})
	}
}

// The manual lists these fields in sentences.
func TestTheWorkshopsJSONHasTheFieldsOfAHistoryAndOfATask(t *testing.T) {
	wantFields(t, "`kind` `text` `secondCopy` `line` `call` `result`", "history", verdictFields)
	wantFields(t, "`level` `title` `task` `goal` `maxFaults` `faultRules` `calls` `rules` "+
		"`program` `text`", "", "klog workshop produce --format json")
	wantFields(t, "`level` `track` `title`", "levels", "klog workshop --format json")
}

// wantFields fails unless each name in backticks is a field at path, in some command's output.
func wantFields(t *testing.T, names, path string, commands ...string) {
	t.Helper()
	fields := map[string]bool{}
	for _, command := range commands {
		out, _ := exec.CommandContext(t.Context(), "sh", "-c", command).Output() // a verdict may fail
		var document any
		if err := json.Unmarshal(out, &document); err != nil {
			t.Fatalf("%s: %v\n%s", command, err, out)
		}
		addFields(fields, document, strings.Fields(path))
	}
	listed := regexp.MustCompile("`(\\w+)`").FindAllStringSubmatch(names, -1)
	if len(listed) == 0 {
		t.Fatal("the manual lists no field here")
	}
	for _, name := range listed {
		if !fields[name[1]] {
			t.Errorf("the JSON lacks the field %s at %q", name[1], path)
		}
	}
}

// addFields adds the field names of the objects at a path. It looks into every item of an array.
func addFields(fields map[string]bool, value any, path []string) {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			addFields(fields, item, path)
		}
	case map[string]any:
		if len(path) > 0 {
			addFields(fields, value[path[0]], path[1:])
			return
		}
		for name := range value {
			fields[name] = true
		}
	}
}
