package world

import (
	"go.starlark.net/starlark"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

// Log is a real log, below the engine's check of sequences.
//
// It stays open through a crash. Opening it again would sync the page cache, which is the program's
// job here.
type Log struct {
	Batches []StoredBatch // at the end of the run
	Lost    []StoredBatch // in power cuts

	disk      *crashfs.FS
	segments  *segment.Log
	syncedEnd int64 // only for the history: the disk decides what survives
}

func (l *Log) create() { l.open(crashfs.New()) }

func (l *Log) open(disk *crashfs.FS) {
	fsys := vfs.FromHackpad(disk, vfs.Options{Durable: true})
	segments, err := segment.Open(fsys, "orders-0", segment.Config{}, nil)
	must(err)
	l.disk = disk
	l.segments = segments
}

func (l *Log) read() (stored []StoredBatch) {
	must(l.segments.Replay(0, func(header batch.Batch) {
		b := Batch{
			Producer: int(header.ProducerID()),
			Sequence: int(header.BaseSequence()),
			Count:    int(header.Count()),
		}
		stored = append(stored, StoredBatch{Batch: b, Offset: header.BaseOffset()})
	}))
	return stored
}

func (l *Log) readBack() {
	if l.segments != nil {
		l.Batches = l.read()
	}
}

// encode returns the batch in Kafka's format.
func (b Batch) encode(offset int64) batch.Batch {
	dishes := []string{"tea", "rice", "noodles", "soup"}
	var records []batch.NewRecord
	for _, dish := range dishes[b.Sequence:][:b.Count] {
		records = append(records, batch.NewRecord{Timestamp: sim.StartMs, Value: []byte(dish)})
	}
	from := batch.Producer{ID: int64(b.Producer), BaseSequence: int32(b.Sequence)}
	data, err := batch.Append(nil, from, records)
	must(err)
	batch.Batch(data).Stamp(offset, 0)
	return data
}

func (r *Run) appendBatch(args arguments) (starlark.Value, error) {
	b := args.batch(0)
	offset := r.Log.segments.End()
	must(r.Log.segments.Append(b.encode(offset), sim.StartMs))
	r.noteLastingWork()
	r.tell("Writes {0} to the page cache, and returns offset {1}.",
		"เขียน {0} ลง page cache ได้ offset {1}", b, offset)
	r.about(b)
	return starlark.MakeInt64(offset), nil
}

func (r *Run) syncLog(arguments) (starlark.Value, error) {
	target := r.Log.segments.Target()
	must(target.Sync())
	if target.End == r.Log.syncedEnd {
		r.tell("There is nothing new to write to the disk.", "ไม่มีข้อมูลใหม่ที่ต้องเขียนลง disk")
	} else {
		r.tell("The log is on the disk up to offset {0}.", "log อยู่บน disk แล้วถึง offset {0}", target.End-1)
		r.noteLastingWork()
	}
	r.Log.syncedEnd = target.End
	return starlark.None, nil
}

func (r *Run) storedBatches(arguments) (starlark.Value, error) {
	stored := r.Log.read()
	if r.Log.syncedEnd < r.Log.segments.End() {
		r.tell("Returns {0:batch}. From offset {1} on, the log is only in the page cache.",
			"ได้ {0} batch โดยตั้งแต่ offset {1} ยังอยู่แค่ใน page cache", len(stored), r.Log.syncedEnd)
	} else {
		r.tell("Returns {0:batch}.", "ได้ {0} batch", len(stored))
	}
	return listOf(stored), nil
}

// tellPageCache says what a crash has left in the page cache.
func (r *Run) tellPageCache() {
	if r.Log.segments != nil && r.Log.syncedEnd < r.Log.segments.End() {
		r.note("The page cache survives. From offset {0} on, the log is still not on the disk.",
			"page cache ยังอยู่ แต่ log ตั้งแต่ offset {0} ยังไม่ได้ลง disk", r.Log.syncedEnd)
	}
}

func (r *Run) cutPower() {
	l := &r.Log
	before := l.read()
	l.open(l.disk.Crash(nil))
	for _, b := range before[len(l.read()):] {
		l.Lost = append(l.Lost, b)
		r.note("The log loses {0}, which was only in the page cache.",
			"{0} หายจาก log เพราะยังอยู่แค่ใน page cache", b)
		r.about(b.Batch)
	}
}
