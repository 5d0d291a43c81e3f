package scenario_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"math/rand"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
)

type request = map[string]string

type controlState struct {
	Ready, ReadyWithRecord []string
	Brokers                []struct {
		Name  string
		Ready []string
	}
}

type batchBytes struct {
	File, Hex string
	Pos       int
	CanFlip   bool
}

type playgroundAnswer struct {
	Refusal, Script, Text string
	FirstNew, Exit        int
	Errors                []scenario.Error
	Steps                 json.RawMessage
	Newest                *batchBytes
	Goal                  struct{ Holds bool }
	Controls              struct{ States []controlState }
}

func askPlayground[T any](t *testing.T, script string, r request) (answer T) {
	t.Helper()
	data, _ := scenario.Playground()([]byte(script), r)
	if err := json.Unmarshal(data, &answer); err != nil {
		t.Fatalf("%v in %s", err, data)
	}
	return answer
}

// pressButton presses a button with the page's first values in the fields that are not given.
func pressButton(t *testing.T, script, name string, fields request) playgroundAnswer {
	t.Helper()
	r := request{"edit": "button", "name": name, "stage": "answer", "batch": "1", "bytes": "30",
		"duration": "10s", "step": "cleaned", "offset": "0", "min-bytes": "1"}
	maps.Copy(r, fields)
	return askPlayground[playgroundAnswer](t, script, r)
}

func TestButtonsAppendTheirLines(t *testing.T) {
	const (
		three    = "config replicas=3\nsend a\n"
		behind   = three + "isolate C\nwait 31s\nheal C\n"
		compacts = "config cleanup.policy=compact\n"
		polled   = "send a\nconsumer \"k 1\"\npoll\n"
	)
	onC := request{"broker": "C"}
	for _, c := range []struct {
		script, name string
		fields       request
		want         string // "" if it cannot work
	}{
		{"", "send", nil, "send tea"},
		{"send \"a b=c\" # no key\n", "send", request{"acks": "all"}, "send rice --acks all"},
		{compacts, "send", nil, "send table1=tea"},
		{"send a=1 b=1\nsend a=2\nsend c=1\nsend d=1\n", "send", nil, "send b=noodles"},
		{"", "send", request{"record": "table3=khao soi"}, `send table3="khao soi"`},
		{"", "send", request{"record": "a b=c"}, `send "a b=c"`},
		{"send a\n", "delete", nil, ""},
		{"send k=1 j=2 x\n", "delete", nil, "delete j"},
		{"", "delete", request{"record": "a b=c", "acks": "0"}, `delete "a b" --acks 0`},
		{"", "drop-request", nil, "send tea --drop request"},
		{"", "drop-ack", nil, "send tea --drop ack"},
		{"producer p --idempotent\nsend a --epoch 1\n", "new-epoch", nil, "send rice --epoch 2"},
		{"", "retry", nil, ""},
		{"delete k\n", "retry", nil, "resend"},
		{"send a\nsend b\n", "retry-any", request{"batch": "2"}, "resend 2"},
		{"send a\n", "retry-any", request{"batch": "2"}, "resend 1"},
		{"", "crash-after", nil, "send tea --crash-after answer"},
		{"", "replicate", nil, ""},
		{three, "replicate", nil, "replicate"},
		{three + "isolate B\n", "replicate-one", nil, "replicate C"},
		{three, "replicate-one", request{"broker": "A"}, ""},
		{"", "crash", request{"broker": "A"}, "crash"},
		{three, "crash", nil, "crash"},
		{three, "crash", onC, "crash C"},
		{"crash\n", "crash", nil, ""},
		{"send a\n", "tear", nil, ""},
		{"send a\ncrash\n", "tear", nil, "tear 30"},
		{"", "restart", onC, "restart"},
		{three, "restart-no-truncate", onC, "restart C --no-truncate"},
		{three, "fsync", onC, "fsync C"},
		{three + "elect B\n", "isolate", nil, "isolate B"},
		{three, "heal", onC, ""},
		{three + "isolate C\n", "heal", onC, "heal C"},
		{three + "crash B\n", "elect", nil, "elect C"},
		{behind, "elect", onC, ""},
		{behind, "elect-unclean", onC, "elect C --unclean"},
		{"", "roll", nil, "roll"},
		{"", "compact", nil, ""},
		{compacts, "compact-crash", nil, "compact --crash-after cleaned"},
		{"crash\n", "retain", nil, ""},
		{"config retention.ms=1000\nsend a\nroll\nwait 2s\nsend b\nretain\n", "fetch", nil, "fetch 1"},
		{"", "fetch-from", request{"max-bytes": "80"}, "fetch 0 --max-bytes 80"},
		{"consumer k\n", "fetch", nil, "fetch 0 --from k"},
		{"consumer k --isolation read_committed\n", "fetch", nil, "fetch 0"},
		{"consumer k --group g\nfreeze k\n", "fetch", nil, "fetch 0"},
		{"send a b\n", "fetch-wait", nil, "fetch 2 --min-bytes 1 --max-wait 10s"},
		{"", "poll", nil, ""},
		{polled, "process", nil, "process"},
		{polled + "process\n", "process", nil, ""},
		{polled, "commit", nil, "commit"},
		{"", "consumer", nil, "consumer kitchen"},
		{polled, "consumer", nil, `consumer "k 1"`},
		{"send a", "lookup", nil, "lookup 0"},
		{"", "wait", nil, "wait 10s"},
		{"send a\nsned b\n", "send", nil, "send rice"},
		{"", "unknown", nil, ""},
	} {
		got := pressButton(t, c.script, c.name, c.fields)
		line := strings.TrimSpace(strings.TrimPrefix(got.Script, c.script))
		if line != c.want || (got.Refusal != "") != (c.want == "") {
			t.Errorf("%s after %q: got %q (%s), want %q", c.name, c.script, line, got.Refusal, c.want)
		}
	}
}

