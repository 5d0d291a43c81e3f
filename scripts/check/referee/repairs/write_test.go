package repairs

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/scripts/check/referee/realkafka"
)

var brokerSettings = map[string]string{
	"log.cleaner.enable": "false",

	// A killed broker has checkpointed its rolled segments, as it has after a minute by default.
	// Otherwise it would recover them all, and hide what a repair got wrong.
	"log.initial.task.delay.ms":                     "100",
	"log.flush.offset.checkpoint.interval.ms":       "300",
	"log.flush.start.offset.checkpoint.interval.ms": "300",
	"replica.high.watermark.checkpoint.interval.ms": "300",

	"log.index.size.max.bytes": "120", // a killed broker leaves this many bytes in an index
}

var topicSettings = map[string]string{
	"internal.segment.bytes":         "640",
	"index.interval.bytes":           "150",
	"segment.ms":                     "9000000000000",
	"retention.ms":                   "-1",
	"message.timestamp.after.max.ms": "9000000000000",
}

// checkpoints are the offsets that each partition has in the root's files.
var checkpoints = map[string]int64{logStartsFile: logStart,
	"recovery-point-offset-checkpoint": segments[active], "replication-offset-checkpoint": logEnd()}

func partitionName(n int) string { return fmt.Sprint(topic, "-", n) }

// writeScript makes Kafka write the script to one partition for each damage.
func writeScript(t *testing.T, b *realkafka.Broker) {
	c := connect(t, b.Addr)
	defer c.Close()
	c.createTopic()
	var partitions []int
	for n := range damages {
		partitions = append(partitions, n)
	}
	producers := map[string]*batch.Producer{"A": c.initProducer("A"), "B": c.initProducer("B"),
		"idempotent": {ID: idempotentID}}
	for _, next := range batches {
		from, id := batch.NoProducer, next.producer()
		if next.isMarker() {
			c.endTransaction(id, producers[id], next.word[1] == '+')
			continue
		}
		if p := producers[next.word]; p != nil {
			from = *p
			p.BaseSequence += recordsPerBatch
		}
		txnID := &id
		if id == "" {
			txnID = nil
		}
		c.produce(txnID, encode(t, next.word, from, next.offset), partitions...)
	}
	c.deleteRecords()
	for n := range damages {
		for file, offset := range checkpoints {
			c.awaitLine(filepath.Join(b.LogDir, file), topic, n, offset)
		}
		c.awaitLine(filepath.Join(b.LogDir, partitionName(n), "leader-epoch-checkpoint"), 0, logStart)
	}
}

// awaitLine waits until Kafka has written a checkpoint with these fields on a line.
func (c client) awaitLine(file string, fields ...any) {
	c.eventually(func() error {
		text, err := os.ReadFile(file)
		if line := fmt.Appendln(nil, fields...); err == nil && !bytes.Contains(text, line) {
			return fmt.Errorf("%s lacks %q:\n%s", file, line, text)
		}
		return err
	})
}

func (c client) createTopic() {
	wanted := kmsg.NewCreateTopicsRequestTopic()
	wanted.Topic, wanted.NumPartitions, wanted.ReplicationFactor = topic, int32(len(damages)), 1
	for name, value := range topicSettings {
		wanted.Configs = append(wanted.Configs,
			kmsg.CreateTopicsRequestTopicConfig{Name: name, Value: &value})
	}
	request := kmsg.NewPtrCreateTopicsRequest()
	request.Topics = append(request.Topics, wanted)
	must(c.t, kerr.ErrorForCode(send[*kmsg.CreateTopicsResponse](c, request).Topics[0].ErrorCode))
}

func (c client) initProducer(id string) (p *batch.Producer) {
	find := kmsg.NewPtrFindCoordinatorRequest() // creates the coordinator's topic
	find.CoordinatorType, find.CoordinatorKeys = 1, []string{id}
	request := kmsg.NewPtrInitProducerIDRequest()
	request.TransactionalID, request.TransactionTimeoutMillis = &id, 600000
	c.eventually(func() error {
		send[*kmsg.FindCoordinatorResponse](c, find)
		answer := send[*kmsg.InitProducerIDResponse](c, request)
		p = &batch.Producer{ID: answer.ProducerID, Epoch: answer.ProducerEpoch}
		return kerr.ErrorForCode(answer.ErrorCode)
	})
	if p.ID != producerID(id) {
		c.t.Fatalf("producer %s got id %d", id, p.ID)
	}
	return p
}

// endTransaction returns when every partition has the marker.
func (c client) endTransaction(id string, p *batch.Producer, commit bool) {
	request := kmsg.NewPtrEndTxnRequest()
	request.TransactionalID, request.Commit = id, commit
	request.ProducerID, request.ProducerEpoch = p.ID, p.Epoch
	answer := send[*kmsg.EndTxnResponse](c, request)
	must(c.t, kerr.ErrorForCode(answer.ErrorCode))
	*p = batch.Producer{ID: answer.ProducerID, Epoch: answer.ProducerEpoch}
	describe := kmsg.NewPtrDescribeTransactionsRequest()
	describe.TransactionalIDs = []string{id}
	c.eventually(func() error {
		state := send[*kmsg.DescribeTransactionsResponse](c, describe).TransactionStates[0].State
		if state != "CompleteCommit" && state != "CompleteAbort" {
			return fmt.Errorf("the transaction of %s is in state %s", id, state)
		}
		return nil
	})
}

func (c client) deleteRecords() {
	request := kmsg.NewPtrDeleteRecordsRequest()
	request.Topics = []kmsg.DeleteRecordsRequestTopic{{Topic: topic}}
	for n := range damages {
		request.Topics[0].Partitions = append(request.Topics[0].Partitions,
			kmsg.DeleteRecordsRequestTopicPartition{Partition: int32(n), Offset: logStart})
	}
	for _, p := range send[*kmsg.DeleteRecordsResponse](c, request).Topics[0].Partitions {
		must(c.t, kerr.ErrorForCode(p.ErrorCode))
	}
}

// compact returns the segment that Kafka's cleaner makes of a partition's rolled segments.
func compact(t *testing.T, partition files) files {
	dir := filepath.Join(t.TempDir(), partitionName(0))
	partition.write(t, dir)
	driver, err := realkafka.StartLogDriver()
	must(t, err)
	defer func() { must(t, driver.Close()) }()
	settings := maps.Clone(topicSettings)
	settings["cleanup.policy"], settings["internal.segment.bytes"] = "compact", "100000"
	log, err := driver.Open(dir,
		realkafka.LogOptions{Settings: settings, NowMs: timestampAt(logEnd()), Clean: true})
	must(t, err)
	must(t, log.SetHighWatermark(logEnd()))
	_, err = log.Compact(true)
	must(t, errors.Join(err, log.Close()))
	cleaned := readFiles(t, dir)
	if cleaned[fileOf(rolled, ".log")] != nil {
		t.Fatalf("the cleaner did not merge all rolled segments: %v", cleaned.names())
	}
	maps.DeleteFunc(cleaned, func(name string, _ []byte) bool { return name >= fileOf(1, "") })
	return cleaned
}
