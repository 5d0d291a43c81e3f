//go:build linux || darwin

package main

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func configs(settings string) (args []string) {
	for s := range strings.FieldsSeq(settings) {
		args = append(args, "--config", s)
	}
	return args
}

// await returns when the broker has printed text this many times.
func (b *liveBroker) await(t *testing.T, text string, times int) {
	t.Helper()
	for ctx := within(t); ; time.Sleep(5 * time.Millisecond) {
		b.output.mu.Lock()
		out := b.output.text.String()
		b.output.mu.Unlock()
		if strings.Count(out, text) >= times {
			return
		} else if ctx.Err() != nil {
			t.Fatalf("no %q in:\n%s", text, out)
		}
	}
}

// compactEachCodec leaves a topic for each codec, of which offsets 1 to 3 remain: a value, a
// tombstone, and the record that rolled the segment.
func compactEachCodec(t *testing.T, dir string) (b *liveBroker, topics []string) {
	b = serveBroker(t, append(configs("cleanup.policy=compact segment.ms=1000 "+
		"log.retention.check.interval.ms=10"), "--dir", dir)...)
	for topic, codec := range map[string]kgo.CompressionCodec{"none": kgo.NoCompression(),
		"gzip": kgo.GzipCompression(), "snappy": kgo.SnappyCompression(),
		"lz4": kgo.Lz4Compression(), "zstd": kgo.ZstdCompression()} {
		c := b.client(t, kgo.ProducerBatchCompression(codec), kgo.ManualFlushing())
		send := func(ms int64, key string, value []byte) {
			c.Produce(within(t), &kgo.Record{Topic: topic, Key: []byte(key), Value: value,
				Timestamp: time.UnixMilli(ms)}, nil)
		}
		send(1, "a", []byte(compressible))
		send(2, "a", []byte(compressible))
		send(3, "b", nil)
		c.Flush(within(t))
		send(2000, "c", []byte("v"))
		c.Flush(within(t))
		topics = append(topics, topic)
	}
	b.await(t, "compaction below offset 3 keeps 2 records and removes 1", len(topics))
	return b, topics
}

func TestFranzGoReadsACompactedTopicWithEachCodec(t *testing.T) {
	dir := t.TempDir()
	b, topics := compactEachCodec(t, dir)
	c, got := b.client(t, kgo.ConsumeTopics(topics...)), map[string]string{}
	for n := 0; n < 3*len(topics); {
		fetches := c.PollFetches(within(t))
		if err := fetches.Err(); err != nil {
			t.Fatal(err)
		}
		for r := range fetches.RecordsAll() {
			got[r.Topic] += fmt.Sprintf("%d %s %d at %d, ", r.Offset, r.Key, len(r.Value),
				r.Timestamp.UnixMilli())
			n++
		}
	}
	c.Close()
	if out := b.stop(t); strings.Contains(out, "klog:") {
		t.Error(out)
	}
	for _, topic := range topics {
		if got[topic] != "1 a 900 at 2, 2 b 0 at 3, 3 c 1 at 2000, " {
			t.Errorf("%s: %s", topic, got[topic])
		}
		wantCodec(t, dir, topic, topic)
	}
	wantVerified(t, dir)
}

func TestClientsReadACompactedTopicWithEachCodec(t *testing.T) {
	needClients(t)
	b, topics := compactEachCodec(t, t.TempDir())
	for _, topic := range topics {
		out, errs, err := b.shell(t, "kcat -b 127.0.0.1:9092 -C -e -f '%o %k %T, ' -t "+topic)
		if err != nil || out != "1 a 2, 2 b 3, 3 c 2000, " {
			t.Errorf("%s: %v: %s%s", topic, err, out, errs)
		}
	}
}

func TestFranzGoContinuesAtTheLogStartAfterRetention(t *testing.T) {
	b := serveBroker(t, configs("retention.ms=3600000 log.retention.check.interval.ms=10")...)
	c := b.client(t)
	for _, stamp := range []time.Time{time.Now().Add(-2 * time.Hour), time.Now()} {
		if err := c.ProduceSync(within(t), &kgo.Record{Topic: "t", Timestamp: stamp}).
			FirstErr(); err != nil {
			t.Fatal(err)
		}
		b.await(t, "retention deletes offsets 0..0", 1)
	}
	records := b.client(t, kgo.ConsumeTopics("t")).PollFetches(within(t)).Records()
	if len(records) != 1 || records[0].Offset != 1 {
		t.Errorf("%+v", records)
	}
}
