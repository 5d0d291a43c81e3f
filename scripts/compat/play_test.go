package compat

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/preset"
	"kaenlog/scripts/testtier"
)

// scripts have each outcome of a run. The tour also has what no scenario of the course shows.
var scripts = map[string]string{
	"tour": `config replicas=2 segment.bytes=200 cleanup.policy=compact,delete
		producer till --idempotent --acks 1
		send a=tea "b"="khao soi" c="" --from till --spacing 1s
		delete a
		replicate
		fetch 0 --max-bytes 1000
		show batch 0
		crash B --keep 0
		tear 3 --on B
		restart B --no-truncate
		show log --on B
		expect leader=A log-end=4`,
	"kafka":      "config mode=kafka replicas=2\nsend tea\nwait 1s\nkill A\nwait 15s\nexpect leader=B",
	"failing":    "send tea\nexpect log-end=2\nsend rice",
	"slip":       "send tea acks=all",
	"impossible": "tear 1",
	"invalid":    "send tea\nno-such-command",
	"oversized":  strings.Repeat("#", 1<<20+1),
}

// describeScript shows the evidence of step mode, which no scenario of the course does.
const describeScript = `config replicas=2 partitions=2
send table1=tea table2=rice
replicate
consumer ann --group cooks
rebalance
poll
process
commit
describe groups
describe topics
`

// transcripts plays a script, and returns the archive of it and its transcripts.
func (k klog) transcripts(t *testing.T, script []byte) []byte {
	archive := txtar.Archive{Files: []txtar.File{{Name: "script", Data: script}}}
	for _, lang := range []string{"en", "th"} {
		out, status := k.pipe(t, script, "", "play - --lang "+lang)
		name := fmt.Sprintf("%s, exit status %d, %s", lang, status, lastBytes(out))
		archive.Files = append(archive.Files, txtar.File{Name: name, Data: out})
	}
	return txtar.Format(&archive)
}

// lastBytes describes the one difference that an archive would hide, by adding a newline.
func lastBytes(text []byte) string {
	if strings.HasSuffix(string(text), "\n") {
		return "final newline"
	}
	return "no final newline"
}

func TestScenariosAreCompatible_CI(t *testing.T) {
	testtier.Require(t, testtier.CI)
	t.Parallel()
	k := builtKlog(t)
	features := append(grammar(scenario.NewSession(scenario.Options{})), k.playResults(t)...)
	course, err := filepath.Glob(root + "/site/content/scenarios/*.klog")
	check(t, err)
	for _, path := range course {
		name := strings.TrimSuffix(filepath.Base(path), ".klog")
		features = append(features, "scenario "+name)
		script, err := os.ReadFile(path)
		check(t, err)
		if recording != "" && !preset.InKafkaMode(string(script)) { // see kafkamode_test.go
			record(t, "scenarios/"+name+".txtar", k.transcripts(t, script))
		}
	}
	if recording != "" {
		record(t, "scenarios/describe.txtar", k.transcripts(t, []byte(describeScript)))
	}
	for _, path := range recorded(t, "scenarios/*") {
		archive, err := txtar.ParseFile(path)
		check(t, err)
		script := archive.Files[0].Data
		requireEqual(t, path, k.transcripts(t, script))
		out, _ := k.pipe(t, script, "", "play - --format json")
		features = append(features, jsonFields(t, "play", out)...)
	}
	requireReleased(t, "play.txt", features)
	k.requireStories(t)
}

// grammar lists the commands, options, settings and fixed values that the prompt completes.
func grammar(s *scenario.Session) (features []string) {
	for _, command := range s.Complete("") {
		features = append(features, "> "+command)
		for _, word := range s.Complete(command + " ") {
			line := command + " " + word
			features = append(features, "> "+line)
			if strings.HasSuffix(word, "=") {
				for _, setting := range s.Complete(line) {
					features = append(features, "> "+command+" "+setting)
				}
			} else if strings.HasPrefix(word, "--") {
				for _, value := range s.Complete(line + " ") {
					features = append(features, "> "+line+" "+value)
				}
			}
		}
	}
	return features
}

// playResults lists exit statuses, JSON fields and exported files of klog play.
func (k klog) playResults(t *testing.T) (features []string) {
	dir := t.TempDir()
	for name, script := range scripts {
		check(t, os.WriteFile(filepath.Join(dir, name), []byte(script), 0o644))
	}
	english, _ := k.run(t, dir, "play tour --lang en")
	check(t, os.WriteFile(filepath.Join(dir, "english.txt"), english, 0o644))
	for _, line := range []string{
		"play tour --format json", "play failing --format json", "play impossible --format json",
		"play invalid --format json", "play oversized", "play missing", "play tour --lang xx",
		"play tour --check english.txt", "play tour --lang th --check english.txt",
		"play tour --format text --export tour-0", "verify tour-0", "play tour --export .", "play",
		"play slip", "play tour --format mermaid", "play slip --goal roll --format json",
		"play slip --goal restart --format json", "play kafka --format mermaid",
	} {
		out, status := k.run(t, dir, line)
		features = append(features, fmt.Sprintf("klog %s: exit status %d", line, status))
		if strings.HasSuffix(line, "--format json") {
			features = append(features, jsonFields(t, "play", out)...)
		}
	}
	files, err := os.ReadDir(filepath.Join(dir, "tour-0"))
	check(t, err)
	for _, file := range files {
		features = append(features, "klog play tour --export: "+file.Name())
	}
	return features
}
