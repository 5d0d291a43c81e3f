package run

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/transcript"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

func (s *runner) canShow(c *command, r *model.Log) *Error {
	switch c.Get("argument").Text {
	case "index":
		return s.needUp(c, r)
	case "offsets":
		return s.canShowOffsets(c)
	case "batch":
		if len(r.Segments) == 0 {
			return s.impossibleAt(c, r, errNoBatch, c.Get("OFFSET").N)
		}
	}
	return nil
}

func (s *runner) show(c *command) *Error {
	if c.Get("argument").Text != "batch" {
		return s.failure(c, s.out.Show(disk{s}))
	}
	found, err := transcript.FindBatch(disk{s}, s.target(), c.Get("OFFSET").N)
	switch {
	case err != nil:
		return s.failure(c, err)
	case found == nil:
		return s.impossibleAt(c, s.target(), errNoBatch, c.Get("OFFSET").N)
	}
	s.out.ShowBatch(*found)
	return nil
}

// disk implements transcript.Disk.
type disk struct{ *runner }

func (d disk) ReadFile(l *model.Log, name string) ([]byte, error) {
	return d.replica(l).ReadFile(name)
}

func (d disk) Files(l *model.Log) ([]vfs.Entry, error) { return d.replica(l).Files() }

// Index asks the broker and not the files, which lack the active segment's newest entries.
func (d disk) Index(l *model.Log, base int64) ([]segment.IndexEntry, error) {
	return d.replica(l).Log().Index(base)
}

func (d disk) Epochs(l *model.Log) (replica.Epochs, error) { return d.replica(l).Epochs() }

func (d disk) OffsetsLog() ([]event.OffsetsRecord, error) {
	if c := d.cluster.Coordinator(); c != nil {
		return c.Records()
	}
	return nil, nil
}

func (d disk) TransactionsLog() ([]event.StoredTransaction, error) {
	return d.cluster.Coordinator().TransactionRecords()
}
