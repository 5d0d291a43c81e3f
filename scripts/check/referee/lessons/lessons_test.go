package lessons

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/site/content/preset"
)

const (
	repoDir     = "../../../.."
	scenarioDir = repoDir + "/site/content/scenarios"
)

// unconfirmed lists every scenario of the course that Kafka has not confirmed, with the reason.
var unconfirmed = map[string]struct {
	reason string
	played bool // Kafka plays it, and gives another result
}{
	"kip-101-loss":    {reason: "it needs a truncation rule that Kafka 0.11 replaced"},
	"sparse-index":    {reason: "it expects the bytes that our lookup reads; Kafka counts none"},
	"index-jump":      {reason: "it expects the bytes that our lookup reads; Kafka counts none"},
	"torn-tail":       {reason: "Kafka has no --no-truncate: it always removes a torn tail"},
	"between-markers": {reason: "Kafka cannot be stopped between two markers"},
	"snapshots": {played: true,
		reason: "after a restart, Kafka knows only a producer's latest batch, and refuses the retry"},
	"three-fetches": {played: true,
		reason: "in Kafka, a follower learns the new high watermark one fetch sooner"},
}

var suite = &referee.Suite{Name: "lessons", Kept: map[string]func(referee.Diff) bool{
	"read-across-segments": func(d referee.Diff) bool {
		return strings.HasSuffix(d.Key, ": "+fetches) && d.Ours == referee.Absent
	},
	"follower-high-watermark": func(d referee.Diff) bool {
		isFollowersValue := d.Case == "three-fetches" && d.Key == "13 expect high-watermark=0"
		return isFollowersValue && d.Kafka == "1"
	},
	"window-after-restart": func(d referee.Diff) bool {
		const refused = "OUT_OF_ORDER_SEQUENCE_NUMBER"
		return d.Case == "snapshots" && slices.Contains(
			[][2]string{{refused, "DUPLICATE"}, {refused, "NONE"}, {"-1", "0"}},
			[2]string{d.Kafka, d.Ours})
	},
}}

func TestMain(m *testing.M) { suite.Main(m) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// names lists the files in dir that end in suffix, without it.
func names(t *testing.T, dir, suffix string) (all []string) {
	files, err := fs.Glob(os.DirFS(dir), "*"+suffix)
	must(t, err)
	for _, file := range files {
		all = append(all, strings.TrimSuffix(file, suffix))
	}
	return all
}

func readScript(t *testing.T, dir, name string) string {
	script, err := os.ReadFile(filepath.Join(dir, name+".klog"))
	must(t, err)
	return string(script)
}

// playedScenarios lists the course's scenarios in step mode that Kafka can play.
func playedScenarios(t *testing.T) []string {
	return slices.DeleteFunc(names(t, scenarioDir, ".klog"), func(name string) bool {
		u, listed := unconfirmed[name]
		return listed && !u.played || preset.InKafkaMode(readScript(t, scenarioDir, name))
	})
}

// kafkaFacts returns Kafka's answers to a script, without the fact that says what played it.
func kafkaFacts(t *testing.T, name, script string, play func() recording.Facts) recording.Facts {
	return slices.DeleteFunc(referee.Answers(t, name, script, play),
		func(f recording.Fact) bool { return f.Key == playedBy })
}

func TestScriptsGiveTheSameResultsOnKafka(t *testing.T) {
	kafka := &servers{t: t}
	compare := func(dir, name string) {
		script := readScript(t, dir, name)
		steps, err := parse(script)
		if must(t, err); needsCluster(steps) && dir == scenarioDir {
			return
		}
		t.Run(name, func(t *testing.T) {
			if hasTransactions(steps) {
				t.Parallel() // they wait for timeouts together
			}
			facts := kafkaFacts(t, name, script, func() recording.Facts {
				return kafka.play(t, filepath.Base(name), steps)
			})
			ours := ourFacts
			if needsRouter(steps) {
				ours = expectedFacts
			}
			suite.Compare(t, name, facts, ours(t, script, steps))
		})
	}
	for _, name := range playedScenarios(t) {
		compare(scenarioDir, name)
	}
	for _, dir := range []string{"cases/", "partitions/"} {
		for _, name := range names(t, "testdata/"+dir, ".klog") {
			compare("testdata", dir+name)
		}
	}
}

func TestEveryScenarioIsConfirmedOrListed(t *testing.T) {
	scenarios, confirmed := names(t, scenarioDir, ".klog"), 0
	for _, name := range scenarios {
		c, err := Confirmed(os.DirFS(repoDir), name, readScript(t, scenarioDir, name))
		must(t, err)
		switch reason := unconfirmed[name].reason; {
		case c == nil && reason == "":
			t.Errorf("Kafka has not confirmed %s: record it, or add its reason to unconfirmed; "+
				"see site/docs/lessons.md#confirmation-by-kafka", name)
		case c != nil && reason != "":
			t.Errorf("Kafka has confirmed %s: remove it from unconfirmed", name)
		case c == nil:
			t.Logf("%s is not confirmed: %s", name, reason)
		default:
			confirmed++
		}
	}
	for name := range unconfirmed {
		if !slices.Contains(scenarios, name) {
			t.Errorf("there is no scenario %s: remove it from unconfirmed", name)
		}
	}
	for _, name := range names(t, "testdata", ".txt") {
		u, listed := unconfirmed[name]
		if !slices.Contains(scenarios, name) || listed && !u.played {
			t.Errorf("nothing plays %s: delete its recording", name)
		}
	}
	count := fmt.Sprintf("Kafka has confirmed %d of the %d scenarios", confirmed, len(scenarios))
	manual, err := os.ReadFile(repoDir + "/site/docs/lessons.md")
	if must(t, err); !t.Failed() && !strings.Contains(string(manual), count) {
		t.Errorf("site/docs/lessons.md must say %q", count)
	}
}

func TestAScriptIsConfirmedOnlyIfKafkaGaveEveryExpectedValue(t *testing.T) {
	const script = "send \"a b\"\ncrash\nrestart\nfetch 0\nexpect values=\"a b\" log-end=1\n"
	all := recording.Facts{{Key: playedBy, Value: byClasses}, {Key: "4 fetch: fetches", Value: "2"},
		{Key: `5 expect values="a b"`, Value: `"a b"`}, {Key: "5 expect log-end=1", Value: "1"}}
	other := append(slices.Clone(all[:3]), recording.Fact{Key: all[3].Key, Value: "2"})
	confirmed := func(recorded, script string, facts recording.Facts) *Confirmation {
		repo := t.TempDir()
		must(t, recording.Write(filepath.Join(repo, Dir, "x.txt"), recorded,
			recording.Recording{Version: "9.9.9", Facts: facts}))
		c, err := Confirmed(os.DirFS(repo), "x", script)
		must(t, err)
		return c
	}
	want := Confirmation{Version: "9.9.9", PlayedBy: "classes", Refetched: true, PowerCut: true}
	if got := confirmed(script, script, all); got == nil || *got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	for story, got := range map[string]*Confirmation{
		"a changed script":         confirmed(script, script+"roll\n", all),
		"another value":            confirmed(script, script, other),
		"an unchecked expectation": confirmed(script, script, all[:3]),
		"no expectation":           confirmed("send a\n", "send a\n", all[:1]),
	} {
		if got != nil {
			t.Errorf("%s is confirmed", story)
		}
	}
	damaged := fstest.MapFS{Dir + "/x.txt": {Data: []byte("no header")}}
	if _, err := Confirmed(damaged, "x", script); err == nil || errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a damaged recording: %v", err)
	}
}
