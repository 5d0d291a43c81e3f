package inspect

import (
	"errors"
	"fmt"
	"io/fs"
	"math"
	"path"

	"kaenlog/engine/segment"
)

const indexRepair = "run klog recover on the partition to rebuild the index"

// isClosed reports whether Kafka trusts the indexes of a segment that ends before next: it was
// rolled, or its broker stopped cleanly. The indexes of any other segment may lag behind the log.
func (t *Target) isClosed(f *File, next int64) bool {
	if f.limit < math.MaxInt64 || f.rolled || t.stoppedCleanly(path.Dir(f.name)) {
		return true
	}
	_, err := t.FS.Stat(f.beside(segment.FileName(next, segment.LogSuffix)).name)
	return err == nil && next > f.Base
}

// unindexedTail is the part of a segment after the last entry of its offset index.
type unindexedTail struct {
	started     bool
	pos, end    int64
	leaderEpoch int32
	timeEntries int64 // before the part
}

// minUnindexedEntries is how many time index entries without an offset index entry show that the
// latter lost some. Kafka writes both together, and a time entry alone only when it closes the
// segment, so a healthy log would need this many restarts within one leader epoch. Distances alone
// prove nothing, because index.interval.bytes is not stored with the log. The rule is only for
// Kafka's partitions: a restart of klog serve keeps the leader epoch.
const minUnindexedEntries = 8

// trackTail precedes the comparison of an extent with both indexes.
func (all indexChecks) trackTail(e *extent) {
	offsets, times := all[0], all[1]
	if offsets.current.ok || e.kind != goodBatch {
		return
	}
	tail := &offsets.tail
	if epoch := e.head.LeaderEpoch(); !tail.started || epoch != tail.leaderEpoch {
		*tail = unindexedTail{true, e.pos, e.end, epoch, times.current.number}
	}
	tail.end = e.end
}

// requireComplete adds faults for entries that the indexes of a closed segment lack. It follows
// finish.
func (t *Target) requireComplete(all indexChecks) {
	if len(all) == 0 {
		return
	}
	offsets, times := all[0], all[1]
	ofKafka := t.isKafkas(path.Dir(offsets.f.name))
	if offsets.err == nil || times.err == nil { // without an .index, Kafka rebuilds a missing one
		times.requireLargestTimestamp(!ofKafka && offsets.f.Size+times.f.Size == 0)
	}
	tail := offsets.tail
	if ofKafka && offsets.err == nil && len(offsets.faults)+len(times.faults) == 0 &&
		times.entries-tail.timeEntries > minUnindexedEntries &&
		tail.end-tail.pos > minUnindexedEntries*segment.DefaultIndexIntervalBytes {
		offsets.fault(offsets.entries*offsets.entrySize, 0, fmt.Sprintf(
			"entries are missing: none for the log from byte %d on, where the time index has %d; %s",
			tail.pos, times.entries-tail.timeEntries, indexRepair))
	}
}

// requireLargestTimestamp checks the last entry of a time index, even if it is zeros. Kafka takes
// it for the segment's largest timestamp, both in a search by time and for retention.
//
// This engine neither syncs nor trusts its indexes, so a power cut empties both without harm. That
// is no fault, if neverSynced says that they look so.
//
// Source: LogSegment.readMaxTimestampAndOffsetSoFar, 4.1.0.
func (c *indexCheck) requireLargestTimestamp(neverSynced bool) {
	missing := errors.Is(c.err, fs.ErrNotExist)
	if c.err != nil && !missing || len(c.faults) > 0 || c.sawDamage {
		return
	}
	last, state := int64(-1), "entries are missing"
	switch {
	case missing:
		state = "missing"
	case c.f.Size > c.entries*c.entrySize:
		last, state = 0, "it ends in zeros"
	case c.entries > 0:
		last = c.previous.value
	}
	if c.neverSynced = neverSynced && last < c.maxTimestamp; last < c.maxTimestamp && !neverSynced {
		c.fault(c.entries*c.entrySize, 0, fmt.Sprintf(
			"%s: Kafka needs the segment's largest timestamp, %d, in the last entry; %s",
			state, c.maxTimestamp, indexRepair))
	}
}

// checkedIndexes are the finished checks of one segment's three indexes.
type checkedIndexes struct {
	indexes  indexChecks
	txnIndex *txnIndexCheck
	closed   bool
	suspect  bool // the log is damaged or misnamed, or the indexes show that it lost its tail
}

// checkIndexes compares a segment with its indexes, and reports nothing. Number and files are for
// progress reports. The caller closes the result.
func (t *Target) checkIndexes(log *File, txns *transactions,
	number, files int) (*checkedIndexes, error) {
	c := &checkedIndexes{indexes: t.openIndexes(log)}
	r, err := t.openReader(log, number, files)
	if err != nil {
		c.indexes.close()
		return nil, err
	}
	defer r.log.Close()
	c.txnIndex = t.openTxnIndex(log, txns, true)
	whole := r.wrongName == nil
	for r.next() {
		c.indexes.compare(&r.extent)
		c.txnIndex.compare(r)
		whole = whole && r.intact()
	}
	if r.err != nil {
		c.close()
		return nil, r.err
	}
	c.suspect, c.closed = c.indexes.finish() > 0 || !whole, t.isClosed(log, r.expected)
	if c.closed && r.wrongName == nil {
		t.requireComplete(c.indexes)
	}
	c.txnIndex.damaged = c.suspect
	c.txnIndex.finish()
	return c, nil
}

func (c *checkedIndexes) close() {
	c.indexes.close()
	c.txnIndex.close()
}
