package inspect

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// Report is the part of a RepairReport that says what was kept and what was cut.
type Report struct {
	File       string
	Batches    int64
	NextOffset int64
	Kept       int64  // bytes of whole, good batches
	Dropped    int64  // bytes behind them
	Good       int64  // good batches among these, behind what is damaged
	Reason     string // why the first dropped byte is not part of the log; "" for none
	Cut        string // the file that keeps the tail; "" when nothing was cut
	Older      int64  // segments before this one, not looked at
	Later      int64  // segments behind this one, which was named itself
}

// RepairOptions control Repair.
type RepairOptions struct {
	DryRun bool // only report; takes no lock
	Force  bool // cut a file even if it is not a torn log; never overrides a lock

	// CutIntactBatches cuts although intact batches follow the damage: see segment.CheckCut. It
	// also accepts that a later segment's marker then gives a transaction another outcome.
	CutIntactBatches bool

	// Gap, if set, is called for each hole in the offsets that are kept.
	Gap func(file string, pos, first, last int64)

	// Partition makes Repair read the older segments too. For a directory, it rebuilds their wrong
	// indexes, unless the log there is damaged or has lost its tail. Without it, they are read only
	// if the segment has transactional batches or a transaction index.
	Partition bool

	// Details, if set, gets a "transaction" detail for records whose COMMIT or ABORT marker is
	// lost, unless they are known to keep their fate. It gets a "restored" detail for an ABORT
	// marker that is written again, in place of the first batch that is cut.
	Details DetailVisitor
}

// RepairReport is what Repair found and did, or would do.
type RepairReport struct {
	Report
	Preallocated  bool     // the dropped bytes are all zeros, so no copy of them is saved
	KRaft         bool     // a KRaft snapshot, or a segment of the metadata log
	Behind        Run      // the dropped batches that Salvage can place
	Misplaced     int64    // those with a valid CRC that it cannot, after the first bad one
	Undecodable   int64    // batches that are kept for their valid CRC, although their records are bad
	IndexedOffset int64    // the highest that an index had after the last intact batch, or 0
	Rebuilt       []string // labels of indexes
	SetAside      []string // labels of producer snapshots, before .cut was added
}

// Repair truncates a file, or the last segment of a directory, at its first bad batch. It saves
// the tail as NAME.cut, or NAME.cut.1 and so on, rebuilds the segment's indexes, and sets aside
// producer snapshots beyond the new log end. It marks a shortened log for klog serve. It changes
// nothing in a healthy log. It holds the directory's lock and Kafka's lock of the data root.
//
// Durability: the tail is durable before the log is cut, and all changes are on success. After
// a crash or an error, calling it again makes the directory consistent.
// Errors: vfs.ErrInUse if a lock is taken; without Force, ErrNotALog, and segment.ErrOldFormat if
// valid messages of magic 0 or 1 would be cut; without CutIntactBatches, segment.ErrIntactBatches
// and ErrOutcome; ErrNotAFile, ErrNoSegment, ErrChanged, ErrInterrupted, the file system's. The log
// was not cut unless the message says so.
// Source: LogSegment.recover, 4.1.0.
//
// Differs from Kafka: the tail is saved, intact batches are not cut, and later segments are never
// deleted.
func Repair(t *Target, o RepairOptions) (RepairReport, error) {
	l, unlock, err := t.lockSegments(o.DryRun)
	if err != nil {
		return RepairReport{}, err
	}
	defer unlock()
	f := l.segments[len(l.segments)-1]
	p := repair{t: t, RepairOptions: o, cut: cut{f: f, dataEnd: f.Size}}
	p.mayBeServed = t.mayBeServed(l)
	p.File, p.Older = f.Label, int64(len(l.segments)-1)
	if f.Named {
		err = p.listPartition(l)
	}
	if err == nil {
		err = p.scan()
	}
	if err == nil && f.Named {
		err = p.planSidecars()
	}
	if err == nil && p.KRaft && p.Behind.Batches > 0 && !o.Force {
		err = labelled(errMetadataLog, f.Label)
	}
	if err == nil && p.Dropped > 0 && !o.CutIntactBatches {
		err = p.checkCut()
	}
	if err == nil && !o.DryRun && (p.Dropped > 0 || len(p.Rebuilt)+len(p.SetAside) > 0) {
		err = t.guarded(p.apply)
	}
	// Even after an error, because a repeated repair cannot see the markers that were cut.
	if o.Details != nil && p.txns != nil && (err == nil || p.Cut != "" || errors.Is(err, ErrOutcome)) {
		p.txns.report(o.Details)
	}
	return p.RepairReport, err
}

// lockSegments locks the target's directory, unless dry is set, and lists its segments.
func (t *Target) lockSegments(dry bool) (l listing, unlock func(), err error) {
	unlock = func() {}
	if l, err = t.list(); err == nil && !dry {
		if unlock, err = vfs.Lock(t.FS, l.dir, vfs.LockOptions{KafkaRoot: true}); err != nil {
			return l, nil, err
		}
		l, err = t.list() // the last writer may have added a segment
	}
	if i := slices.IndexFunc(l.others, (*File).isSegment); i >= 0 {
		err = labelled(segment.ErrNotAFile, l.others[i].Label)
	} else if err == nil && len(l.segments) == 0 {
		err = t.errNoSegment()
	}
	if err != nil {
		unlock()
	}
	return l, unlock, err
}

func (t *Target) guarded(work func(interrupted func() bool) error) error {
	if t.Guard != nil {
		return t.Guard(work)
	}
	return work(never)
}

func never() bool { return false }

