package demo

import (
	"math"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/producer"
)

func init() {
	register(definition{
		Name: "dedup", Commands: []string{"dedup-demo", "idem-demo"}, Function: "dedupDemo",
		GoldenName: "07-idem",
		Summary:    "show how an idempotent producer avoids duplicates",
		Flags: []Flag{
			{Name: "pid", JSON: "pid", Kind: KindInt, Default: "1000", Golden: "1000",
				Max:  math.MaxInt64 - 1,
				Help: "producer id; the \"limits\" section also uses the next id"},
			{Name: "seq", JSON: "seq", Kind: KindRange, Default: "7..9", Golden: "7..9",
				Max: 9999, Help: "first and last sequence number of the batch whose ack is lost"},
			{Name: "resend", JSON: "resend", Kind: KindBool, Default: "false", Golden: "true",
				Help: "also resend the batch whose ack is lost"},
		},
		position: 2,
		sections: append(
			sectionsOn(dedupLog, "semantics", "window", "resend", "gap", "overflow", "restart"),
			sectionsOn(smallLog, "limits", "transactions")...),
		run:     dedupDemo,
		english: dedupEnglish,
	})
}

// dedupLog is the log that the dedup demo's idempotent producer writes.
var dedupLog = log{dir: "idem", isIdempotent: true}

// dedup is the state of chapter 7's demo: one producer on one partition.
type dedup struct {
	*env
	node   *sim.Replica
	client *step.Producer
	first  int64 // base offset of the batch whose ack is lost

	batches map[batch.Producer]sim.Outgoing // a retry is the same slice, by which the story knows it
}

// dedupDemo is chapter 7: the idempotent producer.
func dedupDemo(e *env) []*Section {
	d := newDedup(e, dedupLog)
	sections := []*Section{e.end(semanticsSection()), e.end(d.window())}
	if e.o.Resend {
		sections = append(sections, e.end(d.resend()))
	}
	return append(sections, e.end(d.gap()), e.end(d.overflow()), e.end(d.restart()),
		e.end(d.limits()), e.end(transactionsSection()))
}

func newDedup(e *env, l log) *dedup {
	node, client := e.start(l)
	return &dedup{env: e, node: node, client: client, batches: map[batch.Producer]sim.Outgoing{}}
}

// reopen restarts the broker. Correlation ids start again on the new connection.
func (d *dedup) reopen() {
	must(d.node.Stop())
	must(d.node.Start())
	d.client.NextCorrelationID = firstCorrelationID
}

// send sends a producer's batch with these sequences and acks 1.
func (d *dedup) send(pid int64, first, last int32) answer {
	return d.sendWith(sim.Faults{}, pid, first, last)
}

func (d *dedup) sendWith(faults sim.Faults, pid int64, first, last int32) answer {
	by := batch.Producer{ID: pid, BaseSequence: first}
	if d.batches[by].ID == 0 {
		records := d.batch(by, int(last-first)+1, stateAcknowledged)
		d.batches[by] = d.client.Adopt(records, partition.AcksLeader)
	}
	as := bySequences
	if pid != d.o.PID { // a new process repeats the lost batch
		as = asSameRecords
	}
	d.story.nameBatches(as, 0)
	a := d.env.send(d.client, d.node, partition.AcksLeader, d.batches[by], faults)
	a.claim(a.judged.Verdict != "", "a batch with a producer id gets a sequence check")
	return a
}

// append sends a batch that must be written.
func (d *dedup) append(pid int64, first, last int32) answer {
	a := d.send(pid, first, last)
	appendClaim(a, first, last)
	return a
}

func appendClaim(a answer, first, last int32) {
	a.claim(a.judged.Verdict == producer.Append.String() && a.code == kerr.None &&
		a.base == a.before && a.wrote(int64(last-first)+1), "a batch in sequence is written")
}

// lost sends the batch whose ack was lost.
func (d *dedup) lost() answer { return d.send(d.o.PID, d.o.SeqFirst, d.o.SeqLast) }

