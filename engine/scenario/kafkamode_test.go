package scenario_test

import (
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
)

const kafka = "config mode=kafka replicas=3; "

// refuses checks the only error of a script, and that it is translated.
func refuses(t *testing.T, script, code, want string) {
	t.Helper()
	errs := play(script, scenario.Options{}).Errors()
	thai := play(script, scenario.Options{Thai: true}).Errors()
	if len(errs) != 1 || errs[0].Code != code || !strings.Contains(errs[0].Message, want) ||
		thai[0].Message == errs[0].Message {
		t.Errorf("%s: got %v, want %s with %q", script, errs, code, want)
	}
}

func TestStepModeNamesKafkaModeForWhatItLacks(t *testing.T) {
	for _, line := range []string{"load 1/s", "rate", "fault off", "stop", "kill A",
		"restart controller", "restart --blank", "isolate --controller", "elect --preferred",
		"elect --unclean", "crash controller",
		"producer p linger.ms=1", "consumer c max.poll.records=1",
		"consumer c --rate 1/s", "consumer c --commit before", "config network.latency.ms=5",
		"config delivery.timeout.ms=5", "topic t flush.messages=1", "expect elr=",
		"slow A 1s", "reset g 0", "consumer c --fail-on a", "expect coordinator=A",
		"config offsets.topic.replication.factor=1", "config offsets.retention.minutes=1",
		"config partition.assignment.strategy=range,roundrobin", "topic orders flush.messages=1",
		"config mode=kafka flush.messages=1; config mode=step"} {
		refuses(t, line, scenario.CodeSyntax, "mode=kafka")
	}
}

func TestKafkaModeSaysWhatToWriteInstead(t *testing.T) {
	for want, lines := range map[string][]string{
		"wait": {"resend", "replicate", "poll", "process", "commit", "rebalance", "retain", "compact",
			"send a --spacing 1s"},
		"only in step mode": {"txn begin", "producer p --transactional",
			"config transaction.version=1", "producer p transactional.id=x"},
		"elect --preferred":   {"elect B", "elect B --unclean"},
		"producer NAME acks=": {"send a --acks 1", "delete a --acks 0", "config acks=1"},
		"--drop ack":          {"send a --seq 1", "send a --epoch 1"},
		"fault Produce,delay": {"send a --delay", "deliver"},
		"restart without it":  {"restart --no-truncate"},
		"ConfigException": {"producer p --idempotent acks=1", "producer p delivery.timeout.ms=30s",
			"producer p enable.idempotence=true retries=0",
			"producer p max.in.flight.requests.per.connection=6"},
		"contradicts": {"producer p --acks 1 acks=0", "config fsync=on; config flush.messages=2",
			"consumer c --commit before enable.auto.commit=true", "elect --preferred --unclean"},
		"0, 1 or all":     {"producer p --acks 2", "producer p acks=2"},
		"--group":         {"consumer c session.timeout.ms=6s", "consumer c group.id=g"},
		"such as 5/s":     {"load 5", "load 1/m", "rate c -1/s"},
		"unexpected":      {"load 0 --keys 2", "crash controller --keep 1", "restart controller --blank"},
		"name is missing": {"producer acks=1", "consumer max.poll.records=1"},
		"without spaces":  {"fault Produce, drop-request"},
		"drop-request":    {"fault Produce"},

		"add --fail-on":    {"consumer c --on-error skip"},
		"one value":        {"consumer c --fail-on a --fail-on b"},
		"without its key":  {"consumer c --fail-on k=a", "consumer c --fail-on a,b"},
		"with commas":      {"config partition.assignment.strategy=range,sticky"},
		"rate NAME":        {"slow ann 5s"},
		"missing GROUP":    {"reset earliest"},
		"topic NAME":       {"wait 1s; config retention.ms=1", "topic --alter orders"},
		"missing DURATION": {"slow C"},
		"reset GROUP":      {"reset g", "reset g --to-earliest", "seek 0 --group g"},
	} {
		for _, line := range lines {
			refuses(t, kafka+line, scenario.CodeSyntax, want)
		}
	}
	for lines, want := range map[string]string{
		"stop A; stop B; stop C; wait 1s; fetch 0":       "has no leader",
		"crash controller; topic t":                      "needs the controller",
		"crash controller; crash controller":             "already down",
		"kill controller":                                "write crash controller",
		"kill A; kill A":                                 "restart A",
		"kill A; crash A; crash A":                       "restart A",
		"consumer A; kill A":                             "another name",
		"consumer c; kill c; rate c 1/s":                 "c has stopped",
		"consumer c; freeze c":                           "rate c 0/s",
		"seek 0":                                         "there is no consumer",
		"consumer c --group g; seek 0":                   "wait until",
		"load 1/s --from p":                              "there is no producer p",
		"consumer c --group g heartbeat.interval.ms=45s": "must be below",

		"send a; kill app; send b":                      "again with producer app",
		"producer p; kill p; load 1/s":                  "again with producer p",
		"producer p; kill p; kill p":                    "has been killed",
		"config replicas=1; slow A 1s":                  "replicas",
		"topic orders":                                  "settings to change",
		"crash controller; topic orders retention.ms=1": "needs the controller",

		"config partitions=2; topic orders partitions=1 retention.ms=1": "higher partitions",
	} {
		refuses(t, kafka+lines, scenario.CodeImpossible, want)
	}
}

