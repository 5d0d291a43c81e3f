package main

import (
	"errors"
	"fmt"
	"time"

	"kaenlog/scripts/bench/franz"
	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/bench/ours"
	"kaenlog/scripts/bench/plain"
)

// part is a group of rows that are measured together.
type part struct {
	name, what string
	table      table
	needsKafka bool
	run        func(*bench) ([]measure.Row, error)
}

var parts = []part{
	// First, while this process is small: see measure.PeakRSS.
	{"large", "klog on segments of up to 2 GiB", engineTable, false, (*bench).largeSegments},
	{"codecs", "verify of compressed batches", engineTable, false, (*bench).codecs},
	{"one", "produce with sync, 1 producer", engineTable, false,
		func(b *bench) ([]measure.Row, error) { return b.synced(1) }},
	{"many", "produce with sync, 16 producers", engineTable, false,
		func(b *bench) ([]measure.Row, error) { return b.synced(16) }},
	{"release", "produce compared with " + release, engineTable, false, (*bench).besideRelease},
	{"partitions", "produce to 16 partitions and to one", engineTable, false, (*bench).partitions},
	{"scenario", "scenarios of 1,000 and 10,000 commands", engineTable, false, (*bench).scenarios},
	{"replay", "scenarios of 50 and 100 commands in wasm", engineTable, false, (*bench).replay},
	{"append", "segment append", engineTable, false, (*bench).appends},
	{"visit", "iterating over records", engineTable, false, (*bench).visits},
	{"recovery", "recovery scan", engineTable, false, (*bench).recoveries},
	{"open", "opening with 1 to 1000 older segments", engineTable, false, (*bench).openings},
	{"compaction", "compaction of 100 MiB and 1 GiB", engineTable, false, (*bench).compactions},
	{"memory", "memory of a million producers", engineTable, false, (*bench).memory},

	{"start", "klog serve: a start on an empty directory", serveTable, true, (*bench).starts},
	{"restart", "klog serve: a start on a large segment", serveTable, false, (*bench).restarts},
	{"tcp", "klog serve: produce compared with " + release + ", and to 16 partitions", serveTable,
		false, (*bench).overTCP},
	{"aborts", "klog serve: read_committed after 100,000 aborts", serveTable, false, (*bench).aborts},
	{"transactions", "klog serve: transactions", serveTable, true, (*bench).transactions},
	// Last, because they share a JVM that runs until the end.
	{"serve", "klog serve: producers that wait for acks", serveTable, true, (*bench).besideOthers},
	{"nosync", "klog serve: the same without fsync", serveTable, true, (*bench).unsynced},
	{"stream", "klog serve: writing and reading 128 MiB", serveTable, true, (*bench).streaming},
	{"read", "klog serve: reading 1 GiB", serveTable, true, (*bench).reading},
	{"groups", "klog serve: consumer groups", serveTable, true, (*bench).groups},
}

// The batch of the figures: 100 records of 100 bytes of key and value.
const (
	records    = 100
	recordSize = 100
)

func hundred() ([]byte, error) { return ours.Batch(ours.Records(records, recordSize)) }

// synced compares produce with sync, for a large and for a small batch.
func (b *bench) synced(producers int) ([]measure.Row, error) {
	var rows []measure.Row
	for _, count := range []int{records, 1} {
		batch, err := ours.Batch(ours.Records(count, recordSize))
		if err != nil {
			return nil, err
		}
		more, err := b.syncedBatch(producers, count, batch)
		if err != nil {
			return nil, err
		}
		rows = append(rows, more...)
	}
	return rows, nil
}

