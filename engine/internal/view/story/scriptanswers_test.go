package story_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/view/storytest"
)

func TestEventsComeInCausalOrderWithTheirFates(t *testing.T) {
	const stored = "start produce:delivered append fsync high-watermark "
	for script, want := range map[string]string{
		"send tea --drop request; wait 1m":  "start produce:dropped clock timeout clock",
		"send tea --drop ack; wait 30s":     stored + "produce:dropped<2 clock timeout",
		"send tea --drop ack; wait 29s":     stored + "produce:dropped<2 clock",
		"send tea --acks 0; wait 30s":       stored + "clock",
		"send tea --crash-after page-cache": "start produce:delivered append crash",
		"crash; fetch 0":                    "crash fetch:dropped",
		"fetch 1":                           "fetch:delivered fetch:error<1",
		"send tea --drop request; resend --drop request; wait 30s": "start produce:dropped " +
			"produce:dropped clock timeout",
		"fetch 0 --min-bytes 1; send tea": "fetch:waiting park " + stored +
			"produce:delivered<4 fetch:delivered<1",
		"config replicas=2; crash B; send tea --acks all; wait 30s": "crash start produce:waiting " +
			"append fsync park clock produce:error<3",
		"config replicas=2; replicate; wait 1s; replicate": "replica-fetch:delivered " +
			"replica-fetch:delivered<1 clock",
		"send tea; poll; process; commit": stored + "produce:delivered<2 start offset-fetch:delivered " +
			"offset-fetch:delivered<8 seek fetch:delivered fetch:delivered<11 process " +
			"offset-commit:delivered offset-commit:delivered<14",
	} {
		events, _ := finalState(t, script)
		var got []string
		for _, e := range events {
			word := strings.TrimSuffix(e.Kind+":"+e.Fate, ":")
			if e.Request > 0 {
				word += fmt.Sprint("<", e.Request)
			}
			got = append(got, word)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s has the events\n%s, want\n%s", script, strings.Join(got, " "), want)
		}
	}
}

func TestTheStorySaysWhyARecordIsNotReadable(t *testing.T) {
	const two = "config replicas=2; send rice; "
	for _, c := range [][2]string{
		{"send rice", ""},
		{"send rice --drop request", "not-written: rice is not in the log: the request was dropped."},
		{"send rice --drop request; resend", ""},
		{"config max.message.bytes=1; send rice",
			"not-written: rice is not in the log: broker A refused it"},
		{two + "replicate", ""},
		{two + "replicate B", "uncommitted: rice is not readable yet"},
		{two + "crash A; elect B", "not-on-leader: rice is not readable, although a follower has a copy"},
		{two + "crash A; elect B; restart A; replicate", "lost: rice is lost, although it was " +
			"acknowledged: broker B became the leader without it, and broker A cut off the last copy."},
		{"config fsync=off; send rice --drop ack; crash", "lost: rice is lost, and was never " +
			"acknowledged: it was only in the page cache of broker A when the power failed."},
		{"send rice; crash; flip 70", "damaged"},
		{"send rice; crash; flip 70; flip 70", ""},
		{"send rice; crash; tear 1; restart", "lost: rice is lost, although it was acknowledged: recov"},
		{"send a=rice a=tea; roll; compact", "compacted"},
		{"send rice; wait 8d; retain", "deleted"},
	} {
		script := c[0]
		want := c[1]
		_, state := finalState(t, script)
		got := ""
		if why, ok := state.Where("records", "value", "rice")[0]["unreadable"].(map[string]any); ok {
			got = fmt.Sprint(why["code"], ": ", why["text"])
		}
		if !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("%s: %q, want %q", script, got, want)
		}
	}
}

