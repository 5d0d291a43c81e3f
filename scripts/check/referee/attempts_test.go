package referee

import (
	"fmt"
	"testing"

	"kaenlog/scripts/check/referee/recording"
)

func TestRecordingAgainKeepsTheEarlierAttemptsAtTheSameInput(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("CI", "")
	t.Setenv("KAFKA_VERSION", "")
	for _, c := range []struct{ live, update, input, answer, want string }{
		{"1", "1", "old", "5", "[[{lag 5}]]"},
		{"1", "1", "old", "6", "[[{lag 5}] [{lag 6}]]"},
		{"1", "", "old", "7", "[[{lag 5}] [{lag 6}] [{lag 7}]]"},
		{"", "", "old", "8", "[[{lag 5}] [{lag 6}]]"},
		{"1", "1", "new", "9", "[[{lag 9}]]"},
	} {
		t.Setenv("REAL_KAFKA", c.live)
		t.Setenv("UPDATE_GOLDEN", c.update)
		ask := func() recording.Facts { return facts("lag", c.answer) }
		if got := fmt.Sprint(Attempts(t, "case", c.input, ask, nil)); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
