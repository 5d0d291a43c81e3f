package inspect

import (
	"errors"
	"io"
	"io/fs"
	"path"

	"kaenlog/engine/internal/kafkafmt"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// planSidecars finds the files that describe more of the log than the repair keeps, and those
// that show it to be KRaft's metadata log.
func (p *repair) planSidecars() error {
	log := p.cut.f
	entries, err := p.t.FS.ReadDir(path.Dir(log.name))
	if err != nil && !p.DryRun { // a dry run also works where only the file can be read
		return err
	}
	for _, e := range entries {
		switch f := log.beside(e.Name); {
		case f.isSegment() && f.Base > log.Base:
			p.Later++
		case f.Named && f.format == snapshotSuffix && f.Base > p.NextOffset:
			p.snapshots, p.SetAside = append(p.snapshots, f), append(p.SetAside, f.Label)
		case f.belongsToKRaft():
			p.KRaft = true
		}
	}
	if p.reindex {
		for _, suffix := range []string{segment.IndexSuffix, segment.TimeIndexSuffix} {
			p.Rebuilt = append(p.Rebuilt, log.beside(segment.FileName(log.Base, suffix)).Label)
		}
	}
	if p.Later > 0 {
		p.snapshots, p.SetAside = nil, nil // the log end does not move, so no offset is reused
		return nil
	}
	txns, err := p.t.sibling(log, txnIndexSuffix)
	if errors.Is(err, fs.ErrNotExist) || err == nil && !txns.regular {
		return nil
	} else if err != nil {
		return err
	}
	size, stale, err := p.t.txnsBelow(txns, p.NextOffset)
	if stale {
		p.txnCut, p.Rebuilt = &cut{txns, size, txns.Size, true}, append(p.Rebuilt, txns.Label)
	}
	if errors.Is(err, kafkafmt.ErrDamaged) {
		return nil // Walk reports it; dropping entries would expose aborted records
	}
	return err
}

// txnsBelow returns the size of a transaction index's entries below the log end, and whether one
// beyond it follows. That one would hide the records that reuse its offsets.
func (t *Target) txnsBelow(f *File, logEnd int64) (size int64, stale bool, err error) {
	err = t.read(f, func(r *io.SectionReader) error {
		return kafkafmt.ReadTxnIndex(r, f.Base, func(txn kafkafmt.AbortedTxn) {
			if stale = txn.LastOffset >= logEnd; !stale {
				size += kafkafmt.AbortedTxnSize
			}
		})
	})
	return size, stale && err == nil, err
}

func (p *repair) repairSidecars() error {
	if len(p.Rebuilt)+len(p.SetAside) == 0 {
		return nil
	}
	for _, f := range p.snapshots {
		if err := p.t.setAside(f); err != nil {
			return err
		}
	}
	if p.txnCut != nil {
		if _, err := p.t.truncate(*p.txnCut, never); err != nil {
			return err
		}
	}
	if p.reindex {
		if err := p.t.rebuildIndexes(p.cut.f); err != nil {
			return err
		}
	}
	return p.t.FS.SyncDir(path.Dir(p.cut.f.name))
}

// rebuildIndexes rewrites and syncs both indexes of an undamaged segment.
func (t *Target) rebuildIndexes(log *File) error {
	index, err := t.emptyIndex(log, segment.IndexSuffix)
	if err != nil {
		return err
	}
	defer index.Close()
	timeIndex, err := t.emptyIndex(log, segment.TimeIndexSuffix)
	if err != nil {
		return err
	}
	defer timeIndex.Close()
	err = t.read(log, func(r *io.SectionReader) error {
		return segment.WriteIndexes(index, timeIndex, r, r.Size(), log.Base)
	})
	return errors.Join(err, index.Sync(), timeIndex.Sync())
}

// emptyIndex truncates an index in place, which keeps its permissions, or creates it. It never
// writes through a symbolic link.
func (t *Target) emptyIndex(log *File, suffix string) (vfs.File, error) {
	f, err := t.sibling(log, suffix)
	if !f.regular {
		if err == nil {
			err = t.setAside(f)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, err
		}
		return t.FS.CreateLike(f.name, log.name)
	}
	file, err := t.FS.OpenAppend(f.name)
	if err != nil {
		return nil, err
	}
	if err := file.Truncate(0); err != nil {
		file.Close()
		return nil, err
	}
	return file, nil
}
