package broker

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/internal/text/repairhint"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// RepairRequest asks Config.Repair to cut a closed log's last segment at its first bad batch.
type RepairRequest struct {
	FS         vfs.FS
	Dir, Label string // of the partition: in FS, and in messages
	Force      bool   // cut the segment even if it does not look like a torn log

	CutIntactBatches bool // see segment.Config
}

// RepairReport is what Config.Repair found, also if it failed.
type RepairReport struct {
	Dropped    int64 // bytes after the cut
	Good       int64 // intact batches after the cut
	NextOffset int64
	Cut        string // the file that holds the dropped bytes, or ""
	BadStart   bool   // it refused the segment, which does not start like a batch
	Misnamed   bool   // it refused the segment, whose batches contradict its name
}

// recoverPartition opens or creates a partition of a data root, ready to take requests.
//
// There are no elections here, so it is led in epoch 0 unless it was copied in. Then the broker
// continues in the highest epoch of its checkpoint and its log, and keeps the checkpoint up to
// date, because that outlasts the batches.
func (b *Broker) recoverPartition(m *meta.Partition) (*Partition, error) {
	files, err := b.listPartition(m)
	if err != nil {
		return nil, err
	}
	before := b.readTraces(m, files)
	log, err := b.recoverLog(m)
	if err != nil {
		return nil, err
	}
	if err := b.checkLostSegments(m, log, before.emptied); err != nil {
		return nil, errors.Join(err, log.Close())
	}
	b.checkLostTail(m, log, before)
	saved, err := replica.ReadEpochs(b.cfg.FS, b.cfg.dir(m))
	damaged := errors.Is(err, kafkafmt.ErrDamaged)
	if err != nil && !damaged {
		return nil, errors.Join(err, log.Close())
	}
	epochs := saved.Reconcile(log, damaged)
	if len(epochs) > 0 && (damaged || !slices.Equal(epochs, saved)) {
		if err := replica.WriteEpochs(b.cfg.FS, b.cfg.dir(m), epochs); err != nil {
			b.warn("%s: saving its leader epochs: %v", m.Name(), err) // the next start tries again
		}
	}
	p := b.newPartition(m, log)
	if err := p.restoreLogStart(); err != nil {
		return nil, errors.Join(err, log.Close())
	}
	p.replica.LeadAlone(log, epochs)
	m.Epoch = p.Epochs().Latest()
	return p, nil
}

// listPartition returns the files in a partition's directory, which need not exist yet.
func (b *Broker) listPartition(m *meta.Partition) ([]vfs.Entry, error) {
	dir := b.cfg.dir(m)
	e, err := b.cfg.FS.Stat(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	} else if err != nil {
		return nil, err
	} else if !e.Dir { // a link could lead out of the data root
		return nil, errors.New("a file or a symbolic link has the name of the partition's directory; " +
			"set it aside with " + repairhint.SetAside(dir))
	}
	if _, err := b.cfg.FS.Stat(path.Join(dir, kafkafmt.SalvageMarkerFile)); err == nil {
		return nil, errors.New("a salvage into this directory did not finish, so it lacks records; " +
			"put the original back and salvage it again, or accept the loss with " +
			repairhint.Salvage(dir))
	}
	return b.cfg.FS.ReadDir(dir)
}

// checkLostSegments warns of the segments that somebody else has removed or emptied, and the broker
// serves the rest. It fails if the log's end is among them, because new records would take their
// offsets, and a backup would then no longer fit.
func (b *Broker) checkLostSegments(m *meta.Partition, log *partition.Partition,
	emptied []int64) error {
	missing := log.LostSegments()
	if len(missing)+len(emptied) == 0 {
		return nil
	}
	remedy := "restore the file from a backup or accept the loss with " +
		repairhint.Salvage(b.cfg.dir(m))
	if len(missing) > 0 && slices.Max(missing) >= log.LogEnd() {
		return fmt.Errorf("the last segment %s is missing, and new records would reuse its offsets; %s",
			segment.FileName(slices.Max(missing), segment.LogSuffix), remedy)
	}
	for _, base := range missing {
		b.warn("%s: the segment %s is missing, with any records in it; stop the broker, and %s",
			m.Name(), segment.FileName(base, segment.LogSuffix), remedy)
	}
	for _, base := range emptied {
		b.warn("%s: the segment %s is empty, although its index has entries; stop the broker, and %s",
			m.Name(), segment.FileName(base, segment.LogSuffix), remedy)
	}
	return nil
}

