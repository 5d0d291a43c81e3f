package repairs

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
)

const (
	metadataFile  = "partition.metadata"
	logStartsFile = "log-start-offset-checkpoint"
)

// damage is what happens to one partition.
type damage struct {
	name  string
	apply func(partition files)

	// swapStep, if not 0, is the step of kafkaSwap that comes before apply.
	swapStep int
	// cutFile names a rolled segment to cut in place before the manual's steps, which would salvage.
	cutFile string
}

// An edit returns new content, or nil to remove the file.
type edit func(content []byte) []byte

func removed([]byte) []byte   { return nil }
func emptied([]byte) []byte   { return []byte{} }
func zeroed(b []byte) []byte  { return make([]byte, len(b)) }
func garbage(b []byte) []byte { return bytes.Repeat([]byte{0xEE}, len(b)) }

func shortened(by int) edit { return func(b []byte) []byte { return b[:len(b)-by] } }

func zeroedTail(size int) edit {
	return func(b []byte) []byte { return slices.Concat(b[:len(b)-size], make([]byte, size)) }
}

func flipped(pos int) edit {
	return func(b []byte) []byte { return slices.Concat(b[:pos], []byte{b[pos] ^ 4}, b[pos+1:]) }
}

func (e edit) of(name string) func(files) {
	return func(f files) {
		if f[name] == nil {
			panic("no file to damage: " + name)
		}
		if f[name] = e(f[name]); f[name] == nil {
			delete(f, name)
		}
	}
}

// ofBatch edits one batch in its segment.
func (e edit) ofBatch(b logBatch) func(files) {
	return edit(func(log []byte) []byte {
		pos := int64(0)
		for batch.Batch(log[pos:]).BaseOffset() != b.offset {
			pos += batch.Batch(log[pos:]).Size()
		}
		end := pos + batch.Batch(log[pos:]).Size()
		return slices.Concat(log[:pos], e(log[pos:end]), log[end:])
	}).of(segment.FileName(b.segment, ".log"))
}

// fileOf names a file of the nth segment.
func fileOf(n int, suffix string) string { return segment.FileName(segments[n], suffix) }

const (
	rolled, active = 2, 3 // segments
	markerSize     = 78
)

// damages has one partition each. The first is the partition that is left alone.
var damages = slices.Concat([]damage{{name: "none", apply: func(files) {}}},
	fileDamages(), batchDamages(), swapDamages())

func fileDamages() (all []damage) {
	add := func(label, file string, edits map[string]edit) {
		for _, how := range slices.Sorted(maps.Keys(edits)) {
			all = append(all, damage{name: label + " " + how, apply: edits[how].of(file)})
		}
	}
	add("active .log", fileOf(active, ".log"), map[string]edit{"torn": shortened(9), "empty": emptied,
		"without its last batch": shortened(markerSize), "ending in zeros": zeroedTail(markerSize + 20),
		"with garbage appended": func(b []byte) []byte { return slices.Concat(b, garbage(b)) }})
	add("rolled .log", fileOf(1, ".log"), map[string]edit{"torn": shortened(150), "zeroed": zeroed,
		"empty": emptied})
	add("first .log", fileOf(0, ".log"), map[string]edit{"overwritten": garbage})
	add("rolled .index", fileOf(rolled, ".index"), map[string]edit{"missing": removed,
		"empty": emptied, "torn": shortened(3), "flipped": flipped(7)})
	add("active .index", fileOf(active, ".index"), map[string]edit{"overwritten": garbage})
	add("rolled .timeindex", fileOf(rolled, ".timeindex"), map[string]edit{"missing": removed,
		"empty": emptied, "without its last entry": shortened(12), "ending in zeros": zeroedTail(12),
		"flipped": flipped(6)})
	add("active .timeindex", fileOf(active, ".timeindex"), map[string]edit{"empty": emptied})
	add("rolled .txnindex", fileOf(rolled, ".txnindex"), map[string]edit{"missing": removed,
		"empty": emptied, "without its last entry": shortened(34), "torn": shortened(5),
		"with another producer": flipped(9), "with another first offset": flipped(17)})
	add("active .txnindex", fileOf(active, ".txnindex"), map[string]edit{"empty": emptied})
	add(".snapshot", fileOf(active, ".snapshot"), map[string]edit{"flipped": flipped(20),
		"empty": emptied, "missing": removed})
	add("leader-epoch-checkpoint", "leader-epoch-checkpoint", map[string]edit{"zeroed": zeroed,
		"missing": removed})
	add(metadataFile, metadataFile, map[string]edit{"empty": emptied, "torn": shortened(9),
		"missing": removed})
	return append(all, damage{name: "misnamed segment", apply: func(f files) {
		f[segment.FileName(segments[1]+3, ".log")] = f[fileOf(1, ".log")]
		delete(f, fileOf(1, ".log"))
	}})
}

