package run

import (
	"fmt"
	"strings"
	"testing"
)

// headlineCase is a script, and parts of the headline that it must end on.
type headlineCase struct{ script, lead, rest string }

func checkHeadlineCases(t *testing.T, setup string, cases []headlineCase) {
	t.Helper()
	for _, c := range cases {
		_, state := finalState(t, setup+c.script)
		got := state["headlines"]["now"]
		if !strings.Contains(got.Text("lead"), c.lead) || !strings.Contains(got.Text("rest"), c.rest) {
			t.Errorf("%s:\n got %v\nwant %q and %q", c.script, got, c.lead, c.rest)
		}
	}
}

func TestTheHeadlineSaysWhyWritesWait(t *testing.T) {
	const (
		busy = "load 2/s; wait 2s; "
		dark = busy + "kill A; kill B; kill C; "
	)
	checkHeadlineCases(t, threeBrokers, []headlineCase{
		{busy + "kill A; wait 4s", "Writes are waiting:", "the silent broker A"},
		{busy + "crash A; wait 20s", "Writes to P0 are waiting:", "still waits for broker A to answer"},
		{busy + "stop B; stop C; wait 9s", "Writes are waiting:", "min.insync.replicas"},
		{busy + "stop B; stop C; wait 125s", "TimeoutException", "delivery.timeout.ms"},
		{busy + "stop A; wait 2s; restart A", "Broker A is running, but is not in sync", "caught up"},
		{"stop C; wait 1s; stop B; wait 1s; stop A; wait 1s; restart A", "P0, P1 and P2 have no leader",
			"broker A is running, but the controller does not count it as alive"},
		{"kill A; kill B; kill C; wait 20s", "No broker is running", "nothing can be written"},
		{dark + "wait 20s", "Writes are waiting:", "no broker is running"},
		{dark + "wait 125s", " sends failed", "No broker is running"},
		{dark + "wait 125s; restart A; restart B; restart C; wait 10s", "flowing now", " sends failed"},
		{"producer p linger.ms=20000; load 1/s; wait 5s", "records waiting", "still in the buffer"},
	})
}

func TestTheHeadlineNamesEveryPartitionThatIsAffected(t *testing.T) {
	const (
		six  = threeBrokers + "config partitions=6; "
		busy = "load 6/s; wait 2s; "
	)
	checkHeadlineCases(t, "", []headlineCase{
		{threeBrokers + "stop B; stop C; wait 3s", "P0, P1 and P2 have too few in-sync replicas:", ""},
		{threeBrokers + "config partitions=1; stop B; stop C; wait 3s", "P0 has too few", ""},
		{six + "stop B; stop C; wait 3s", "6 partitions have too few", ""},
		{threeBrokers + busy + "stop B; stop C; wait 3s", "waiting", "P0, P1 and P2 have fewer in-sync"},
		{six + "producer p acks=1; " + busy + "kill A; wait 4s", "Writes to P0 and P3",
			"P0 and P3 have lost their leader, broker A, and get a new one"},
		{"config mode=kafka partitions=2 retention.ms=2000; send a --partition 0; " +
			"send b --partition 1; wait 5s", "P0 and P1 keep records beyond retention.ms", ""},
		{oneBroker + annHasTea + "topic orders partitions=4; producer p; send x --partition 1; " +
			"send y --partition 3; wait 2s", "P1 and P3 are new, and have 2 unread records", "finds them"},
		{"config mode=kafka partitions=3; consumer k; load 3/s --keys 9; wait 5s; kill k; wait 9s",
			"growing", "is not reading P0, P1 and P2."},
	})
}

func TestTheHeadlineSaysHowWritesCameThrough(t *testing.T) {
	const busy = "load 2/s; wait 2s; "
	checkHeadlineCases(t, threeBrokers, []headlineCase{
		{busy + "kill A; wait 15s", "Writes stalled for up to", "no send failed. Nothing is lost."},
		{"producer p acks=1; " + busy + "crash A; wait 35s",
			"Writes to P0 stalled", "Nothing is lost, but that was luck: acks=1"},
		{busy + "stop A; wait 2s; restart A; wait 5s; stop B; wait 5s",
			"Brokers A and B handed over", "Nothing is lost."},
		{"producer p acks=1; send tea --drop ack; wait 5s", "1 duplicate", "without idempotence"},
	})
}