func TestTheNewWordsAreStillNamesAndRecords(t *testing.T) {
	passes(t, "config mode=step; consumer controller --group kill; "+
		"topic load; send stop mode=kafka —keys; expect log=stop,kafka,—keys")
	passes(t, kafka+"consumer a; kill a; kill b; wait 15s; expect isr=A,C")
}

func TestCommandsExplainWhatTheyCannotDoWithTheOffsetsLog(t *testing.T) {
	const (
		hosted = kafka + "config offsets.topic.replication.factor=1; "
		tooFew = kafka + "config offsets.topic.replication.factor=4; "
		topic  = "topic __consumer_offsets "
	)
	for _, settings := range []string{"", "partitions=2", "flush.messages=1 retention.ms=1"} {
		refuses(t, hosted+topic+settings, scenario.CodeSyntax, "can only set")
	}
	for script, want := range map[string]string{
		tooFew + topic + "flush.messages=1":                 "factor to 3",
		tooFew + "show offsets":                             "factor to 3",
		hosted + "kill C; show offsets":                     "no broker is the coordinator",
		hosted + "send a --" + topic:                        "internal",
		hosted + "consumer c --" + topic:                    "internal",
		"elect A --" + topic:                                "internal",
		hosted + "elect --unclean --partition 1 --" + topic: "only partition 0",
	} {
		refuses(t, script, scenario.CodeImpossible, want)
	}
}

func TestADeadLetterProducerIsOnlyKilledWithItsConsumer(t *testing.T) {
	refuses(t, kafka+"topic orders-dlt; consumer c --fail-on a --on-error dead-letter; wait 1s; "+
		"send a; wait 1s; kill c-dlt", scenario.CodeImpossible, "write kill c")
}

func TestResetsCreateALimitedNumberOfGroups(t *testing.T) {
	script := kafka
	for i := range 28 {
		script += "reset g" + strings.Repeat("x", i) + " 0; "
	}
	passes(t, script+"reset g latest; expect error=NONE")
	refuses(t, script+"reset other 0", scenario.CodeLimit, "groups")
}

func TestAListOfAssignorsKeepsItsOrderWithoutRepeats(t *testing.T) {
	const setting = "config partition.assignment.strategy="
	got := play(kafka+setting+"RoundRobin, range,roundrobin", scenario.Options{}).Text()
	if !strings.Contains(got, setting+"roundrobin,range\n") {
		t.Errorf("got the transcript\n%s", got)
	}
}

func TestTheModeMayFollowItsSettings(t *testing.T) {
	passes(t, "config network.latency.ms=1s; # later; config MODE=Kafka; send a; wait 1s; expect log=")
	refuses(t, "config mode=kafka replicaz=3; load 1/s", scenario.CodeSyntax, "did you mean replicas")

	s := scenario.NewSession(scenario.Options{})
	s.Run("config flush.messages=1 mode=kafka")
	if _, err := s.Run("config mode=step"); err == nil || s.Complete("loa") == nil {
		t.Error("a session has left the mode that its settings need")
	}
}

