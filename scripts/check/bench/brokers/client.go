package brokers

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/engine/batch"
)

// stallTimeout turns a broker that stops answering into an error.
const stallTimeout = 2 * time.Minute

// StreamRecordSize is the size of the key and value of each record that Write sends.
const StreamRecordSize = 1 << 10

// Records returns random records, each with size bytes of key and value.
func Records(count, size int) []batch.NewRecord {
	const keySize = 10
	records, random := make([]batch.NewRecord, count), rand.NewChaCha8([32]byte{})
	for i := range records {
		b := make([]byte, size)
		random.Read(b)
		records[i] = batch.NewRecord{Timestamp: 1_700_000_000_000, Key: b[:keySize], Value: b[keySize:]}
	}
	return records
}

// client has franz-go's defaults (idempotent, acks=all), but no linger or compression. It retries
// quickly, so that a topic that is not ready yet costs no more than the broker needs.
func (t *Topic) client(opts ...kgo.Opt) (*kgo.Client, error) {
	const retry = 10 * time.Millisecond
	return kgo.NewClient(append(opts, kgo.SeedBrokers(t.Addr), kgo.DefaultProduceTopic(t.Name),
		kgo.ProducerLinger(0), kgo.ProducerBatchCompression(kgo.NoCompression()),
		kgo.MetadataMinAge(retry), kgo.RetryBackoffFn(func(int) time.Duration { return retry }),
		kgo.AllowAutoTopicCreation(), kgo.UnknownTopicRetries(-1))...)
}

// Producer sends one batch at a time, and waits for its ack.
type Producer struct {
	client  *kgo.Client
	content []batch.NewRecord
}

// Producer returns a client whose batches each hold the given records. It connects on first use.
func (t *Topic) Producer(content []batch.NewRecord) (*Producer, error) {
	// Without manual flushing, the client would send the first records of a batch on their own.
	client, err := t.client(kgo.ManualFlushing(), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	if err != nil {
		return nil, err
	}
	return &Producer{client: client, content: content}, nil
}

// Send sends n batches, and returns the offset that follows the last one.
func (p *Producer) Send(ctx context.Context, n int) (end int64, err error) {
	ctx, cancel := context.WithTimeout(ctx, stallTimeout)
	defer cancel()
	var acks acks
	for range n {
		for _, r := range p.content {
			p.client.Produce(ctx, &kgo.Record{Key: r.Key, Value: r.Value}, acks.add)
		}
		if end, err = acks.wait(ctx, p.client); err != nil {
			break
		}
	}
	return end, err
}

// Close closes the connections.
func (p *Producer) Close() { p.client.Close() }

// acks collects the outcomes of records. The client calls add from one goroutine at a time.
type acks struct {
	end int64
	err error
}

func (a *acks) add(r *kgo.Record, err error) {
	if a.err == nil {
		a.end, a.err = r.Offset+1, err
	}
}

func (a *acks) wait(ctx context.Context, client *kgo.Client) (end int64, err error) {
	if err := client.Flush(ctx); err != nil {
		return 0, err
	}
	return a.end, a.err
}

// Write sends count records to an empty topic without waiting between them.
func (t *Topic) Write(ctx context.Context, count int, opts ...kgo.Opt) error {
	ctx, cancel := context.WithTimeout(ctx, stallTimeout)
	defer cancel()
	client, err := t.client(opts...)
	if err != nil {
		return err
	}
	defer client.Close()
	content := Records(4096, StreamRecordSize)
	var acks acks
	for i := 0; i < count && ctx.Err() == nil; i++ {
		r := &content[i%len(content)]
		client.Produce(ctx, kgo.KeySliceRecord(r.Key, r.Value), acks.add)
	}
	end, err := acks.wait(ctx, client)
	if err == nil && end != int64(count) {
		err = fmt.Errorf("the log ends at offset %d after %d records", end, count)
	}
	return err
}