func TestTheHeadlineSaysHowARecordWasLost(t *testing.T) {
	const (
		tea    = "send tea; wait 1s; "
		zombie = "producer p acks=1; load 1/s; wait 2s; isolate A --controller; wait 15s"
	)
	checkHeadlineCases(t, "config mode=kafka replicas=3 min.insync.replicas=2; ", []headlineCase{
		{zombie, "records lost", "broker A does not know that broker B leads P0"},
		{zombie + "; heal; wait 5s", "records lost", "the new leader, broker B, has none"},
		{zombie + "; heal; wait 5s; load 2/s; wait 2s", "Writes are flowing", "This run has lost"},
		{tea + "crash A; crash B; crash C; restart A; restart B; restart C; wait 40s",
			"1 acknowledged record lost", "brokers A, B and C had tea only in their page caches"},
		{tea + "kill A; kill B; kill C; tear 9 --on A; crash B; restart C --blank", "lost",
			"broker B had tea only in its page cache when it lost power; broker C lost tea with its " +
				"disk; the copy of tea on broker A was damaged."},
		{"producer p acks=0; " + tea + "send rice --drop request; wait 1s",
			"lost", "no broker stored rice"},
	})
}

func TestTheHeadlineSaysWhyAGroupIsBehind(t *testing.T) {
	const (
		cook = " --group g --rate 1/s auto.offset.reset=earliest; "
		slow = "consumer k1" + cook + "consumer k2" + cook
	)
	checkHeadlineCases(t, threeBrokers, []headlineCase{
		{slow + "load 3/s; wait 2s", "“g” is not reading yet", "waits for more members"},
		{slow + "load 1/s; wait 5s; kill k1; wait 5s", "“g” is not reading yet", "k1 is silent"},
		{slow + "load 3/s; wait 15s", "The lag is growing", "3/s arrive, and the group processes 2/s."},
		{slow + "consumer x --group h; load 3/s; wait 15s", "growing", "group “g” processes"},
		{slow + "load 2/s --keys 1; wait 15s", "The lag is growing", "k1 falls behind"},
		{slow + "consumer k3" + cook + "consumer k4" + cook + "load 6/s; wait 15s",
			"growing", "left for k4"},
		{slow + "load 1/s; wait 8s; kill k1; wait 15s", "The lag is growing", "k1 is silent"},
		{slow + "load 3/s; wait 15s; leave k1; wait 2s", "records skipped", "k1 stopped"},
		{slow + "load 3/s; wait 15s; leave k1; wait 20s", "The lag is growing", "have skipped"},
		{"consumer k --group g; load 1/s; wait 5s; leave k; wait 9s", "growing",
			"no member of the group is running"},
		{"consumer k --group g; load 1/s; wait 5s; fault Fetch,drop-response; wait 10s",
			"The lag is growing", "the group processes 0"},
	})
}

func TestOnlyCommitsShowThatAGroupKeepsUp(t *testing.T) {
	const (
		cook    = "consumer k --group g --rate 2/s auto.offset.reset=earliest --commit after"
		backlog = "load 5/s; wait 6s; load 1/s; "
	)
	checkHeadlineCases(t, "config mode=kafka; ", []headlineCase{
		{cook + "; load 1/s; wait 10s", "the group keeps up", "its commits follow"},
		{cook + "; load 1/s; wait 10s; kill k", "Writes are flowing,", "every partition has a leader"},
		{"consumer k --group g; load 1/s; wait 9s; fault OffsetCommit,error=14; wait 15s",
			"The commits of the group are behind", "it has read further"},
		{backlog + cook + " max.poll.records=2; wait 10s", "Catching up", "the group processes 2/s"},
		{backlog + cook + "; wait 10s", "A backlog of", "the group processes 2/s"},
		{backlog + cook + " max.poll.interval.ms=5000; wait 10s", "overran max.poll.interval.ms", "5 s"},
		{backlog + cook + " max.poll.interval.ms=5000; wait 40s",
			"stuck in a loop", "max.poll.interval.ms"},
		{cook + "; load 4/s; wait 10s; load 1/s; wait 40s",
			"4/s arrived and the group processed 2/s", "now the group keeps up"},
	})
}

