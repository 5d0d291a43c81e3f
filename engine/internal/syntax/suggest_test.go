package syntax

import (
	"strings"
	"testing"

	"kaenlog/engine/internal/text/narration"
)

func TestTheCommandsAreListedAtMostOnce(t *testing.T) {
	const list, noScript = "use config, demo, topic", "does not look like a script"
	for _, c := range []struct {
		text, first string
		errors      int
	}{
		{"# client\nbootstrap.servers=a:9092\nacks=all\nlinger.ms=5\n", noScript, 1},
		{"{\n  \"name\": \"shop\",\n  \"private\": true\n}\n", noScript, 1},
		{strings.Repeat("table1,tea,40\n", 500), noScript, 1},
		{"launch A\nlaunch B\n", list, 2},
		{strings.Repeat("send tea\nlaunch B\n", 3), list, 3},
		{"sned a\nsned b\nsned c\n", "did you mean send?", 3},
	} {
		_, errs := NewParser(narration.Language{}).Script([]byte(c.text))
		if len(errs) != c.errors || !strings.Contains(errs[0].Message, c.first) {
			t.Errorf("%.40q: %d errors, the first %q", c.text, len(errs), errs[0].Message)
		}
		for i, err := range errs {
			if strings.Contains(err.Message, list) != (i == 0 && c.first == list) {
				t.Errorf("%.40q: error %d is %q", c.text, i, err.Message)
			}
		}
	}
}

func TestAnOptionWithOneDashGetsItsSpelling(t *testing.T) {
	const kafka = "config mode=kafka\n"
	for script, want := range map[string]string{
		"consumer a -group g":               `does not take "-group": did you mean --group G?`,
		kafka + "consumer a -group g":       "did you mean --group G?",
		"consumer a -group=g":               "did you mean --group G?",
		"consumer a -grup g":                "did you mean --group G?",
		"fetch -max-bytes 5":                "did you mean --max-bytes N?",
		"expect log=tea -topic orders":      "did you mean --topic NAME?",
		"consumer a –from-beginning":        "did you mean seek earliest?",
		kafka + "producer p -linger-ms 100": "did you mean linger.ms=VALUE?",
		"consumer a –group":                 "--group needs a value",
		"fetch 0 -1":                        `unexpected "-1"`,
	} {
		_, errs := NewParser(narration.Language{}).Script([]byte(script))
		if len(errs) != 1 || !strings.Contains(errs[0].Message, want) {
			t.Errorf("%q: got %v, want %q", script, errs, want)
		}
	}
}
