package option

import (
	"fmt"
	"testing"
)

func TestValuesAsPeopleTypeThem(t *testing.T) {
	show := func(ok bool, values ...any) string {
		if !ok {
			return "refused"
		}
		return fmt.Sprint(values...)
	}
	acks := Spec{Kind: KindAcks, Min: -1, Max: NoLimit}
	for name, c := range map[string]struct {
		read func(string) string
		want map[string][]string
	}{
		"acks": {func(s string) string { v, ok := acks.Read(s); return show(ok, v.N) },
			map[string][]string{
				"-1":      {"-1", "all", "ALL", " All ", "–1", "—1", "−1", "\u20111", "-๑"},
				"10":      {"10", "๑๐", "1๐", "\u00a010\t", "10\u200b"},
				"refused": {"", "al", "01", "-0", "+1", "1.0", "1e3", "1 0", "--1", "9223372036854775808"},
			}},
		"bool": {func(s string) string { b, ok := Bool(s); return show(ok, b) }, map[string][]string{
			"true":    {"true", "True", "1", "๑", "yes", "ON"},
			"false":   {"false", "False", "0", "๐", "no", "off", " Off "},
			"refused": {"", "2", "n", "maybe"},
		}},
		"range": {func(s string) string { a, b, ok := Range(s); return show(ok, a, b) },
			map[string][]string{
				"7 9":     {"7..9", "7-9", "7–9", "7—9", "7 .. 9", "7 - 9", "๗..๙", " 7..9 "},
				"refused": {"", "7", "7..", "..9", "7-", "-9", "7...9", "7..9..11", "7,9"},
			}},
		"duration": {func(s string) string { n, why := readDuration(s); return show(why == none, n) },
			map[string][]string{
				"0":         {"0s"},
				"500":       {"500ms", "500MS", "๕๐๐ms"},
				"5400000":   {"90m", "1h30m", "5400s"},
				"604800000": {"7d"},
				"refused":   {"", "5", "s", "-1s", "1.5ms", "1w", "1h30", "9223372036854775807s"},
			}},
	} {
		for want, inputs := range c.want {
			for _, input := range inputs {
				if got := c.read(input); got != want {
					t.Errorf("%s %q is %s, want %s", name, input, got, want)
				}
			}
		}
	}
}
