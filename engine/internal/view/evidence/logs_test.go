package evidence_test

import (
	"strings"
	"testing"
	"unicode"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/view/evidence"
)

// outputCase is a script whose lines are separated by semicolons, and what its last line prints.
type outputCase struct {
	name, script string
	want         []string // in this order, with each run of white space as one space
	without      []string
}

func lastOutput(t *testing.T, script string, options run.Options) (output string) {
	t.Helper()
	s := run.New(options)
	for line := range strings.SplitSeq(script, ";") {
		text, err := s.RunLine(strings.TrimSpace(line))
		if err != nil {
			t.Fatalf("%s: %s", line, err.Message)
		}
		output = text
	}
	return output
}

func (c outputCase) check(t *testing.T) {
	output := lastOutput(t, c.script, run.Options{})
	rest := strings.Join(strings.Fields(output), " ")
	for _, text := range c.without {
		if strings.Contains(rest, text) {
			t.Errorf("unexpected %q in\n%s", text, output)
		}
	}
	for _, text := range c.want {
		_, after, found := strings.Cut(rest, text)
		if !found {
			t.Fatalf("%q is missing or out of order in\n%s", text, output)
		}
		rest = after
	}
}

const (
	kafka  = "config mode=kafka auto.offset.reset=earliest"
	hosted = kafka + " replicas=3 offsets.topic.replication.factor=1"

	protocolAnn = "; consumer ann --group g group.protocol=consumer"
)

func failCommits(code string) string {
	return "; send tea; fault OffsetCommit,error=" + code + "; wait 10s; logs ann"
}

