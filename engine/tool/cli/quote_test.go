package cli_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/engine/tool/cli"
)

type quotedScenario struct {
	Command string
	Steps   []struct {
		Line int
		Text string
	}
	Errors, Notes []struct {
		Line int
		Code string
	}
	IsRejected bool
}

func playQuote(t *testing.T, line, script string) (quoted quotedScenario) {
	t.Helper()
	data, err := cli.PlayQuote(strings.Fields(line), []byte(script))
	if err == nil {
		err = json.Unmarshal(data, &quoted)
	}
	if err != nil {
		t.Fatalf("%s: %v", line, err)
	}
	return quoted
}

func TestAQuotesStepsAreTheTranscript(t *testing.T) {
	const script = "# a comment\nsend tea --drop ack\n\nresend\nshow log\n"
	for line, isThai := range map[string]bool{"play": false, "play --lang th": true} {
		var lines []int
		var texts []string
		for _, step := range playQuote(t, line, script).Steps {
			lines = append(lines, step.Line)
			texts = append(texts, step.Text)
		}
		want := scenario.Play([]byte(script), scenario.Options{Thai: isThai}).Text()
		if got := strings.Join(texts, "\n"); got != want || fmt.Sprint(lines) != "[2 4 5]" {
			t.Errorf("%s: lines %v print\n%s\nwant\n%s", line, lines, got, want)
		}
	}
}

func TestAQuotesCommandHasOneForm(t *testing.T) {
	form := func(line string) string { return playQuote(t, line, "").Command }
	if form("play") != form("play --lang=en") || form("play") == form("play -lang th") {
		t.Errorf("the forms are %q, %q and %q",
			form("play"), form("play --lang=en"), form("play -lang th"))
	}
}

func TestAQuoteRunsTheCommandsAboveAnError(t *testing.T) {
	for script, want := range map[string]string{
		"send a\nsned b\nsend c\nfecth 0":    "1 steps, errors [{2 syntax} {4 syntax}], false",
		"resend\nsned b":                     "1 steps, errors [{1 impossible} {2 syntax}], false",
		"send a\nexpect log=b\nsend c":       "3 steps, errors [{2 expect}], false",
		"send a\nexpect log=b\nsend c --ack": "2 steps, errors [{2 expect} {3 syntax}], false",
		"config broker.session.timeout.ms=6000\nconfig nonsense\nconfig mode=kafka": "0 steps, " +
			"errors [{2 syntax}], true",
	} {
		quoted := playQuote(t, "play", script)
		got := fmt.Sprintf("%d steps, errors %v, %t", len(quoted.Steps), quoted.Errors, quoted.IsRejected)
		if got != want {
			t.Errorf("%q: got %s, want %s", script, got, want)
		}
	}
}

func TestAQuoteTakesOnlyTheLanguage(t *testing.T) {
	for line, want := range map[string]string{
		"play first.klog":           `after "> "`,
		"play - --lang th":          `after "> "`,
		"play a.klog b.klog":        `after "> "`,
		"play --lang de":            `invalid --lang "de"`,
		"play --format json":        "--lang if need be",
		"play --export data":        "--lang if need be",
		"play --help":               "--lang if need be",
		"klog play":                 "--lang if need be",
		"play a.klog --check a.txt": "--lang if need be",
	} {
		_, err := cli.PlayQuote(strings.Fields(line), nil)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", line, err, want)
		}
	}
}
