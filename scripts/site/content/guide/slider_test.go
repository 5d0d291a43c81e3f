package guide

import (
	_ "embed"
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

//go:embed testdata/notation.json
var notationCases []byte

func TestSliderNotation(t *testing.T) {
	var cases struct {
		Values, Notes map[string][]int
		Scripts       []struct {
			Lines, Want string
			Value       int
		}
	}
	if err := json.Unmarshal(notationCases, &cases); err != nil {
		t.Fatal(err)
	}
	for text, want := range cases.Values {
		if got := listValues(text); !slices.Equal(got, want) {
			t.Errorf("values %q: got %v, want %v", text, got, want)
		}
	}
	for text, want := range cases.Notes {
		if got := selectValues(text, []int{1, 5, 500}); !slices.Equal(got, want) {
			t.Errorf("note for %q: got %v, want %v", text, got, want)
		}
	}
	for _, c := range cases.Scripts {
		if got := fileLines("", c.Lines).expand(c.Value).text(); got != c.Want {
			t.Errorf("%q at %d: got %q, want %q", c.Lines, c.Value, got, c.Want)
		}
	}
}

func TestEveryValueOfASliderIsChecked(t *testing.T) {
	const sound = `"script": [], "steps": [{"run": ["send tea"]}], "timeline": true,
		"slider": {"values": "1..3", "value": "2", "run": ["send t%i%"], "key": "append",
		"expect": ["expect log-end=%n%"],
		"notes": [{"values": "1", "expect": ["expect log=t1"]}, {"values": "2..3"}]}`
	g, err := load(sound)
	if err != nil || g.Slider.Value != 2 || !g.Timeline {
		t.Fatalf("guide %+v, error %v", g, err)
	}
	for _, c := range []struct{ from, to, want string }{
		{"log-end=%n%", "log-end=1..2", ":3: the slider fails at 3"},
		{`"values": "1",`, `"values": "1..2",`, ":4: the slider fails at 2"},
		{`"2..3"`, `"3"`, ":4: no note is for the value 2"},
		{`"2..3"`, `"2..3 9"`, `:4: invalid "values" "2..3 9"`},
		{`"1..3"`, `"3..1"`, `:2: invalid "values" "3..1"`},
		{`"1..3"`, `"1..3 500"`, "at most 100 times"},
		{`"1..3"`, `"0..3"`, "at 0: nothing happens"},
		{`"value": "2"`, `"value": "4"`, `invalid "value" "4"`},
		{`"append"`, `"append 2"`, `at 1: there is no event "append 2"`},
		{`"key"`, `"open"`, `cannot open "append"`},
		{"t%i%", "tea", "%n% or %i% in its lines"},
		{"true", `"yes"`, `"timeline" must be true`},
	} {
		_, err := load(strings.Replace(sound, c.from, c.to, 1))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("with %s:\n got %v\nwant %s", c.to, err, c.want)
		}
	}
}
