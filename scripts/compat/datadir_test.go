//go:build linux || darwin

package compat

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/engine/kafkaapi"
)

// clientState is what the clients of a recorded data directory knew when its broker was killed.
type clientState struct {
	TimeMs      int64   // of every batch of an idempotent producer
	ProducerIDs []int64 // all that were handed out
	Retries     []retry // the last five batches of a producer, and then a new one
}

type retry struct {
	Batch  []byte // for orders-0
	Answer string
}

func TestReleasedDataDirectoriesOpenWhole(t *testing.T) {
	t.Parallel()
	k := builtKlog(t)
	if needsSample(t, "data") {
		k.recordDataDirectory(t)
	}
	var tools facts
	for _, stored := range recorded(t, "data") {
		release, dir := filepath.Dir(stored), copyOf(t, stored)
		for _, command := range []string{"verify", "dump"} {
			out, status := k.run(t, dir, command+" . --format json")
			tools.add("klog %s %s: exit status %d", command, recordName(stored), status)
			tools = append(tools, jsonFields(t, command, out)...)
		}
		for _, signal := range []syscall.Signal{syscall.SIGTERM, syscall.SIGKILL} {
			b := k.serve(t, dir, "--dir .")
			requireEqual(t, filepath.Join(release, "data-records.txt"), b.consumeAll())
			b.stop(signal)
		}
		var state clientState
		data, err := os.ReadFile(filepath.Join(release, "data-clients.json"))
		check(t, err)
		check(t, json.Unmarshal(data, &state))
		requireProducerState(t, copyOf(t, stored), state)
	}
	requireReleased(t, "data-tools.txt", tools)
}

// openAt opens a data directory in this process, on the caller's clock.
func openAt(t *testing.T, dir string, nowMs *int64) (*kafkaapi.Broker, client) {
	disk, name := onDisk(t, dir)
	b, err := kafkaapi.Open(kafkaapi.Config{FS: disk, Dir: name,
		NowMs: func() int64 { return *nowMs }})
	check(t, err)
	return b, clientOf(t, b, &kafkaapi.Conn{})
}

// requireProducerState opens dir with a clock that stands before the release's broker started. So
// no producer has expired, and only the directory can keep new producer ids above the old ones.
func requireProducerState(t *testing.T, dir string, state clientState) {
	b, c := openAt(t, dir, &state.TimeMs)
	defer func() { check(t, b.Close()) }()
	end := c.listOffset("orders", 0, -1)
	for _, r := range state.Retries {
		if got := c.produce("orders", 0, r.Batch); got != r.Answer {
			t.Errorf("sequence %d: got %s, want %s", binary.BigEndian.Uint32(r.Batch[53:]), got, r.Answer)
		}
	}
	if got := c.listOffset("orders", 0, -1); got != end+1 {
		t.Errorf("five retries and one new record moved the log end from %d to %d", end, got)
	}
	if id := c.newProducerID(); id <= slices.Max(state.ProducerIDs) {
		t.Errorf("producer id %d is not above those of the release, %v", id, state.ProducerIDs)
	}
}

// recordDataDirectory fills a broker, waits for retention and compaction, and kills it.
func (k klog) recordDataDirectory(t *testing.T) {
	dir := t.TempDir()
	state := clientState{TimeMs: time.Now().Add(-time.Minute).UnixMilli()}
	b := k.serve(t, dir, "--dir . --partitions 2 --config segment.bytes=300 "+
		"--config cleanup.policy=compact,delete --config retention.ms=3600000 "+
		"--config min.cleanable.dirty.ratio=0 --config log.retention.check.interval.ms=20")
	b.metadata(true, "orders", "prices", "old.events")
	state.ProducerIDs = []int64{b.newProducerID(), b.newProducerID(), b.newProducerID()}
	plain := newBatch{timeMs: state.TimeMs}

	for i := range int32(9) { // the window is partly in a snapshot and partly after it
		r := retry{Answer: fmt.Sprint("offset ", i), Batch: newBatch{timeMs: state.TimeMs,
			producerID: state.ProducerIDs[0], sequence: i}.of(t, fmt.Sprintf("table%d=khao soi", i))}
		if i < 8 {
			b.produce("orders", 0, r.Batch)
		}
		if i >= 3 {
			state.Retries = append(state.Retries, r)
		}
	}
	for i, codec := range []kgo.CompressionCodec{kgo.GzipCompression(), kgo.SnappyCompression(),
		kgo.Lz4Compression(), kgo.ZstdCompression()} {
		n := newBatch{state.TimeMs, state.ProducerIDs[1], int32(2 * i), codec, false}
		b.produce("orders", 1, n.of(t, fmt.Sprintf("table%d=%s", i, strings.Repeat("tea ", 10)),
			fmt.Sprint("last=", i))) // compaction rewrites the batch without this record
	}
	for i := range 12 {
		b.produce("prices", 0, plain.of(t, fmt.Sprintf("%s=%d", []string{"tea", "ข้าว"}[i%2], i)))
		if i == 2 {
			b.produce("prices", 0, plain.of(t, "soup=5", "soup=null", "water="))
		}
	}
	b.produce("old.events", 0, newBatch{timeMs: 1e12}.of(t, "a=expired", "b=expired"))
	time.Sleep(3 * time.Second)
	b.produce("old.events", 0, plain.of(t, "c=kept"))

	writeRecord(t, "data-records.txt", b.consumeAll())
	b.stop(syscall.SIGKILL)
	check(t, os.CopyFS(filepath.Join("testdata", recording, "data"), os.DirFS(dir)))
	data, err := json.MarshalIndent(state, "", "\t")
	check(t, err)
	writeRecord(t, "data-clients.json", append(data, '\n'))
}
