package kafka_test

import (
	"slices"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/run"
)

// playEach runs scripts that check themselves: see inKafkaMode.
func playEach(t *testing.T, scripts map[string]string) {
	t.Helper()
	for name, script := range scripts {
		t.Run(name, func(t *testing.T) {
			play(t, inKafkaMode(script), run.Options{Story: true}, func(event.Event) {})
		})
	}
}

func TestAChangedTopicSettingTakesEffect(t *testing.T) {
	const twoSends = "send k=a; wait 1s; send k=b; wait 1s;"
	playEach(t, map[string]string{
		"retention.ms": ";" + twoSends + "topic orders retention.ms=1s; wait 30s; expect log=",
		"retention.bytes": "segment.bytes=100;" + twoSends +
			"topic orders retention.bytes=1; wait 30s; expect log=b",
		"segment.bytes": "replicas=2; topic orders segment.bytes=100;" + twoSends +
			"expect segments=2; expect segments=2 --on B",
		"segment.ms": "; topic orders segment.ms=500;" + twoSends + "expect segments=2",
		"segment.index.bytes": "; topic orders segment.index.bytes=24 index.interval.bytes=1;" +
			twoSends + "roll;" + twoSends + twoSends + "expect segments=3..5",
		"compaction on": "; send keyless; wait 1s;" + twoSends + `roll
			topic orders cleanup.policy=compact; send c; wait 15s
			expect log=b error=InvalidRecordException`,
		"compaction off": "cleanup.policy=compact;" + twoSends +
			"roll; topic orders cleanup.policy=delete; send c; wait 15s; expect log=a,b,c",
		"min.compaction.lag.ms": "cleanup.policy=compact min.compaction.lag.ms=1h;" + twoSends + `roll
			wait 15s; expect log=a,b; topic orders min.compaction.lag.ms=0; wait 15s; expect log=b`,
		"max.message.bytes": `; topic orders max.message.bytes=10; send a; wait 1s
			expect error=RecordTooLargeException
			topic orders max.message.bytes=1kB; send b; wait 1s; expect log=b`,
		"flush.messages on": `replicas=2; send a; wait 1s; topic orders flush.messages=1
			send b; wait 1s; crash A; crash B; expect log=a,b --on A; expect log=a,b --on B`,
		"flush.messages off": `replicas=2 fsync=on; send a; wait 1s; topic orders flush.messages=9
			send b; wait 1s; crash A; crash B; expect log=a --on A; expect log=a --on B`,
		"flush.messages while a request waits": `replicas=2; slow B 2s; send a; wait 1s
			topic orders flush.messages=1; wait 5s; expect acknowledged=a`,
		"earlier changes stay": "; topic orders segment.bytes=100; topic orders retention.ms=1h;" +
			twoSends + "expect segments=2",
		"with new partitions": `; topic orders partitions=2 max.message.bytes=10
			send a --partition 0; send b --partition 1; wait 1s; expect failed-count=2`,
		"other topics": `; topic bills; topic bills partitions=1 max.message.bytes=10
			send a; wait 1s; expect error=NONE`,
		"a broker that was down": `replicas=2; stop B; topic orders segment.bytes=100;` + twoSends +
			"restart B; wait 5s; expect segments=2 --on B",
		"a broker that is cut off": `; isolate A --controller; topic orders max.message.bytes=10
			send a; wait 1s; heal; wait 1s; send b; wait 1s; expect acknowledged=a failed=b`,
	})
}

func TestChangingMinISR(t *testing.T) {
	const strict = "replicas=2 min.insync.replicas=2;"
	playEach(t, map[string]string{
		"a retrying send succeeds": strict + `stop B; send a; wait 10s; expect error=PENDING elr=B
			topic orders min.insync.replicas=1; expect elr=; wait 1s; expect error=NONE`,
		"a waiting request is answered": strict + `kill B; send a; wait 15s
			expect log-end=1 high-watermark=0
			topic orders min.insync.replicas=1; wait 5ms; expect high-watermark=1 error=NONE`,
		"raising it stops writes": `replicas=2; stop B; topic orders min.insync.replicas=2
			send a; wait 5s; expect log=; restart B; wait 5s; expect acknowledged=a`,
		"the same value keeps the ELR": `replicas=2; topic orders min.insync.replicas=2; stop B
			topic orders min.insync.replicas=2 retention.ms=1h; expect elr=B`,
		"without a leader nobody stays eligible": `replicas=2; stop B; stop A; wait 1s
			restart B; wait 5s; expect leader=none elr=A
			topic orders min.insync.replicas=2; restart A; wait 10s; expect leader=none elr=
			elect --unclean; expect leader=A`,
	})
}

func TestEnablingUncleanElectionsWaitsForTheControllersCheck(t *testing.T) {
	const offline = `replicas=3; stop B; stop C; stop A; wait 5s; restart B; restart C; wait 55s
		topic orders unclean.leader.election.enable=true;`
	playEach(t, map[string]string{
		"after five minutes": offline + `elect --preferred; stop C; wait 239s; expect leader=none
			wait 1s; expect leader=B`,
		"after a new controller's five minutes": offline + `restart controller
			wait 299s; expect leader=none; wait 1s; expect leader=B`,
		"unless a broker returns": offline + "restart C; wait 5s; expect leader=B",
		"disabled again": offline + `topic orders unclean.leader.election.enable=false
			wait 5m; expect leader=none`,
	})
}