func (d *dedup) windowNow() producer.Window {
	w, ok := d.node.Log().Window(d.o.PID)
	claim(ok, "the producer has a window")
	return w
}

func (d *dedup) windowText() string {
	w := d.windowNow()
	return list(w.Ranges())
}

// window sends what comes before the batch in question, then that batch.
func (d *dedup) window() *Section {
	t := &table{columns: []column{
		{head: "  seq ที่ส่ง", width: 11},
		{head: "   คำตัดสิน" + spaces(32), width: 43, left: 3},
		{head: "base_offset", width: 11},
		{head: "   หน้าต่างหลังจากนั้น", left: 3},
	}}
	for _, r := range before(d.o.SeqFirst, d.o.SeqLast) {
		a := d.sendWith(sim.Faults{DropAck: d.o.Resend && r[1] == d.o.SeqLast}, d.o.PID, r[0], r[1])
		appendClaim(a, r[0], r[1])
		seq, w := producer.Range(a.judged.FirstSeq, a.judged.LastSeq), d.windowText()
		t.row("row", []string{seq, a.judged.Verdict, decimal(a.base), w},
			"seq", seq, "verdict", a.judged.Verdict, "baseOffset", a.base, "window", w)
		d.first = a.base
	}
	w := d.windowNow()
	s := newSection("window", "หน้าต่างกันซ้ำ · {batches} batch ต่อหนึ่ง producer ต่อหนึ่ง partition",
		producer.WindowSize)
	s.say("producer", "producer id {producer} · producer epoch {epoch}", d.o.PID, w.Epoch())
	s.table(t)
	s.say("log-end", "log end offset {logEnd}", d.node.Log().LogEnd())
	return s
}

// before cuts the sequences below first into at most four batches as equal as possible,
// the larger ones first, and puts first..last behind them.
func before(first, last int32) [][2]int32 {
	var ranges [][2]int32
	n := min(4, first)
	next := int32(0)
	for i := range n {
		size := first / n
		if i < first%n {
			size++
		}
		ranges = append(ranges, [2]int32{next, next + size - 1})
		next += size
	}
	return append(ranges, [2]int32{first, last})
}

// resend sends the batch whose ack was lost once more.
func (d *dedup) resend() *Section {
	a := d.lost()
	duplicateClaim(a, d.first)
	s := newSection("resend", "ack หาย · producer ส่ง seq {seq} ซ้ำ",
		seqRange(d.o.SeqFirst, d.o.SeqLast))
	s.say("verdict", "คำตัดสิน      {verdict} · offset เดิม {offsets}", a.judged.Verdict,
		offsets(a.judged.BaseOffset, a.judged.LastOf))
	s.say("base-offset", "base_offset   {baseOffset}", a.base)
	s.unmoved(a)
	s.say("success", "**ของซ้ำไม่ใช่ข้อผิดพลาด** broker ตอบว่าสำเร็จ พร้อม offset ชุดเดิม")
	s.say("no-write", "และไม่เขียนอะไรลง disk เลย · ทาง append ถูกข้ามทั้งเส้น")
	return s
}

// duplicateClaim: success, the old offsets, and nothing written.
func duplicateClaim(a answer, base int64) {
	a.claim(a.judged.Verdict == producer.Duplicate.String() && a.code == kerr.None &&
		a.base == base && a.judged.BaseOffset == base && a.wrote(0),
		"a duplicate gets its original offsets and writes nothing")
}

func outOfOrderClaim(a answer) {
	a.claim(a.judged.Verdict == producer.OutOfOrder.String() &&
		a.code == kerr.OutOfOrderSequenceNumber && a.base == -1 && a.wrote(0),
		"a batch out of order is refused and writes nothing")
}

// unmoved prints the log end after something that must not move it, which was claimed.
func (s *Section) unmoved(a answer) {
	s.say("log-end", "log end offset {logEnd} (ไม่ขยับ)", a.after)
}

