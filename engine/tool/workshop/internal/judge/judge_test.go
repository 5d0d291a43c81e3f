package judge

import (
	"encoding/json"
	"strings"
	"testing"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/engine/tool/workshop/internal/program"
)

func TestTheNumberOfWorkersChangesNoByte(t *testing.T) {
	lv := level.Find("commit")
	for _, file := range programsOf(t, lv.Name).Files {
		alone := Judge(lv, file.Data, Options{})
		if !strings.HasPrefix(file.Name, verdictOf(alone)+".") {
			t.Errorf("%s:\n%s", file.Name, alone.Text())
		}
		want := jsonenc.Append(nil, alone.JSON())
		got := jsonenc.Append(nil, Judge(lv, file.Data, Options{Workers: 7}).JSON())
		if string(got) != string(want) {
			t.Errorf("%s: got %s\nwant %s", file.Name, got, want)
		}
	}
}

func TestASearchThatIsCutShortClaimsNothing(t *testing.T) {
	lv := level.Find("commit")
	solution := programsOf(t, lv.Name).Files[0].Data
	e, _ := compile(lv, solution, languages[0])
	whole := newTrial(e, MaxHistories)
	whole.run(1)
	first, other := whole.searches[0].played, whole.searches[1].played
	for limit, want := range map[int]Verdict{1: Unfinished, first - 1: Unfinished, first: Holds} {
		r := Judge(lv, solution, Options{maxHistories: limit})
		if r.Verdict != want || r.Histories != limit+min(limit, other) {
			t.Errorf("with a limit of %d: %s after %d histories", limit, r.Verdict, r.Histories)
		}
	}

	eachPoll := []byte(programNamed(t, lv, "fails1.commits-each-poll"))
	for limit, isCalledValid := range map[int]bool{20: false, MaxHistories: true} {
		r := Judge(lv, eachPoll, Options{maxHistories: limit})
		if r.Verdict != Fails || strings.Contains(r.Text(), "No run") != isCalledValid {
			t.Errorf("with a limit of %d:\n%s", limit, r.Text())
		}
	}

	twoPolls := []byte(programNamed(t, lv, "fails0.two-polls-only"))
	if r := Judge(lv, twoPolls, Options{maxHistories: 2}); r.Verdict != Fails || !r.IsOtherData {
		t.Errorf("a search that is cut short keeps the next from running:\n%s", r.Text())
	}
}

func TestAnEndlessProgramGetsAShortReport(t *testing.T) {
	for source, want := range map[string]string{
		"x = 1\nwhile True:\n  x = -x":                          "repeating the loop on line 2",
		"def f():\n  len([])\nwhile True:\n  f()":               "repeating the loop on line 3",
		"[x for x in range(99999)]":                             "still running line 1",
		"len([])\nwhile True:\n  continue":                      "the loop on line 2",
		"while True:\n  if not db:\n    break\nlen([])":         "the loop on line 1",
		"while True:\n  if db:\n    continue\n  break\nlen([])": "the loop on line 1",
		"while db:\n  pass\nlen([])":                            "the loop on line 1",
		"exit()":                                                "repeating exit() on line 1",
		"while True:\n  db.add('n', 1, 1)":                      "repeating: db.add on line 2",
		"while True:\n  print('\\x1b[2J\\n' * 500)":             "Further output is left out",
		"for i in range(999):\n  pass\nexit()":                  "repeating exit() on line 3",
		"while True:\n  consumer.poll":                          "Line 2 does nothing",

		"if not db.values('t'):\n  db.put('t', 1, 1)\n  exit()\nwhile True:\n  pass": "loop on line 4",

		"db.put('points', 'gold', 60); db.put('points', 'blue', 50); consumer.commit(4)\n" +
			"while True:\n  consumer.poll(); db.add('polls', 1, 1)": "The goal is met, but",

		"consumer.commit(4)\nwhile True:\n  pass":     "of 60.\nThe program also makes no progress",
		"for i in range(2000):\n  db.put(str(i),1,1)": "  …\n",
	} {
		r := Judge(level.Find("points"), []byte(source), Options{})
		text := r.Text()
		isTidy := len(text) < 4000 && !strings.Contains(text, "\x1b")
		if verdictOf(r) != "fails0" || !strings.Contains(text, want) || !isTidy {
			t.Errorf("%q, want %q:\n%s", source, want, text)
		}
	}
}

func TestAPanicInTheInterpreterLeavesTheSearchUnfinished(t *testing.T) {
	r := Judge(level.Find("commit"), []byte(`"a b".rsplit(None, 1 << 60)`), Options{})
	if r.Verdict != Unfinished {
		t.Error(r.Text())
	}
}

func TestAPrintedTaskIsAProgramWithRoomToGrow(t *testing.T) {
	for _, lv := range level.All() {
		for _, l := range languages {
			text := Task{Language: l, Level: lv}.Text()
			_, err := program.Compile([]byte(text), lv.Setup.Scope(), l)
			if err != nil || len(text) > program.MaxBytes/2 || !strings.HasSuffix(text, lv.Start) {
				t.Errorf("%s has %d bytes: %v", lv.Name, len(text), err)
			}
		}
	}
}

// Invariants:
//  1. Any text gets a report with a headline and valid JSON.
//  2. No history causes a failure of the simulation.
func FuzzJudge(f *testing.F) {
	levels := level.All()
	for i, lv := range levels {
		for _, file := range programsOf(f, lv.Name).Files[:8] {
			f.Add(uint8(i), file.Data, i%2 == 0)
		}
	}
	f.Fuzz(func(t *testing.T, index uint8, source []byte, isThai bool) {
		o := Options{maxHistories: 8,
			Thai: isThai}
		r := Judge(levels[int(index)%len(levels)], source, o)
		hasStoppedEarly := r.Verdict == Unfinished && r.Histories < o.maxHistories
		if hasStoppedEarly || r.Headline == "" || !json.Valid(jsonenc.Append(nil, r.JSON())) {
			t.Error(r.Text())
		}
	})
}