func TestRepairingTheOffsetsLog(t *testing.T) {
	const hosted = "replicas=2 offsets.topic.replication.factor=2 auto.offset.reset=earliest "
	const offline = hosted + "; stop A; stop B; wait 2s; restart A; wait 5s; expect coordinator=none;"
	playEach(t, map[string]string{
		"min.insync.replicas": hosted + `min.insync.replicas=2; stop A
			topic orders min.insync.replicas=1; send a; consumer c --group g; wait 20s; expect processed=
			topic __consumer_offsets min.insync.replicas=1; wait 20s; expect processed=a committed=1`,
		"all elections": offline + "elect --unclean; wait 1s; expect coordinator=A leader=A",
		"its election": offline + `elect --unclean --topic __consumer_offsets; wait 1s
			expect coordinator=A leader=none`,
		"another election": offline + "elect --unclean --topic orders; wait 1s; expect coordinator=none",
		"its setting": offline + `topic __consumer_offsets unclean.leader.election.enable=true
			wait 5m; expect coordinator=A leader=none`,
		"preferred": hosted + `; restart B; consumer c --group g; wait 5s
			expect --group g coordinator=A
			elect --preferred; wait 1s; expect coordinator=B error=NONE`,
	})
}

// The ranges under load are those observed on Kafka 4.1.0, with a proxy that delayed the fetches.
func TestASlowFollowerDelaysAcks(t *testing.T) {
	const (
		cluster     = "replicas=3 min.insync.replicas=2;"
		loaded      = "load 2/s; wait 6s;"
		oneInFlight = "producer p max.in.flight.requests.per.connection=1;"
		unharmed    = "wait 100s; expect isr=A,B,C failed= slowest-ack="
	)
	playEach(t, map[string]string{
		"one send": cluster + "wait 100ms; slow C 2s; send a; wait 3s;" +
			"expect slowest-ack=2s..2.1s",
		"2s":              cluster + loaded + "slow C 2s;" + unharmed + "10s..12.1s",
		"5s":              cluster + loaded + "slow C 5s;" + unharmed + "25s..30.1s",
		"2s, one request": cluster + oneInFlight + loaded + "slow C 2s;" + unharmed + "2s..4.1s",
		"5s, one request": cluster + oneInFlight + loaded + "slow C 5s;" + unharmed + "5s..10.1s",
		"40s": cluster + loaded + `slow C 40s; wait 38s; expect isr=A,B,C; wait 2s; expect isr=A,B
			wait 60s; expect slowest-ack=38s..40s acknowledged-count=212 duplicated=
			heal; wait 23s; expect isr=A,B; wait 3s; expect isr=A,B,C`,
		"idle":     cluster + "wait 1s; slow C 40s; wait 2m; expect isr=A,B,C",
		"a leader": cluster + "slow A 5s; send a; wait 1s; expect error=NONE",
		"zero":     cluster + "slow C 5s; slow C 0; send a; wait 1s; expect error=NONE",
		"restarted": cluster + `slow C 5s; restart C; wait 10s; heal B
			send a; wait 4s; expect error=PENDING`,
	})
}

func TestKillingAProducer(t *testing.T) {
	playEach(t, map[string]string{
		"loses its buffer": `; producer p linger.ms=5s; send a; wait 1s; kill p; wait 3m
			expect log= acknowledged= failed= error=LOST`,
		"leaves a request on its way": `network.latency.ms=100; send a; wait 2s; send b; wait 50ms
			kill app; wait 1s; expect log=a,b acknowledged=a failed=`,
		"stops only its loads": `; producer p; load 1/s; producer q; load 1/s; wait 2s
			kill q; load 0 --from q; producer q; wait 2s; expect acknowledged-count=6`,
		"frees its name":       "; send a; kill app; producer app; send b; wait 1s; expect log=b",
		"comes after a broker": "replicas=2; producer B; kill B; send a; wait 15s; expect isr=A log=a",
		"needs no such broker": "; producer c; send a; kill c; wait 1s; expect log=",
		"comes after a consumer": `; producer x; consumer x; send a; kill x; wait 1s
			send b; kill x; wait 1s; expect log=a`,
	})
}

func TestAKillAbandonsTheRecordsOfEveryRunOnce(t *testing.T) {
	script := inKafkaMode(`; producer p linger.ms=1s; send a; wait 2s; send b
		producer p; send c; kill p; producer p; send d; kill p; wait 5s; expect log=a`)
	var counts []int
	play(t, script, run.Options{}, func(e event.Event) {
		if killed, ok := e.What.(event.ProducerKilled); ok {
			counts = append(counts, len(killed.Records))
		}
	})
	if !slices.Equal(counts, []int{2, 1}) {
		t.Errorf("the kills abandon %v records, want 2 and 1", counts)
	}
}

func TestOnlyAnInvalidRecordGetsTheBrokersException(t *testing.T) {
	const compacted = "cleanup.policy=compact;"
	playEach(t, map[string]string{
		"valid first":   compacted + "send k=a b; wait 1s; expect error=KafkaException failed=a,b",
		"invalid first": compacted + "send a k=b c; wait 1s; expect error=InvalidRecordException log=",
		"no record is named": compacted + `fault Produce,error=INVALID_RECORD
			send k=a b; wait 1s; expect error=InvalidRecordException`,
	})
}

func TestRetentionAndCompactionHaveTheirOwnTimers(t *testing.T) {
	playEach(t, map[string]string{
		"retention": `retention.ms=1s; send a; wait 29s; expect log=a; wait 1s; expect log=
			send b; wait 299s; expect log=b; wait 1s; expect log=`,
		"after a restart": `retention.ms=1s log.retention.check.interval.ms=1s; send a; wait 20s
			restart A; wait 29s; expect log=a; wait 2s; expect log=`,
		"compaction": `cleanup.policy=compact log.retention.check.interval.ms=1s; send k=a k=b
			wait 1s; roll; wait 13s; expect log=a,b; wait 1s; expect log=b`,
	})
}
