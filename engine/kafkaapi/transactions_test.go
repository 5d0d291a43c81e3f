package kafkaapi

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/storage/logtest"
)

// scripts/check/referee/wire compares the answers with Kafka's. These tests cover what it cannot:
// crashes, our own limits, the clock and narration.

func underBothProtocols(t *testing.T, test func(*testing.T, txn.Version)) {
	for _, protocol := range []txn.Version{txn.V1, txn.V2} {
		t.Run(fmt.Sprint("protocol ", protocol), func(t *testing.T) { test(t, protocol) })
	}
}

func wantCodes(t *testing.T, got []int64, want ...int64) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("error codes %v, want %v", got, want)
	}
}

func TestApiVersionsAnnouncesTheTransactionProtocol(t *testing.T) {
	for want, settings := range map[int16][]string{2: nil, 1: {"transaction.version=1"}} {
		f := startGroups(t, settings...)
		req := &kmsg.ApiVersionsRequest{Version: 3, ClientSoftwareName: "a", ClientSoftwareVersion: "1"}
		first := ask[*kmsg.ApiVersionsResponse](f, req)
		if !reflect.DeepEqual(first.FinalizedFeatures, []kmsg.ApiVersionsResponseFinalizedFeature{
			{Name: "transaction.version", MinVersionLevel: want, MaxVersionLevel: want}}) {
			t.Errorf("%v: %+v", settings, first.FinalizedFeatures)
		}
		f.nowMs++
		f.crash()
		if next := ask[*kmsg.ApiVersionsResponse](f, req); first.FinalizedFeaturesEpoch < 0 ||
			next.FinalizedFeaturesEpoch <= first.FinalizedFeaturesEpoch {
			t.Errorf("features epochs %d, then %d", first.FinalizedFeaturesEpoch,
				next.FinalizedFeaturesEpoch)
		}
	}
}

func TestAnOpenTransactionSurvivesAPowerCut(t *testing.T) {
	underBothProtocols(t, func(t *testing.T, protocol txn.Version) {
		f := startGroups(t)
		p := f.transactor("till-1", protocol)
		codes := []int64{p.write(0, "aborted"), p.end(false), p.write(0, "tea"), p.commitOffset(2, 7)}
		f.crash()
		unstable := p.send(&kmsg.OffsetFetchRequest{Version: 7, Group: "g", RequireStable: true,
			Topics: []kmsg.OffsetFetchRequestTopic{{Topic: "t", Partitions: []int32{2}}}})
		if values := f.committedValues(0); values != nil || len(f.offsetsOf("g")) > 0 {
			t.Errorf("before the commit: %q, %v", values, f.offsetsOf("g"))
		}
		wantCodes(t, append(codes, unstable, p.write(0, "rice"), p.end(true)), 0, 0, 0, 0, 88, 0, 0)
		f.crash()
		if values := f.committedValues(0); fmt.Sprint(values, f.offsetsOf("g")) != "[tea rice] map[2:7]" {
			t.Errorf("after it: %q, %v", values, f.offsetsOf("g"))
		}
	})
}

func TestACopiedPartitionKeepsItsOutcomesAndItsOpenTransactionCanBeAborted(t *testing.T) {
	f := start(t, Config{})
	f.copyIn(map[string][]byte{logName(0): slices.Concat(
		logtest.Transactional(0, 7), logtest.Marker(1, 7, false),
		logtest.Transactional(2, 8), logtest.Marker(3, 8, true),
		logtest.Transactional(4, 9), logtest.Transactional(5, 8), logtest.Marker(6, 8, true))})
	before := len(f.committedValues(0))
	open := &transactor{f: f, ID: 9}
	wantCodes(t, []int64{open.send(open.abortRequest("t"))}, 0)
	if after := len(f.committedValues(0)); before != 1 || after != 2 {
		t.Errorf("read_committed has %d records before the abort, and %d after it", before, after)
	}
}

func TestATimeoutWakesAWaitingReader(t *testing.T) {
	f := startGroups(t)
	f.transactor("till-1", txn.V2).write(0, "tea")
	req := committedFetch(0, 0)
	req.MaxWaitMillis = 1 << 30
	reader := f.begin(req)
	if waitMs, _ := f.PollCoordinators(); reader.ready() || waitMs < 60_000 || waitMs > 60_001 {
		t.Fatalf("the reader is ready: %t; the next deadline is in %d ms", reader.ready(), waitMs)
	}
	if f.pass(60_001); !reader.ready() {
		t.Fatal("the reader still waits")
	}
	p := reader.response().(*kmsg.FetchResponse).Topics[0].Partitions[0]
	if p.LastStableOffset != 2 || len(p.AbortedTransactions) != 1 {
		t.Errorf("%+v", p)
	}
}

func TestEachLimitOfTransactionsNamesItsSetting(t *testing.T) {
	for setting, want := range map[string]int64{"transaction.max.timeout.ms=59s": 50,
		"max.transactional.ids=1": 44, "max.transactions.bytes=200": 44} {
		f := startGroups(t, setting)
		(&transactor{f: f, id: "first"}).init(txn.NoProducer)
		wantCodes(t, []int64{(&transactor{f: f, id: "second"}).init(txn.NoProducer)}, want)
		name, _, _ := strings.Cut(setting, "=")
		f.wantWarning(name)
	}
	for _, send := range []func(*transactor) int64{
		func(p *transactor) int64 { return p.write(0, "tea") },
		func(p *transactor) int64 { return p.commitOffset(0, 1) },
	} {
		underBothProtocols(t, func(t *testing.T, protocol txn.Version) {
			f := startGroups(t, "max.transactions.bytes=170")
			wantCodes(t, []int64{send(f.transactor("a", protocol))}, 44)
			f.wantWarning("max.transactions.bytes")
		})
	}
}