func TestButtonsActOnKeysPartitionsAndMembers(t *testing.T) {
	const (
		two    = "send a\nconsumer k1 --group g\nconsumer k2 --group g\nrebalance\n"
		static = "topic bills\nconsumer ann --group g --topic bills --auto-commit --instance i\n"
	)
	k1 := request{"member": "k1"}
	for _, c := range []struct {
		script, name string
		fields       request
		want         string // "" if it cannot work
	}{
		{"", "send", request{"key": "table2"}, "send table2=tea"},
		{"", "send", request{"key": "table2", "record": "khao soi"}, `send table2="khao soi"`},
		{"", "send", request{"key": "table2", "record": "a=b"}, "send a=b"},
		{"", "delete", request{"key": "table2", "record": "tea"}, "delete table2"},
		{"config partitions=3\n", "add-partition", nil, "topic orders partitions=4"},
		{"config partitions=11\ntopic bills\n", "add-partition", nil, ""},
		{"", "add-member", nil, "consumer k1 --group cooks\nrebalance"},
		{two + "consumer k3\n", "add-member", nil, "consumer k4 --group g\nrebalance"},
		{static, "add-member", nil,
			"consumer ann2 --group g --topic bills --auto-commit --instance ann2\nrebalance"},
		{static, "consumer", nil, "consumer ann --group g --topic bills --auto-commit --instance i"},
		{"consumer k\n", "rebalance", nil, ""},
		{two, "poll", nil, "poll --from k2"},
		{two, "commit", k1, "commit --from k1"},
		{two, "replay", k1, "seek earliest --from k1"},
		{two, "replay", request{"member": "gone"}, ""}, // k2 is idle
		{two + "poll --from k1\n", "process", k1, "process --from k1"},
		{two + "poll --from k1\n", "process", request{"member": "k2"}, ""},
		{"consumer k1\nconsumer k2\n", "poll", k1, "poll --from k1"},
		{"consumer k1\n", "freeze", k1, ""},
		{two, "freeze", k1, "freeze k1"},
		{two, "thaw", k1, ""},
		{two + "freeze k1\n", "poll", k1, ""},
		{two + "freeze k1\n", "thaw", k1, "thaw k1"},
		{two, "leave", k1, "leave k1"},
		{two + "leave k1\n", "leave", k1, ""},
		{two + "leave k1\n", "consumer", k1, "consumer k1 --group g"},
		{"", "wait-session", nil, "wait 46s"},
		{"config max.poll.interval.ms=10500\n", "wait-poll", nil, "wait 11s"},
		{two, "restart-coordinator", nil, "restart coordinator"},
	} {
		got := pressButton(t, c.script, c.name, c.fields)
		line := strings.TrimSpace(strings.TrimPrefix(got.Script, c.script))
		if line != c.want || (got.Refusal != "") != (c.want == "") || got.Exit != 0 {
			t.Errorf("%s after %q: got %q (%s, %v), want %q", c.name, c.script, line, got.Refusal,
				got.Errors, c.want)
		}
	}
}

func TestEveryReadyButtonOfAMemberRuns(t *testing.T) {
	testtier.Require(t, testtier.CI)
	random := rand.New(rand.NewSource(7))
	names := strings.Fields(`send add-partition add-member add-member rebalance poll process commit
		consumer replay leave freeze thaw thaw wait-session wait-poll restart-coordinator`)
	for _, assignor := range []string{"range", "cooperative-sticky"} {
		answer, script := scenario.Playground(), "config partition.assignment.strategy="+assignor+"\n"
		for range 120 {
			r := request{"edit": "button", "name": names[random.Intn(len(names))],
				"member": "k" + strconv.Itoa(random.Intn(4))}
			var got playgroundAnswer
			data, _ := answer([]byte(script), r)
			if err := json.Unmarshal(data, &got); err != nil || got.Exit != 0 {
				t.Fatalf("%v after\n%s%v %v", r, script, err, got.Errors)
			}
			script = cmp.Or(got.Script, script)
		}
	}
}