func (b *bench) syncedBatch(producers, count int, batch []byte) ([]measure.Row, error) {
	const here, raw, rawEach = 0, 1, 2
	subjects := []measure.Subject{here: ours.Produce(ours.Load{Batch: batch, Producers: producers,
		Partitions: 1, Dir: b.dir})}
	turns, ops := 3, 20*producers
	if producers == 1 {
		subjects = append(subjects, plain.Append(b.dir, batch, true))
		turns, ops = 30, 8
	} else {
		subjects = append(subjects, plain.Group(b.dir, batch, producers, producers),
			plain.Group(b.dir, batch, 1, producers))
	}
	t, err := b.compare(turns, ops, subjects...)
	if err != nil {
		return nil, err
	}
	what := fmt.Sprintf("produce with sync, %s, %s of %d B", counted(producers, "producer"),
		counted(count, "record"), recordSize)
	row := func(other int, beside string, reach float64) measure.Row {
		return speed(t, what, here, other, beside, reach)
	}
	if producers == 1 {
		return []measure.Row{row(raw, "raw append and fsync of the same bytes", 0.95)}, nil
	}
	return []measure.Row{
		row(raw, fmt.Sprintf("one raw write of %d batches and one fsync", producers), 0.8),
		row(rawEach, fmt.Sprintf("%d raw writes and one fsync", producers), 0),
	}, nil
}

func counted(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}

// speed makes the row of one subject's speed against another's.
func speed(t measure.Times, what string, here, other int, beside string,
	reach float64) measure.Row {
	return measure.Row{What: what, Beside: beside, Here: rounded(t.Op(here)),
		There: rounded(t.Op(other)), Ratio: t.Speed(here, other), Reach: reach}
}

// rounded gives a time with three digits.
func rounded(d time.Duration) string {
	unit := time.Duration(1)
	for d >= 1000*unit {
		unit *= 10
	}
	return d.Round(unit).String()
}

func nanoseconds(n float64) string { return rounded(time.Duration(n)) }

func byteSize(n float64) string {
	if n < 1<<20 {
		return fmt.Sprintf("%.0f KiB", n/(1<<10))
	}
	return fmt.Sprintf("%.1f MiB", n/(1<<20))
}

func (b *bench) appends() ([]measure.Row, error) {
	batch, err := hundred()
	if err != nil {
		return nil, err
	}
	t, err := b.compare(60, 100, ours.Append(b.dir, batch), plain.Append(b.dir, batch, false))
	if err != nil {
		return nil, err
	}
	return []measure.Row{speed(t, "segment append of a verified batch of 100 × 100 B, no sync", 0, 1,
		"raw write of the same bytes", 0.8)}, nil
}

// visiting returns a subject whose operation is one visit of a batch.
func visiting(name string, want uint64, visit franz.Visitor) measure.Subject {
	do := func(n int) error {
		for range n {
			sum, err := visit()
			if err != nil {
				return err
			}
			if sum != want {
				return errors.New("the decoders returned different records")
			}
		}
		return nil
	}
	return measure.Subject{Name: name,
		Begin: func() (measure.Work, error) { return measure.Work{Do: do}, nil }}
}

func (b *bench) visits() ([]measure.Row, error) {
	batch, err := hundred()
	if err != nil {
		return nil, err
	}
	var rows []measure.Row
	for _, crc := range []bool{false, true} {
		more, err := b.visitsOf(batch, crc)
		if err != nil {
			return nil, err
		}
		rows = append(rows, more...)
	}
	return rows, nil
}

func (b *bench) visitsOf(batch []byte, crc bool) (rows []measure.Row, err error) {
	want, err := ours.Visit(batch, crc)
	if err != nil {
		return nil, err
	}
	own := func() (uint64, error) { return ours.Visit(batch, crc) }
	subjects := []measure.Subject{
		visiting("klog", want, own),
		visiting("franz-go (kmsg)", want, franz.Kmsg(batch, crc)),
		visiting("franz-go (kgo)", want, franz.Kgo(batch, crc)),
	}
	t, err := b.compare(15, 500, subjects...)
	if err != nil {
		return nil, err
	}
	what, reach := "iterate over 100 records of 100 B, CRC off", 3.0
	if crc {
		what, reach = "iterate over 100 records of 100 B, CRC on", 2.0
	}
	fastest := t.Fastest(1, 2)
	for i, s := range subjects[1:] {
		row := speed(t, what, 0, i+1, s.Name, 0)
		if i+1 == fastest {
			row.Beside, row.Reach = s.Name+", the faster of the two", reach
		}
		rows = append(rows, row)
	}
	return rows, nil
}
