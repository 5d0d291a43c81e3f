package wire

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/recording"
)

func TestMain(m *testing.M) { suite.Main(m) }

// testCase is a script, and the settings of its topics. Its name is also that of its recording and
// of its first topic.
type testCase struct {
	name string
	settings
	script func(*client)
}

var sixPartitions = settings{partitions: 6}

var cases = []testCase{
	{"restart", settings{}, afterRestart}, // first, while Kafka has little to load

	{"api-versions", settings{}, apiVersions},
	{"unsupported", settings{}, unsupportedRequests},
	{"metadata", settings{partitions: 2}, describeTopics},
	{"creation", settings{}, createTopics},
	{"auto-create-true", settings{}, autoCreation(true)},
	{"auto-create-false", settings{}, autoCreation(false)},
	{"coordinators", settings{}, coordinators},

	// After "creation", which needs a Kafka without __consumer_offsets.
	{"group-log", settings{}, offsetsTopicRequests},
	{"txn-log", settings{partitions: 2}, stateTopicRequests}, // before a restart raises its epoch
	{"group-restart", settings{partitions: 2}, groupsAfterRestart},
	{"group-versions", settings{}, groupVersions},
	{"group-states", settings{}, groupStates},
	{"group-refused", settings{}, refusedJoins},
	{"group-rebalances", settings{}, rebalances},
	{"group-abandoned", settings{}, abandonedRequests},
	{"group-pending", settings{}, pendingMembers},
	{"group-assignors", settings{}, assignorChoice},
	{"group-static", settings{}, staticMembers},
	{"group-commit", settings{partitions: 2}, offsetCommits},
	{"group-fetch", settings{partitions: 2}, offsetFetches},
	{"group-delete-offsets", settings{partitions: 2}, offsetDeletions},
	{"group-deleted-topic", settings{partitions: 2}, offsetsOfDeletedTopic},
	{"group-admin", settings{partitions: 2}, groupAdmin},
	{"group-timeouts", settings{}, groupTimeouts},
	randomGroupCase(1), randomGroupCase(2), randomGroupCase(3),

	{"group-consumer-restart", sixPartitions, consumersAfterRestart},
	{"group-consumer-rebalances", sixPartitions, consumerRebalances},
	{"group-consumer-subscriptions", sixPartitions, consumerSubscriptions},
	{"group-consumer-patterns", sixPartitions, consumerPatterns},
	{"group-consumer-epochs", sixPartitions, consumerEpochs},
	{"group-consumer-static", sixPartitions, staticConsumers},
	{"group-consumer-replaced", sixPartitions, replacedDuringRebalance},
	{"group-consumer-refused", sixPartitions, refusedHeartbeats},
	{"group-consumer-offsets", sixPartitions, consumerOffsets},
	{"group-consumer-admin", sixPartitions, consumerAdmin},
	{"group-consumer-classic", sixPartitions, changingProtocol},
	{"group-consumer-timeouts", sixPartitions, consumerTimeouts},
	randomConsumerCase(1), randomConsumerCase(2),

	{"txn-versions", settings{partitions: 2}, transactionVersions},
	{"txn-refused", settings{partitions: 2}, refusedTransactions},
	{"txn-end", settings{partitions: 2}, underBothProtocols(endStories...)},
	{"txn-produce", settings{partitions: 2}, underBothProtocols(produceStories...)},
	{"txn-overtaken", settings{partitions: 2}, overtakenBatch},
	{"txn-fencing", settings{partitions: 2}, underBothProtocols(fencingStories...)},
	{"txn-offsets", settings{partitions: 2}, underBothProtocols(offsetStories...)},
	{"txn-consumer", settings{partitions: 2}, underBothProtocols(story{"", consumerTransactions})},
	{"txn-read", settings{partitions: 2}, committedReads},
	{"txn-waiting", settings{partitions: 2}, waitingForCommit},
	{"txn-admin", settings{partitions: 2}, transactionAdmin},
	{"txn-markers", settings{partitions: 2}, writtenMarkers},
	{"txn-timeouts", settings{partitions: 2}, transactionTimeouts},
	{"txn-feature", settings{partitions: 2}, firstFeatureVersion},
	{"txn-last-epoch", settings{partitions: 2}, lastEpoch},
	randomTransactionCase(1), randomTransactionCase(2),

	{"produce", settings{partitions: 2}, produceRequests},
	{"record-sets", settings{}, recordSets},
	{"records", settings{}, malformedRecords},
	{"timestamps", settings{}, timestamps},
	{"future", settings{timestampAfterMaxMs: 10 * dayMs}, raisedTimestampLimit},
	{"sizes", settings{maxMessageBytes: 300, segmentBytes: 200}, batchSizes},
	{"default-size", settings{}, defaultSizes},
	{"idempotence", settings{partitions: 2}, idempotence},
	{"compression", settings{}, compression},
	{"framing", settings{}, compressedFraming},
	{"compacted", settings{compact: true, segmentMs: hourMs}, compactedTopic},
	{"retention", settings{retentionMs: dayMs, segmentMs: hourMs}, afterRetention},

	{"fetch", settings{partitions: 2}, fetchRequests},
	{"fetch-limits", settings{partitions: 2}, fetchLimits},
	{"segments", settings{segmentBytes: 150}, fetchAcrossSegments},
	{"waiting", settings{partitions: 2}, waitingFetches},
	{"list-offsets", settings{partitions: 2}, listOffsetsRequests},
	{"special-offsets", settings{partitions: 2, segmentBytes: 150}, specialOffsets},

	{"fetch-versions", settings{partitions: 2}, fetchVersions},
	{"fetch-large", settings{partitions: 2}, largeFetches},
	{"fetch-deleted", settings{}, fetchDeletedTopic},

	{"log-append-time", settings{}, logAppendTime},
	{"old-timestamps", settings{}, oldTimestamps},
	{"compression-type", settings{}, compressionType},
	{"converted-size", settings{}, convertedSize},
	{"our-codecs", settings{}, ourCodecs},
	{"durability", settings{}, durabilitySettings},

	{"create-topics", settings{}, createTopicsRequests},
	{"create-errors", settings{}, refusedTopics},
	{"assignments", settings{}, replicaAssignments},
	{"create-partitions", settings{}, createPartitionsRequests},
	{"delete-topics", settings{}, deleteTopicsRequests},
	{"recreated", settings{}, recreatedTopic},
	{"delete-records", settings{partitions: 2}, deleteRecordsRequests},
	{"log-start", settings{segmentBytes: 200}, afterDeleteRecords},
	{"share-group", settings{}, shareGroup},
	{"describe-cluster", settings{}, describeClusterRequests},
	{"log-dirs", settings{partitions: 2, segmentBytes: 150}, describeLogDirsRequests},

	{"describe-configs", settings{}, describeConfigsRequests},
	{"alter-configs", settings{}, alterConfigsRequests},
	{"replace-configs", settings{}, replaceConfigsRequests},
	{"config-values", settings{}, configValues},
	{"config-effects", settings{}, configEffects},

	randomCase(1), randomCase(2), randomCase(3),
}

