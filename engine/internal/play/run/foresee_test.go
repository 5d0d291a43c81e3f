package run

import (
	"strings"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/scripts/check/testtier"
)

func TestTheOutputLimitStopsACommandWhileItRuns(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const stuck = " replica.lag.time.max.ms=365d; producer p --transactional; txn begin; send tea; " +
		"replicate; isolate B; txn commit; "
	waiting := func(n int) string {
		return strings.Repeat("fetch 0 --max-wait 1s; ", n) + "send " + strings.Repeat("x", 20_000)
	}
	for name, c := range map[string]struct{ short, long string }{
		"repeated markers": {"config replicas=2" + stuck + "wait 2h",
			"config replicas=2" + stuck + "wait 364d"},
		"markers among fetches": {"config replicas=5 partitions=12" + stuck + "wait 1h",
			"config replicas=5 partitions=12" + stuck + "wait 364d"},
		"fetches that end together": {waiting(20), waiting(100)},
	} {
		run := func(script string, limit int) *Session {
			return Play([]byte(strings.ReplaceAll(script, "; ", "\n")), Options{MaxBytes: int64(limit)})
		}
		whole := run(c.short, 0)
		foreseen := private[int](whole.out, "step", "foreseen")
		if printed := len(private[[]byte](whole.out, "step", "text")); whole.Exit() != 0 ||
			foreseen > printed || foreseen < printed/3 {
			t.Errorf("%s: foresaw %d bytes, and printed %d: %v", name, foreseen, printed, errorsOf(whole))
		}
		const limit = 1 << 20
		s := run(c.long, limit)
		foreseen = private[int](s.out, "step", "foreseen")
		events := private[[]event.Event](s.out, "step", "events")
		if len(s.Errors) != 1 || s.Errors[0].Code != CodeLimit || foreseen > limit*11/10 ||
			len(events) > limit/50 {
			t.Errorf("%s: %v after %d events and %d bytes", name, errorsOf(s), len(events), foreseen)
		}
	}
}
