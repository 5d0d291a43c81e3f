package lessons

import (
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/check/referee/realkafka"
)

const (
	offsetsTopic = "__consumer_offsets"
	timeout      = time.Minute
)

// broker is a partition on a running Kafka. Requests are written to a connection directly, since a
// client library would replace their acks, sequences and waits with its own.
type broker struct {
	t     *testing.T
	kafka *realkafka.Broker
	topic string
	index int32
	conn  net.Conn // nil while it is down

	readCommitted bool // the isolation level of its fetches
}

func createTopic(t *testing.T, kafka *realkafka.Broker, topic string, partitions int32,
	settings map[string]string) *broker {
	b := &broker{t: t, kafka: kafka, topic: topic}
	b.conn = b.dial()
	t.Cleanup(func() {
		if b.conn == nil { // the next script needs it
			must(t, kafka.Restart())
		}
	})
	// Scripts that turn fsync off, retain or compact are played on the classes.
	settings["flush.messages"], settings["min.cleanable.dirty.ratio"] = "1", "1"
	settings["retention.ms"], settings["retention.bytes"] = "-1", "-1"
	created := kmsg.CreateTopicsRequestTopic{Topic: topic, NumPartitions: partitions,
		ReplicationFactor: 1}
	for name, value := range settings {
		created.Configs = append(created.Configs,
			kmsg.CreateTopicsRequestTopicConfig{Name: name, Value: &value})
	}
	r := call[*kmsg.CreateTopicsResponse](b, &kmsg.CreateTopicsRequest{Version: 4,
		TimeoutMillis: int32(timeout.Milliseconds()),
		Topics:        []kmsg.CreateTopicsRequestTopic{created}})
	must(t, kerr.ErrorForCode(r.Topics[0].ErrorCode))
	b.offsets() // waits until it leads the partition
	return b
}

func (b *broker) dial() net.Conn {
	conn, err := net.Dial("tcp", b.kafka.Addr)
	must(b.t, err)
	b.t.Cleanup(func() { conn.Close() })
	return conn
}

func call[R kmsg.Response](b *broker, req kmsg.Request) R {
	if b.conn == nil {
		b.t.Fatalf("cannot play %T while the broker is down", req)
	}
	response, err := realkafka.Exchange(b.conn, req)
	must(b.t, err)
	return response.(R)
}

// retry repeats a request while Kafka answers that it is not ready.
func (b *broker) retry(request func() (code int16)) {
	b.t.Helper()
	for start := time.Now(); ; time.Sleep(50 * time.Millisecond) {
		if err := kerr.ErrorForCode(request()); !kerr.IsRetriable(err) || time.Since(start) > timeout {
			must(b.t, err)
			return
		}
	}
}

func (b *broker) dir() string {
	return filepath.Join(b.kafka.LogDir, fmt.Sprint(b.topic, "-", b.index))
}

// ListOffsets' special values. Only a replica is told the log end.
const (
	earliest, latest        = -2, -1
	asConsumer, asDebugging = -1, -2
)

func (b *broker) listOffset(topic string, replica int32, timestamp int64) (offset int64) {
	b.retry(func() int16 {
		p := call[*kmsg.ListOffsetsResponse](b, &kmsg.ListOffsetsRequest{Version: 3, ReplicaID: replica,
			Topics: []kmsg.ListOffsetsRequestTopic{{Topic: topic,
				Partitions: []kmsg.ListOffsetsRequestTopicPartition{
					{Partition: b.index, Timestamp: timestamp}}}},
		}).Topics[0].Partitions[0]
		offset = p.Offset
		return p.ErrorCode
	})
	return offset
}

func (b *broker) offsets() (start, highWatermark, end int64) {
	return b.listOffset(b.topic, asConsumer, earliest), b.listOffset(b.topic, asConsumer, latest),
		b.listOffset(b.topic, asDebugging, latest)
}

func (b *broker) newProducerID() (id int64) {
	b.retry(func() int16 {
		r := call[*kmsg.InitProducerIDResponse](b, &kmsg.InitProducerIDRequest{Version: 1})
		id = r.ProducerID
		return r.ErrorCode
	})
	return id
}

func (b *broker) produceRequest(sent sentBatch) *kmsg.ProduceRequest {
	return &kmsg.ProduceRequest{Version: 8, Acks: sent.acks,
		TimeoutMillis: int32(produceTimeout.Milliseconds()),
		Topics: []kmsg.ProduceRequestTopic{{Topic: b.topic,
			Partitions: []kmsg.ProduceRequestTopicPartition{{Partition: b.index, Records: sent.data}}}}}
}

func (b *broker) produce(data []byte, acks int16, _ bool) (code int16, baseOffset int64) {
	req := b.produceRequest(sentBatch{data, acks})
	if acks == 0 { // Kafka finishes it before it reads the connection's next request
		_, err := realkafka.Exchange(b.conn, req)
		must(b.t, err)
		return 0, -1
	}
	p := call[*kmsg.ProduceResponse](b, req).Topics[0].Partitions[0]
	return p.ErrorCode, p.BaseOffset
}

