package recovery

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs"
)

// verifyCopy checks a copy of a segment as klog verify does, and returns where each batch that it
// rejects begins.
func verifyCopy(data []byte, base int64) ([]int64, error) {
	fsys, err := vfs.NewMemory()
	if err != nil {
		return nil, err
	}
	name := segment.FileName(base, segment.LogSuffix)
	if err := writeFile(fsys, name, data); err != nil {
		return nil, err
	}
	var v faultVisitor
	err = inspect.Walk(&inspect.Target{FS: fsys, Name: name, Label: name}, false, &v)
	return v.positions, err
}

// faultVisitor is an inspect.Visitor that keeps only the positions of the faults.
type faultVisitor struct{ positions []int64 }

func (v *faultVisitor) Fault(f *inspect.Fault) { v.positions = append(v.positions, f.Pos) }

func (*faultVisitor) Begin(*inspect.File)               {}
func (*faultVisitor) Batch(int64, batch.Batch, error)   {}
func (*faultVisitor) Old(int64, batch.Batch)            {}
func (*faultVisitor) Record(batch.Batch, *batch.Record) {}
func (*faultVisitor) Gap(string, int64, int64, int64)   {}
func (*faultVisitor) Note(string, string)               {}
func (*faultVisitor) End(*inspect.Sum)                  {}
func (*faultVisitor) Stop() bool                        { return false }
