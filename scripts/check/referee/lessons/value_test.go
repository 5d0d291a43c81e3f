package lessons

import (
	"testing"

	"kaenlog/scripts/check/referee/recording"
)

func TestAValueMeetsOnlyWhatItEqualsOrLiesWithin(t *testing.T) {
	for _, c := range []struct {
		want, got       string
		anyOrder, meets bool
	}{
		{"2s..1m", "2000ms", false, true},
		{"2s..1m", "1999ms", false, false},
		{"2s..1m", "60001ms", false, false},
		{"-1", "0", false, false},
		{"1..2", "2", false, true},
		{"0..2", "", false, false},
		{"0", "no coordinator", false, false},
		{"", `""`, false, false},
		{`"#a",null`, "#a,null", false, true},
		{"null", `"null"`, false, false},
		{"null", `""`, false, false},
		{"b,a", "a,b", false, false},
		{"b,a", "a,b", true, true},
		{"b,a", "a,b,b", true, false},
	} {
		if Meets(c.want, c.got, c.anyOrder) != c.meets {
			t.Errorf("%+v: got the opposite", c)
		}
	}
}

func TestABadgeHasKafkasOwnValueForEachRange(t *testing.T) {
	steps, err := parse("config mode=kafka\nexpect slowest-ack=2s..9s leader=A log-end=1..9\n")
	must(t, err)
	var facts recording.Facts
	for _, ack := range []string{"8420ms", "7910ms"} {
		facts.AddAttempt(recording.Facts{
			{Key: "2 expect slowest-ack=2s..9s", Value: ack},
			{Key: "2 expect log-end=1..9", Value: "4"},
		})
	}
	if got, want := measuredRanges(steps, facts), "slowest-ack 7.9–8.4 s, log-end 4"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
