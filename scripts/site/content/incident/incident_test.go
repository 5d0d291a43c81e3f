package incident

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/site/content/source"
)

// smallRepo returns the files of one incident, with a text replaced in all of them.
func smallRepo(old, new string) fstest.MapFS {
	repo := fstest.MapFS{}
	for name, text := range map[string]string{
		"changes.json": `{"speed": {"about": "How fast it cooks.",
			"cost": {"en": "Money.", "th": "เงิน"}, "choices": [
			{"name": "1", "set": ["@cook --rate 1/s"]}, {"name": "5", "set": ["@cook --rate 5/s"]}]}}`,
		"late.klog": "config mode=kafka\nconsumer cook --rate 1/s # @cook\nload 2/s\nwait 10s\n",
		"late.json": `{"alert": "5s", "charts": "lag", "difficulty": 1, "minutes": 5,
			"goals": [{"expect": "expect acknowledged-count=20", "label": "Taken"},
				{"expect": "expect handled-count=15..20", "label": "Cooked"},
				{"expect": "expect max-latency=0s..2s", "label": "In time"}],
			"changes": [{"name": "speed", "current": "1"}]}`,
	} {
		repo[Dir+"/"+name] = &fstest.MapFile{Data: []byte(strings.ReplaceAll(text, old, new))}
	}
	return repo
}

func TestCheckNamesTheSolutions(t *testing.T) {
	var errs source.Errors
	solutions := Load(smallRepo("", ""), &errs)[0].Check(&errs)
	if errs.Err() != nil || strings.Join(solutions, " ") != "speed=5" {
		t.Errorf("got %v and %v", solutions, errs.Err())
	}
}

func TestCheckNamesAPairThatSolvesAndOneThatCannotRun(t *testing.T) {
	var errs source.Errors
	in := Load(smallRepo("load 2/s", "producer till # @till\nload 1/s # @load"), &errs)[0]
	for _, c := range []Choice{
		{Name: "orders", Run: Lines{"@load load 2/s"}},
		{Name: "acks", Set: Lines{"@till acks=1"}},
		{Name: "idempotence", Set: Lines{"@till enable.idempotence=true"}},
	} {
		in.Changes = append(in.Changes, Change{Name: "new", Choices: []Choice{{}, c}})
	}
	if got := strings.Join(in.Check(&errs), " "); got != "speed=5+new=orders" {
		t.Errorf("the solutions are %q", got)
	}
	const want = "new=acks+new=idempotence: the two cannot run together"
	if err := errs.Err(); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %q", err, want)
	}
}

func TestAMistakeInTheFilesIsReported(t *testing.T) {
	for _, test := range []struct{ old, new, want string }{
		{`"minutes"`, `"minute"`, "unknown field"},
		{`, "th": "เงิน"`, "", "both en and th"},
		{`"cost"`, `"aside"`, "has no cost"},
		{`"about"`, `"aside"`, `needs an "about"`},
		{`"name": "speed"`, `"name": "pace"`, "is not in"},
		{`"current": "1"`, `"current": "2"`, "to be the current one"},
		{`["@cook --rate 5/s"]`, "[]", "needs lines"},
		{"load 2/s", "load", "late.klog:3"},
		{"--rate 5/s", "--rate 0", "no single choice"},
		{"--rate 5/s", "--pace 5/s", "speed=5: the choice fails"},
	} {
		var errs source.Errors
		Load(smallRepo(test.old, test.new), &errs)[0].Check(&errs)
		err := errs.Err()
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("with %s: got %v, want %q", test.new, err, test.want)
		}
	}
}

func courseIncidents(t *testing.T) []*Incident {
	t.Helper()
	var errs source.Errors
	incidents := Load(os.DirFS("../../../.."), &errs)
	if errs.Err() != nil || len(incidents) == 0 {
		t.Fatalf("got %d incidents and %v", len(incidents), errs.Err())
	}
	return incidents
}

// The page shows a setting's current choice as a fact about the script.
func TestTheCurrentChoiceOfASettingIsTheOneInTheScript(t *testing.T) {
	for _, in := range courseIncidents(t) {
		for _, change := range in.Changes {
			if !strings.Contains(in.Script, " "+change.Name+"=") {
				continue
			}
			for _, c := range change.Choices {
				if c.IsCurrent() && !strings.Contains(in.Script, change.Name+"="+c.Name) {
					t.Errorf("%s does not have %s=%s", in.Name, change.Name, c.Name)
				}
			}
		}
	}
}
