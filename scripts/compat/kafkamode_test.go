package compat

import (
	"encoding/json"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/preset"
	"kaenlog/scripts/site/source"
	"kaenlog/scripts/testtier"
)

// kafkaModeTestdata has the test scripts of Kafka mode's clients and brokers.
const kafkaModeTestdata = "engine/internal/play/kafka/testdata"

// kafkaModeFolders have the scripts of tests and incidents that a release records. Each has the
// prefix that its records get.
var kafkaModeFolders = map[string]string{
	kafkaModeTestdata:                   "engine",
	"engine/internal/play/run/testdata": "engine",
	"scripts/referee/cluster/testdata":  "referee",
	"site/content/incidents":            "incident",
}

// A Kafka-mode script keeps its transcripts. Of its story, only the names and types are recorded,
// because the number and the timing of the headlines, sentences and samples may improve.
func TestKafkaModeIsCompatible_CI(t *testing.T) {
	testtier.Require(t, testtier.CI)
	t.Parallel()
	k := builtKlog(t)
	if recording != "" {
		all := kafkaModeScripts(t)
		requireEveryCommand(t, all)
		seen := map[string]bool{} // presets may differ only in their controls
		for _, name := range slices.Sorted(maps.Keys(all)) {
			script := all[name]
			if seen[script] {
				continue
			}
			seen[script] = true
			record(t, "kafka-mode/"+name+".txtar", k.transcripts(t, []byte(script)))
		}
	}
	features := grammar(kafkaModeSession(t))
	for _, path := range recorded(t, "kafka-mode/*") {
		archive, err := txtar.ParseFile(path)
		check(t, err)
		script := archive.Files[0].Data
		requireEqual(t, path, k.transcripts(t, script))
		out, _ := k.pipe(t, script, "", "play - --format json --story")
		features = append(features, withoutNulls(jsonFields(t, "play", out))...)
		features = append(features, eventKinds(t, out)...)
	}
	requireReleased(t, "kafka-mode.txt", features)
}

func kafkaModeSession(t *testing.T) *scenario.Session {
	s := scenario.NewSession(scenario.Options{})
	_, err := s.Run("config mode=kafka")
	check(t, err)
	return s
}

// kafkaModeScripts returns the Kafka-mode scripts of the course, its presets and the tests, by the
// name of their record. An exercise is played with its solution and its goal.
func kafkaModeScripts(t *testing.T) map[string]string {
	repo := os.DirFS(root)
	all := map[string]string{}
	add := func(name, script string) {
		if _, exists := all[name]; exists {
			t.Fatalf("two scripts would be recorded as %s", name)
		}
		if preset.InKafkaMode(script) {
			all[name] = script
		}
	}
	presets, course := preset.Load(repo, &source.Errors{}) // the site's build reports the errors
	for name, script := range course {
		add("course-"+name, script)
	}
	for name, p := range presets {
		if p.Solution != "" {
			p.Script = p.Setup + p.Solution + p.Goal
		}
		add("preset-"+name, p.Script)
	}
	for dir, prefix := range kafkaModeFolders {
		check(t, fs.WalkDir(repo, dir, func(path string, _ fs.DirEntry, err error) error {
			name, isScript := strings.CutSuffix(filepath.Base(path), ".klog")
			if err != nil || !isScript {
				return err
			}
			script, err := fs.ReadFile(repo, path)
			add(prefix+"-"+name, string(script))
			return err
		}))
	}
	return all
}

// requireEveryCommand stops a recording that would leave out a command of Kafka mode.
func requireEveryCommand(t *testing.T, scripts map[string]string) {
	var used []string
	for _, script := range scripts {
		used = append(used, matches(`(?m)^([a-z]+)`, []byte(script))...)
	}
	for _, command := range kafkaModeSession(t).Complete("") {
		if !slices.Contains(used, command) {
			t.Fatalf("no Kafka-mode script uses %s: add one to %s", command, kafkaModeTestdata)
		}
	}
}

// eventKinds lists the kinds of the events in the story of a JSON result.
func eventKinds(t *testing.T, result []byte) (kinds facts) {
	var parsed struct {
		Story struct{ Steps [][]struct{ Kind string } }
	}
	check(t, json.Unmarshal(result, &parsed))
	for _, event := range slices.Concat(parsed.Story.Steps...) {
		kinds.add("event kind %s", event.Kind)
	}
	return kinds
}