var logCases = []outputCase{
	{
		name: "a start lists the client's settings, and not the application's options",
		script: kafka + ` session.timeout.ms=10s
			; consumer ann --group g --commit after --instance i --fail-on bad max.poll.records=500
			; logs ann`,
		want: []string{"auto.offset.reset=earliest, enable.auto.commit=false, group.instance.id=i, " +
			"max.poll.records=500, session.timeout.ms=10000."},
		without: []string{"bad"},
	},
	{
		name: "a slow poll ends in a failed commit",
		script: kafka + `; load 30/s; wait 1s; load 0; wait 1s
			; consumer ann --group g --rate 2/s --commit after max.poll.interval.ms=10000
			; wait 25s; logs ann`,
		want: []string{"poll() returned 30 records: orders-0 offsets 0..29", "WARN Leaving the group",
			"30 records took 15 s", "ERROR CommitFailedException", "Lost the assignment", "0..29"},
	},
	{
		name: "a killed consumer takes its unlogged work with it",
		script: kafka + `; consumer ann --group g; send tea; wait 5s; kill ann; wait 20s
			; consumer ann --group g; logs ann`,
		want:    []string{"Reset to the earliest offset, 0. 25.000s INFO Consumer started"},
		without: []string{"Processed", "Closed"},
	},
	{
		name:   "a clean close is logged",
		script: kafka + "; consumer ann --group g; send tea; wait 5s; leave ann; logs ann",
		want:   []string{"Processed 1 record", "Committed: orders-0 at 1", "Revoked", "Closed"},
	},
	{
		name: "a frozen consumer learns of its eviction only when it continues",
		script: kafka + `; consumer ann --group g; send tea; wait 5s; freeze ann; wait 1m; thaw ann
			; wait 1s; logs ann`,
		want: []string{"offset, 0. 65.0", "UNKNOWN_MEMBER_ID"},
	},
	{
		name: "a commit whose response is lost is not logged",
		script: kafka + `; consumer ann --group g; send tea; fault OffsetCommit,drop-response
			; wait 20s; logs ann`,
		want:    []string{"Processed 1 record"},
		without: []string{"Committed", "WARN"},
	},
	{
		name: "an auto-commit that was never sent has no error code",
		script: kafka + `; send a b c; consumer ann --group g --rate 1/s max.poll.interval.ms=2000
			; wait 9s; logs ann`,
		want:    []string{"WARN CommitFailedException: An auto-commit", "ERROR CommitFailedException"},
		without: []string{"UNKNOWN_MEMBER_ID"},
	},
	{
		name:    "a classic member warns of a retriable error, and not of the auto-commit",
		script:  kafka + "; consumer ann --group g" + failCommits("NOT_COORDINATOR"),
		want:    []string{"WARN NOT_COORDINATOR: A commit request"},
		without: []string{"auto-commit", "ERROR"},
	},
	{
		name:   "a classic member logs any other error of a commit as an error",
		script: kafka + "; consumer ann --group g" + failCommits("ILLEGAL_GENERATION"),
		want:   []string{"ERROR ILLEGAL_GENERATION", "WARN CommitFailedException"},
	},
	{
		name:   "the consumer protocol logs a stale commit as an error",
		script: kafka + protocolAnn + failCommits("STALE_MEMBER_EPOCH"),
		want:   []string{"ERROR STALE_MEMBER_EPOCH", "WARN StaleMemberEpochException"},
	},
	{
		name:    "the consumer protocol is silent while commitSync retries",
		script:  hosted + protocolAnn + " --commit after" + failCommits("NOT_COORDINATOR"),
		want:    []string{"INFO NOT_COORDINATOR"},
		without: []string{"WARN", "ERROR"},
	},
	{
		name: "a join that cannot succeed is an error",
		script: kafka + `; fault JoinGroup,error=INCONSISTENT_GROUP_PROTOCOL; consumer ann --group g
			; wait 1s; logs ann`,
		want: []string{"ERROR INCONSISTENT_GROUP_PROTOCOL: A JoinGroup"},
	},
	{
		name:    "a producer warns that its dead leader refuses connections",
		script:  kafka + " replicas=3; load 1/s; wait 2s; kill A; wait 18s; logs app",
		want:    []string{"INFO The connection to broker A", "WARN Could not connect to broker A"},
		without: []string{"broker B"},
	},
	{
		name: "a silent machine causes no warning",
		script: hosted + ` broker.session.timeout.ms=60000; wait 1s; crash C; consumer ann --group g
			; wait 20s; logs ann`,
		want:    []string{"INFO Could not connect to the coordinator"},
		without: []string{"WARN"},
	},
	{
		name: "a full buffer shows only in its exception",
		script: kafka + ` partitions=2; producer till buffer.memory=16384 max.block.ms=1000
			; fault Produce,delay=5s; send a --partition 0; send b --partition 1; wait 3s; logs till`,
		want:    []string{"ERROR BufferExhaustedException"},
		without: []string{"WARN"},
	},
	{
		name:   "the retries of a poison record are folded",
		script: kafka + "; send tea bad; consumer ann --fail-on bad; wait 10s; logs ann",
		want: []string{"ERROR RuntimeException: Could not process orders-0 offset 1", "Seeking back",
			"10.000s ERROR", "attempt 10", "9 more times"},
		without: []string{"attempt 2"},
	},
	{
		name: "a coordinator is lost, missing and found again",
		script: hosted + `; consumer ann --group g; wait 5s; kill C; wait 20s; restart C; wait 10s
			; logs ann`,
		want: []string{"INFO Lost the connection", "WARN Could not connect to the coordinator",
			"INFO COORDINATOR_NOT_AVAILABLE", "coordinator is broker C"},
		without: []string{"ERROR"},
	},
	{
		name:   "a fatal exception closes the consumer",
		script: kafka + "; consumer ann auto.offset.reset=none; wait 1s; logs ann",
		want:   []string{"ERROR NoOffsetForPartitionException", "orders-0", "Closed"},
	},
	{
		name: "a producer at a zombie sees only successes",
		script: kafka + ` replicas=3; producer till acks=1; load 1/s; wait 5s; isolate A --controller
			; wait 25s; logs till`,
		want:    []string{"offsets 20..29 within"},
		without: []string{"WARN", "ERROR", "broker B"},
	},
	{
		name: "a new leader acknowledges the zombie's offsets again",
		script: kafka + ` replicas=3; producer till acks=1; load 1/s; wait 5s; isolate A --controller
			; wait 60s; heal; wait 10s; logs till`,
		want:    []string{"offsets 50..59 within", "offsets 60..6", "70.000s INFO", "offsets 5.."},
		without: []string{"broker A", "broker B"},
	},
	{
		name: "retries and failures are summed up",
		script: kafka + ` replicas=2 min.insync.replicas=2; stop B; wait 1s
			; producer till request.timeout.ms=1000 delivery.timeout.ms=2000; load 2/s; wait 9s
			; logs till`,
		want: []string{"WARN NOT_ENOUGH_REPLICAS: 1 attempt", "ERROR TimeoutException", "10.000s",
			"attempts", "Sent 18 records", "Still waiting"},
	},
	{
		name: "a producer learns of added partitions with its metadata",
		script: kafka + `; producer till; send k1=a k1=b k1=c k2=d; wait 1s; topic orders partitions=3
			; wait 5m; send k1=e; wait 10s; logs till`,
		want: []string{"orders-0: k1 k2.", "300.0", "3 partitions instead of 1", "orders-2: k1."},
	},
	{
		name: "keys are listed again only when one begins to dominate",
		script: kafka + `; producer till; load 2/s --keys 2; wait 20s; load 2/s --keys 1; wait 20s
			; logs till`,
		want:    []string{"10.000s INFO Keys", "30.000s INFO Keys", "keyed records had the key k1"},
		without: []string{"20.000s INFO Keys", "40.000s INFO Keys"},
	},
	{
		name:    "many keys are listed in part, and once",
		script:  kafka + "; producer till; load 3/s --keys 1000; wait 20s; logs till",
		want:    []string{"k24. Not listed: 6 keys."},
		without: []string{"20.000s INFO Keys"},
	},
	{
		name:    "acks=0 names no offset",
		script:  kafka + "; producer till --acks 0; send tea; wait 10s; logs till",
		want:    []string{"Settings: acks=0.", "1 record succeeded without an offset"},
		without: []string{"Acks:"},
	},
	{
		name:    "a killed producer logs nothing",
		script:  kafka + "; producer till; send tea; kill till; wait 20s; producer till; logs till",
		want:    []string{"all defaults. 20.000s INFO Producer started"},
		without: []string{"Sent", "Closing"},
	},
}

