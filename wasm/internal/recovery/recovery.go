// Package recovery reports what recovery does to a segment that a reader has damaged, for the Files
// tab. It holds no rule of recovery: it runs the engine's on a copy in memory.
package recovery

import (
	"errors"
	"fmt"
	"path"
	"slices"

	"kaenlog/engine/segment"
	"kaenlog/engine/tool/cli"
	"kaenlog/engine/vfs"
)

// Segment is a log file of a run, before and after the reader's damage.
type Segment struct {
	Name     string   // a slash-separated path
	RunFiles []string // the paths of the run's files, which show whether a later segment exists
	Original []byte
	Damaged  []byte // Original, perhaps shorter and with other bytes
}

// Outcome is what recovery does to a damaged segment.
type Outcome struct {
	Size      int64 // before recovery
	Kept      int64 // the size after it
	IsChecked bool  // false for an older segment, which recovery does not read
	Batches   []Batch

	// Rejected has the positions of the batches that klog verify rejects. It is set only if recovery
	// stops at an offset that is out of order, because only then may the two blame different batches.
	Rejected []int64
}

// Recover recovers a copy of the damaged segment by Kafka's rule, as a demo or a scenario does.
//
// Errors: a name that is not a segment's; a damaged file that is longer than the original; those of
// segment.Log.TruncateTail and inspect.Walk.
func Recover(s Segment) (Outcome, error) {
	base, ok := segment.ParseFileName(s.Name, segment.LogSuffix)
	if !ok {
		return Outcome{}, fmt.Errorf("%q is not the name of a segment", s.Name)
	}
	if len(s.Damaged) > len(s.Original) {
		return Outcome{}, errors.New("the damaged file is longer than the original")
	}
	// As a partition's only segment it is always checked, which finds its first bad batch.
	report, kept, err := recoverCopy(s.Damaged, base, base)
	last := s.lastBase()
	if err == nil && last > base {
		_, kept, err = recoverCopy(s.Damaged, base, last)
	}
	var rejected []int64
	if err == nil && errors.Is(report.Reason, segment.ErrOffsetOrder) {
		rejected, err = verifyCopy(s.Damaged, base)
	}
	if err != nil {
		return Outcome{}, err
	}
	return Outcome{Size: int64(len(s.Damaged)), Kept: kept, IsChecked: last <= base,
		Batches: s.batches(report), Rejected: rejected}, nil
}

// lastBase returns the highest base offset among the run's segments in the same directory.
func (s Segment) lastBase() (last int64) {
	for _, name := range s.RunFiles {
		base, ok := segment.ParseFileName(name, segment.LogSuffix)
		if ok && path.Dir(name) == path.Dir(s.Name) {
			last = max(last, base)
		}
	}
	return last
}

// recoverCopy recovers a log whose first segment holds data, and returns that file's new size. If
// last is above base, an empty segment begins there.
func recoverCopy(data []byte, base, last int64) (report segment.Report, size int64, err error) {
	fsys, err := vfs.NewMemory()
	if err != nil {
		return report, 0, err
	}
	name := segment.FileName(base, segment.LogSuffix)
	err = writeFile(fsys, name, data)
	if err == nil && last > base {
		err = writeFile(fsys, segment.FileName(last, segment.LogSuffix), nil)
	}
	if err != nil {
		return report, 0, err
	}
	log, err := segment.Open(fsys, ".", segment.Config{CutIntactBatches: true}, nil)
	if err != nil {
		return report, 0, err
	}
	defer log.Close()
	if report, err = log.TruncateTail(); err != nil {
		return report, 0, err
	}
	file, err := fsys.Stat(name)
	return report, file.Size, err
}

func writeFile(fsys vfs.FS, name string, data []byte) error {
	f, err := fsys.Create(name)
	if err != nil {
		return err
	}
	_, err = f.Append(data)
	return errors.Join(err, f.Close())
}

// JSON returns the outcome of Recover, with the original's fields between two positions. Its
// type is Recovery in site/runtime/internal.d.ts.
//
// Errors: those of Recover.
func JSON(s Segment, from, to int64) ([]byte, error) {
	outcome, err := Recover(s)
	if err != nil {
		return nil, err
	}
	var batches, fields [][]byte
	for _, b := range outcome.Batches {
		batches = append(batches, b.json(slices.Contains(outcome.Rejected, b.Pos)))
		if b.Pos < to && b.Pos+b.Size > from {
			fields = append(fields, fieldsJSON(b.original, b.Pos, from, to)...)
		}
	}
	return cli.AppendObject(nil, "size", outcome.Size, "kept", outcome.Kept,
		"isChecked", outcome.IsChecked, "batches", batches, "fields", fields), nil
}
