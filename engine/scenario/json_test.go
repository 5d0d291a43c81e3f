package scenario_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
)

type record struct {
	Offset     int64
	Key, Value *string
	ValueHex   string
}

type result struct {
	OK    bool
	Text  string
	Steps []struct {
		Line          int
		Command, Text string
		Events        []struct{ Type string }
		Brokers       []struct {
			Up, WindowsReset      bool
			LogEnd, HighWatermark int64
			Segments              []struct {
				File         string
				Size, Synced int
			}
			Windows []struct {
				ProducerID  int64
				Window      []string
				BaseOffsets []int64
			}
		}
		Request struct {
			Error, Verdict string
			BaseOffset     int64
			Responded      bool
			Records        []record
		}
		Log struct {
			Batches []struct {
				Pos, Size, BaseOffset int
				Damaged               bool
			}
		}
		Fetch struct{ Records []record }
		Batch struct {
			Pos    int
			Hex    string
			Fields []struct{ Pos, Size int }
		}
	}
}

func playJSON(t interface{ Fatalf(string, ...any) }, script string) (r result) {
	data := scenario.Play([]byte(script), scenario.Options{JSON: true}).JSON()
	if err := json.Unmarshal(data, &r); err != nil || !r.OK {
		t.Fatalf("%v in %s", err, data)
	}
	return r
}

func TestStepsListWhatChanged(t *testing.T) {
	const first, second = "00000000000000000000.log", "00000000000000000001.log"
	rows := []struct{ command, events, broker string }{
		{"config fsync=off", "", "[]"},
		{"producer p --idempotent", "synced synced opened published",
			"[{true true 0 0 [{" + first + " 0 0}] []}]"},
		{"send a --drop ack",
			"frame-sent frame-read judged assigned written published answered ack-lost",
			"[{true false 1 1 [{" + first + " 69 0}] [{1000 [0..0] [0]}]}]"},
		{"resend", "frame-sent frame-read judged answered", "[{true false 1 1 [] []}]"},
		{"roll", "synced synced rolled snapshot-written",
			"[{true false 1 1 [{" + first + " 69 69} {" + second + " 0 0}] []}]"},
		{"send b --drop request", "frame-sent request-lost", "[{true false 1 1 [] []}]"},
		{"resend", "frame-sent frame-read judged assigned written published answered",
			"[{true false 2 2 [{" + second + " 69 0}] [{1000 [0..0 1..1] [0 1]}]}]"},
		{"crash --keep 30", "crashed", "[{false true 1 1 [{" + second + " 30 30}] []}]"},
		{"restart", "synced synced opened snapshot-loaded window-rebuilt published " +
			"batch-checked truncated synced",
			"[{true true 1 1 [{" + second + " 0 0}] [{1000 [0..0] [0]}]}]"},
	}
	var script, texts []string
	for _, row := range rows {
		script = append(script, row.command)
	}
	r := playJSON(t, strings.Join(script, "\n\n"))
	for i, step := range r.Steps {
		var events []string
		for _, e := range step.Events {
			events = append(events, e.Type)
		}
		if row := rows[i]; step.Line != 2*i+1 || step.Command != row.command ||
			strings.Join(events, " ") != row.events || fmt.Sprint(step.Brokers) != row.broker {
			t.Errorf("%s: line %d, events %v, brokers %v", step.Command, step.Line, events, step.Brokers)
		}
		texts = append(texts, step.Text)
	}
	if strings.Join(texts, "\n") != r.Text || len(r.Steps) != len(rows) {
		t.Errorf("the steps do not add up to\n%s", r.Text)
	}
}

func TestShowBatchNamesEveryByte(t *testing.T) {
	const script = "send a\nsend k=v null \"\"\nshow batch 2"
	b := playJSON(t, script).Steps[2].Batch
	pos := b.Pos
	for _, f := range b.Fields {
		if f.Pos != pos {
			t.Fatalf("a field is at %d, want %d", f.Pos, pos)
		}
		pos += f.Size
	}
	files, err := play(script, scenario.Options{}).Files()
	if err != nil || pos != len(files[1].Data) || b.Hex != fmt.Sprintf("%x", files[1].Data[69:]) {
		t.Errorf("%+v, %v", b, err)
	}
}

func TestShowLogListsWhatDamageHasLeft(t *testing.T) {
	steps := playJSON(t, "send a\nsend b\nsend c\ncrash\nflip 75\ntear 9\nshow log").Steps
	const want = "[{0 69 0 false} {69 69 257 false} {138 60 0 true}]"
	if got := fmt.Sprint(steps[6].Log.Batches); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestJSONGrowsLinearly(t *testing.T) {
	testtier.Require(t, testtier.CI)
	size := func(rounds int) int {
		const round = "send a; resend; send b; crash; tear 1; restart; resend; "
		return len(play("producer p --idempotent; "+strings.Repeat(round, rounds),
			scenario.Options{JSON: true}).JSON())
	}
	if small, large := size(30), size(300); large > 11*small {
		t.Errorf("ten times the commands take %d bytes instead of %d", large, small)
	}
}