func TestHelpAndCompletionFollowTheMode(t *testing.T) {
	sessions := []*scenario.Session{play("", scenario.Options{}), play(kafka, scenario.Options{})}
	for line, want := range map[string][2]string{
		"res":                   {"resend restart", "reset restart"},
		"reset g e":             {"earliest", "earliest"},
		"lo":                    {"lookup", "load lookup logs"},
		"restart co":            {"coordinator", "coordinator controller"},
		"producer p lin":        {"", "linger.ms="},
		"config mo":             {"mode=", "mode="},
		"config mode=kafka net": {"network.latency.ms=", "network.latency.ms="},
	} {
		for i, s := range sessions {
			if got := strings.Join(s.Complete(line), " "); got != want[i] {
				t.Errorf("%q completes to %q, want %q", line, got, want[i])
			}
		}
	}
	for i, want := range []string{"elect BROKER [--unclean]", "elect [--preferred] [--unclean]"} {
		if got := sessions[i].Help("elect"); !strings.HasPrefix(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestKafkaModesLimitsRefuseBeforeRunning(t *testing.T) {
	testtier.Require(t, testtier.CI)
	refuses(t, kafka+"load 100000/s; wait 1d", scenario.CodeLimit, "load 0")
	refuses(t, kafka+"wait 36500d", scenario.CodeLimit, "days")
	refuses(t, kafka+"config broker.heartbeat.interval.ms=20; wait 9d", scenario.CodeLimit,
		"wait less")
	refuses(t, kafka+"send"+strings.Repeat(" a", 50_001), scenario.CodeLimit, "records")
	refuses(t, kafka+strings.Repeat("fault Fetch,delay=1s; ", 33), scenario.CodeLimit, "fault off")
	crowd := kafka
	for i := range 25 {
		crowd += "consumer c" + strings.Repeat("x", i) + "; "
	}
	refuses(t, crowd, scenario.CodeLimit, "consumers")

	s := play(kafka+"load 10/s; wait 1d", scenario.Options{})
	for _, line := range []string{"wait 1s", "expect acknowledged-count=10"} {
		if _, err := s.Run(line); err != nil || len(s.Errors()) != 1 {
			t.Errorf("after a refused wait: %v", s.Errors())
		}
	}
}

func TestEndlessRetriesReachTheLimitOnEvents(t *testing.T) {
	testtier.Require(t, testtier.CI)
	errs := play(kafka+"producer p delivery.timeout.ms=9d; "+
		"fault Produce,drop-response; send a; wait 9d", scenario.Options{MaxBytes: 1 << 20}).Errors()
	if len(errs) != 1 || errs[0].Code != scenario.CodeLimit ||
		!strings.Contains(errs[0].Message, "events") {
		t.Errorf("got %v", errs)
	}
}

func TestAnHourOfTenRecordsASecondFits(t *testing.T) {
	testtier.Require(t, testtier.Full)
	passes(t, kafka+"config partitions=3; consumer a --group g; consumer b --group g; wait 9s; "+
		"load 10/s; wait 1h; expect acknowledged-count=36000; expect --group g processed-count=36000")
}

func TestEveryButtonThatKafkaModeOffersWorks(t *testing.T) {
	const start = "config mode=kafka replicas=2 cleanup.policy=compact\n"
	const busy = start + "consumer k1 --group g --rate 1/s max.poll.records=2\nsend a=1\nwait 5s\n"
	for _, script := range []string{start, busy, busy + "stop B\nkill A\nwait 20s\n"} {
		ready := askPlayground[playgroundAnswer](t, script, nil).Controls.States[0].Ready
		if !slices.Contains(ready, "send") || !slices.Contains(ready, "wait") {
			t.Errorf("only %v after\n%s", ready, script)
		}
		for _, name := range ready {
			fields := request{"rate": "2"}
			if name == "run" {
				fields = request{"edit": "run", "ms": "1000"}
			}
			if got := pressButton(t, script, name, fields); got.Refusal != "" || got.Exit != 0 {
				t.Errorf("%s: %s %v after\n%s", name, got.Refusal, got.Errors, script)
			}
		}
	}
	if got := pressButton(t, busy, "retry", nil); !strings.Contains(got.Refusal, "by itself") {
		t.Errorf("retry: %q", got.Refusal)
	}
	if got := pressButton(t, busy, "add-member", nil); got.Script != busy+
		"consumer k2 --group g --rate 1/s max.poll.records=2\n" {
		t.Errorf("add-member: %s", got.Script)
	}
}

func TestSwitchesStartFromKafkasDefaults(t *testing.T) {
	const config, member = "config mode=kafka\n", "consumer c --group g\n"
	for _, c := range []struct{ name, on, want string }{
		{"fsync-setting", "true", "config fsync=on\n" + member},
		{"snapshots", "true", member},
		{"snapshots", "false", "config snapshots=off\n" + member},
		{"idempotent", "true", member},
		{"idempotent", "false", "producer app enable.idempotence=false\n" + member},
		{"auto-commit", "false", "consumer c enable.auto.commit=false --group g\n"},
		{"txn-v2", "false", ""},
	} {
		got := askPlayground[playgroundAnswer](t, config+member,
			request{"edit": "switch", "name": c.name, "on": c.on})
		if strings.TrimPrefix(got.Script, config) != c.want || (got.Refusal != "") != (c.want == "") {
			t.Errorf("%s=%s gives %q %s", c.name, c.on, got.Script, got.Refusal)
		}
	}
}