func TestWire(t *testing.T) {
	if referee.Live() {
		startKafka(t)
	}
	var played []*client
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			ours := c.playOurs(t)
			played = append(played, ours)
			input := fmt.Sprintf("%+v %x", c.settings, ours.input.Sum(nil))
			answers := referee.Answers(t, c.name, input, func() recording.Facts { return c.playKafka(t) })
			compare(t, c.name, answers, ours.facts)
		})
	}
	if len(played) == len(cases) {
		t.Run("coverage", func(t *testing.T) { checkCoverage(t, played) })
	}
	t.Run("unrecorded", playUnrecorded)
}

type apiVersion struct{ key, version int16 }

// checkCoverage fails unless the cases have compared both ends of each API's range of versions.
func checkCoverage(t *testing.T, played []*client) {
	play(t, testCase{name: "coverage", script: func(c *client) {
		for _, api := range c.exchange(&kmsg.ApiVersionsRequest{}).(*kmsg.ApiVersionsResponse).ApiKeys {
			if api.ApiKey == kmsg.Produce.Int16() {
				api.MinVersion = 3 // the lower ones are announced, but refused
			}
			for _, version := range []int16{api.MinVersion, api.MaxVersion} {
				if !slices.ContainsFunc(played, func(c *client) bool {
					return slices.Contains(c.asked, apiVersion{api.ApiKey, version})
				}) {
					t.Errorf("no case compares %s version %d with Kafka: add a c.ask, and record it",
						kmsg.NameForKey(api.ApiKey), version)
				}
			}
		}
	}}, startOurs(t, settings{}, listenOnLoopback), ourNowMs)
}

// playUnrecorded plays new random sequences, or the one that WIRE_SEED names.
func playUnrecorded(t *testing.T) {
	if !referee.Live() {
		t.Skip("needs Kafka: make test-kafka")
	}
	first, count := 1000+rand.Uint64N(1e9), uint64(30)
	if seed, err := strconv.ParseUint(os.Getenv("WIRE_SEED"), 10, 64); err == nil {
		first, count = seed, 1
	}
	for seed := first; seed < first+count; seed++ {
		sequences := []testCase{randomCase(seed)}
		if seed < first+10 {
			sequences = append(sequences, randomGroupCase(seed))
		}
		if seed < first+3 {
			sequences = append(sequences, randomTransactionCase(seed), randomConsumerCase(seed))
		}
		for _, c := range sequences {
			if compare(t, c.name, c.playKafka(t), c.playOurs(t).facts); t.Failed() {
				t.Fatalf("repeat it with WIRE_SEED=%d", seed)
			}
		}
	}
}

func (c testCase) playOurs(t *testing.T) (played *client) {
	if !strings.HasPrefix(c.name, "group-") && !strings.HasPrefix(c.name, "txn-") {
		return play(t, c, startOurs(t, c.settings, listenOnLoopback), ourNowMs)
	}
	synctest.Test(t, func(t *testing.T) {
		played = play(t, c, startOurs(t, c.settings, listenOnPipes), ourNowMs)
	})
	return played
}

func (c testCase) playKafka(t *testing.T) recording.Facts {
	return play(t, c, kafkaBroker{t, kafka, c.settings}, time.Now().UnixMilli()).facts
}
