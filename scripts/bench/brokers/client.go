package brokers

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/engine/batch"
	"kaenlog/scripts/bench/ours"
)

// stallTimeout turns a broker that stops answering into an error.
const stallTimeout = 2 * time.Minute

// StreamRecordSize is the size of the key and value of each record that Write sends.
const StreamRecordSize = 1 << 10

var streamRecords = sync.OnceValue(func() []batch.NewRecord {
	return ours.Records(4096, StreamRecordSize)
})

// client has franz-go's defaults (idempotent, acks=all), but no linger or compression. It retries
// quickly, so that a topic that is not ready yet costs no more than the broker needs.
func (t *Topic) client(opts ...kgo.Opt) (*kgo.Client, error) {
	const retry = 10 * time.Millisecond
	return kgo.NewClient(append(opts, kgo.SeedBrokers(t.Addr), kgo.DefaultProduceTopic(t.Name),
		kgo.ProducerLinger(0), kgo.ProducerBatchCompression(kgo.NoCompression()),
		kgo.MetadataMinAge(retry), kgo.RetryBackoffFn(func(int) time.Duration { return retry }),
		kgo.UnknownTopicRetries(-1))...)
}

// Producer sends one batch at a time, and waits for its ack.
type Producer struct {
	Partition int32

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
			p.client.Produce(ctx, &kgo.Record{Key: r.Key, Value: r.Value, Partition: p.Partition}, acks.add)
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

// Ping sends one record from a new client, and returns its offset and when the ack arrived.
func (t *Topic) Ping(ctx context.Context) (offset int64, acked time.Time, err error) {
	p, err := t.Producer(ours.Records(1, 100))
	if err != nil {
		return 0, acked, err
	}
	defer p.Close()
	end, err := p.Send(ctx, 1)
	return end - 1, time.Now(), err
}

// Write sends count records to an empty topic without waiting between them, and returns the time
// until all were acknowledged.
func (t *Topic) Write(ctx context.Context, count int, opts ...kgo.Opt) (time.Duration, error) {
	content := streamRecords()
	return t.timed(ctx, opts, func(ctx context.Context, client *kgo.Client) error {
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
	})
}

// Read consumes count records from the start of the topic, and returns the time that it took.
func (t *Topic) Read(ctx context.Context, count int, opts ...kgo.Opt) (time.Duration, error) {
	opts = append(slices.Clip(opts), kgo.ConsumeTopics(t.Name))
	return t.timed(ctx, opts, func(ctx context.Context, client *kgo.Client) error {
		for read := 0; read < count; {
			fetches := client.PollFetches(ctx)
			if err := fetches.Err(); err != nil {
				return fmt.Errorf("after %d of %d records: %w", read, count, err)
			}
			read += fetches.NumRecords()
		}
		return nil
	})
}

// timed returns how long work takes with a new client, without the time to close that.
func (t *Topic) timed(ctx context.Context, opts []kgo.Opt,
	work func(context.Context, *kgo.Client) error) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(ctx, stallTimeout)
	defer cancel()
	runtime.GC() // of what ran before
	start := time.Now()
	client, err := t.client(opts...)
	if err != nil {
		return 0, err
	}
	defer client.Close()
	err = work(ctx, client)
	return time.Since(start), err
}