// gap leaves out three sequences.
func (d *dedup) gap() *Section {
	const skipped = 3
	seq := d.o.SeqLast + 1 + skipped
	a := d.send(d.o.PID, seq, seq)
	// When this sequence number has its turn, it belongs to a new batch and not to a retry.
	delete(d.batches, batch.Producer{ID: d.o.PID, BaseSequence: seq})
	outOfOrderClaim(a)
	a.claim(a.judged.Got-a.judged.Expected == skipped, "three sequences are missing")
	s := newSection("gap", "ช่องโหว่ · ข้ามไปสามลำดับ")
	s.Lines[0].with("skipped", a.judged.Got-a.judged.Expected)
	s.say("verdict", "คำตัดสิน      {verdict} · คาดว่า {expected} ได้ {got}", a.judged.Verdict,
		a.judged.Expected, a.judged.Got)
	s.unmoved(a)
	s.say("lost", "ช่องโหว่แปลว่ามีการเขียนที่ **หายไป** ไม่ใช่ที่ซ้ำ")
	s.say("loud", "การกันซ้ำจึงเปลี่ยนการสูญหายแบบเงียบๆ ให้เป็นข้อผิดพลาดที่ดังออกมา")
	s.say("worth", "ซึ่งอาจเป็นของที่มีค่ากว่าการกันซ้ำเสียอีก")
	return s
}

// overflow pushes the batch in question out of the window and sends it once more.
func (d *dedup) overflow() *Section {
	for i := int32(1); i <= producer.WindowSize; i++ {
		d.append(d.o.PID, d.o.SeqLast+i, d.o.SeqLast+i)
	}
	w := d.windowNow()
	a := d.lost()
	outOfOrderClaim(a)
	s := newSection("overflow", "หน้าต่างล้น · batch ที่ถูกดันออกไม่ถูกกันซ้ำอีก")
	s.say("window", "หน้าต่างตอนนี้ {window}", list(w.Ranges()))
	s.say("resend", "ส่ง seq {seq} ซ้ำอีกครั้ง → {verdict} · คาดว่า {expected} ได้ {got}",
		seqRange(d.o.SeqFirst, d.o.SeqLast), a.judged.Verdict, a.judged.Expected, a.judged.Got)
	s.say("limit", "เลข {batches} ตัวนี้เป็นตัวเดียวกับเพดานของ max.in.flight.requests.per.connection",
		w.Len())
	s.say("beyond", "ส่งค้างไว้เกินห้า แล้ว batch เก่าจะหลุดหน้าต่างก่อนที่ ack จะกลับมา")
	return s
}

// restart opens the partition again and resends the newest batch.
func (d *dedup) restart() *Section {
	d.reopen()
	var ids []string
	for _, id := range d.node.Log().ProducerIDs() {
		ids = append(ids, decimal(id))
	}
	w := d.windowText()
	last := d.o.SeqLast + producer.WindowSize
	a := d.send(d.o.PID, last, last)
	duplicateClaim(a, int64(last))
	s := newSection("restart", "broker restart · สร้างสถานะขึ้นใหม่จากการกวาดท่อนสุดท้าย")
	s.say("producers", "producer id ที่กวาดเจอ {producers}", list(ids))
	s.say("window", "หน้าต่างที่กวาดได้ {window}", w)
	s.say("resend", "ส่ง seq {seq} ซ้ำหลัง restart → {verdict} · offset เดิม {offsets}",
		seqRange(last, last), a.judged.Verdict, offsets(a.judged.BaseOffset, a.judged.LastOf))
	return s
}

var dedupEnglish = translation{lines: dedupEnglishLines,
	alignment: map[string]string{"window": "rlrl"}}

