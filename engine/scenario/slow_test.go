package scenario_test

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
)

func TestCompactingThousandsOfSegmentsOverAndOverEndsAtALimit(t *testing.T) {
	testtier.Require(t, testtier.Full) // reaching the limit takes several seconds
	script := []byte("config cleanup.policy=compact segment.bytes=100\n")
	for i := range 5000 {
		script = fmt.Appendf(script, "send k%d=a\n", i)
	}
	script = append(script, strings.Repeat("compact\n", 4990)...)
	errs := scenario.Play(script, scenario.Options{}).Errors()
	if len(errs) != 1 || errs[0].Code != scenario.CodeLimit || errs[0].Line < 5005 ||
		errs[0].Line > 5020 || !strings.Contains(errs[0].Message, "operations") {
		t.Errorf("got %v, want the limit on operations after about ten passes", errs)
	}
}
