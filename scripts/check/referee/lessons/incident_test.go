package lessons

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/site/content/incident"
)

func TestARecordedScriptHasOnlyCommands(t *testing.T) {
	got := onlyCommands("# @opening\n\n  send  \"a  # b\" c # a \"note\nwait 1s")
	const want = "send \"a  # b\" c\nwait 1s\n"
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAnIncidentIsConfirmedOnlyIfEveryAttemptHasOurVerdict(t *testing.T) {
	in := &incident.Incident{
		Name:   "quiet",
		Script: "config mode=kafka\nwait 1s # @response\nwait 2s\n",
		Alert:  "1s",
		Goals:  []incident.Goal{{Expect: "expect log-end=2..9", Label: incident.Text{EN: "Two."}}},
		Changes: []incident.Change{{Name: "send", Choices: []incident.Choice{
			{Name: "one", Run: []string{"@response send tea"}},
			{Name: "two", Run: []string{"@response send tea rice"}},
		}}},
		Kafka: incident.KafkaPlan{Fixes: []string{"send=two"}, Tempting: "send=one"},
	}
	scripts, err := IncidentScripts(in)
	must(t, err)

	for _, c := range []struct {
		name        string
		logEnds     []string // of each attempt: unchanged, with the fix, and with the wrong choice
		isConfirmed bool
	}{
		{"all agree", []string{"0 1", "2 3", "1"}, true},
		{"no symptom", []string{"2", "2", "1"}, false},
		{"the fix fails once", []string{"0", "1 2", "1"}, false},
		{"the wrong choice works once", []string{"0", "2", "1 2"}, false},
		{"the wrong choice has no recording", []string{"0", "2"}, false},
	} {
		repo := t.TempDir()
		for i, logEnds := range c.logEnds {
			s := scripts[i]
			r := recording.Recording{Version: "9.9.9"}
			for logEnd := range strings.FieldsSeq(logEnds) {
				r.Facts.AddAttempt(recording.Facts{{Key: "4 expect log-end=2..9", Value: logEnd}})
			}
			must(t, recording.Write(filepath.Join(repo, File(s.Name, s.Text)), s.Text, r))
		}
		got, err := ConfirmedIncident(os.DirFS(repo), in)
		must(t, err)
		if (got != nil) != c.isConfirmed || got != nil && got.Measured != "0–1" {
			t.Errorf("%s: got %+v", c.name, got)
		}
	}
}
