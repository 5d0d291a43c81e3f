package compat

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"kaenlog/scripts/testtier"
)

// workshopPrograms have verdicts in the level produce that no stricter judge can change.
var workshopPrograms = map[string]string{
	"right.star": `
while True:
    batch = network.receive()
    offset = log.append(batch)
    log.sync()
    network.ack(batch, offset)
`,
	"never-syncs.star": `
while True:
    batch = network.receive()
    network.ack(batch, log.append(batch))
`,
	"run-time-error.star": "print('tea')\nfail('no rice')\n",
	"syntax-error.star":   "while True\n",
}

// The record has the workshop's levels, defaults, exit statuses, and JSON names and types; cli.txt
// has its flags. Its wording, its counts and the failure that it shows may improve.
func TestWorkshopIsCompatible_CI(t *testing.T) {
	testtier.Require(t, testtier.CI)
	t.Parallel()
	k := builtKlog(t)
	dir := t.TempDir()
	for name, text := range workshopPrograms {
		check(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
	f := k.workshopLevels(t)
	help, _ := k.run(t, "", "workshop --help")
	for _, flag := range []string{"--lang", "--format"} {
		f.add("help: %s defaults to %s", flag, matches(`  `+flag+` .* default (\w+)`, help))
	}
	for _, args := range []string{
		"--help", "--lang th --format text", "produce --lang th", "produce right.star --lang th",
		"produce -", "produce missing.star", "produce right.star extra", "no-such-level",
		"--lang xx", "--format xml", "--no-such-flag",
	} {
		_, status := k.pipe(t, []byte(workshopPrograms["right.star"]), dir, "workshop "+args)
		f.add("klog workshop %s: exit status %d", args, status)
	}
	for name := range workshopPrograms {
		out, status := k.run(t, dir, "workshop produce "+name+" --format json")
		var report struct{ Verdict string }
		check(t, json.Unmarshal(out, &report))
		f.add("klog workshop produce %s: %s, exit status %d", name, report.Verdict, status)
		f = append(f, withoutNulls(jsonFields(t, "verdict", out))...)
	}
	requireReleased(t, "workshop.txt", f)
}

// workshopLevels lists the levels, the fields of their tasks, and the exit status of the program
// that each of them starts with.
func (k klog) workshopLevels(t *testing.T) (f facts) {
	out, status := k.run(t, "", "workshop --format json")
	f.add("klog workshop --format json: exit status %d", status)
	f = append(f, jsonFields(t, "list", out)...)
	var list struct {
		Levels []struct{ Level string }
	}
	check(t, json.Unmarshal(out, &list))
	for _, each := range list.Levels {
		task, status := k.run(t, "", "workshop "+each.Level+" --format json")
		f.add("klog workshop %s --format json: exit status %d", each.Level, status)
		f = append(f, jsonFields(t, "task", task)...)

		start, _ := k.run(t, "", "workshop "+each.Level)
		_, status = k.pipe(t, start, "", "workshop "+each.Level+" -")
		f.add("the starting program of %s: exit status %d", each.Level, status)
	}
	return f
}

// A release records the course's solutions, because they are right for any data. A program that
// relies on a task's own values may fail once the judge tries more.
func TestReleasedSolutionsHold_CI(t *testing.T) {
	testtier.Require(t, testtier.CI)
	t.Parallel()
	k := builtKlog(t)
	solutions, err := filepath.Glob(root + "/site/content/workshop/*.star")
	check(t, err)
	for _, path := range solutions {
		program, err := os.ReadFile(path)
		check(t, err)
		record(t, "workshop/"+filepath.Base(path), program)
	}
	for _, path := range recorded(t, "workshop/*.star") {
		level := strings.TrimSuffix(filepath.Base(path), ".star")
		if out, status := k.run(t, "", "workshop "+level+" "+path); status != 0 {
			t.Errorf("%s: exit status %d, output:\n%s", path, status, out)
		}
	}
}