func TestTheHeadlineCountsSkippedRecordsAsExpectDoes(t *testing.T) {
	script := threeBrokers + "consumer k1 --group g --rate 2/s; consumer k2 --group g --rate 2/s; " +
		"load 10/s; wait 23s"
	for _, more := range []string{"; leave k2; wait 1s", "; leave k1; wait 9s"} {
		script += more
		_, state := finalState(t, script)
		text, _ := expected(told(script, Options{}), "skipped")
		got, want := state["headlines"]["now"], len(items(text, len(text)))
		if got["lead"] != fmt.Sprint(want, " records skipped:") ||
			!strings.Contains(got.Text("rest"), "auto-commit") {
			t.Errorf("%s: got %v, want %d", more, got, want)
		}
	}
}

func TestTheHeadlineNamesAReplicaThatCatchesUp(t *testing.T) {
	const start = "config mode=kafka replicas=3 min.insync.replicas=2 network.latency.ms=80 " +
		"replica.fetch.max.bytes=100; load 1/s; stop C; wait 35s; restart C"
	for _, more := range []string{"", "; wait 3s", "; stop A; wait 1s", "; stop A; wait 4s"} {
		_, state := finalState(t, start+more)
		if got := fmt.Sprint(state["headlines"]); !strings.Contains(got, "C is ") {
			t.Errorf("%s: got %s", more, got)
		}
	}
}

// The parts of the scripts of incidentCases.
const (
	oneBroker     = "config mode=kafka; "
	hostedCluster = "config mode=kafka replicas=3 min.insync.replicas=2 " +
		"offsets.topic.replication.factor=3; "
	annJoins  = "consumer ann --group cooks"
	annHasTea = annJoins + "; wait 4s; send tea; wait 5s; "
	annAbsent = "config mode=kafka offsets.retention.minutes=1; " + annHasTea +
		"leave ann; send rice; wait 1m; wait 1s"
	badMeal = "; wait 4s; send tea bad rice; wait 3s"
)

// incidentCases end on headlines that random histories seldom reach.
var incidentCases = []headlineCase{
	{oneBroker + annJoins + " --rate 0.2/s" + badMeal + "; consumer bob --group cooks; wait 4s",
		"is rebalancing", "waits for consumer ann, which has 2 records"},
	{hostedCluster + annHasTea + "isolate A --controller; wait 15s", "zombie leader", "broker A"},
	{oneBroker + annHasTea + "topic orders partitions=2; producer p; send x --partition 1; wait 2s",
		"The new partition P1", "metadata.max.age.ms"},
	{threeBrokers + annJoins + " --rate 1/s; load 3/s --keys 1; wait 12s", "lag", "hot partition P0"},
	{"config mode=kafka retention.ms=2000; load 1/s; wait 5s", "retention.ms", "active segment"},
	{"config mode=kafka retention.ms=2000; send tea; wait 5s", "retention.ms", "retention check"},
	{"config mode=kafka retention.bytes=99; load 1/s; wait 5s", "retention.bytes", "active segment"},

	{"config mode=kafka offsets.topic.replication.factor=3; " + annJoins + "; wait 1s",
		"no coordinator", "only 1 broker"},
	{threeBrokers + "config offsets.topic.replication.factor=1; " + annHasTea + "stop C; wait 2s",
		"no coordinator", "only replica on broker C"},
	{hostedCluster + annHasTea + "kill C; wait 2s", "broker C, has gone down", "commits"},
	{hostedCluster + annHasTea + "kill C; wait 12s", "had no coordinator for up to", "broker A"},
	{hostedCluster + annHasTea + "crash C; wait 12s", "Broker A", "still relies on broker C"},
	{hostedCluster + annHasTea + "isolate B; wait 2s", "Commits are held up", "silent broker B"},
	{hostedCluster + annHasTea + "topic orders min.insync.replicas=1; stop A; stop B; wait 3s",
		"Commits are held up", "min.insync.replicas"},
	{hostedCluster + annHasTea + "crash A; crash B; crash C; restart A; restart B; restart C; " +
		"leave ann; producer p; wait 12s", "were lost", "lacked them"},

	{threeBrokers + "slow C 5s; load 1/s; wait 4s", "waiting", "the slow broker C"},
	{threeBrokers + "slow C 200ms; load 1/s; wait 4s", "200 ms longer", "still in the ISR"},
	{oneBroker + "send tea rice; kill app", "died with 2 records", "2 records reached no log"},
	{oneBroker + annJoins + " --fail-on bad" + badMeal, "stuck on bad", "P0 must wait"},
	{oneBroker + annJoins + " --fail-on bad --on-error skip" + badMeal, "1 record skipped", "bad"},
	{oneBroker + "topic orders-dlt; " + annJoins + " --fail-on bad --on-error dead-letter" + badMeal,
		"bad is a dead letter", "orders-dlt"},
	{oneBroker + annHasTea + "reset cooks earliest", "not reset", "members"},
	{oneBroker + annHasTea + "leave ann; reset cooks earliest", "were reset", "next consumer"},
	{annAbsent, "expired", "auto.offset.reset"},
	{annAbsent + "; " + annJoins + "; wait 4s", "1 record skipped", "had expired"},
	{annAbsent + "; " + annJoins + " auto.offset.reset=earliest; wait 4s", "beginning", "had expired"},
}

