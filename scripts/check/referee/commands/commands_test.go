package commands

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/site/content/program"
	"kaenlog/scripts/site/content/source"
)

const (
	repoDir     = "../../../.."
	programsDir = repoDir + "/" + program.Dir
)

// lesson has what a lesson says, as a regular expression for the output of each script.
type lesson struct {
	klog, kafka string
}

var lessons = map[string]lesson{
	"batches": { // the records of a batch share one header
		klog:  `(?s)size 71 .*count 1 .*size 82 .*count 2 .*size 101 .*count 4 `,
		kafka: `(?s)count: 1 .*size: 71 .*count: 2 .*size: 82 .*count: 4 .*size: 101 `,
	},
	"segments": { // the index lists only offsets 2 and 4
		klog:  `(?s)06\.log\n.*offset 2, pos 144\n.*offset 4, pos 288\n.*entries 2\n`,
		kafka: `\.index\noffset: 2 position: 144\noffset: 4 position: 288\nDumping`,
	},
	"compaction": { // offsets stay, and the active segment replaces no older value
		klog:  `^ +offset 1 .*"rice"\n +offset 3 .*"mango"\n +offset 4 .*"coffee"\n$`,
		kafka: `Offset:1\trice\nOffset:3\tmango\nOffset:4\tcoffee\n$`,
	},
	"recovery": { // the incomplete batch is cut off whole
		klog:  `(?s)fault: .*incomplete batch.*bytes kept 143, bytes dropped 75, next offset 2; cut`,
		kafka: `(?s)demo-torn.*Found 75 invalid bytes.*demo-fixed.*isvalid: true\n$`,
	},
}

func TestEveryLessonWithCommandsIsTested(t *testing.T) {
	scripts, err := filepath.Glob(filepath.Join(programsDir, "*", "*.sh"))
	if err != nil || len(scripts) == 0 {
		t.Fatalf("found no scripts in %s: %v", programsDir, err)
	}
	for _, script := range scripts {
		name := filepath.Base(filepath.Dir(script))
		if _, ok := lessons[name]; !ok {
			t.Errorf("no test runs %s: add %q to lessons", script, name)
		}
	}
}

func TestCommandsShowWhatTheLessonSays(t *testing.T) {
	testtier.Require(t, testtier.CI)
	var errs source.Errors
	programs, _ := program.Load(os.DirFS(repoDir), &errs)
	if err := errs.Err(); err != nil {
		t.Fatal(err)
	}
	bin := installPrograms(t)
	for name, says := range lessons {
		dir := t.TempDir()
		t.Run(name, func(t *testing.T) {
			output := runScript(t, bin, dir, shownCommands(programs[name], "klog"))
			checkOutput(t, name, "klog", output, says.klog)
			if referee.Live() {
				script := withTestBroker(t, shownCommands(programs[name], "kafka"))
				output = runScript(t, bin, dir, script)
				checkOutput(t, name, "kafka", output, says.kafka)
			}
		})
	}
}

// installPrograms returns a folder with klog and, if the tests may run Kafka, with Kafka's tools.
func installPrograms(t *testing.T) string {
	bin := t.TempDir()
	out, err := exec.Command("go", "build", "-o", bin, "../../../klog").CombinedOutput()
	if err != nil {
		t.Fatalf("building klog: %v\n%s", err, out)
	}
	if referee.Live() {
		if err := realkafka.WriteToolScripts(bin); err != nil {
			t.Fatal(err)
		}
	}
	return bin
}

// shownCommands returns only the lines that a tab shows, since a reader gets no download.
func shownCommands(p program.Program, tab string) string {
	var script strings.Builder
	for _, variant := range p.Variants {
		if variant.ID != tab {
			continue
		}
		for _, line := range variant.Lines {
			script.WriteString(line.Text + "\n")
		}
	}
	return script.String()
}

// withTestBroker starts a broker if the script needs one, and returns the script with that
// broker's address. Where a reader sleeps until the cleaner has run, the test waits for the
// cleaner's checkpoint, so that a busy machine cannot make it fail.
func withTestBroker(t *testing.T, script string) string {
	const readersBroker = "localhost:9092"
	if !strings.Contains(script, "--bootstrap-server") {
		return script
	}
	if !strings.Contains(script, readersBroker) {
		t.Fatalf("the script must use the broker %s, which the test replaces", readersBroker)
	}
	broker := referee.StartBroker(t, realkafka.Options{
		Settings: map[string]string{"broker.session.timeout.ms": "20000"},
	})
	checkpoint := filepath.Join(broker.LogDir, "cleaner-offset-checkpoint")
	awaitCleaner := fmt.Sprintf("until grep -qs 'demo-keys 0 4' %q; do sleep 1; done", checkpoint)
	return strings.NewReplacer(readersBroker, broker.Addr, "sleep 30", awaitCleaner).Replace(script)
}

// runScript returns the script's standard output. As in a terminal, a failed command does not
// stop the later ones: klog verify is meant to fail on the torn log.
func runScript(t *testing.T, bin, dir, script string) string {
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, "sh", "-c", script)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "PATH="+bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	cmd.Stderr = t.Output()
	cmd.WaitDelay = 10 * time.Second
	output, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s\n%v\n%s", script, err, output)
	}
	return string(output)
}

// checkOutput compares a script's output with the lesson's point, and with what the page shows.
func checkOutput(t *testing.T, name, tab, output, point string) {
	if !regexp.MustCompile(point).MatchString(output) {
		t.Errorf("the output of %s.sh does not match %s:\n%s", tab, point, output)
	}
	path := filepath.Join(programsDir, name, "output."+tab+".txt")
	if os.Getenv("UPDATE_GOLDEN") == "1" {
		updateOutput(t, path, output)
		return
	}
	shown, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if output != string(shown) {
		t.Errorf("%s is out of date (UPDATE_GOLDEN=1 writes it); the script prints:\n%s", path, output)
	}
}

func updateOutput(t *testing.T, path, output string) {
	if os.Getenv("CI") != "" {
		t.Fatal("golden files are not updated where CI is set")
	}
	if err := os.WriteFile(path, []byte(output), 0o644); err != nil {
		t.Fatal(err)
	}
	t.Errorf("wrote %s: review the difference, then run without UPDATE_GOLDEN", path)
}