func batchDamages() (all []damage) {
	add := func(b logBatch, how string, e edit) {
		name := fmt.Sprintf("%s at %d %s", b.word, b.offset, how)
		all = append(all, damage{name: name, apply: e.ofBatch(b)})
	}
	for _, b := range batches {
		switch {
		case b.isMarker():
			add(b, "overwritten", garbage)
			if b.segment == segments[1] {
				add(b, "flipped, then cut", flipped(markerSize-1))
				all[len(all)-1].cutFile = fileOf(1, ".log")
			}
		case b.word == "idempotent" || b.word == "A" && b.segment == segments[rolled]:
			add(b, "flipped", flipped(70))
		case b.word == "lz4":
			add(b, "with another length", flipped(batch.PosLength+3))
			add(b, "with another offset", flipped(batch.PosBaseOffset+5))
		}
	}
	return all
}

// swapDamages interrupts a compaction of all rolled segments: once alone, which Kafka finishes or
// discards, and once with damage in the active segment, which makes the manual salvage.
func swapDamages() (all []damage) {
	salvaged := flipped(batch.HeaderSize + 9).ofBatch(batches[len(batches)-3])
	for _, step := range []int{1, 2, 4, 5, 6, 10, 17, 18, 20} {
		name := fmt.Sprint("swap at step ", step)
		all = append(all, damage{name: name, swapStep: step, apply: func(files) {}},
			damage{name: name + ", salvaged", swapStep: step, apply: salvaged})
	}
	return append(all,
		damage{name: "swap with a torn .log.swap", swapStep: 5,
			apply: shortened(9).of(fileOf(0, ".log.swap"))},
		damage{name: "swap with an empty .txnindex.swap", swapStep: 18,
			apply: edit(emptied).of(fileOf(0, ".txnindex.swap"))})
}

// kafkaSwap takes the first steps by which Kafka replaces the rolled segments with the cleaned one.
// Step 1 writes the .cleaned files. Steps 2 to 5 rename them to .swap, 6 to 17 the old segments'
// files to .deleted, and 18 to 21 the .swap files to their final names.
//
// Source: LocalLog.replaceSegments, 4.1.0.
func kafkaSwap(partition, cleaned files, steps int) {
	suffixes := strings.Fields(".log .index .timeindex .txnindex")
	rename := func(n int, from, to string) {
		for _, suffix := range suffixes {
			if steps--; steps > 0 {
				partition[fileOf(n, suffix+to)] = partition[fileOf(n, suffix+from)]
				delete(partition, fileOf(n, suffix+from))
			}
		}
	}
	for _, suffix := range suffixes {
		partition[fileOf(0, suffix+".cleaned")] = cleaned[fileOf(0, suffix)]
	}
	rename(0, ".cleaned", ".swap")
	for n := range active {
		rename(n, "", ".deleted")
	}
	rename(0, ".swap", "")
}

// damageRoot damages every checkpoint of a data root. Without them, Kafka recovers every segment,
// and so checks our transaction indexes against its own.
func damageRoot(root files) {
	for name, e := range map[string]edit{logStartsFile: zeroed,
		"recovery-point-offset-checkpoint": garbage, "replication-offset-checkpoint": zeroedTail(9)} {
		e.of(name)(root)
	}
	root["cleaner-offset-checkpoint"] = []byte("0\n1\n")
	root["lost+found/#12"] = []byte{}
}
