//go:build linux || darwin

package compat

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kafkaapi"
)

// client sends single Kafka requests without retries.
type client struct {
	t *testing.T
	// exchange sends a request frame and returns the response frame.
	exchange func(frame []byte) ([]byte, error)
}

// clientOf returns a client of a broker in this process.
func clientOf(t *testing.T, b *kafkaapi.Broker, conn *kafkaapi.Conn) client {
	return client{t, func(frame []byte) ([]byte, error) { return b.Handle(conn, frame[4:]) }}
}

func (c client) send(request kmsg.Request) kmsg.Response {
	c.t.Helper()
	frame, err := c.exchange(kmsg.NewRequestFormatter().AppendRequest(nil, request, 1))
	check(c.t, err)
	response, body := request.ResponseKind(), frame[8:] // after the size and the correlation id
	if response.IsFlexible() {
		body = body[1:] // and the header's tags
	}
	check(c.t, response.ReadFrom(body))
	return response
}

// metadata describes the named topics, or all of them if there are no names.
func (c client) metadata(create bool, topics ...string) *kmsg.MetadataResponse {
	request := &kmsg.MetadataRequest{Version: 8, AllowAutoTopicCreation: create}
	for _, topic := range topics {
		request.Topics = append(request.Topics, kmsg.MetadataRequestTopic{Topic: &topic})
	}
	return c.send(request).(*kmsg.MetadataResponse)
}

func (c client) newProducerID() int64 {
	r := c.send(&kmsg.InitProducerIDRequest{Version: 1}).(*kmsg.InitProducerIDResponse)
	if r.ErrorCode != 0 {
		c.t.Fatalf("InitProducerId: error %d", r.ErrorCode)
	}
	return r.ProducerID
}

func produceRequest(topic string, index int32, batch []byte) kmsg.Request {
	return &kmsg.ProduceRequest{Version: 8, Acks: -1, TimeoutMillis: 30_000,
		Topics: []kmsg.ProduceRequestTopic{{Topic: topic,
			Partitions: []kmsg.ProduceRequestTopicPartition{{Partition: index, Records: batch}}}}}
}

// produce returns "offset N" or "error N".
func (c client) produce(topic string, index int32, batch []byte) string {
	r := c.send(produceRequest(topic, index, batch)).(*kmsg.ProduceResponse).Topics[0].Partitions[0]
	if r.ErrorCode != 0 {
		return fmt.Sprint("error ", r.ErrorCode)
	}
	return fmt.Sprint("offset ", r.BaseOffset)
}

// listOffset returns the log start for timestamp -2, and the log end for -1.
func (c client) listOffset(topic string, index int32, timestamp int64) int64 {
	r := c.send(&kmsg.ListOffsetsRequest{Version: 1, ReplicaID: -1,
		Topics: []kmsg.ListOffsetsRequestTopic{{Topic: topic,
			Partitions: []kmsg.ListOffsetsRequestTopicPartition{
				{Partition: index, Timestamp: timestamp}}}}})
	return r.(*kmsg.ListOffsetsResponse).Topics[0].Partitions[0].Offset
}

// commitRequest commits an offset of partition 0, for a group without members.
func commitRequest(group, topic string, offset int64) kmsg.Request {
	return &kmsg.OffsetCommitRequest{Version: 5, Group: group, Generation: -1,
		Topics: []kmsg.OffsetCommitRequestTopic{{Topic: topic,
			Partitions: []kmsg.OffsetCommitRequestTopicPartition{{Offset: offset, Metadata: &group}}}}}
}

