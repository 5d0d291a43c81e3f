package inspect

import (
	"container/list"
	"math"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
)

// The fates of a transaction's records, as reported.
const (
	fateCommitted = "committed"
	fateAborted   = "aborted"
	fateOpen      = "open"
	fateUnknown   = "unknown"
)

// transactions follows a partition's transactions from batch to batch, as Kafka does when it
// recovers a log: a producer's marker decides all its records since its previous marker. So the
// loss of a marker hands its records to the next one. Memory grows with the number of producers.
//
// Source: ProducerAppendInfo.append and ProducerStateManager.lastStableOffset, 4.1.0.
type transactions struct {
	logStart   int64
	next       int64 // the offset after the last batch
	epoch      int32 // its leader epoch
	open       map[int64]*transaction
	byAge      list.List // of the open ones, oldest first
	lastMarker map[int64]int64

	// The value of next at the latest break of each kind, or 0. Each kind implies those before it.
	gapAt   int64 // offsets are missing, as in any compacted log
	lossAt  int64 // batches are lost
	blindAt int64 // and no transaction index says which aborts were among them
	lostIn  string

	staleFrom int64 // a producer snapshot beyond this offset may contradict the log
	changes   []fateChange
	restored  []restoredMarker
}

type transaction struct {
	producer, first int64
	epoch           int16 // of its last batch
	timestampMs     int64 // of the same
	age             *list.Element
	visible         int64    // the first offset of the first batch that a consumer can read, or -1
	runs            []txnRun // its records, split where offsets are missing
	endedRuns       int      // how many of them precede a marker that was dropped
	doubtfulRuns    int      // and one that may have been an ABORT
}

type txnRun struct {
	first, last int64
	aborted     bool // according to a transaction index, before any repair
}

// fateChange is a range of one producer's records that a lost marker may have decided otherwise.
type fateChange struct {
	file                  string
	producer, first, last int64
	was, now              string
}

// restoredMarker is a lost ABORT marker that a repair writes again.
type restoredMarker struct {
	file             string
	producer, offset int64
}

func (t *Target) newTransactions(dir string) *transactions {
	return &transactions{logStart: t.logStart(dir), staleFrom: math.MaxInt64,
		open: map[int64]*transaction{}, lastMarker: map[int64]int64{}}
}

// lose records that batches are lost after the last one.
func (t *transactions) lose(file string) {
	t.gapAt, t.lossAt, t.lostIn = t.next, t.next, file
	if len(t.open) > 0 {
		t.staleFrom = min(t.staleFrom, t.lossAt)
	}
}

// loseWithIndex records that a segment is lost, together with its transaction index.
func (t *transactions) loseWithIndex(file string) {
	t.lose(file)
	t.blindAt = t.lossAt
}

// add counts a transactional batch that is not a marker.
func (t *transactions) add(head batch.Batch) {
	first, last := head.BaseOffset(), head.LastOffset()
	txn := t.open[head.ProducerID()]
	if txn == nil {
		txn = &transaction{producer: head.ProducerID(), first: first, visible: -1}
		t.open[txn.producer], txn.age = txn, t.byAge.PushBack(txn)
	}
	txn.epoch, txn.timestampMs = head.ProducerEpoch(), head.MaxTimestamp()
	if head.Count() == 0 || last < t.logStart {
		return
	}
	if n := len(txn.runs); n > 0 && txn.runs[n-1].last >= t.gapAt {
		txn.runs[n-1].last = last
	} else if txn.runs = append(txn.runs, txnRun{first: first, last: last}); n == 0 {
		txn.visible = first
	}
}

// markAborted applies an entry of a transaction index, and reports whether it covers any records.
func (t *transactions) markAborted(entry kafkafmt.AbortedTxn) (covers bool) {
	if txn := t.open[entry.ProducerID]; txn != nil {
		for i := len(txn.runs) - 1; i >= 0 && txn.runs[i].last >= entry.FirstOffset; i-- {
			txn.runs[i].aborted, covers = true, true
		}
	}
	return covers
}

// oldestBesides returns the oldest open transaction of any other producer, or nil.
func (t *transactions) oldestBesides(producer int64) *transaction {
	for e := t.byAge.Front(); e != nil; e = e.Next() {
		if txn := e.Value.(*transaction); txn.producer != producer {
			return txn
		}
	}
	return nil
}

