package partition_test

import (
	"fmt"
	"log"
	"time"

	"kaenlog/engine/batch"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
)

// This example stores a record, recognizes its retry, and recovers from a crash during a write.
func Example() {
	fsys, err := vfs.NewMemory() // hackpadfs, in memory
	check(err)
	const dir = "data/orders-0" // relative to the root of fsys
	cfg := partition.Config{NowMs: func() int64 { return time.Now().UnixMilli() }}
	p, err := partition.Open(fsys, dir, cfg)
	check(err)

	tea, rice := newBatch(0, "tea"), newBatch(1, "rice")
	store(p, tea)
	store(p, tea) // a retry, as after a lost acknowledgement

	// Simulate a crash during the next write: only 20 bytes of the batch reach the file.
	name, _ := p.ActiveFile()
	check(p.Close())
	file, err := fsys.OpenAppend(name)
	check(err)
	_, err = file.Append(rice[:20])
	check(err)
	check(file.Close())

	// Open finds the torn tail. The partition refuses appends until TruncateTail removes it.
	p, err = partition.Open(fsys, dir, cfg)
	check(err)
	report, err := p.TruncateTail()
	check(err)
	fmt.Printf("recovery: kept %d bytes, dropped %d\n", report.Kept, report.Dropped)

	store(p, tea) // still a duplicate, because Open has restored the producer's sequence numbers
	store(p, rice)
	printRecords(p)
	check(p.Close())

	// Output:
	// APPEND: offset 0
	// DUPLICATE: offset 0
	// recovery: kept 71 bytes, dropped 20
	// DUPLICATE: offset 0
	// APPEND: offset 1
	// record 0 is tea
	// record 1 is rice
}

// newBatch encodes one record as an idempotent producer does. The partition recognizes a retry by
// the producer's id and the sequence number.
func newBatch(sequence int32, value string) []byte {
	producer := batch.Producer{ID: 7, BaseSequence: sequence}
	record := batch.NewRecord{Timestamp: time.Now().UnixMilli(), Value: []byte(value)}
	encoded, err := batch.Append(nil, producer, []batch.NewRecord{record})
	check(err)
	return encoded
}

// store appends a batch unless it is a duplicate, syncs it, and lets readers see it.
func store(p *partition.Partition, encoded []byte) {
	result := p.Produce(encoded, partition.AcksLeader)
	check(result.Err)
	fmt.Printf("%v: offset %d\n", result.Verdict.Kind, result.Base)
}

// printRecords reads the log one batch at a time.
func printRecords(p *partition.Partition) {
	for offset := p.Start(); offset < p.HighWatermark(); {
		data, err := p.Read(offset, 1) // the first batch is returned even if it exceeds this 1 byte
		check(err)
		b := batch.Batch(data)
		records := b.Records()
		for records.Next() {
			record := records.Record()
			fmt.Printf("record %d is %s\n", b.OffsetOf(record), record.Value)
		}
		check(records.Err())
		offset = b.LastOffset() + 1
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
