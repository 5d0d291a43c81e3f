package partition

import (
	"errors"
	"slices"
	"sort"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/txnindex"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// The .txnindex files are made durable before each snapshot. So the entries below a snapshot are
// taken from the files, and the later ones come from the same replay as the producer state. To
// rebuild more of the index, recovery starts from an earlier snapshot.

// loadAborted reads the .txnindex files, and returns the offset below which they can be trusted.
// That excludes a damaged file and, unless the last stop was clean, the active segment.
func (p *Partition) loadAborted(files []vfs.Entry, active activeProducers) (int64, error) {
	if !p.cfg.Transactions {
		return p.log.End(), nil
	}
	p.txns.aborted = txnindex.New(p.fs, p.dir)
	trusted, err := p.txns.aborted.Load(files)
	mayHaveMarkers := active.transactional || !p.cfg.RestartAsKafka || !p.txns.aborted.Empty()
	if mayHaveMarkers && (!active.cleanStop || active.table != nil) {
		trusted = min(trusted, p.log.ActiveBase())
	}
	return min(trusted, p.log.End()), err
}

// trustedBelow looks again at the state that a snapshot has given, and returns an offset below it
// if recovery has to start earlier.
func (p *Partition) trustedBelow(files []vfs.Entry) int64 {
	if !p.txns.used && !p.txns.aborted.Empty() && p.hidesTransactions() {
		return -1
	}
	if !p.txns.used {
		return noOffset
	}
	has := func(base int64, suffix string) bool {
		name := segment.FileName(base, suffix)
		i := sort.Search(len(files), func(i int) bool { return files[i].Name >= name })
		return i < len(files) && files[i].Name == name
	}
	for _, base := range p.log.Segments() {
		// Removing a segment's indexes is how one asks Kafka to rebuild them.
		if !has(base, segment.IndexSuffix) && !has(base, txnindex.Suffix) {
			return base
		}
	}
	return noOffset
}

// hidesTransactions reports whether the table has a producer whose last batch is transactional.
// If the snapshot does not say so, it was written without Config.Transactions.
func (p *Partition) hidesTransactions() bool {
	return slices.ContainsFunc(p.table.IDs(), func(id int64) bool {
		w, _ := p.table.Window(id)
		b, _ := p.log.Read(w.At(w.Len()-1).LastOffset, p.log.End(), 1)
		return len(b) > 0 && batch.Batch(b).ProducerID() == id && batch.Batch(b).IsTransactional()
	})
}

// errCompacted ends a replay that began inside a transaction and meets a gap. Compaction may have
// removed that transaction's marker, and it would stay open for ever.
var errCompacted = errors.New("the log was compacted after the snapshot was taken")

// replayTransactions replays the batches after the snapshot into the producer state and the index.
// If that is below the active segment, it returns the entries of a snapshot at its base.
func (p *Partition) replayTransactions() (atBase []kafkafmt.Producer, err error) {
	next, base := p.snapshotted, p.log.ActiveBase()
	beganOpen, gap, reached := len(p.txns.open) > 0, false, next >= base
	p.txns.aborted.Cut(next)
	err = p.log.Replay(next, func(b batch.Batch) {
		if !reached && b.BaseOffset() >= base {
			atBase, reached = p.snapshotEntries(), true
		}
		gap, next = gap || b.BaseOffset() > next, b.LastOffset()+1
		if p.txns.concerns(b) {
			p.txns.observe(b)
		}
		p.table.Observe(b)
	})
	if !reached {
		atBase = p.snapshotEntries()
	}
	if err == nil && beganOpen && (gap || next < p.log.End()) {
		err = errCompacted
	}
	return atBase, err
}

// saveRecovered writes the index that a replay has rebuilt. It also adds a missing snapshot at the
// active segment's base, where the next recovery will start.
func (p *Partition) saveRecovered(atBase []kafkafmt.Producer) error {
	if base := p.log.ActiveBase(); p.txns.used && p.snapshotted < base {
		return p.writeSnapshot(base, atBase)
	}
	return p.tidyAborted()
}

// enableTransactions turns Config.Transactions on in an open partition.
func (p *Partition) enableTransactions() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.cfg.Transactions {
		return nil
	}
	files, err := p.fs.ReadDir(p.dir)
	if err == nil && slices.ContainsFunc(files, func(f vfs.Entry) bool {
		_, ok := segment.ParseFileName(f.Name, txnindex.Suffix)
		return ok
	}) {
		err = errors.New(p.dir + " has transactions already: open it with Config.Transactions")
	}
	p.cfg.Transactions = err == nil
	return err
}
