//go:build linux || darwin

package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/engine/batch"
	"kaenlog/scripts/check/testtier"
)

// liveBroker is a klog serve process.
type liveBroker struct {
	cmd    *exec.Cmd
	addr   string
	output lines         // both streams
	copied chan struct{} // closed at the end of standard output
}

// serveBroker starts klog serve on a free port, unless args name another.
func serveBroker(t *testing.T, args ...string) *liveBroker {
	t.Helper()
	args = append([]string{"serve", "--addr", "127.0.0.1:0"}, args...)
	return startBroker(t, exec.CommandContext(t.Context(), "klog", args...))
}

func startBroker(t *testing.T, cmd *exec.Cmd) *liveBroker {
	t.Helper()
	b := &liveBroker{cmd: cmd, copied: make(chan struct{})}
	cmd.Stderr = &b.output
	pipe, err := cmd.StdoutPipe()
	if err := errors.Join(err, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	stdout := bufio.NewReader(io.TeeReader(pipe, &b.output))
	first, _ := stdout.ReadString(';')
	go func() {
		defer close(b.copied)
		io.Copy(io.Discard, stdout)
	}()
	t.Cleanup(func() { b.end(syscall.SIGKILL) })
	if _, err := fmt.Sscanf(strings.TrimSuffix(first, ";"), "listening on %s", &b.addr); err != nil {
		t.Fatalf("klog serve ended with %v: %s", b.end(syscall.SIGKILL), &b.output.text)
	}
	return b
}

func (b *liveBroker) end(s syscall.Signal) error {
	b.cmd.Process.Signal(s)
	<-b.copied
	return b.cmd.Wait()
}

// stop stops the broker cleanly, and returns all that it printed.
func (b *liveBroker) stop(t *testing.T) string {
	t.Helper()
	if err := b.end(syscall.SIGTERM); err != nil {
		t.Errorf("klog serve ended with %v: %s", err, &b.output.text)
	}
	return b.output.text.String()
}

func within(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	t.Cleanup(cancel)
	return ctx
}

func (b *liveBroker) client(t *testing.T, opts ...kgo.Opt) *kgo.Client {
	// Tests kill the broker. If that ends a connection's first request, franz-go by default takes it
	// for missing SASL, and gives up.
	c, err := kgo.NewClient(append(opts, kgo.SeedBrokers(b.addr), kgo.AlwaysRetryEOF(),
		kgo.AllowAutoTopicCreation())...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c
}

// consume reads a topic with one partition up to its high watermark.
func (b *liveBroker) consume(t *testing.T, topic string) (values []string) {
	t.Helper()
	c, ctx := b.client(t, kgo.ConsumeTopics(topic)), within(t)
	defer c.Close()
	for end := int64(1); int64(len(values)) < end; {
		fetches := c.PollFetches(ctx)
		if err := fetches.Err(); err != nil {
			t.Fatal(err)
		}
		fetches.EachPartition(func(p kgo.FetchTopicPartition) { end = p.HighWatermark })
		fetches.EachRecord(func(r *kgo.Record) { values = append(values, string(r.Value)) })
	}
	return values
}

func wantCodec(t *testing.T, dir, topic, codec string) {
	t.Helper()
	log, err := os.ReadFile(filepath.Join(dir, topic+"-0", "00000000000000000000.log"))
	if err != nil || len(log) == 0 || batch.Batch(log).Codec().String() != codec {
		t.Errorf("topic %s is not stored as %s: %.30x, %v", topic, codec, log, err)
	}
}

func wantVerified(t *testing.T, dir string) {
	t.Helper()
	out, err := exec.Command("klog", "verify", dir).CombinedOutput()
	if err != nil || strings.Contains(string(out), "neither a partition") {
		t.Errorf("klog verify: %v\n%s", err, out)
	}
}

// compressible is large enough for every client to compress it.
var compressible = strings.Repeat("khao soi ", 100)

func TestFranzGoProducesAndConsumesWithEachCodec(t *testing.T) {
	dir := t.TempDir()
	b := serveBroker(t, "--dir", dir)
	for codec, opts := range map[string][]kgo.Opt{
		"snappy": nil, // the default settings
		"none":   {kgo.ProducerBatchCompression(kgo.NoCompression())},
		"gzip":   {kgo.ProducerBatchCompression(kgo.GzipCompression())},
		"lz4":    {kgo.ProducerBatchCompression(kgo.Lz4Compression())},
		"zstd":   {kgo.ProducerBatchCompression(kgo.ZstdCompression())},
	} {
		c, record := b.client(t, opts...), &kgo.Record{Topic: codec, Value: []byte(compressible)}
		if err := c.ProduceSync(within(t), record).FirstErr(); err != nil {
			t.Fatal(err)
		}
		if c.Close(); strings.Join(b.consume(t, codec), ",") != compressible {
			t.Errorf("%s: other records were consumed", codec)
		}
		wantCodec(t, dir, codec, codec)
	}
	out := b.stop(t)
	if strings.Count(out, "APPEND at offset 0") != 5 || strings.Contains(out, "klog:") {
		t.Error(out)
	}
	if _, err := os.Stat(filepath.Join(dir, "zstd-0", "00000000000000000001.snapshot")); err != nil {
		t.Error(err)
	}
	wantVerified(t, dir)
}

func TestFaultFlagsAddUp(t *testing.T) {
	b := serveBroker(t, "--fault", "produce,topic=b,error=invalid_record", "--fault=Produce,delay=1ms")
	c := b.client(t)
	for topic, want := range map[string]error{"a": nil, "b": kerr.InvalidRecord} {
		if err := c.ProduceSync(within(t), &kgo.Record{Topic: topic}).FirstErr(); !errors.Is(err, want) {
			t.Errorf("topic %s: got %v, want %v", topic, err, want)
		}
	}
	c.Close()
	if out := b.stop(t); strings.Count(out, "\nfault ") != 3 || strings.Contains(out, "klog:") {
		t.Error(out)
	}
}

// produceThroughKills sends the numbers below count while every seventh ack is dropped and the
// broker is killed 20 times, and returns what is stored.
func produceThroughKills(t *testing.T, count int, opts ...kgo.Opt) []string {
	const kills = 20
	dir, ctx := t.TempDir(), within(t)
	args := []string{"--dir", dir, "--drop-ack", "7", "--quiet", "--config", "segment.bytes=10000"}
	b := serveBroker(t, args...)
	c := b.client(t, append(opts, kgo.ProducerBatchMaxBytes(4000), kgo.MaxBufferedRecords(2000),
		kgo.RetryBackoffFn(func(int) time.Duration { return 5 * time.Millisecond }),
		kgo.MetadataMinAge(10*time.Millisecond))...)
	var failure atomic.Pointer[error]
	for i := range count {
		c.Produce(ctx, &kgo.Record{Topic: "t", Value: []byte(strconv.Itoa(i))},
			func(_ *kgo.Record, err error) {
				if err != nil {
					failure.Store(&err)
				}
			})
		if i%(count/kills) == count/kills/2 { // with a full buffer, so requests are in flight
			b.end(syscall.SIGKILL)
			b = serveBroker(t, append(args, "--addr", b.addr)...)
		}
	}
	if err := c.Flush(ctx); err != nil {
		t.Fatal(err)
	} else if err := failure.Load(); err != nil {
		t.Fatal(*err)
	}
	c.Close()
	values := b.consume(t, "t")
	b.stop(t)
	wantVerified(t, dir)
	if logs, _ := filepath.Glob(filepath.Join(dir, "t-0", "*.log")); len(logs) < 2*kills {
		t.Errorf("only %d segments", len(logs))
	}
	return values
}

func TestIdempotenceSurvivesDroppedAcksAndKills(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const count = 100_000
	t.Run("with it, each record is stored once and in order", func(t *testing.T) {
		t.Parallel()
		values := produceThroughKills(t, count)
		for i, value := range values {
			if value != strconv.Itoa(i) {
				t.Fatalf("offset %d holds record %s", i, value)
			}
		}
		if len(values) != count {
			t.Errorf("%d records", len(values))
		}
	})
	t.Run("without it, nothing is lost but there are duplicates", func(t *testing.T) {
		t.Parallel()
		values, distinct := produceThroughKills(t, count, kgo.DisableIdempotentWrite()), map[string]bool{}
		for _, value := range values {
			distinct[value] = true
		}
		if t.Log(len(values)-count, "duplicates"); len(distinct) != count || len(values) == count {
			t.Errorf("%d records, %d distinct", len(values), len(distinct))
		}
	})
}

func TestServeRefusesWhatIsTaken(t *testing.T) {
	dir, outside := t.TempDir(), t.TempDir()
	b := serveBroker(t, "--dir", dir)
	for want, args := range map[string][]string{
		"another process is using it": {"--addr", "127.0.0.1:0", "--dir", dir},
		"choose another address":      {"--addr", b.addr},
	} {
		out, err := exec.CommandContext(within(t), "klog", append([]string{"serve"}, args...)...).
			CombinedOutput()
		if err == nil || !strings.Contains(string(out), want) {
			t.Errorf("%v: %s", err, out)
		}
	}
	err := os.Symlink(outside, filepath.Join(dir, "link-0"))
	refused := b.client(t, kgo.UnknownTopicRetries(0), kgo.RecordRetries(1)).
		ProduceSync(within(t), &kgo.Record{Topic: "link"}).FirstErr()
	if files, _ := os.ReadDir(outside); err != nil || refused == nil || len(files) > 0 {
		t.Errorf("a link out of the data root: %v, %v, %v", err, refused, files)
	}
}

func TestServeWarnsOnlyBeyondLoopback(t *testing.T) {
	for addr, want := range map[string]bool{"127.0.0.1:1": false, "[::1]:1": false, "0.0.0.0:1": true,
		"[::]:1": true, "192.0.2.1:1": true} {
		if got := exposureWarning(netip.MustParseAddrPort(addr)); strings.Contains(got,
			"no authentication") != want {
			t.Errorf("%s: %q", addr, got)
		}
	}
}