func TestAnUnusedTransactionalIDExpires(t *testing.T) {
	f := startGroups(t, "transactional.id.expiration.ms=1h")
	p := f.transactor("till-1", txn.V2)
	f.pass(59 * 60_000)
	before := f.describeTransaction("till-1").ErrorCode
	f.pass(2 * 60_000)
	wantCodes(t, []int64{int64(before), p.write(0, "tea")}, 0, 49)
}

func TestListTransactionsFiltersByAgeAndCreatesNothing(t *testing.T) {
	f := startGroups(t)
	list := func(olderThanMs int64, pattern string) string {
		r := ask[*kmsg.ListTransactionsResponse](f, &kmsg.ListTransactionsRequest{Version: 2,
			DurationFilterMillis: olderThanMs, TransactionalIDPattern: &pattern})
		text := fmt.Sprint(r.ErrorCode)
		for _, s := range r.TransactionStates {
			text += " " + s.TransactionalID
		}
		return text
	}
	if got := list(-1, ""); got != "0" || len(f.core.Metadata().Topics()) != 1 {
		t.Errorf("%s, with %d topics", got, len(f.core.Metadata().Topics()))
	}
	f.transactor("a", txn.V2).write(0, "tea")
	f.pass(5)
	f.transactor("ab", txn.V2).write(0, "rice")
	got := []string{list(-1, ""), list(4, ""), list(5, ""), list(-1, "a|ab"), list(-1, "b"),
		list(-1, strings.Repeat("a?", 513))}
	if want := []string{"0 a ab", "0 a", "0", "0 a ab", "0", "128"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	f.wantWarning("more than 1024 bytes")
}

func TestRepeatedIDsCannotMultiplyAResponse(t *testing.T) {
	f := startGroups(t)
	id := strings.Repeat("x", 90)
	f.transactor(id, txn.V2).write(0, "tea")
	f.transactor("other", txn.V2).write(0, "rice")
	for _, req := range []kmsg.Request{
		&kmsg.DescribeTransactionsRequest{TransactionalIDs: slices.Repeat([]string{id}, 9000)},
		&kmsg.DescribeProducersRequest{Topics: []kmsg.DescribeProducersRequestTopic{
			{Topic: "t", Partitions: make([]int32, 9000)}}},
	} {
		if _, err := f.Handle(&f.conn, payload(req)); err != errRepeats {
			t.Errorf("%T: %v", req, err)
		}
	}
}

// kafka-transactions find-hanging asks about every partition.
func TestDescribeProducersCoversTheInternalTopics(t *testing.T) {
	f := startGroups(t)
	p := f.transactor("till-1", txn.V2)
	p.commitOffset(0, 1)
	r := ask[*kmsg.DescribeProducersResponse](f, &kmsg.DescribeProducersRequest{
		Topics: []kmsg.DescribeProducersRequestTopic{
			{Topic: "__consumer_offsets", Partitions: []int32{0}},
			{Topic: "__transaction_state", Partitions: []int32{0}}}})
	if active := r.Topics[0].Partitions[0].ActiveProducers; firstCode(r) != 0 || len(active) != 1 ||
		active[0].ProducerID != p.ID || active[0].CurrentTxnStartOffset != 0 {
		t.Errorf("%+v", r)
	}
}

// Kafka never answers such a request.
func TestAPartitionNamedTwiceGetsOneMarker(t *testing.T) {
	f := startGroups(t)
	p := f.transactor("till-1", txn.V2)
	wantCodes(t, []int64{p.write(0, "tea"), p.send(p.abortRequest("t", "t"))}, 0, 0)
	if r := f.fetch(committedFetch(0, 0)); r.HighWatermark != 2 || r.LastStableOffset != 2 {
		t.Errorf("%+v", r)
	}
}

func TestAnInjectedCodeIsNotChangedForAnOldVersion(t *testing.T) {
	f := startGroups(t)
	p := f.transactor("till-1", txn.V1)
	f.addFault("EndTxn,error=PRODUCER_FENCED")
	f.addFault("Produce,error=TRANSACTION_ABORTABLE")
	end, produce := p.endRequest(true), p.produceRequest(0, "tea")
	end.Version, produce.Version = 0, 3
	wantCodes(t, []int64{p.send(end), p.send(produce)}, 90, 120)
}

func TestTheTopicsOfKafkaStreamsAreAccepted(t *testing.T) {
	f := startGroups(t)
	for i, settings := range []string{
		"cleanup.policy=delete segment.bytes=52428800 retention.ms=-1",
		"cleanup.policy=compact",
		"cleanup.policy=compact,delete retention.ms=172800000",
		"cleanup.policy=compact min.compaction.lag.ms=86400000",
	} {
		topic := kmsg.CreateTopicsRequestTopic{Topic: fmt.Sprint("store-", i), NumPartitions: 2,
			ReplicationFactor: -1}
		for setting := range strings.FieldsSeq(settings + " message.timestamp.type=CreateTime") {
			name, value, _ := strings.Cut(setting, "=")
			topic.Configs = append(topic.Configs,
				kmsg.CreateTopicsRequestTopicConfig{Name: name, Value: &value})
		}
		r := ask[*kmsg.CreateTopicsResponse](f, &kmsg.CreateTopicsRequest{Version: 7,
			TimeoutMillis: 1000, Topics: []kmsg.CreateTopicsRequestTopic{topic}}).Topics[0]
		if r.ErrorCode != 0 {
			t.Errorf("%s: %s", settings, *r.ErrorMessage)
		}
	}
}
