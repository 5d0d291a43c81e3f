package repairs

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
)

// client sends single requests to Kafka.
type client struct {
	t *testing.T
	*kgo.Client
}

// connect uses the last versions that name topics. The caller closes the client.
func connect(t *testing.T, addr string) client {
	versions := kversion.V4_0_0()
	versions.SetMaxKeyVersion(kmsg.Fetch.Int16(), 12)
	c, err := kgo.NewClient(kgo.SeedBrokers(addr), kgo.MaxVersions(versions))
	must(t, err)
	return client{t, c}
}

func send[R kmsg.Response](c client, request kmsg.Request) R {
	c.t.Helper()
	response, err := c.SeedBrokers()[0].Request(c.t.Context(), request)
	must(c.t, err)
	return response.(R)
}

// eventually repeats a step until Kafka is ready for it.
func (c client) eventually(step func() error) {
	c.t.Helper()
	deadline := time.Now().Add(time.Minute)
	for err := step(); err != nil; err = step() {
		if time.Now().After(deadline) {
			c.t.Fatal(err)
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// listOffset searches by time, or returns the log start for -2 and the high watermark for -1.
func (c client) listOffset(partition int, timestamp int64) (int64, error) {
	p := kmsg.NewListOffsetsRequestTopicPartition()
	p.Partition, p.Timestamp = int32(partition), timestamp
	request := kmsg.NewPtrListOffsetsRequest()
	request.Topics = []kmsg.ListOffsetsRequestTopic{
		{Topic: topic, Partitions: []kmsg.ListOffsetsRequestTopicPartition{p}}}
	answer := send[*kmsg.ListOffsetsResponse](c, request).Topics[0].Partitions[0]
	return answer.Offset, kerr.ErrorForCode(answer.ErrorCode)
}

// produce sends a batch to some partitions, and returns their base offsets. It repeats the request
// for those that are not ready.
func (c client) produce(txnID *string, b []byte, partitions ...int) map[int]int64 {
	offsets := map[int]int64{}
	c.eventually(func() (err error) {
		request := kmsg.NewPtrProduceRequest()
		request.TransactionID, request.Acks, request.TimeoutMillis = txnID, -1, 30000
		request.Topics = []kmsg.ProduceRequestTopic{{Topic: topic}}
		for _, n := range partitions {
			if _, done := offsets[n]; !done {
				request.Topics[0].Partitions = append(request.Topics[0].Partitions,
					kmsg.ProduceRequestTopicPartition{Partition: int32(n), Records: b})
			}
		}
		for _, p := range send[*kmsg.ProduceResponse](c, request).Topics[0].Partitions {
			refusal := kerr.ErrorForCode(p.ErrorCode)
			if refusal == nil {
				offsets[int(p.Partition)] = p.BaseOffset
			} else if err = refusal; !kerr.IsRetriable(err) && err != kerr.ConcurrentTransactions {
				c.t.Fatalf("producing to %q: %v", damages[p.Partition].name, err)
			}
		}
		return err
	})
	return offsets
}

// encode returns the batch that starts at offset. Word is that of the script.
func encode(t *testing.T, word string, from batch.Producer, offset int64) []byte {
	const posCRC, transactional = 17, 0x10
	b, err := batch.Append(nil, from, []batch.NewRecord{recordAt(offset), recordAt(offset + 1)})
	must(t, err)
	if n := slices.Index([]string{"gzip", "snappy", "lz4", "zstd"}, word) + 1; n > 0 {
		b, err = new(codec.Encoder).Append(batch.Codec(n), bytes.Clone(b[:batch.HeaderSize]),
			b[batch.HeaderSize:])
		must(t, err)
		b[batch.PosAttributes+1] = byte(n)
	} else if producerID(word) >= 0 {
		b[batch.PosAttributes+1] = transactional
	}
	bigEndian.PutUint32(b[batch.PosLength:], uint32(len(b)-batch.LengthPrefix))
	bigEndian.PutUint32(b[posCRC:], batch.Batch(b).ComputeCRC())
	return b
}

// consume returns the offsets that a consumer gets from offset on. Its fetches are small, so that
// each depends on the indexes.
func (c client) consume(partition int, offset int64, committed bool) (offsets []int64) {
	request := kmsg.NewPtrFetchRequest()
	options := kgo.ProcessFetchPartitionOpts{IsolationLevel: kgo.ReadUncommitted()}
	if committed {
		request.IsolationLevel, options.IsolationLevel = 1, kgo.ReadCommitted()
	}
	for {
		p := kmsg.NewFetchRequestTopicPartition()
		p.Partition, p.FetchOffset, p.PartitionMaxBytes = int32(partition), offset, 300
		request.Topics = []kmsg.FetchRequestTopic{
			{Topic: topic, Partitions: []kmsg.FetchRequestTopicPartition{p}}}
		answer := send[*kmsg.FetchResponse](c, request).Topics[0].Partitions[0]
		options.Offset = offset
		fetched, next := kgo.ProcessFetchPartition(options, &answer, kgo.DefaultDecompressor(), nil)
		if err := cmp.Or(kerr.ErrorForCode(answer.ErrorCode), fetched.Err); err != nil {
			c.t.Errorf("%s: fetching offset %d: %v", damages[partition].name, offset, err)
		}
		for _, r := range fetched.Records {
			if want := recordAt(r.Offset); !bytes.Equal(r.Value, want.Value) {
				c.t.Errorf("%s: offset %d has %q", damages[partition].name, r.Offset, r.Value)
			}
			offsets = append(offsets, r.Offset)
		}
		if next <= offset {
			return offsets
		}
		offset = next
	}
}

// observe returns what Kafka serves from a partition, and writes the batch with this sequence.
func (c client) observe(partition int, sequence int32) (s served) {
	var start int64
	c.eventually(func() (err error) {
		if _, err = c.listOffset(partition, -1); err == nil {
			start, err = c.listOffset(partition, -2)
		}
		if err != nil {
			err = fmt.Errorf("%s: %w", damages[partition].name, err)
		}
		return err
	})
	s.records, s.committed = c.consume(partition, start, false), c.consume(partition, start, true)
	for _, offset := range s.records {
		found, err := c.listOffset(partition, timestampAt(offset))
		if must(c.t, err); found == offset {
			s.byTime = append(s.byTime, offset)
		}
	}
	end, err := c.listOffset(partition, -1)
	must(c.t, err)
	from := batch.Producer{ID: idempotentID, BaseSequence: sequence}
	s.newWrite = c.produce(nil, encode(c.t, "idempotent", from, end), partition)[partition]
	if got := c.consume(partition, end, false); len(got) != recordsPerBatch {
		c.t.Errorf("%s: the new write reads back as offsets %v", damages[partition].name, got)
	}
	return s
}
