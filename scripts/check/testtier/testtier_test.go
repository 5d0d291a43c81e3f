package testtier

import (
	"fmt"
	"strings"
	"testing"
)

type skipRecorder struct{ reason string }

func (*skipRecorder) Helper() {}

func (r *skipRecorder) Skipf(format string, args ...any) { r.reason = fmt.Sprintf(format, args...) }

func TestARunSkipsTheTiersAboveItsOwn(t *testing.T) {
	for value, highest := range map[string]Tier{
		"": Fast, "fast": Fast, "ci": CI, "full": Full,
	} {
		t.Setenv(Variable, value)
		for tier := Fast; tier <= Full; tier++ {
			want := ""
			if tier > highest {
				want = "set " + tier.Env() + " to run this test"
			}
			hasSkipped.Store(false)
			var test skipRecorder
			Require(&test, tier)
			if test.reason != want || HasSkipped() != (want != "") {
				t.Errorf("with %q: reason %q, skipped %t; want %q", value, test.reason, HasSkipped(), want)
			}
		}
	}
}

func TestAnInvalidTierFailsTheRun(t *testing.T) {
	t.Setenv(Variable, "all")
	defer func() {
		message := fmt.Sprint(recover())
		if !strings.Contains(message, `invalid TEST_TIER "all": use one of fast, ci, full`) {
			t.Errorf("got %s", message)
		}
	}()
	Includes(CI)
}