// entryFor returns the index entry for an ABORT marker that ends txn.
func (t *transactions) entryFor(txn *transaction, marker int64) kafkafmt.AbortedTxn {
	entry := kafkafmt.AbortedTxn{ProducerID: txn.producer, FirstOffset: txn.first,
		LastOffset: marker, LastStableOffset: marker + 1}
	if other := t.oldestBesides(txn.producer); other != nil {
		entry.LastStableOffset = other.first
	}
	return entry
}

// markerFor returns the ABORT marker that an entry of a transaction index stands for, or nil if the
// entry does not describe an open transaction. The entry has no epochs and no time. So the marker
// gets those of the batches before it, and the lowest coordinator epoch, which fences nobody.
func (t *transactions) markerFor(entry kafkafmt.AbortedTxn) batch.Batch {
	txn := t.open[entry.ProducerID]
	previous, hasPrevious := t.lastMarker[entry.ProducerID]
	if txn == nil || hasPrevious && entry.FirstOffset <= previous || entry.FirstOffset >= t.next {
		return nil
	}
	marker := kafkafmt.NewMarker(txn.producer, txn.epoch, 0, false, txn.timestampMs)
	marker.Stamp(entry.LastOffset, t.epoch)
	return marker
}

// agreesWith reports whether the index entry of an ABORT marker hides the right records. It may
// start before them, because retention and compaction remove records. It may also differ where a
// gap could have held a marker, and below the log start, which Kafka's recovery does not read.
func (t *transactions) agreesWith(entry kafkafmt.AbortedTxn) bool {
	if previous, ok := t.lastMarker[entry.ProducerID]; ok && entry.FirstOffset <= previous {
		return false
	}
	if txn := t.open[entry.ProducerID]; txn != nil && txn.visible >= 0 {
		latest := txn.runs[len(txn.runs)-1].first
		if t.lossAt > txn.visible {
			latest = txn.visible
		}
		if entry.FirstOffset > latest {
			return false
		}
	}
	// Kafka stops searching the index at a last stable offset beyond the fetched range.
	other := t.oldestBesides(entry.ProducerID)
	return other == nil || other.first < t.logStart || entry.LastStableOffset <= other.first ||
		t.gapAt > other.first && t.lossAt <= other.first
}

// end closes a producer's transaction, if it has one. Indexed is whether the marker that does so
// has an index entry.
func (t *transactions) end(producer int64, now string, indexed bool) {
	txn := t.open[producer]
	if txn == nil {
		return
	}
	delete(t.open, producer)
	t.byAge.Remove(txn.age)
	extends := false
	for i, run := range txn.runs {
		was := fateUnknown
		switch {
		case run.last >= t.lossAt:
			return
		case run.aborted:
			was = fateAborted
		case run.last < t.blindAt || i < txn.doubtfulRuns:
		case i < txn.endedRuns || now == fateCommitted || indexed:
			was = fateCommitted
		}
		if n := len(t.changes); extends && t.changes[n-1].was == was {
			t.changes[n-1].last = run.last
		} else if extends = was != now; extends {
			t.changes = append(t.changes, fateChange{t.lostIn, producer, run.first, run.last, was, now})
		}
	}
}

// endLog settles the transactions that have no marker.
func (t *transactions) endLog() {
	for t.byAge.Len() > 0 {
		t.end(t.byAge.Front().Value.(*transaction).producer, fateOpen, false)
	}
}

// redecides reports whether a later marker decides records that have lost their own. Otherwise
// such records are open, as after any crash, and their coordinator writes the marker again.
func (t *transactions) redecides() bool {
	return slices.ContainsFunc(t.changes, func(c fateChange) bool { return c.now != fateOpen })
}

func (t *transactions) report(v DetailVisitor) {
	for _, m := range t.restored {
		v.Detail("restored", m.file, Field{"marker", kafkafmt.Abort}, Field{"producerId", m.producer},
			Field{"offset", m.offset})
	}
	for _, c := range t.changes {
		v.Detail("transaction", c.file, Field{"producerId", c.producer}, Field{"firstOffset", c.first},
			Field{"lastOffset", c.last}, Field{"was", c.was}, Field{"now", c.now})
	}
}