func TestWhateverTheReaderTypesIsOneRecord(t *testing.T) {
	for _, value := range []string{"tea", "khao soi", "ข้าวซอย", "๑๒", "null", "--drop", "#1", "a,b",
		"=", "it's", `{"a":"b=c"}`, `\n`, "“curly”", "„low“", "a\u00a0b", "–dash", " lead", "😀",
		"\t\x7f\x01", "<b>"} {
		var steps []struct {
			Request struct{ Records []map[string]any }
		}
		got := pressButton(t, "", "send", request{"record": value, "wholeSteps": "true"})
		want := []map[string]any{{"key": nil, "value": value}}
		if json.Unmarshal(got.Steps, &steps) != nil || len(steps) != 1 ||
			!reflect.DeepEqual(steps[0].Request.Records, want) {
			t.Errorf("%q became %q", value, got.Script)
		}
	}
}

func TestABadFieldOrAnOversizeScriptIsRefused(t *testing.T) {
	got := pressButton(t, "", "fetch-from", request{"offset": "1.5"})
	if !strings.HasPrefix(got.Refusal, "fetch 1.5: ") || got.Script != "" {
		t.Errorf("got %+v", got)
	}
	got = pressButton(t, strings.Repeat("#", scenario.MaxScriptBytes+1), "send", nil)
	if !strings.Contains(got.Refusal, "1 MiB") {
		t.Errorf("got %q", got.Refusal)
	}
}

func TestEveryReadyButtonRunsAndGivesWhatPlayDoes(t *testing.T) {
	testtier.Require(t, testtier.CI)
	random := rand.New(rand.NewSource(7))
	for _, config := range []string{"replicas=3 fsync=off", "replicas=2 truncation=high-watermark",
		"cleanup.policy=compact,delete segment.bytes=200", "retention.bytes=200 partitions=2"} {
		script := "config " + config + "\nproducer p --idempotent\n"
		got := askPlayground[playgroundAnswer](t, script, nil)
		for range 30 {
			brokers := got.Controls.States[0].Brokers
			broker := brokers[random.Intn(len(brokers))]
			name := broker.Ready[random.Intn(len(broker.Ready))]
			if name == "tear" { // only the reader's number decides whether it fits
				continue
			}
			got = pressButton(t, script, name, request{"broker": broker.Name, "wholeSteps": "true"})
			if got.Refusal != "" || got.Exit != 0 || got.FirstNew != strings.Count(script, "\n") {
				t.Fatalf("%s after\n%s%s %v", name, script, got.Refusal, got.Errors)
			}
			script = got.Script
		}
		played := scenario.Play([]byte(script), scenario.Options{JSON: true})
		if got.Text != played.Text() || !bytes.Contains(played.JSON(), got.Steps) {
			t.Errorf("the last press differs from a run of\n%s", script)
		}
	}
}

func TestAPressBranchesAtAStep(t *testing.T) {
	const script = "send a\nexpect log=a\ncrash\nrestart\nsend b\n"
	states := askPlayground[playgroundAnswer](t, script, request{"everyStep": "true"}).Controls.States
	var canCrash []bool
	for _, state := range states {
		canCrash = append(canCrash, slices.Contains(state.Ready, "crash"))
	}
	if want := []bool{true, true, true, false, true, true}; !slices.Equal(canCrash, want) {
		t.Errorf("crash is ready at %v, want %v", canCrash, want)
	}
	got := pressButton(t, script, "tear", request{"steps": "3", "goal": "expect log-end=0"})
	if got.Script != "send a\ncrash\ntear 30\n" || got.FirstNew != 2 || !got.Goal.Holds {
		t.Errorf("got %q from step %d, goal %v", got.Script, got.FirstNew, got.Goal.Holds)
	}
}

func TestASwitchChangesWhatTheEngineDoesAndBack(t *testing.T) {
	// What follows the script, and what its transcript then has only while the switch is on.
	effects := map[string][2]string{
		"idempotent":     {"resend 1", "DUPLICATE"},
		"fsync-setting":  {"send d\ncrash", "everything written was synced"},
		"small-segments": {"show files", "00000000000000000002.log"},
		"snapshots":      {"roll\nshow files", ".snapshot"},
		"replicas":       {"", "A,B,C"},
		"fencing":        {"producer q --idempotent\nsend a --epoch 1\nsend b --epoch 0", "is fenced"},
	}
	for name, effect := range effects {
		for _, start := range []string{"", "# note\n\n", "config fsync=off segment.bytes=200 # both\n",
			"CONFIG segment.ms=5000\nproducer till --idempotent --acks 1\n", "# a\nproducer till\n"} {
			script := start + "send a\nsend b\nsend c"
			for range 2 {
				flipped, isOn, err := scenario.FlipSwitch(script, name)
				text := scenario.Play([]byte(flipped+effect[0]), scenario.Options{}).Text()
				if script = flipped; err != nil || strings.Contains(text, effect[1]) != isOn {
					t.Fatalf("%s is %v (%v) in\n%s", name, isOn, err, text)
				}
			}
		}
	}
	if _, _, err := scenario.FlipSwitch("", "send"); err == nil {
		t.Error("a button was taken for a switch")
	}
}

