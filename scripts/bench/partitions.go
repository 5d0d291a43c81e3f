package main

import (
	"fmt"

	"kaenlog/scripts/bench/brokers"
	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/bench/ours"
	"kaenlog/scripts/bench/plain"
)

// spread is the number of producers, and of partitions when each has its own.
const spread = 16

// partitions compares producers that each have a partition with producers that share one.
func (b *bench) partitions() (rows []measure.Row, err error) {
	const many, one, raw = 0, 1, 2
	for _, dir := range []string{"", b.dir} {
		for _, count := range []int{records, 1} {
			batch, err := ours.Batch(ours.Records(count, recordSize))
			if err != nil {
				return nil, err
			}
			subjects := []measure.Subject{
				many: ours.Produce(ours.Load{Batch: batch, Producers: spread, Partitions: spread, Dir: dir}),
				one:  ours.Produce(ours.Load{Batch: batch, Producers: spread, Partitions: 1, Dir: dir})}
			if dir != "" {
				subjects = append(subjects, plain.Separate(dir, batch, spread))
			}
			t, err := b.compare(5, 20*spread, subjects...)
			if err != nil {
				return nil, err
			}
			what := fmt.Sprintf("produce %s, %d producers on %[2]d partitions, %s of %d B", storage(dir),
				spread, counted(count, "record"), recordSize)
			rows = append(rows, speed(t, what, many, one, "one partition", 1))
			if dir != "" {
				rows = append(rows, speed(t, what, many, raw,
					fmt.Sprintf("raw appends and fsyncs of %d files at once", spread), 0))
			}
		}
	}
	return rows, nil
}

// storage names where the files of an ours.Load with this Dir are.
func storage(dir string) string {
	if dir == "" {
		return "in memory"
	}
	return "with sync"
}

// partitionsOverTCP is partitions for klog serve on disk and a real client.
func (b *bench) partitionsOverTCP(klog string) (rows []measure.Row, err error) {
	for _, count := range []int{1, records} {
		subject := func(partitions int) measure.Subject {
			return b.producing(brokers.Klog(klog, partitions).Target(b.ctx, thisTree, b.dir),
				workload{producers: spread, partitions: partitions, records: count})
		}
		t, err := b.compare(3, b.scaled(20)*spread, subject(spread), subject(1))
		if err != nil {
			return nil, err
		}
		what := fmt.Sprintf("produce and wait, %d producers on %[1]d partitions, batches of %s", spread,
			counted(count, "record"))
		rows = append(rows, speed(t, what, 0, 1, "one partition", 1))
	}
	return rows, nil
}
