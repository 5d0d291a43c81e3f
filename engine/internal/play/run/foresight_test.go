package run

import (
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

// playWithin plays a script in Kafka mode with a low limit on operations, which is quick to reach.
func playWithin(t *testing.T, operations int64, script string) *Session {
	t.Helper()
	s := New(Options{Unwatched: true})
	commands, errs := s.Parser.Script([]byte("config mode=kafka\n" + script))
	if errs != nil {
		t.Fatal(errs[0].Message)
	}
	s.Foresee(commands)
	for _, c := range commands {
		if s.Run(c) != nil {
			break
		}
		if s.cluster != nil {
			s.config.MaxOperations = operations
		}
	}
	return s
}

func TestLaterWaitsThatCannotFitAreRefusedEarly(t *testing.T) {
	const limit = 1_000_000
	const member = "consumer ann --group cooks\n"
	for name, c := range map[string]struct{ script, want string }{
		"short waits":       {member + strings.Repeat("wait 5m\n", 2000), "limit of work"},
		"long waits":        {member + strings.Repeat("wait 1h\n", 100), "limit of work"},
		"with expectations": {member + strings.Repeat("wait 1m\nexpect lag=0\n", 2000), "limit of work"},
		"with a retention": {"config retention.ms=1d\n" + member + strings.Repeat("wait 5m\n", 2000),
			"limit of work"},
		"too many records": {"load 10/s\n" + strings.Repeat("wait 5s\n", 2000), "records"},
		"too many days":    {member + strings.Repeat("send tea\nwait 10m\n", 2000), "days"},
	} {
		s := playWithin(t, limit, c.script)
		if len(s.Errors) != 1 || s.Errors[0].Code != CodeLimit ||
			!strings.Contains(s.Errors[0].Message, c.want) || s.cluster.Operations() > limit/2 {
			t.Errorf("%s: %v after %d operations", name, errorsOf(s), s.cluster.Operations())
		}
	}
}

func TestWaitsThatFitAreNotRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const eager = "consumer ann --group cooks heartbeat.interval.ms=50 "
	hour, hours := strings.Repeat("wait 5m\n", 12), strings.Repeat("wait 5m\n", 60)
	for name, script := range map[string]string{
		"an even cost":             "consumer ann --group cooks\n" + hour + hour,
		"a command that lowers it": eager + "\n" + hour + "kill ann\n" + hours,
		"a load that is stopped":   "load 50/s\nwait 5s\nwait 5s\nload 0\n" + hour,
		"a long timeout that ends it": eager + "max.poll.interval.ms=40m auto.offset.reset=earliest " +
			"--rate 0/s\nsend tea\n" + hours,
	} {
		needed := playWithin(t, maxKafkaOperations, script).cluster.Operations()
		if s := playWithin(t, needed, script); s.Exit() != 0 {
			t.Errorf("%s: %v", name, errorsOf(s))
		}
	}
}

func TestACheapScriptRunsUpToTheWaitThatIsTooLong(t *testing.T) {
	s := playWithin(t, maxKafkaOperations, "send tea\nwait 1s\nwait 11d\n")
	if len(s.Errors) != 1 || s.Errors[0].Line != 4 {
		t.Errorf("got %v", errorsOf(s))
	}
}
