package partition

import (
	"bytes"
	"errors"
	"io"
	"path"
	"slices"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/producer"
	"kaenlog/engine/segment"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// A snapshot is named after an offset, and holds the producer state below that offset. It is
// written only when the log is durable up to there. It can always be rebuilt from the log.
const snapshotSuffix = kafkafmt.SnapshotSuffix

// takesSnapshots reports whether the producer state is saved. An open transaction and a fenced
// epoch must outlive the batches that they come from.
func (p *Partition) takesSnapshots() bool { return !p.cfg.NoSnapshots || p.txns.used }

// snapshot saves the producer state as that below offset, unless that is saved already. p.mu is
// held.
//
// Source: ProducerStateManager.takeSnapshot, 4.1.0.
func (p *Partition) snapshot(offset int64) error {
	if !p.takesSnapshots() || offset <= p.snapshotted {
		return nil
	}
	return p.writeSnapshot(offset, p.snapshotEntries())
}

// snapshotEntries returns the producer state in the form of a snapshot.
//
// Differs from Kafka: it writes one entry for each producer, with the newest batch. Here each batch
// of the window has one, oldest first. Kafka loads a producer's last entry that has not expired.
// That must be the newest batch or none, so no entry is stamped later than the newest.
func (p *Partition) snapshotEntries() (entries []kafkafmt.Producer) {
	for _, id := range p.knownIDs() {
		s := p.producerState(id)
		e := kafkafmt.Producer{ID: id, Epoch: int64(s.Epoch), LastSequence: -1, LastOffset: -1,
			CoordinatorEpoch: int64(s.CoordinatorEpoch), TxnFirstOffset: s.TransactionStart}
		w, ok := p.window(id)
		if !ok {
			entries = append(entries, e)
		}
		for i := range w.Len() {
			a := w.At(i)
			e.LastSequence, e.LastOffset = int64(a.LastSeq), a.LastOffset
			e.OffsetDelta, e.Timestamp = int64(a.OffsetDelta), min(a.TimestampMs, s.LastTimestampMs)
			entries = append(entries, e)
		}
		entries[len(entries)-1].Timestamp = s.LastTimestampMs // which may be a marker's
	}
	return entries
}

// writeSnapshot saves the index of aborted transactions first: see txnrecovery.go.
func (p *Partition) writeSnapshot(offset int64, entries []kafkafmt.Producer) error {
	if err := p.saveAborted(); oserr.Transient(err) {
		return nil
	} else if err != nil {
		return err
	}
	name := segment.FileName(offset, snapshotSuffix)
	err := atomicfile.Write(p.fs, path.Join(p.dir, name), kafkafmt.EncodeSnapshot(entries))
	if oserr.Transient(err) {
		return nil // a restart replays more of the log
	} else if err != nil {
		return segment.ErrWrite.WithCause(err)
	}
	p.snapshotted = offset
	producers := slices.CompactFunc(entries, func(a, b kafkafmt.Producer) bool { return a.ID == b.ID })
	p.emit(trace.SnapshotWritten{File: name, Producers: len(producers)})
	return nil
}

// activeProducers holds the windows that the active segment alone yields. Opening collects them
// while it scans that segment, which then need not be read again. table is nil if it saw no batch.
type activeProducers struct {
	table         *producer.Table
	transactional bool // it saw a transactional batch or a marker
	cleanStop     bool // see segment.Config
}

func (a *activeProducers) observe(b batch.Batch) {
	if a.table == nil {
		a.table = producer.NewTable()
		a.table.Fencing = true // any change of epoch starts a new window
	}
	a.transactional = a.transactional || b.IsTransactional()
	a.table.Observe(b)
}

// replay updates table with the batches from offset on.
func (a activeProducers) replay(offset int64, table *producer.Table) {
	for _, id := range a.table.IDs() {
		w, _ := a.table.Window(id)
		for i := range w.Len() {
			if w.At(i).LastOffset >= offset {
				table.Update(id, w.Epoch(), w.At(i))
			}
		}
	}
}

// restoreProducers loads the newest valid snapshot, and replays the batches after it.
//
// Unless it is read-only, it removes the snapshots that are of no more use. One beyond the log end
// describes batches that were lost, so it must be gone for good before their offsets are reused.
//
// Source: UnifiedLog.rebuildProducerState and ProducerStateManager.removeStraySnapshots, 4.1.0.
func (p *Partition) restoreProducers(readOnly bool, active activeProducers) error {
	files, err := p.fs.ReadDir(p.dir)
	if err != nil {
		return err
	}
	trusted, err := p.loadAborted(files, active)
	if err != nil {
		return err
	}
	obsolete, err := p.loadNewestSnapshot(files, trusted)
	if below := p.trustedBelow(files); err == nil && below < p.snapshotted {
		obsolete, err = p.loadNewestSnapshot(files, below)
	}
	if err != nil {
		return err
	}
	var atBase []kafkafmt.Producer
	switch plain := !p.cfg.Transactions ||
		!active.transactional && !p.txns.used && p.txns.aborted.Empty(); {
	case plain && active.table != nil && p.snapshotted >= p.log.ActiveBase():
		active.replay(p.snapshotted, p.table)
	case !p.cfg.Transactions:
		err = p.log.Replay(p.snapshotted, p.table.Observe)
	default:
		atBase, err = p.replayTransactions()
	}
	if err == errCompacted {
		if obsolete, err = p.loadNewestSnapshot(files, -1); err == nil {
			atBase, err = p.replayTransactions()
		}
	}
	if err != nil || readOnly {
		return err
	}
	finish := func() error {
		if err := p.removeFiles(obsolete); err != nil {
			return err
		}
		return p.saveRecovered(atBase)
	}
	if p.log.TornBytes() > 0 { // the files may describe intact batches after the damage
		p.finishRecovery = finish
		return nil
	}
	return finish()
}

// loadNewestSnapshot replaces the producer state with that of the newest valid snapshot at or below
// limit. It returns the snapshots that are later, damaged, or earlier and not at a segment's base.
func (p *Partition) loadNewestSnapshot(files []vfs.Entry,
	limit int64) (obsolete []string, err error) {
	p.forgetProducers()
	bases, loaded := p.log.Segments(), false
	p.snapshotted = bases[0]
	for _, f := range slices.Backward(files) {
		name, isTemp := strings.CutSuffix(f.Name, atomicfile.TempSuffix)
		offset, ok := segment.ParseFileName(name, snapshotSuffix)
		keep := false
		switch {
		case !ok || !f.Regular:
			continue
		case isTemp || offset > limit:
		case loaded:
			_, keep = slices.BinarySearch(bases, offset)
		default:
			if loaded, err = p.loadSnapshot(name, offset); err != nil {
				return nil, err
			}
			keep = loaded
		}
		if !keep {
			obsolete = append(obsolete, f.Name)
		}
	}
	return obsolete, nil
}

// removeSnapshots durably removes the snapshots whose offsets are obsolete. p.mu is held.
func (p *Partition) removeSnapshots(obsolete func(offset int64) bool) error {
	files, err := p.fs.ReadDir(p.dir)
	var names []string
	for _, f := range files {
		offset, ok := segment.ParseFileName(f.Name, snapshotSuffix)
		if ok && f.Regular && obsolete(offset) {
			names = append(names, f.Name)
		}
	}
	if err == nil {
		err = p.removeFiles(names)
	}
	if err != nil {
		return segment.ErrWrite.WithCause(err)
	}
	return nil
}

// removeStraySnapshots keeps the newest snapshot and those at the base of a segment.
func (p *Partition) removeStraySnapshots() error {
	if !p.takesSnapshots() {
		return nil
	}
	bases := p.log.Segments()
	err := p.removeSnapshots(func(offset int64) bool {
		_, isBase := slices.BinarySearch(bases, offset)
		return !isBase && offset < p.snapshotted
	})
	if oserr.Transient(err) {
		return nil // they do no harm until the next pass
	}
	return err
}

func (p *Partition) removeFiles(names []string) error {
	if len(names) == 0 {
		return nil
	}
	for _, name := range names {
		if err := p.fs.Remove(path.Join(p.dir, name)); err != nil {
			return err
		}
	}
	return oserr.FromSync(p.fs.SyncDir(p.dir))
}

// loadSnapshot fills the table from a snapshot, and reports false if the file is not a valid one.
func (p *Partition) loadSnapshot(name string, offset int64) (bool, error) {
	data, err := vfs.ReadFile(p.fs, path.Join(p.dir, name))
	if err != nil {
		return false, err
	}
	r := io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data)))
	err = kafkafmt.ReadSnapshot(r, func(e kafkafmt.Producer) {
		if e.LastOffset >= 0 { // Kafka also lists producers that have only written markers
			p.table.Update(e.ID, int16(e.Epoch), producer.Appended{LastSeq: int32(e.LastSequence),
				OffsetDelta: int32(e.OffsetDelta), LastOffset: e.LastOffset, TimestampMs: e.Timestamp})
		}
		if p.cfg.Transactions {
			p.txns.load(e)
		}
	})
	if errors.Is(err, kafkafmt.ErrDamaged) || errors.Is(err, kafkafmt.ErrVersion) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	p.snapshotted = offset
	p.emit(trace.SnapshotLoaded{File: name, Producers: len(p.knownIDs())})
	return true, nil
}
