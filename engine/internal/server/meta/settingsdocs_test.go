package meta

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
)

// docRows returns the second cell of each table row under a heading, by the names in its first
// cell. A row of several names may list a value for each.
func docRows(t *testing.T, page string, headings ...string) map[string]string {
	t.Helper()
	data, err := os.ReadFile("../../../../site/docs/" + page)
	if err != nil {
		t.Fatal(err)
	}
	rows, wanted := map[string]string{}, false
	for line := range strings.Lines(string(data)) {
		if strings.HasPrefix(line, "#") {
			wanted = slices.Contains(headings, strings.Trim(line, "# \n"))
		}
		if !wanted || !strings.HasPrefix(line, "| `") || strings.HasPrefix(line, "| `--") {
			continue
		}
		cells := strings.Split(strings.Trim(strings.ReplaceAll(line, "`", ""), "| \n"), " | ")
		names, values := strings.Split(cells[0], ", "), strings.Split(cells[1], ", ")
		for i, name := range names {
			if rows[name] = cells[1]; len(names) > 1 && len(values) == len(names) {
				rows[name] = values[i]
			}
		}
	}
	return rows
}

func TestTheManualHasEachSettingAndItsDefault(t *testing.T) {
	serve := docRows(t, "serve.md", "Retention and compaction", "Settings and limits")
	maps.Copy(serve, docRows(t, "groups.md", "Settings"))
	maps.Copy(serve, docRows(t, "transactions.md", "Settings"))
	for d, rows := range map[Driver]map[string]string{
		Scenario: docRows(t, "scenario-reference.md", "Settings"),
		Serve:    serve,
	} {
		for _, k := range Keys(d) {
			if got := strings.TrimSuffix(rows[k.Name], ", no limit"); got != k.Default {
				t.Errorf("driver %d: the manual's default of %s is %q, want %q", d, k.Name, got, k.Default)
			}
			delete(rows, k.Name)
		}
		if len(rows) > 0 {
			t.Errorf("driver %d: the manual lists settings that it does not take: %v", d, rows)
		}
	}
}

func TestTheManualHasKafkasNames(t *testing.T) {
	rows := docRows(t, "serve.md", "Kafka's names")
	for _, r := range table {
		if want := strings.ReplaceAll(r.kafka, " ", ", "); rows[r.name] != want {
			t.Errorf("serve.md has %q for %s, want %q", rows[r.name], r.name, want)
		}
		delete(rows, r.name)
	}
	if len(rows) > 0 {
		t.Errorf("serve.md lists settings that do not exist: %v", rows)
	}
}
