package syntax

import (
	"strings"
	"testing"

	"kaenlog/engine/internal/text/narration"
)

func TestTheCommandsAreListedAtMostOnce(t *testing.T) {
	const list, noScript = "use config, topic", "does not look like a script"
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