func TestAClientLogsWhatItKnows(t *testing.T) {
	for _, c := range logCases {
		t.Run(c.name, c.check)
	}
}

func TestEachLogLineExistsInThai(t *testing.T) {
	isThai := func(r rune) bool { return unicode.Is(unicode.Thai, r) }
	for _, c := range logCases {
		for line := range strings.Lines(lastOutput(t, c.script, run.Options{Thai: true})) {
			if !strings.ContainsFunc(line, isThai) {
				t.Errorf("%s: %s", c.name, line)
			}
		}
	}
}

func TestALongLogKeepsItsNewestLines(t *testing.T) {
	seeks := strings.Repeat("; seek 0", evidence.MaxTailLines)
	output := lastOutput(t, kafka+"; consumer ann"+seeks+"; seek 7; logs ann", run.Options{})
	lines := strings.Split(strings.TrimSpace(output), "\n")
	if len(lines) != evidence.MaxTailLines+1 {
		t.Errorf("got %d lines", len(lines))
	}
	first, last := lines[0], lines[len(lines)-1]
	if !strings.Contains(first, "2 older lines") || !strings.Contains(last, "offset 7") {
		t.Errorf("the log runs from %q to %q", first, last)
	}
}

func TestLogsRefusesWhatHasNoLog(t *testing.T) {
	for script, want := range map[string]string{
		"logs ann":                           "needs Kafka mode",
		kafka + "\nlogs ann":                 "no client has a log yet",
		kafka + "\nlogs A":                   "A is a broker",
		kafka + "\nconsumer ann\nlogs annie": "use one of ann",
	} {
		errs := run.Play([]byte(script), run.Options{}).Errors
		if len(errs) != 1 || !strings.Contains(errs[0].Message, want) {
			t.Errorf("%q: got %v, want %q", script, errs, want)
		}
	}
}
