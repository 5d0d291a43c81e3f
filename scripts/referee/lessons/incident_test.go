package lessons

import (
	"os"
	"path/filepath"
	"testing"

	"kaenlog/scripts/internal/recording"
	"kaenlog/scripts/site/incident"
)

func TestARecordedScriptHasOnlyCommands(t *testing.T) {
	got := onlyCommands("# @opening\n\n  send  \"a  # b\" c # a \"note\nwait 1s")
	const want = "send \"a  # b\" c\nwait 1s\n"
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAnIncidentIsConfirmedOnlyWithItsSymptomAndItsFix(t *testing.T) {
	sendTea := incident.Choice{Name: "tea", Run: []string{"@response send tea"}}
	in := &incident.Incident{
		Name:    "quiet",
		Script:  "config mode=kafka\n# @response\nwait 2s\n",
		Alert:   "1s",
		Goals:   []incident.Goal{{Expect: "expect log-end=1"}},
		Changes: []incident.Change{{Name: "send", Choices: []incident.Choice{sendTea}}},
	}
	in.Kafka.Symptom = []string{"expect log-end=0"}
	in.Kafka.Fix = "send=tea"
	scripts, err := IncidentScripts(in)
	must(t, err)
	keys := []string{"3 expect log-end=0", "4 expect log-end=1"}

	for _, c := range []struct {
		name        string
		logEnds     []string // what Kafka answered for each script
		isConfirmed bool
	}{
		{"both hold", []string{"0", "1"}, true},
		{"no symptom", []string{"1", "1"}, false},
		{"the fix fails", []string{"0", "0"}, false},
		{"the fix has no recording", []string{"0"}, false},
	} {
		repo := t.TempDir()
		for i, logEnd := range c.logEnds {
			s := scripts[i]
			r := recording.Recording{Version: "9.9.9"}
			r.Facts.Add(keys[i], logEnd)
			must(t, recording.Write(filepath.Join(repo, File(s.Name, s.Text)), s.Text, r))
		}
		got, err := ConfirmedIncident(os.DirFS(repo), in)
		must(t, err)
		if (got != nil) != c.isConfirmed {
			t.Errorf("%s: got %+v", c.name, got)
		}
	}
}
