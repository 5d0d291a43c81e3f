package scenario_test

import "testing"

func TestStepModeHasKafkasSafeguards(t *testing.T) {
	const till = "producer till --idempotent; send tea; "
	for story, script := range map[string]string{
		"an old epoch is refused": till + "send rice --epoch 1; send soup --epoch 0; " +
			"expect error=INVALID_PRODUCER_EPOCH",
		"a restart forgets no producer": till + "roll; producer app; send rice; restart; resend 1; " +
			"expect verdict=DUPLICATE",
		"an idle producer expires": till + "wait 1d; resend; expect verdict=APPEND",
	} {
		t.Run(story, func(t *testing.T) { passes(t, script) })
	}
}

func TestKafkaModesCoordinatorIsABroker(t *testing.T) {
	const (
		mode = "config mode=kafka auto.offset.reset=earliest "
		ann  = "; send tea; consumer ann --group g --commit after; wait 5s; expect committed=1; "
	)
	for story, script := range map[string]string{
		"one broker":   mode + ann + "expect coordinator=A",
		"five brokers": mode + "replicas=5" + ann + "expect coordinator=E",
		"another takes over": mode + "replicas=3" + ann +
			"restart coordinator; wait 5s; expect coordinator=A leader=A committed=1",
		"a restart brings back the last one": mode + "replicas=2 offsets.topic.replication.factor=1" +
			ann + "kill B; wait 10s; expect coordinator=none; " +
			"restart coordinator; wait 5s; expect coordinator=B committed=1",
		"an election before the first group repairs its log": mode + "replicas=2; " +
			"stop A; stop B; wait 2s; restart A; wait 5s; elect --unclean; wait 1s" + ann,
		"offsets expire after a week": mode + ann +
			"leave ann; wait 167h; expect --group g committed=1; wait 2h; expect --group g committed=-1",
		"a running consumer keeps its offsets": mode + "offsets.retention.minutes=10; " +
			"send tea; consumer ann; wait 30m; expect committed=1",
	} {
		t.Run(story, func(t *testing.T) { passes(t, script) })
	}
}

func TestLostCountsTheRecordsThatReuseAPassedOffset(t *testing.T) {
	const (
		read   = "send tea; consumer ann; poll; process; "
		erased = "config fsync=off; " + read + "crash; restart; "
		reused = erased + "send rice soup; "
	)
	for story, script := range map[string]string{
		"after a power cut":    reused + "poll; process; expect processed=tea,soup lost=1",
		"before the next poll": reused + "expect lost=1",
		"after a torn tail":    read + "crash; tear 1; restart; send rice soup; expect lost=1",
		"after an unclean election": "config replicas=2; isolate B; wait 31s; " + read +
			"crash A; elect B --unclean; send rice soup; poll; process; expect lost=1",
		"in a group": "config fsync=off; send tea; consumer ann --group g; poll; process; " +
			"crash; restart; send rice soup; expect lost=1; expect --group g lost=1",
		"after a commit and a restart": "config fsync=off; " + read +
			"commit; crash; restart; send rice soup; consumer ann; poll; process; expect lost=1",

		"not if nothing reuses the offset": erased + "expect lost=0",
		"not if the record is a retry":     erased + "resend; expect lost=0",
		"not after a seek back":            reused + "seek 0; poll; process; expect lost=0",
		"not after a restart without a commit": reused +
			"consumer ann; poll; process; expect processed=tea,rice,soup lost=0",
		"not for another consumer": reused + "consumer bob; poll; process; expect --from bob lost=0",
	} {
		t.Run(story, func(t *testing.T) { passes(t, script) })
	}
}
