package demo_test

import (
	"os"
	"reflect"
	"strings"
	"testing"
	"unicode"

	"kaenlog/engine/demo"
	"kaenlog/engine/demo/golden"
)

func TestEnglishMatchesItsGoldenFiles(t *testing.T) {
	for _, spec := range demo.Specs() {
		run := do(t, nil, "", spec.Name, goldenFlags(spec)+"lang=en")
		if os.Getenv("UPDATE_GOLDEN") == "1" && os.Getenv("CI") == "" {
			err := os.WriteFile("golden/en/"+spec.GoldenName+".txt", []byte(run.Text()), 0o644)
			t.Errorf("updated %s (error: %v): review it, then run again", spec.GoldenName, err)
			continue
		}
		same(t, run.Text(), golden.English(spec.GoldenName))
		if !run.Golden {
			t.Errorf("%s: the run is not marked as golden", spec.Name)
		}
	}
}

func TestEnglishHasEveryLineAndValueOfTheThaiOutput(t *testing.T) {
	isThai := func(r rune) bool { return unicode.Is(unicode.Thai, r) }
	for _, c := range [][2]string{
		{"produce", "truncate-tail=true"}, {"produce", "acks=0 batches=64"},
		{"produce", "acks=2 truncate-tail=true"}, {"produce", "acks=all"},
		{"dedup", "resend=true pid=9223372036854775806 seq=100..163"}, {"recovery", ""},
	} {
		thai, english := do(t, nil, "", c[0], c[1]), do(t, nil, "", c[0], c[1]+" lang=en")
		if !reflect.DeepEqual(english.Events, thai.Events) {
			t.Errorf("%v: the events differ", c)
		}
		for i, section := range english.Sections {
			for j, line := range section.Lines {
				original := thai.Sections[i].Lines[j]
				if line.ID != original.ID || !reflect.DeepEqual(line.Values, original.Values) ||
					strings.ContainsFunc(line.Text+section.Title, isThai) {
					t.Errorf("%v: %+v for %+v", c, line, original)
				}
			}
		}
	}
}

func TestEnglishTablesStayAlignedWithWideValues(t *testing.T) {
	text := do(t, nil, "", "dedup", "seq=9998..9999 lang=en").Text()
	want := `
         seq  verdict  base_offset  window after
     0..2499  APPEND             0  [0..2499]
`
	if !strings.Contains(text, want) {
		t.Errorf("missing%sin\n%s", want, text)
	}
}
