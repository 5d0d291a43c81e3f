package main

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"time"

	"kaenlog/scripts/bench/measure"
)

// beside are the modules of others that stand in the table.
var beside = []string{
	"github.com/twmb/franz-go",
	"github.com/twmb/franz-go/pkg/kmsg",
	"github.com/twmb/franz-go/pkg/kfake",
	"github.com/klauspost/compress",
	"github.com/pierrec/lz4/v4",
}

const intro = `# This log beside others

Made by ` + "`make bench`" + `; nothing here is written by hand. All of it was measured in one
run, in one directory. What is compared takes short turns, each doing the same with the same
bytes; every turn gives a ratio, a round is the median of its turns, and the figure is the median
of the rounds. A ratio is how many times as fast this log is as the other, unless the row says
what it counts.

`

const notes = `
- **2 GiB** runs the klog binary on a cached file of 100 × 100 B batches. Damage is every tenth
  MiB, half zeros and half random bytes. Peak memory is the largest resident set of verify,
  dump --records, recover and recover --salvage, or of the benchmark itself if that is larger.
- **compressed batches** hold 100 JSON records of about 150 B. verify reads a cached file, checks
  each CRC and parses each record. The library only decompresses the same payloads from memory.
- **produce** takes a batch as a producer sends it, with acks 1: CRC and every record are checked,
  offsets are stamped on a copy, it is appended, synced, and only then answered.
- **over TCP**: klog serve with --dir and --quiet, and kfake with DataDir and SyncWrites, which
  syncs a segment and its index for each batch. Each runs in a process of its own. A producer is a
  franz-go client with its defaults (idempotent, acks=all) but no compression, which sends one batch
  and waits for the ack. All write to one partition. The consumer reads records of 1 KiB from the
  page cache; the memory is the broker's peak over writing and reading them.
- **the first release** is commit c8adfba. The same small program is built against each version,
  and the two take turns. "From a frame" is Partition.Serve without a sync: CPU time alone.
- **scenarios** repeat sends, lost acks, retries, fetches, expectations and rolls, and produce text
  and JSON. Memory is all bytes allocated. A crash copies the simulated disk and a restart scans the
  active segment, so with them the cost of a command grows with the log.
- **warm wasm** is the median of 200 calls of klog.play() in Node after 50 others, with a crash
  and a restart in the script, including the parsing of its JSON.
- **every record visited**: key, value, timestamp and offset are looked at. With the CRC on,
  everybody sums every batch. kmsg is franz-go's generated structs alone, kgo what its client
  does to a fetched partition, with a pool for its records.
- **recovery** is the whole of it: each batch checked, the indexes gathered anew and held
  against their files. CRC-32C is the fastest of three sizes of piece.
- **compaction** is one pass over a cached log of 100 × 100 B batches in segments of 32 MiB, with
  its syncs. Keys are drawn at random from a quarter as many as there are records. The offset map
  has its default limit, 128 MiB. The heap is sampled every 5 ms, and includes garbage.
- **bytes read on opening** are counted below the engine, at the file system.
`

func write(w io.Writer, m measure.Machine, rows []measure.Row) error {
	var b bytes.Buffer
	b.WriteString(intro)
	if err := measure.WriteTable(&b, rows); err != nil {
		return err
	}
	b.WriteString(notes)
	fmt.Fprintf(&b, "\n| | |\n| --- | --- |\n| date | %s |\n| cores | %s |\n| CPU | %s |\n"+
		"| system | %s, kernel %s |\n| file system | %s |\n"+
		"| processes that ran beside it, in the minute before | %s |\n| Go | %s |\n",
		time.Now().UTC().Format(time.DateOnly), m.Cores, m.CPU, m.OS, m.Kernel, m.FileSystem,
		m.Load, m.Go)
	versions := map[string]string{}
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, dep := range info.Deps {
			versions[dep.Path] = dep.Version
		}
	}
	for _, path := range beside {
		fmt.Fprintf(&b, "| %s | %s |\n", path, versions[path])
	}
	_, err := w.Write(b.Bytes())
	return err
}

func writeFile(name string, m measure.Machine, rows []measure.Row) error {
	var b bytes.Buffer
	if err := write(&b, m, rows); err != nil {
		return err
	}
	return os.WriteFile(name, b.Bytes(), 0o644)
}