func TestTheStateHasIdentitiesReadsAndWaits(t *testing.T) {
	for _, c := range []struct{ script, table, fields, want string }{
		{"send tea; send tea", "copies", "offset record duplicate", "0 r1 false, 1 r2 false"},
		{"config replicas=2; send tea; resend; replicate", "copies", "offset record duplicate",
			"0 r1 false, 0 r1 false, 1 r1 true, 1 r1 true"},
		{"config fsync=off; send tea; crash; restart; resend", "copies", "offset standing duplicate",
			"0 cached false"},
		{"send a; send b; send c; crash; flip 130", "copies", "offset standing",
			"0 synced, 1 corrupt, 2 stranded"},
		{"send a b c; poll 2; process 1; commit; consumer reader", "reads",
			"offset polled processed skipped", "0 false 1 false, 1 false 0 true"},
		{"send a b; poll; process 1; consumer reader; poll; process 1", "reads",
			"offset polled processed", "0 false 2, 1 true 0"},
		{"send a; poll; process; resend; send b; poll; process", "reads", "offset processed repeated",
			"0 1 true, 1 1 true, 2 1 false"},
		{"config index.interval.bytes=100; send a; send b; send c; send d; lookup 0; lookup 3; show log",
			"lookups", "offset entries entry scanned found segmentBytes",
			"3 [map[offset:2 pos:138]] 0 [b3 b4] b4 276"},
		{"send a; lookup 0", "lookups", "entry scanned", "<nil> [b1]"},
		{"send a; lookup 0", "lookups", "indexBytes headerBytes batchBytes", "0 61 69"},
		{"config partitions=3; send table1=a table1=b", "placements", "count total keys",
			"3 1 [map[before:<nil> by:hash hash:1427030709 partition:orders-0 record:r1]]"},
		{"config partitions=2; send table1=a; topic orders partitions=3; send table1=b; resend",
			"placements", "keys", "[map[before:map[count:2 partition:orders-1] by:hash " +
				"hash:1427030709 partition:orders-0 record:r2]]"},
		{"config partitions=2; send k=a --partition 1", "placements", "keys",
			"[map[before:<nil> by:sender hash:<nil> partition:orders-1 record:r1]]"},
		{"send k=a", "placements", "keys", ""},
		{"send a; send b; fetch 0 --max-bytes 68", "fetches", "bytes outcome", "69 oversized"},
		{"send a; send b; fetch 0 --max-bytes 137", "fetches", "bytes outcome", "69 full"},
		{"send a; send b; fetch 0 --max-bytes 138", "fetches", "bytes outcome", "138 all"},
		{"fetch 0 --min-bytes 69; send a", "fetches", "minBytes maxBytes outcome", "69 <nil> enough"},
		{"fetch 0 --min-bytes 70; send a; wait 1s", "fetches", "bytes outcome", "69 expired"},
		{"fetch 0 --max-wait 1s", "fetches", "outcome", ""},
		{"fetch 0 --max-bytes 9; fetch 0", "fetches", "outcome", ""},
		{"send a; lookup 0; wait 1s", "lookups", "offset", ""},
		{"send tea; fetch 0 --min-bytes 200; send tea", "waiting", "bytes minBytes", "142 200"},
		{"fetch 0 --min-bytes 200; crash", "waiting", "bytes", ""},
		{"send a=b; roll; compact --crash-after swap", "replicas", "swap", "swap"},
		{"config replicas=3", "actors", "name", "A, B, C"},
	} {
		story := storyOf(t, play(c.script, run.Options{}))
		state := storytest.State{}
		state.Apply(story.Setup)
		for _, e := range slices.Concat(story.Steps...) {
			state.Apply(e.Changes)
		}
		var rows []string
		for _, r := range state[c.table] {
			var values []string
			for field := range strings.FieldsSeq(c.fields) {
				values = append(values, r.Text(field))
			}
			rows = append(rows, strings.Join(values, " "))
		}
		slices.Sort(rows)
		if strings.Join(rows, ", ") != c.want {
			t.Errorf("%s: %s are %q, want %q", c.script, c.table, rows, c.want)
		}
	}
}

func TestTheStoryHasTheSettingsInEffect(t *testing.T) {
	_, state := finalState(t, "config fsync=off retention.ms=1s; topic bills retention.ms=2s")
	topics := state["topics"]
	got := fmt.Sprintln(state["settings"]["fsync"]["value"],
		topics["orders"]["settings"].(map[string]any)["retention.ms"],
		topics["bills"]["settings"].(map[string]any)["retention.ms"])
	if got != "off 1000 2000\n" {
		t.Errorf("the settings are %s", got)
	}
}

func TestTheStoryGrowsLinearly(t *testing.T) {
	for _, round := range []string{
		"send a=b; crash; restart; ",
		"send a b; poll 1; process; ",
		"send a; replicate; crash A; elect B; restart A; replicate; elect A; ",
	} {
		size := func(n int) int {
			s := play("config replicas=2; producer p --idempotent --acks 1; "+strings.Repeat(round, n),
				run.Options{})
			return len(s.JSON())
		}
		small := size(10)
		large := size(100)
		if large > 11*small {
			t.Errorf("%s: %d bytes for 10 rounds, %d for 100", round, small, large)
		}
	}
}

func TestMermaidGetsNoSyntaxFromAScript(t *testing.T) {
	got, _ := play(`producer "a;b"; send "%%{x}: <i>#1;\n" --drop request`, run.Options{}).Mermaid()
	want := `sequenceDiagram
  participant p1 as a#59;b
  participant p2 as A
  Note over p1: start
  p1-xp2: #37;#37;#123;x#125;#58; #60;i#62;#35;1#59;#65533;
`
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestMermaidNamesThePartitionIfThereAreSeveral(t *testing.T) {
	got, _ := play("config partitions=2; send tea --partition 1", run.Options{}).Mermaid()
	if !strings.Contains(got, "Note over p2: fsync · orders-1\n") {
		t.Error(got)
	}
}

func TestTheManualHasTheRealExample(t *testing.T) {
	page, err := os.ReadFile("../../../../site/docs/json.md")
	if err != nil {
		t.Fatal(err)
	}
	s := play("send tea --drop ack; resend", run.Options{})
	for _, e := range slices.Concat(storyOf(t, s).Steps...) {
		if !strings.Contains(string(page), "| "+e.Text+" |") {
			t.Errorf("json.md lacks %s", e.Text)
		}
	}
	readme, err := os.ReadFile("README.md")
	if err != nil {
		t.Fatal(err)
	}
	if diagram, _ := s.Mermaid(); !strings.Contains(string(readme), diagram) {
		t.Errorf("README.md lacks %s", diagram)
	}
	_, event, _ := strings.Cut(string(readme), "```json\n")
	event, _, _ = strings.Cut(event, "\n```")
	event = strings.NewReplacer("\n  ", "", "\n ", "").Replace(event)
	if event == "" || !strings.Contains(string(s.JSON()), event) {
		t.Errorf("the story lacks %s", event)
	}
}