// recoverLog opens a log. If it ends in damage, it repairs the log as klog recover does, which
// keeps a copy of the bytes that it cuts off, and refuses to cut intact batches.
func (b *Broker) recoverLog(m *meta.Partition) (*partition.Partition, error) {
	fsys, dir, cfg := b.cfg.FS, b.cfg.dir(m), b.logConfig(m, m.Topic.Settings())
	cfg.CleanStop, cfg.KeepManifest = b.stoppedCleanly(m.Name()), fsys.Durable()
	log, err := partition.Open(fsys, dir, cfg)
	if err != nil || log.TornBytes() == 0 {
		return log, err
	}
	if err := log.Close(); err != nil {
		return nil, err
	}
	active, _ := log.ActiveFile()
	if b.cfg.Repair == nil {
		return nil, fmt.Errorf("%s is damaged; %s", active, repairOf(active))
	}
	// A power cut can keep a later unsynced batch and lose an earlier one. With relaxed syncing that
	// is the usual case, and the topic's owner has accepted the loss.
	mayBeUnsynced := !cfg.CleanStop && !syncsEachBatch(m.Topic.Settings())
	req := RepairRequest{FS: fsys, Dir: dir, Label: m.Name(), CutIntactBatches: mayBeUnsynced}
	r, err := b.cfg.Repair(req)
	// A power cut can leave zeros for the start of the first write, and keep the rest.
	if r.BadStart && startsWithZeros(fsys, active) {
		req.Force = true
		r, err = b.cfg.Repair(req)
	}
	switch {
	case errors.Is(err, segment.ErrIntactBatches), r.BadStart && r.Good > 0:
		return nil, fmt.Errorf("%w; %s", err, repairhint.SalvageOrCut(dir))
	case r.BadStart:
		return nil, fmt.Errorf("%w; restore the file from a backup, or accept the loss with %s", err,
			repairhint.Cut(dir))
	case r.Misnamed:
		return nil, fmt.Errorf("%w; to name the segments by their batches, run %s", err,
			repairhint.Salvage(dir))
	}
	// Without space for the copy, a tail that holds no intact batch is not worth refusing to start.
	unsaved := oserr.DiskFull(err) && r.Good == 0
	if err != nil && !unsaved {
		return nil, fmt.Errorf("recovering: %w", err)
	}
	b.markShortened(m)
	cfg.CleanStop = false
	if log, err = partition.Open(fsys, dir, cfg); err != nil {
		return nil, err
	}
	if unsaved {
		if _, err := log.TruncateTail(); err != nil {
			return nil, errors.Join(err, log.Close())
		}
	}
	saved := ""
	if r.Cut != "" {
		saved = "; the bytes are saved in " + r.Cut
	}
	if r.Good > 0 {
		saved += fmt.Sprintf("; intact batches among them: %d; to keep those, stop the broker before "+
			"it takes a write, append that file to the log, and run %s", r.Good, repairhint.Salvage(dir))
	}
	b.warn("%s: recovery truncated %d bytes, and the log now ends at offset %d%s", m.Name(),
		r.Dropped, r.NextOffset, saved)
	return log, nil
}

func startsWithZeros(fsys vfs.FS, name string) bool {
	f, err := fsys.Open(name)
	if err != nil {
		return false
	}
	defer f.Close()
	var baseOffset [8]byte
	_, err = f.ReadAt(baseOffset[:], 0)
	return err == nil && baseOffset == [8]byte{}
}