func TestGroupSwitchesEditEveryMemberAndExcludeEachOther(t *testing.T) {
	const (
		members  = "consumer a --group g --topic orders\nconsumer b\nconsumer c --group=g # last\n"
		strategy = "config partition.assignment.strategy="
	)
	auto := strings.NewReplacer(" --topic", " --auto-commit --topic", " #", " --auto-commit #")
	for _, c := range [][3]string{
		{members, "auto-commit", auto.Replace(members)},
		{auto.Replace(members), "auto-commit", members},
		{"send a\n", "auto-commit", "send a\nconsumer k1 --group cooks --auto-commit\n"},
		{members, "round-robin", strategy + "roundrobin\n" + members},
		{strategy + "roundrobin\n", "cooperative", strategy + "cooperative-sticky\n"},
		{strategy + "cooperative-sticky\n" + members, "cooperative", members},
	} {
		if got, _, err := scenario.FlipSwitch(c[0], c[1]); got != c[2] || err != nil {
			t.Errorf("%s in %q: got %q (%v), want %q", c[1], c[0], got, err, c[2])
		}
	}
}

func TestBatchBytesAreReadAtAStep(t *testing.T) {
	const script = "send a\nroll\nsend b\nsend c\nroll\n"
	first := request{"actor": "broker:A", "partition": "orders-0", "pos": "0",
		"file": "00000000000000000000.log"}
	for steps, want := range map[string]string{"0": "none", "1": "can flip", "2": "read only"} {
		first["steps"] = steps
		got, b := "none", askPlayground[*batchBytes](t, script, first)
		if b != nil && strings.HasSuffix(b.Hex, "6100") { // the value a, and no headers
			got = map[bool]string{true: "can flip", false: "read only"}[b.CanFlip]
		}
		if got != want {
			t.Errorf("after %s steps: got %s, want %s", steps, got, want)
		}
	}
	newest := askPlayground[playgroundAnswer](t, script, request{"newest": "true"}).Newest
	if newest.File != "00000000000000000001.log" || newest.Pos != 69 {
		t.Errorf("the newest batch is %+v", newest)
	}
}

func TestFlipLosesNothingElse(t *testing.T) {
	for _, c := range [][3]string{
		{"send a\n", "orders-0", "crash\nflip 67\nrestart\n"},
		{"send a\ncrash\n", "orders-0", "flip 67\nrestart\n"},
		{"config replicas=2 fsync=off\nsend a\n", "orders-0",
			"fsync A\ncrash A\nflip 67 --on A\nrestart A\n"},
		{"config partitions=2\nsend a --partition 1\n", "orders-1",
			"crash\nflip 67 --topic orders --partition 1\nrestart\n"},
	} {
		got := askPlayground[playgroundAnswer](t, c[0],
			request{"edit": "flip", "actor": "broker:A", "partition": c[1], "pos": "67"})
		if got.Script != c[0]+c[2] || got.Exit != 0 {
			t.Errorf("got %q, %v", got.Script, got.Errors)
		}
	}
}

func TestAPressOnTheLastRunAnswersAsAReplayWould(t *testing.T) {
	plain := strings.Fields("heal send drop-ack crash crash restart retry")
	for script, names := range map[string][]string{"": plain, "config replicas=2": plain,
		"sned a\n": plain, "send a\nflip 0\n": plain,
		"config transaction.version=1\n": strings.Fields("begin send delay-commit send deliver " +
			"second-producer send crash txn-commit send restart crash-commit fetch-committed")} {
		answer := scenario.Playground()
		answer([]byte(script), request{"everyStep": "true", "goal": "expect log-end=2"})
		for i, name := range names {
			r := request{"edit": "button", "name": name, "newest": "true", "goal": "expect log-end=2"}
			if i > 4 {
				r["lang"] = "th"
			}
			got, _ := answer([]byte(script), r)
			if want, _ := scenario.Playground()([]byte(script), r); !bytes.Equal(got, want) {
				t.Fatalf("%s after %q:\n%s\nwant\n%s", name, script, got, want)
			}
			script = cmp.Or(askPlayground[playgroundAnswer](t, script, r).Script, script)
		}
	}
}