// fetch returns what a consumer takes from one response, and its next offset.
func (c client) fetch(
	topic string, index int32, offset int64, readCommitted bool,
) (kgo.FetchPartition, int64) {
	options := kgo.ProcessFetchPartitionOpts{Offset: offset}
	request := &kmsg.FetchRequest{Version: 4, ReplicaID: -1, MaxBytes: 1 << 20,
		Topics: []kmsg.FetchRequestTopic{{Topic: topic, Partitions: []kmsg.FetchRequestTopicPartition{
			{Partition: index, FetchOffset: offset, PartitionMaxBytes: 1 << 20}}}}}
	if readCommitted {
		request.IsolationLevel, options.IsolationLevel = 1, kgo.ReadCommitted()
	}
	r := c.send(request).(*kmsg.FetchResponse).Topics[0].Partitions[0]
	return kgo.ProcessFetchPartition(options, &r, kgo.DefaultDecompressor(), nil)
}

// consume returns a line with a partition's offsets, and one for each record.
func (c client) consume(topic string, index int32) []string {
	offset, end := c.listOffset(topic, index, -2), c.listOffset(topic, index, -1)
	lines := []string{fmt.Sprintf("%s-%d: log start %d, log end %d", topic, index, offset, end)}
	for offset < end {
		fetched, next := c.fetch(topic, index, offset, false)
		if fetched.Err != nil || next <= offset {
			c.t.Fatalf("%s-%d: no records at offset %d (%v)", topic, index, offset, fetched.Err)
		}
		for _, r := range fetched.Records {
			value := fmt.Sprintf("%q", r.Value)
			if r.Value == nil {
				value = "null"
			}
			lines = append(lines, fmt.Sprintf("  %d: %q=%s, time %d, producer %d, codec %d", r.Offset,
				r.Key, value, r.Timestamp.UnixMilli(), r.ProducerID, r.Attrs.CompressionType()))
		}
		offset = next
	}
	return lines
}

// consumeAll lists every partition of every topic.
func (c client) consumeAll() []byte {
	topics := c.metadata(false).Topics
	slices.SortFunc(topics, func(a, b kmsg.MetadataResponseTopic) int {
		return strings.Compare(*a.Topic, *b.Topic)
	})
	var lines []string
	for _, topic := range topics {
		for index := range int32(len(topic.Partitions)) {
			lines = append(lines, c.consume(*topic.Topic, index)...)
		}
	}
	return []byte(strings.Join(lines, "\n") + "\n")
}

// newBatch describes a batch. Without a producer id, it is a plain producer's.
type newBatch struct {
	timeMs, producerID int64
	sequence           int32
	codec              kgo.CompressionCodec
	transactional      bool
}

// of encodes records that are written as in a scenario: KEY=VALUE, KEY=null or VALUE.
func (n newBatch) of(t *testing.T, records ...string) []byte {
	b := kmsg.RecordBatch{PartitionLeaderEpoch: -1, Magic: 2, NumRecords: int32(len(records)),
		LastOffsetDelta: int32(len(records) - 1), FirstTimestamp: n.timeMs, MaxTimestamp: n.timeMs,
		ProducerID: n.producerID, FirstSequence: n.sequence}
	if n.producerID == 0 {
		b.ProducerID, b.ProducerEpoch, b.FirstSequence = -1, -1, -1
	}
	for i, text := range records {
		r := kmsg.Record{OffsetDelta: int32(i), Value: []byte(text)}
		if key, value, ok := strings.Cut(text, "="); value == "null" {
			r.Key, r.Value = []byte(key), nil
		} else if ok {
			r.Key, r.Value = []byte(key), []byte(value)
		}
		r.Length = int32(len(r.AppendTo(nil)) - 1)
		b.Records = r.AppendTo(b.Records)
	}
	if n.codec != kgo.NoCompression() {
		compressor, err := kgo.DefaultCompressor(n.codec)
		check(t, err)
		data, codec := compressor.Compress(new(bytes.Buffer), b.Records)
		b.Records, b.Attributes = data, int16(codec)
	}
	if n.transactional {
		b.Attributes |= 0x10
	}
	data := b.AppendTo(nil)
	binary.BigEndian.PutUint32(data[8:], uint32(len(data)-12))
	binary.BigEndian.PutUint32(data[17:], crc32.Checksum(data[21:], crc32.MakeTable(crc32.Castagnoli)))
	return data
}