// repair is the plan for one segment.
type repair struct {
	RepairOptions
	RepairReport
	t   *Target
	cut cut

	oldBehind *kerr.Error // the first old message with a valid CRC that would be cut
	footer    bool        // the last kept batch ends a KRaft snapshot

	dir          listing // of the partition
	older, later []*File
	isDir        bool // the target is the directory
	mayBeServed  bool

	transactional bool // the segment has a transactional batch
	closed        bool // see isClosed
	txns          *transactions

	reindex    []*File // logs
	txnIndexes []*txnIndexCheck
	snapshots  []*File
}

// scan finds where to cut the segment, and whether that is safe.
func (p *repair) scan() error {
	f := p.cut.f
	indexes := p.t.openIndexes(f)
	defer indexes.close()
	r, err := p.t.openReader(f, 1, 1)
	if err != nil {
		return err
	}
	defer r.log.Close()
	if p.NextOffset = f.Base; r.wrongName != nil {
		p.Reason = reason(r.wrongName, f.Label)
	}
	for r.next() {
		indexes.compare(&r.extent)
		p.visit(r)
	}
	p.Dropped, p.KRaft = f.Size-p.Kept, r.kraft
	p.cut = cut{f: f, pos: p.Kept, dataEnd: r.find.DataEnd(), save: !p.Preallocated}
	p.IndexedOffset = indexes.finish()
	if p.closed = f.isSegment() && p.t.isClosed(f, p.NextOffset); p.closed {
		p.t.requireComplete(indexes)
	}
	if len(indexes) > 0 && p.Dropped > 0 || indexes.needRebuilding() {
		p.reindex = []*File{f}
	}
	refusal := p.refusal(r)
	if err := cmp.Or(r.err, r.find.Err()); err != nil || refusal == nil || p.Force {
		return err
	}
	return labelled(refusal, f.Label)
}

func (p *repair) visit(r *reader) {
	p.transactional = p.transactional || r.kind == goodBatch && r.head.IsTransactional()
	switch {
	case p.Reason != "":
		if r.intact() {
			p.Behind.add(&r.extent)
		}
		switch r.kind {
		case goodBatch:
			p.Good++
		case misplaced:
			p.Misplaced++
		}
	case r.kind == goodBatch:
		if first := r.head.BaseOffset(); r.gap > 0 && p.Gap != nil {
			p.Gap(p.File, r.pos, first-r.gap, first-1)
		}
		p.Batches, p.Kept, p.NextOffset = p.Batches+1, r.end, r.expected
		p.footer = r.kraft && controlType(r.scan.Buffered()) == kafkafmt.SnapshotFooter
		if r.decode(p.t.Decoder, nil).fault != nil {
			p.Undecodable++
		}
	case r.kind == oldMessage:
		p.Kept, p.NextOffset = r.end, r.expected
	case r.kind == zeroTail:
		p.Preallocated, p.Reason = true, p.File+": "+preallocated(&r.extent)
	default:
		p.Reason = reason(r.fault, p.File)
	}
	isOld := r.kind == oldMessage || r.kind == misplaced && r.head.Magic() != batch.Magic
	if isOld && p.Reason != "" && p.oldBehind == nil {
		p.oldBehind = segment.ErrOldFormat.In("", r.pos)
	}
}

var (
	errKRaft       = ErrNotALog.WithMsg("this is a KRaft snapshot, which must stay complete")
	errMetadataLog = ErrNotALog.WithMsg(
		"this is a KRaft metadata log, which must not lose batches: restore it from another controller")
)

// refusal returns why the scanned file is not a torn log, or nil.
func (p *repair) refusal(r *reader) *kerr.Error {
	switch {
	case r.wrongName != nil:
		return r.wrongName
	case r.kraft && (p.Dropped > 0 || !p.footer):
		return errKRaft
	case p.oldBehind != nil:
		return p.oldBehind
	case p.Kept > 0 || p.Dropped == 0:
		return nil
	case !r.f.holdsBatches():
		return ErrNotALog.WithMsg("not a log segment: specify the .log file or its directory")
	case r.f.Named && r.startsLikeABatch():
		return nil
	case p.Behind.Batches > 0:
		return ErrNotALog.WithMsg(fmt.Sprintf("not a torn tail: the file does not start with a batch, "+
			"but intact batches (%d) follow from byte %d", p.Behind.Batches, p.Behind.Pos))
	}
	start := r.find.Peek(0)
	return ErrNotALog.WithMsg(fmt.Sprintf("not a log segment: it starts with %q, not with a batch",
		start[:min(len(start), 8)]))
}

// checkCut returns what the cut would lose besides the damaged bytes, or nil.
func (p *repair) checkCut() error {
	f := p.cut.f
	err := p.t.read(f, func(log *io.SectionReader) error {
		return segment.CheckCut(log, p.Kept+p.Dropped, p.Kept)
	})
	switch {
	case errors.Is(err, segment.ErrIntactBatches):
		return segment.ErrIntactBatches.In(f.Label, p.Kept)
	case err != nil:
		return doing("reading ", f, err)
	case p.txns != nil && p.txns.redecides():
		return labelled(ErrOutcome, f.Label)
	}
	return nil
}

// isShortened reports whether the partition's log will end before it once did.
func (p *repair) isShortened() bool {
	return p.cut.f.isSegment() && p.Later == 0 && p.lostBatches()
}

func (p *repair) apply(interrupted func() bool) (err error) {
	p.cut.marks = p.mayBeServed && p.isShortened()
	if p.Dropped > 0 {
		p.Cut, err = p.t.truncate(p.cut, interrupted)
	} else {
		err = p.t.mark(p.cut)
	}
	if err != nil {
		return err
	}
	if err = p.repairSidecars(); err != nil && p.Dropped > 0 {
		err = fmt.Errorf("%s was truncated; run recover again to update its indexes and snapshots: %w",
			p.File, err)
	}
	return err
}
