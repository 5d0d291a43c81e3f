package page

import (
	"html"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/check/testtier"
)

// overlay is a repository with some files replaced.
type overlay struct {
	fs.FS
	files fstest.MapFS
}

func (o overlay) ReadFile(name string) ([]byte, error) {
	if f := o.files[name]; f != nil {
		return f.Data, nil
	}
	return fs.ReadFile(o.FS, name)
}

// rerunsFile returns a record of the newer Kafka's run of some scenarios, with what differed.
func rerunsFile(t *testing.T, changes map[string][]recording.Change) *fstest.MapFile {
	reruns := recording.Reruns{}
	for name, differences := range changes {
		script, err := os.ReadFile(filepath.Join(repoDir, "site/content/scenarios", name+".klog"))
		if err != nil {
			t.Fatal(err)
		}
		reruns.Set(name, string(script), differences)
	}
	file := filepath.Join(t.TempDir(), "reruns")
	if err := reruns.Write(file); err != nil {
		t.Fatal(err)
	}
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return &fstest.MapFile{Data: data}
}

func TestOnlyAScriptThatKafkaConfirmedHasTheMark(t *testing.T) {
	testtier.Require(t, testtier.CI)
	sources := *repoSources(t) // a copy, which needs only its marks loaded again
	sources.scenarios = maps.Clone(sources.scenarios)
	sources.scenarios["min-bytes"] += "# edited\n"
	const reruns = "scripts/check/referee/lessons/" + recording.RerunsFile
	sources.repo = overlay{sources.repo, fstest.MapFS{
		reruns: rerunsFile(t, map[string][]recording.Change{
			"long-poll":    nil,
			"out-of-range": {{Key: "9 expect error=1", Reference: "1", Newer: "0"}},
		}),
	}}
	c := sources.newCourse(Assets{})
	if err := c.run(c.loadMarks); err != nil {
		t.Fatal(err)
	}
	pages := renderFrom(t, &sources, testAssets)
	for _, c := range []struct{ page, id, want string }{
		{"en/04-fetch", "golden-long-poll", "Confirmed on a Kafka 4.1.0 broker"},
		{"04-fetch", "golden-long-poll", "ยืนยันกับ broker ของ Kafka 4.1.0"},
		{"en/04-fetch", "playground-park-fetch", "Confirmed on a Kafka 4.1.0 broker"}, // its example
		{"en/04-fetch", "golden-out-of-range", "Confirmed on Kafka 4.1.0's own log code"},
		{"en/04-fetch", "golden-below-high-watermark", "Confirmed on a Kafka 4.1.0 cluster"},
		{"en/04-fetch", "golden-long-poll", "Kafka 4.4.0 passes the same checks"},
		{"en/04-fetch", "golden-out-of-range", "On Kafka 4.4.0, at least one check has a different"},
		{"en/06-compaction", "golden-last-value", "so the fetch was repeated"},
		{"en/06-compaction", "golden-swap-crash", "The power cut was simulated"},
		{"en/04-fetch", "golden-min-bytes", ""},           // changed since it was recorded
		{"en/08-replication", "golden-kip-101-loss", ""},  // not recorded
		{"en/07-idem", "playground-snapshot-restart", ""}, // Kafka gave another result
		{"en/04-fetch", "playground-exercise-fetch", ""},
	} {
		_, exhibit, found := strings.Cut(html.UnescapeString(string(pages[c.page+".html"])),
			` id="`+c.id+`"`)
		exhibit, _, _ = strings.Cut(exhibit, `<div class="part `)
		_, mark, _ := strings.Cut(exhibit, `<p class="confirmed">`)
		if !found || !strings.Contains(mark, c.want) || (mark == "") != (c.want == "") {
			t.Errorf("%s#%s: found %t, with the mark %.200q; want %q", c.page, c.id, found, mark, c.want)
		}
	}
	client, err := sources.ClientData()
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]Mark{
		"batch-crc":    {"4.1.0", []string{"broker", "power-cut"}, "", ""},
		"out-of-range": {"4.1.0", []string{"classes", "differs"}, "", "4.4.0"},
		"min-bytes":    {},
		"snapshots":    {},
	} {
		if got := client.Content.Confirmed[name]; !reflect.DeepEqual(got, want) {
			t.Errorf("the playground's mark of %s is %v, want %v", name, got, want)
		}
	}
}
