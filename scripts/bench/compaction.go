package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime"
	"runtime/metrics"
	"time"

	"kaenlog/engine/batch"
	"kaenlog/engine/partition"
	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/bench/ours"
)

const compactionMapBytes = 128 << 20

// compactions compares the time per byte of a pass over 1 GiB with that over 100 MiB, and the
// larger pass's heap with its offset map.
func (b *bench) compactions() ([]measure.Row, error) {
	const smallSize, largeSize = 100 << 20, 1 << 30
	large, heap, err := b.compactOnce(int64(b.scaled(largeSize))) // long enough to be steady
	if err != nil {
		return nil, err
	}
	var small, ratios []float64
	for range b.longRounds {
		took, _, err := b.compactOnce(int64(b.scaled(smallSize)))
		if err != nil {
			return nil, err
		}
		small = append(small, float64(took))
		ratios = append(ratios, (float64(large)/largeSize)/(float64(took)/smallSize))
	}
	return []measure.Row{
		{What: "time per byte to compact 1 GiB", Here: rounded(large),
			Beside: "100 MiB; linear is 1", There: nanoseconds(measure.SpreadOf(small).Median),
			Ratio: measure.SpreadOf(ratios), Reach: 1.5, AtMost: true},
		{What: "peak heap to compact 1 GiB", Here: fmt.Sprintf("%d MiB", heap>>20),
			Beside: "its offset map", There: "128 MiB", Reach: 1.25, AtMost: true,
			Ratio: measure.SpreadOf([]float64{float64(heap) / compactionMapBytes})},
	}, nil
}

// compactOnce writes a log, and returns the time of one pass and how much it grew the heap.
func (b *bench) compactOnce(size int64) (took time.Duration, heap uint64, err error) {
	at, err := b.below("compaction")
	if err != nil {
		return 0, 0, err
	}
	defer os.RemoveAll(at)
	disk, err := ours.Disk(at)
	if err != nil {
		return 0, 0, err
	}
	cfg := partition.Config{NowMs: func() int64 { return ours.NowMs }}
	cfg.SegmentBytes = 32 << 20
	p, err := partition.Open(disk, "log", cfg)
	if err != nil {
		return 0, 0, err
	}
	defer p.Close()
	if err := errors.Join(fillWithKeys(p, size), b.ctx.Err()); err != nil {
		return 0, 0, err
	}
	var r partition.CompactionReport
	heap = peakHeap(func() {
		start := time.Now()
		r, err = p.Compact(partition.Compaction{MapBytes: compactionMapBytes})
		took = time.Since(start)
	})
	if err == nil && (r.End != p.LogEnd() || r.Kept != r.Keys || r.Superseded != r.End-r.Keys) {
		err = fmt.Errorf("the pass did not keep one record for each key: %+v", r)
	}
	return took, heap, err
}

// fillWithKeys appends size bytes in which a key comes four times on average, and rolls the log.
func fillWithKeys(p *partition.Partition, size int64) (err error) {
	random, keys := rand.New(rand.NewPCG(1, 2)), uint64(size/recordSize/4)
	all := make([]batch.NewRecord, records)
	for i := range all {
		all[i] = batch.NewRecord{Timestamp: ours.NowMs, Key: make([]byte, 16),
			Value: make([]byte, recordSize-16)}
	}
	var buf []byte
	for written := int64(0); written < size && err == nil; written += int64(len(buf)) {
		for i := range all {
			binary.BigEndian.PutUint64(all[i].Key, random.Uint64N(keys))
		}
		if buf, err = batch.Append(buf[:0], batch.NoProducer, all); err == nil {
			err = p.Append(buf, partition.AcksLeader).Err
		}
	}
	p.AdvanceHighWatermark(p.LogEnd())
	return errors.Join(err, p.Roll())
}

// peakHeap returns the most that the heap grew while work ran.
func peakHeap(work func()) (peak uint64) {
	sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	heap := func() uint64 {
		metrics.Read(sample)
		return sample[0].Value.Uint64()
	}
	runtime.GC()
	before, done := heap(), make(chan struct{})
	go func() {
		defer close(done)
		work()
	}()
	for peak = before; ; peak = max(peak, heap()) {
		select {
		case <-done:
			return max(peak, heap()) - before
		case <-time.After(5 * time.Millisecond):
		}
	}
}
