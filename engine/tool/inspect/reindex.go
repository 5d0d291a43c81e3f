package inspect

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"math"
	"path"
	"slices"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// listPartition finds the other files of the partition, given the target's listing.
func (p *repair) listPartition(l listing) (err error) {
	log := p.cut.f
	if p.dir, p.isDir = l, l.single == nil; !p.isDir {
		parent := *p.t
		parent.Name, parent.Label = l.dir, strings.TrimSuffix(log.Label, path.Base(log.name))
		if p.dir, err = parent.list(); p.DryRun {
			err = nil // a dry run also works where only the file can be read
		}
	}
	for _, f := range p.dir.segments {
		if f.Base < log.Base {
			p.older = append(p.older, f)
		} else if f.Base > log.Base {
			p.later, log.rolled = append(p.later, f), true
		}
	}
	p.Later = int64(len(p.later))
	return err
}

// planSidecars finds the files that disagree with the log that the repair keeps, and those that
// show it to be KRaft's metadata log.
func (p *repair) planSidecars() error {
	p.KRaft = p.KRaft || slices.ContainsFunc(p.dir.others, (*File).belongsToKRaft)
	p.txns = p.t.newTransactions(path.Dir(p.cut.f.name))
	if p.cut.f.isSegment() {
		if err := p.planIndexes(); err != nil {
			return err
		}
	}
	validUpTo := p.txns.staleFrom
	if p.Later == 0 { // otherwise the log end does not move, so no offset is reused
		validUpTo = min(validUpTo, p.NextOffset)
	}
	for _, f := range p.snapshotsBeyond(validUpTo) {
		p.snapshots, p.SetAside = append(p.snapshots, f), append(p.SetAside, f.Label)
	}
	for _, log := range p.reindex {
		for _, suffix := range []string{segment.IndexSuffix, segment.TimeIndexSuffix} {
			index, _ := p.t.sibling(log, suffix)
			p.Rebuilt = append(p.Rebuilt, index.Label)
		}
	}
	for _, c := range p.txnIndexes {
		p.Rebuilt = append(p.Rebuilt, c.f.Label)
	}
	return nil
}

func (p *repair) snapshotsBeyond(offset int64) (found []*File) {
	for _, f := range p.dir.others {
		if f.Named && f.format == snapshotSuffix && f.Base > offset {
			found = append(found, f)
		}
	}
	return found
}

// planIndexes follows the partition's transactions through the segment and those around it, as
// far as the repair can affect them.
func (p *repair) planIndexes() error {
	txnIndex, _ := p.t.sibling(p.cut.f, txnIndexSuffix)
	transactional := p.transactional || txnIndex.regular
	if transactional || p.Partition && (p.isDir || p.lostBatches()) {
		p.planOthers(p.older, p.Partition && p.isDir)
	}
	if !transactional && len(p.txns.open) == 0 {
		return nil
	}
	if err := p.planTxnIndex(); err != nil {
		return err
	}
	if p.Later == 0 || p.txns.staleFrom < math.MaxInt64 {
		p.planOthers(p.later, true)
		p.txns.endLog()
	}
	return nil
}

func (p *repair) lostBatches() bool {
	return p.Dropped > 0 || p.IndexedOffset > 0 ||
		p.Later == 0 && len(p.snapshotsBeyond(p.NextOffset)) > 0
}

// planOthers reads segments that are not cut. One that is damaged or unreadable is left for Walk
// to report, and does not stop the repair.
func (p *repair) planOthers(logs []*File, rebuild bool) {
	for i, log := range logs {
		c, err := p.t.checkIndexes(log, p.txns, i+1, len(logs))
		if err != nil {
			continue
		}
		c.close()
		if !rebuild || c.suspect || c.txnIndex.readError() != nil {
			continue
		}
		if c.indexes.needRebuilding() {
			p.reindex = append(p.reindex, log)
		}
		p.planRewrite(c.txnIndex, c.closed)
	}
}

// planTxnIndex compares the segment's transaction index with the batches that are kept.
func (p *repair) planTxnIndex() error {
	r, err := p.t.openReader(p.cut.f, 1, 1)
	if err != nil {
		return err
	}
	defer r.log.Close()
	c := p.t.openTxnIndex(p.cut.f, p.txns, true)
	defer c.close()
	c.restore = p.restore
	for r.next() {
		if r.pos < p.Kept {
			c.compare(r)
		} else {
			c.drop(r)
		}
	}
	if p.lostBatches() {
		c.lose()
	}
	c.finish()
	p.planRewrite(c, p.closed)
	return cmp.Or(r.err, c.readError())
}

// restore plans to write an ABORT marker again, if it is the first batch that the cut removes.
func (p *repair) restore(marker batch.Batch) bool {
	offset := marker.BaseOffset()
	if p.Dropped == 0 || offset != p.NextOffset || p.Later > 0 && offset >= p.later[0].Base {
		return false
	}
	p.cut.markers, p.NextOffset = append(p.cut.markers, marker...), offset+1
	return true
}

// planRewrite follows the decision to rebuild the segment's other two indexes.
func (p *repair) planRewrite(c *txnIndexCheck, closed bool) {
	if c.wrong != "" && (!c.harmless(closed) || slices.Contains(p.reindex, c.log)) {
		p.txnIndexes = append(p.txnIndexes, c)
	}
}

// repairSidecars changes the files that show a loss last, so that a repeated repair finds it too.
func (p *repair) repairSidecars() error {
	if len(p.Rebuilt)+len(p.SetAside) == 0 {
		return nil
	}
	for _, f := range p.snapshots {
		if err := p.t.setAside(f); err != nil {
			return err
		}
	}
	for _, c := range slices.Backward(p.txnIndexes) {
		if err := c.rewrite(p.t); err != nil {
			return err
		}
	}
	for _, log := range p.reindex {
		if err := p.t.rebuildIndexes(log); err != nil {
			return err
		}
	}
	return p.t.FS.SyncDir(path.Dir(p.cut.f.name))
}

// rebuildIndexes rewrites and syncs both indexes of an undamaged segment.
func (t *Target) rebuildIndexes(log *File) error {
	index, err := t.truncateIndex(log, segment.IndexSuffix, 0)
	if err != nil {
		return err
	}
	defer index.Close()
	timeIndex, err := t.truncateIndex(log, segment.TimeIndexSuffix, 0)
	if err != nil {
		return err
	}
	defer timeIndex.Close()
	err = t.read(log, func(r *io.SectionReader) error {
		return segment.WriteIndexes(index, timeIndex, r, r.Size(), log.Base)
	})
	return errors.Join(err, index.Sync(), timeIndex.Sync())
}

// truncateIndex shortens an index in place, which keeps its permissions, or creates it. It never
// writes through a symbolic link.
func (t *Target) truncateIndex(log *File, suffix string, size int64) (vfs.File, error) {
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
	if err := file.Truncate(size); err != nil {
		file.Close()
		return nil, err
	}
	return file, nil
}