func (b *broker) fetchOn(conn net.Conn, topic string, offset int64, minBytes, maxBytes int32,
	maxWait time.Duration) readResult {
	start := time.Now()
	var isolation int8
	if b.readCommitted {
		isolation = 1
	}
	response, err := realkafka.Exchange(conn, &kmsg.FetchRequest{Version: 6, ReplicaID: asConsumer,
		IsolationLevel: isolation,
		MaxWaitMillis:  int32(maxWait.Milliseconds()), MinBytes: minBytes, MaxBytes: maxBytes,
		Topics: []kmsg.FetchRequestTopic{{Topic: topic, Partitions: []kmsg.FetchRequestTopicPartition{
			{Partition: b.index, FetchOffset: offset, PartitionMaxBytes: maxBytes}}}}})
	if err != nil {
		return readResult{err: err}
	}
	p := response.(*kmsg.FetchResponse).Topics[0].Partitions[0]
	return readResult{code: p.ErrorCode, data: p.RecordBatches, highWatermark: p.HighWatermark,
		lastStable: p.LastStableOffset, aborted: p.AbortedTransactions,
		timedOut: time.Since(start) > maxWait*9/10}
}

func (b *broker) read(offset int64, maxBytes int32) readResult {
	return b.fetchOn(b.conn, b.topic, offset, 1, maxBytes, 0)
}

// startFetch sends a fetch on a connection of its own, so that the script can go on.
func (b *broker) startFetch(offset int64, minBytes, maxBytes int32,
	maxWait time.Duration) <-chan readResult {
	conn, result := b.dial(), make(chan readResult, 1)
	must(b.t, b.fetchOn(conn, b.topic, offset, 1, 1, 0).err) // the first one is slow to arrive
	go func() { result <- b.fetchOn(conn, b.topic, offset, minBytes, maxBytes, maxWait) }()
	return result
}

// crash loses nothing, because Kafka has synced every batch.
func (b *broker) crash(int64) {
	b.kafka.Kill()
	b.conn = nil
}

func (b *broker) restart() {
	must(b.t, b.kafka.Stop())
	must(b.t, b.kafka.Restart())
	b.conn = b.dial()
}

// group returns the id of a consumer's group, which no other script shares.
func (b *broker) group(name string) string {
	id := b.topic + "/" + name
	b.retry(func() int16 { // the first of these creates the offsets topic
		return call[*kmsg.FindCoordinatorResponse](b,
			&kmsg.FindCoordinatorRequest{Version: 2, CoordinatorKey: id}).ErrorCode
	})
	return id
}

func (b *broker) commit(name string, offset int64) {
	req := &kmsg.OffsetCommitRequest{Version: 5, Group: b.group(name), Generation: -1,
		Topics: []kmsg.OffsetCommitRequestTopic{{Topic: b.topic,
			Partitions: []kmsg.OffsetCommitRequestTopicPartition{{Offset: offset}}}}}
	b.retry(func() int16 {
		return call[*kmsg.OffsetCommitResponse](b, req).Topics[0].Partitions[0].ErrorCode
	})
}

func (b *broker) committed(name string) int64 {
	var r *kmsg.OffsetFetchResponse
	b.retry(func() int16 {
		r = call[*kmsg.OffsetFetchResponse](b, &kmsg.OffsetFetchRequest{Version: 5, Group: b.group(name),
			Topics: []kmsg.OffsetFetchRequestTopic{{Topic: b.topic, Partitions: []int32{0}}}})
		return r.ErrorCode
	})
	return r.Topics[0].Partitions[0].Offset
}

// roller is the consumer whose commits make the offsets topic roll.
const roller = "(roller)"

// commits lists the script's commits that are in the offsets topic, as NAME=OFFSET.
func (b *broker) commits() (all []string) {
	for offset, end := int64(0), b.listOffset(offsetsTopic, asConsumer, latest); offset < end; {
		r := b.fetchOn(b.conn, offsetsTopic, offset, 1, noLimit, 0)
		decoded, next := r.decode(offset)
		must(b.t, errors.Join(r.err, kerr.ErrorForCode(r.code), decoded.Err))
		for _, one := range decoded.Records {
			var key kmsg.OffsetCommitKey
			var value kmsg.OffsetCommitValue
			must(b.t, errors.Join(key.ReadFrom(one.Key), value.ReadFrom(one.Value)))
			if name, ok := strings.CutPrefix(key.Group, b.topic+"/"); ok && name != roller {
				all = append(all, fmt.Sprintf("%s=%d", name, value.Offset))
			}
		}
		offset = next
	}
	return all
}

// compactCommits makes the offsets topic roll, and waits until the broker's cleaner has been there.
func (b *broker) compactCommits() {
	configure := func(op kmsg.IncrementalAlterConfigOp) {
		r := call[*kmsg.IncrementalAlterConfigsResponse](b, &kmsg.IncrementalAlterConfigsRequest{
			Resources: []kmsg.IncrementalAlterConfigsRequestResource{{
				ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: offsetsTopic,
				Configs: []kmsg.IncrementalAlterConfigsRequestResourceConfig{
					{Name: "segment.ms", Op: op, Value: new("1")},
					{Name: "min.cleanable.dirty.ratio", Op: op, Value: new("0")}}}}})
		must(b.t, kerr.ErrorForCode(r.Resources[0].ErrorCode))
	}
	end := b.listOffset(offsetsTopic, asConsumer, latest)
	configure(kmsg.IncrementalAlterConfigOpSet)
	b.retry(func() int16 {
		b.commit(roller, 0)
		checkpoint, err := os.ReadFile(filepath.Join(b.kafka.LogDir, "cleaner-offset-checkpoint"))
		must(b.t, err)
		_, cleaned, ok := strings.Cut(strings.TrimSpace(string(checkpoint)), offsetsTopic+" 0 ")
		if !ok || number(b.t, cleaned) < end {
			return kerr.RequestTimedOut.Code
		}
		return 0
	})
	configure(kmsg.IncrementalAlterConfigOpDelete)
}
