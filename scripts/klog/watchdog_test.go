package main

import (
	"errors"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"kaenlog/engine/tool/cli"
	"kaenlog/engine/tool/workshop"
	"kaenlog/scripts/check/testtier"
)

// slowProgram needs minutes to reach the limit on steps.
const slowProgram = "while True:\n  max(range(1000000))"

func TestTheWatchdogEndsASlowProgram(t *testing.T) {
	_, err := runJudge("klog", 200*time.Millisecond, []string{"commit", "-"}, []byte(slowProgram))
	if !errors.Is(err, workshop.ErrTimeLimit) {
		t.Error(err)
	}
}

func TestAJudgeWithoutItsWatchdogEnds(t *testing.T) {
	judge := exec.Command("klog", "workshop", "commit", "-")
	judge.Env = append(os.Environ(), watchdogVariable+"=-1")
	judge.Stdin = strings.NewReader(slowProgram)
	out, err := judge.Output()
	if len(out) > 0 || judge.ProcessState.ExitCode() != cli.ExitWrong {
		t.Errorf("%v: %s", err, out)
	}
}

func TestTheWatchdogReportsALackOfMemory(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for name, source := range map[string]string{
		"little by little":       "all = []\nwhile True:\n  all.append('x' * 1000000)",
		"in one huge allocation": "s = 'x' * 1000000\ns.replace('x', s)",
	} {
		klog := exec.Command("klog", "workshop", "commit", "-", "--format", "json")
		klog.Stdin = strings.NewReader(source)
		out, err := klog.CombinedOutput()
		isReported := strings.HasPrefix(string(out), `{"level":"commit","verdict":"unfinished"`) &&
			strings.Contains(string(out), "too much memory")
		if !isReported || klog.ProcessState.ExitCode() != cli.ExitWrong {
			t.Errorf("%s: %v: %s", name, err, out)
		}
	}
}