func TestTheHeadlineNamesTheCauseOfAnIncident(t *testing.T) {
	checkHeadlineCases(t, "", incidentCases)
}

func TestTheHeadlineSaysWhyAConsumerCannotGoOn(t *testing.T) {
	const ann = "consumer ann --group cooks "
	checkHeadlineCases(t, "config mode=kafka replicas=2 offsets.topic.replication.factor=1; ",
		[]headlineCase{
			{ann + "auto.offset.reset=none; wait 30s",
				"ann exited on NoOffsetForPartitionException", "there is no commit"},
			{ann + "partition.assignment.strategy=range; wait 5s; " +
				ann + "partition.assignment.strategy=cooperative-sticky; wait 5s",
				"InconsistentGroupProtocolException", "offered only range"},
			{ann + "; wait 5s; kill B", "broker B, has gone down", "no other broker has"},
		})
}

func TestTheHeadlineBlamesNothingThatIsOverOrBesideThePoint(t *testing.T) {
	const (
		halted = threeBrokers + annJoins + "; consumer bob --group cooks; load 2/s --keys 1; " +
			"wait 10s; rate ann 0/s; wait 2s; "
		stalled = threeBrokers + annHasTea + "isolate C; load 1/s; wait 5s; "
	)
	for _, c := range []struct{ script, want, without string }{
		{halted + "consumer cat --group cooks; wait 20s", "waits for consumer ann", "hot partition"},
		{halted + "wait 20s", "lag is growing", "hot partition"},
		{stalled + "leave ann; reset cooks earliest; heal; " + annJoins + "; wait 20s", "", "reset"},
		{stalled + "reset cooks earliest; leave ann; heal; " + annJoins + "; wait 20s", "", "reset"},
		{oneBroker + annHasTea + "freeze ann; wait 50s; reset cooks earliest; thaw ann; wait 20s",
			"", "next consumer"},
	} {
		_, state := finalState(t, c.script)
		now := state["headlines"]["now"]
		text := now.Text("lead") + " " + now.Text("rest")
		if !strings.Contains(text, c.want) || strings.Contains(text, c.without) {
			t.Errorf("%s: got %q, want %q without %q", c.script, text, c.want, c.without)
		}
	}
}

func TestADroppedMembersLastPollIsNoBacklog(t *testing.T) {
	for _, protocol := range []string{"classic", "consumer"} {
		member := " --group cooks max.poll.interval.ms=6s group.protocol=" + protocol
		script := "config mode=kafka auto.offset.reset=earliest; load 20/s; wait 3s; load 0; " +
			"consumer ann --rate 1/s" + member + "; wait 5s; consumer bob" + member + "; wait 40s"
		_, state := finalState(t, script)
		lead := state["headlines"]["now"].Text("lead")
		lag := number(state["groups"]["cooks"], "lag")
		if lag != 0 || strings.Contains(lead, "backlog") || strings.Contains(lead, "Catching up") {
			t.Errorf("%s: the lag is %d, and the headline is %q", protocol, lag, lead)
		}
	}
}
