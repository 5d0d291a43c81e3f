package broker

import (
	"errors"
	"fmt"
	"path"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
)

// A log start inside a segment is stored as the name of an empty file in the partition's directory,
// OFFSET.start. So it needs no space on a full disk, and goes wherever the directory is copied. A
// crash may leave several, and the highest counts.

// ErrNotDeletable is the error of DeleteRecords on a topic that is only compacted.
var ErrNotDeletable = kerr.New(kerr.PolicyViolation, "records cannot be deleted from a topic "+
	"with cleanup.policy=compact; set cleanup.policy=compact,delete")

// DeleteRecords raises a partition's log start to offset, or to the high watermark for Latest, and
// returns the log start. The next Clean deletes the segments below it. Producers stay known.
//
// Errors: an unknown partition; ErrNotDeletable; segment.ErrOffsetOutOfRange if the offset is
// negative or above the high watermark; the file system's. Nothing has changed then.
// Durability: the log start survives a crash, whatever the flush policy.
// Source: Partition.deleteRecordsOnLeader, 4.1.0.
//
// Differs from Kafka: it saves the log start once a minute, so a crash can bring records back.
func (b *Broker) DeleteRecords(id request.Partition, offset int64) (logStart int64, _ error) {
	b.admin.Lock()
	defer b.admin.Unlock()
	p, err := b.find(id)
	if err != nil {
		return -1, err
	}
	end := p.Log.HighWatermark()
	if offset == Latest {
		offset = end
	}
	switch s := p.Settings(); {
	case meta.IsInternal(p.Topic.Name):
		err = errInternal(p.Topic.Name)
	case s.Compacts && !s.Deletes:
		err = ErrNotDeletable
	case offset < 0 || offset > end:
		err = segment.ErrOffsetOutOfRange.WithMsg(fmt.Sprintf("invalid offset %d: use 0 to %d, "+
			"or -1 for the high watermark", offset, end))
	case offset > p.Log.Start():
		err = p.advanceLogStart(offset)
	}
	if err != nil {
		return -1, err
	}
	return p.Log.Start(), nil
}

func (p *Partition) advanceLogStart(offset int64) error {
	// A stopped partition refuses here. Without the sync, a crash could leave the log shorter.
	if err := errors.Join(p.Log.AdvanceLogStart(p.Log.Start()), p.flush(offset)); err != nil {
		return err
	}
	dir := p.broker.cfg.dir(p.Partition)
	if err := p.broker.createMarker(dir, startFile(offset)); err != nil {
		return err
	}
	defer p.changed()
	saved, _ := p.savedLogStarts()
	for _, old := range saved {
		if old < offset {
			_ = p.broker.cfg.FS.Remove(path.Join(dir, startFile(old))) // it is outranked
		}
	}
	return p.Log.AdvanceLogStart(offset)
}

// restoreLogStart applies the saved log start to a log that has just been opened. If damage has
// cut the log below it, the log start is lowered too, or it would hide new records later.
func (p *Partition) restoreLogStart() error {
	saved, err := p.savedLogStarts()
	if err != nil || len(saved) == 0 {
		return err
	}
	dir, start := p.broker.cfg.dir(p.Partition), saved[len(saved)-1]
	if end := p.Log.LogEnd(); start > end {
		fsys := p.broker.cfg.FS
		for _, offset := range saved {
			if offset > end && err == nil {
				err = fsys.Rename(path.Join(dir, startFile(offset)), path.Join(dir, startFile(end)))
			}
		}
		if err := errors.Join(err, fsys.SyncDir(dir)); err != nil {
			return err
		}
		start = end
	}
	return p.Log.AdvanceLogStart(start)
}

// savedLogStarts returns the offsets that the partition's directory names, in ascending order.
func (p *Partition) savedLogStarts() (offsets []int64, _ error) {
	files, err := p.broker.cfg.FS.ReadDir(p.broker.cfg.dir(p.Partition))
	for _, f := range files {
		if offset, ok := segment.ParseFileName(f.Name, kafkafmt.LogStartSuffix); ok {
			offsets = append(offsets, offset)
		}
	}
	return offsets, err
}

func startFile(offset int64) string { return segment.FileName(offset, kafkafmt.LogStartSuffix) }