var dedupEnglishLines = map[string]string{
	"semantics.title":         "Three delivery guarantees",
	"semantics.at-most-once":  "  at most once    a message may be lost, but is never sent twice",
	"semantics.at-least-once": "  at least once   a message is never lost, but may be sent twice",
	"semantics.exactly-once":  "  exactly once    a message is processed once and only once",
	"semantics.difference":    "The first two are about delivery. The third is about processing.",

	"window.title":      "The dedup window: {batches} batches per producer per partition",
	"window.producer":   "The producer has id {producer} and epoch {epoch}.",
	"window.table-head": "seq\tverdict\tbase_offset\twindow after",
	"window.row":        "{seq}\t{verdict}\t{baseOffset}\t{window}",
	"window.log-end":    "The log end offset is {logEnd}.",

	"resend.title":       "The ack is lost, so the producer resends seq {seq}",
	"resend.verdict":     "verdict         {verdict}, originally at offsets {offsets}",
	"resend.base-offset": "base_offset     {baseOffset}",
	"resend.log-end":     "log end offset  {logEnd} (unchanged)",
	"resend.success":     "A duplicate is not an error. The broker returns the original offsets",
	"resend.no-write":    "and writes nothing: it skips the append altogether.",

	"gap.title":   "A gap: the producer skips {skipped} sequence numbers",
	"gap.verdict": "verdict         {verdict}: expected {expected}, got {got}",
	"gap.log-end": "log end offset  {logEnd} (unchanged)",
	"gap.lost":    "A gap means that a write was lost, not repeated.",
	"gap.loud":    "Sequence numbers turn that silent loss into an error,",
	"gap.worth":   "which may be worth more than the deduplication.",

	"overflow.title":  "Window overflow: an evicted batch is no longer recognised",
	"overflow.window": "The window is now {window}.",
	"overflow.resend": "Resending seq {seq} gives {verdict}: expected {expected}, got {got}.",
	"overflow.limit":  "That is why max.in.flight.requests.per.connection is limited to {batches}.",
	"overflow.beyond": "With more in flight, a batch could be evicted before its ack arrives.",

	"restart.title":     "Broker restart: the window is rebuilt from the last segment",
	"restart.producers": "The scan finds producer ids {producers}.",
	"restart.window":    "The rebuilt window is {window}.",
	"restart.resend":    "Resending seq {seq} gives {verdict}, originally at offsets {offsets}.",

	"limits.title":        "Two limits of deduplication",
	"limits.new-process":  "1. A restarted producer gets a new producer id.",
	"limits.new-pid":      "   The same records with id {producer}, seq {firstSeq}: {verdict}",
	"limits.new-base":     "   The records are all written again, from offset {baseOffset}.",
	"limits.scope":        "   Deduplication covers one session. It never compares payloads.",
	"limits.last-segment": "2. The scan at startup sees only the last segment.",
	"limits.small-segments": "   With segment.bytes={segmentBytes}, {batches} batches fill " +
		"{segments} segments.",
	"limits.before":      "   Window before the restart: {window}",
	"limits.after":       "   Window after the restart:  {window}",
	"limits.narrowed":    "   It shrinks from {before} to {after}. A batch in an older segment",
	"limits.rolled-away": "   was recognised before the restart, and is not after it.",

	"transactions.title": "Transactions: described here, but not implemented",
	"transactions.not-exactly-once": "Deduplication is not exactly-once. Transactions also need " +
		"a coordinator,",
	"transactions.state-topic": "the internal topic __transaction_state, and control records.",
	"transactions.replication": "All of that builds on the replication in chapter 8.",
	"transactions.three-lines": "With transactions, a log has three marks: LEO >= HW >= LSO.",
	"transactions.leo":         "  LEO  the next offset to be written",
	"transactions.hw":          "  HW   the end of the committed records; read_uncommitted stops here",
	"transactions.lso":         "  LSO  the first open transaction; read_committed stops here",
	"transactions.built":       "kaen-log implements the first two.",
	"transactions.result":      "Exactly-once is about the result at a sink that deduplicates.",
	"transactions.destination": "It does not cover charging a card or sending an SMS.",
}
