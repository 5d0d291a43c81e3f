// Package txntext words what happens in a transaction, for a scenario's transcript. A line labelled
// "txn" is the coordinator's.
package txntext

import (
	"strconv"
	"strings"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/kerr"
)

// Line is a line of the transcript.
type Line struct {
	Who       string
	Broker    string          // the name of the one that Who stands for, or ""
	Partition *meta.Partition // nil unless it is about one
	Text      string
}

// Narrator has the words of one language.
type Narrator struct{ narration.Language }

// Lines returns what the transcript says about an event: nothing, unless it is a transaction's.
func (n Narrator) Lines(e sim.Event) []Line {
	switch what := e.Event.(type) {
	case *sim.Message:
		return n.message(what)
	case sim.TxnEvent:
		return line("txn", n.change(what))
	case sim.OffsetsMarked:
		return line("txn", n.offsetsMarked(what))
	case sim.Call:
		return line("producer", n.call(what))
	case sim.TxnFailed:
		if what.Fatal {
			return line("producer", n.Say("{0} stops for good: {1} is fatal",
				"{0} ทำงานต่อไม่ได้อีก เพราะ {1} เป็น fatal error", what.Transactor.Name, codeOf(what.Err)))
		}
		return line("producer", n.Say("{0} can only abort this transaction, after {1}",
			"{0} ได้ {1} จึงทำได้แค่ abort transaction นี้", what.Transactor.Name, codeOf(what.Err)))
	case sim.Unstable:
		return []Line{{Who: "consumer", Partition: e.Partition, Text: n.Say(
			"{0} gets UNSTABLE_OFFSET_COMMIT: an open transaction has an offset here, so it has no "+
				"position yet",
			"{0} ได้ UNSTABLE_OFFSET_COMMIT เพราะมี offset ค้างอยู่ใน transaction ที่ยังไม่จบ "+
				"จึงยังไม่มี position", what.Consumer.Name)}}
	case sim.CoordinatorRestarted:
		return n.reloaded(what.Transactions)
	}
	return nil
}

func line(who, text string) []Line {
	if text == "" {
		return nil
	}
	return []Line{{Who: who, Text: text}}
}

func codeOf(err error) string { return kerr.CodeOf(err).String() }

// Decision returns the name of a marker.
func Decision(commit bool) string {
	if commit {
		return "commit"
	}
	return "abort"
}

// Names returns the names of a transaction's partitions.
func Names(partitions []txn.Partition) []string {
	names := make([]string, len(partitions))
	for i, p := range partitions {
		names[i] = p.Topic + "-" + strconv.Itoa(int(p.Index))
	}
	return names
}

func join(names []string) string { return strings.Join(names, ", ") }

// change tells a new state of a transactional id.
func (n Narrator) change(e sim.TxnEvent) string {
	t := e.Transaction
	id, state, epoch := t.ID, string(t.State), int64(t.Producer.Epoch)
	switch {
	case e.Kind == txn.Initialized && e.Before == txn.NoProducer:
		return n.Say("{0} is Empty, with producer id {1} and epoch {2}",
			"{0} อยู่ในสถานะ Empty ได้ producer id {1} และ epoch {2}", id, t.Producer.ID, epoch)
	case e.Kind == txn.Initialized:
		return n.Say("{0} is Empty, with producer id {1} and epoch {2}; older epochs are fenced",
			"{0} อยู่ในสถานะ Empty ได้ producer id {1} และ epoch {2} · epoch ที่เก่ากว่านี้ใช้ไม่ได้แล้ว",
			id, t.Producer.ID, epoch)
	case e.Kind == txn.PartitionsAdded && e.Began:
		return n.Say("{0} is Ongoing in {1}, and times out after {2}",
			"{0} ขึ้นสถานะ Ongoing ที่ {1} และจะหมดเวลาในอีก {2}", id, join(Names(e.Added)),
			narration.Duration(int64(t.TimeoutMs)))
	case e.Kind == txn.PartitionsAdded:
		return n.Say("{0} also covers {1}", "{0} เพิ่ม {1} เข้า transaction", id, join(Names(e.Added)))
	case e.Kind == txn.Completed:
		return n.Say("{0} is {1}: no marker is missing", "{0} ขึ้นสถานะ {1} เพราะเขียน marker ครบแล้ว",
			id, state)
	}
	why := n.Say("the decision is on disk, and final", "ผลการตัดสินลง disk แล้ว เปลี่ยนไม่ได้อีก")
	switch e.Cause {
	case txn.Fenced:
		why = n.Say("a new epoch was asked for while the transaction was open",
			"มีคนขอ epoch ใหม่ตอนที่ transaction ยังเปิดอยู่")
	case txn.TimedOut:
		why = n.Say("it has been open for {0} (transaction.timeout.ms)",
			"transaction เปิดค้างมา {0} แล้ว (transaction.timeout.ms)",
			narration.Duration(int64(t.TimeoutMs)))
	}
	if t.Producer != e.Before {
		why += n.Say("; the epoch rises to {0}", " · epoch ขึ้นเป็น {0}", epoch)
	}
	return n.Say("{0} is {1}: {2}", "{0} ขึ้นสถานะ {1}: {2}", id, state, why)
}

func (n Narrator) offsetsMarked(e sim.OffsetsMarked) string {
	effect := n.Say("the transaction's offsets are dropped", "offset ใน transaction จึงเป็นโมฆะ")
	if e.Commit {
		effect = n.Say("the transaction's offsets count", "offset ใน transaction จึงมีผล")
	}
	return n.Say("writes the {0} marker as record {1} of "+sim.OffsetsDir+": {2}",
		"เขียน {0} marker เป็น record ที่ {1} ของ "+sim.OffsetsDir+" · {2}",
		Decision(e.Commit), e.Offset, effect)
}

// reloaded tells what a restart has found.
func (n Narrator) reloaded(all []txn.Description) (lines []Line) {
	for _, t := range all {
		text := n.Say("finds {0} in "+sim.TransactionsDir+": {1}, epoch {2}",
			"พบ {0} ใน "+sim.TransactionsDir+": {1}, epoch {2}",
			t.ID, string(t.State), int64(t.Producer.Epoch))
		if t.State == txn.PrepareCommit || t.State == txn.PrepareAbort {
			text += n.Say("; it cannot tell which markers are written, and sends them all",
				" · ไม่รู้ว่าเขียน marker ไหนไปแล้ว จึงส่งใหม่ทั้งหมด")
		}
		lines = append(lines, Line{Who: "txn", Text: text})
	}
	return lines
}

// call tells the end of a call, or that it waits. A message has told an error of the coordinator.
func (n Narrator) call(c sim.Call) string {
	name, kind, epoch := c.Transactor.Name, string(c.Kind), int64(c.Producer.Epoch)
	switch {
	case c.Awaits == sim.AwaitsAcks:
		return n.Say("{0} waits for the acks of its batches, before it can {1}",
			"{0} รอ ack ของ batch ที่ส่งไปให้ครบก่อน จึงจะ {1} ได้", name, kind)
	case c.Awaits != "":
		return n.Say("{0} will try again when the markers are written",
			"{0} จะลองใหม่เมื่อเขียน marker ครบแล้ว", name)
	case c.Err != nil && c.Sent:
		return ""
	case c.Err != nil:
		if c.Kind != sim.CallSend {
			kind = "txn " + kind
		}
		return n.Say("{0} refuses the {1} by itself, and sends nothing ({2}): {3}",
			"{0} ปฏิเสธ {1} เองโดยไม่ส่งอะไรออกไป ({2}) เพราะ{3}",
			name, kind, codeOf(c.Err), n.whyRefused(c))
	case c.Kind == sim.CallInit:
		return n.Say("{0} starts with producer id {1} and epoch {2}, acks=all",
			"{0} เริ่มทำงานด้วย producer id {1} และ epoch {2}, acks=all", name, c.Producer.ID, epoch)
	case c.Kind == sim.CallBegin:
		return n.Say("{0} begins a transaction, and sends nothing yet",
			"{0} เริ่ม transaction โดยยังไม่ส่งอะไรออกไป", name)
	case c.Kind == sim.CallSend, c.Kind == sim.CallOffsets && c.Sent:
		return ""
	case c.Kind == sim.CallOffsets:
		return n.Say("{0} sends nothing, because the consumer has no position",
			"{0} ไม่ได้ส่งอะไร เพราะ consumer ยังไม่มี position", name)
	case !c.Sent:
		return n.Say("{0} ends an empty transaction, and sends nothing",
			"{0} จบ transaction ที่ว่างเปล่า จึงไม่ต้องส่งอะไร", name)
	}
	text := n.Say("{0} has aborted", "{0} abort สำเร็จ", name)
	if c.Kind == sim.CallCommit {
		text = n.Say("{0} has committed", "{0} commit สำเร็จ", name)
	}
	if !c.NewEpoch {
		return text + n.Say(", and keeps epoch {0}", " และใช้ epoch {0} ต่อ", epoch)
	}
	return text + n.Say(", and goes on with epoch {0} from seq 0",
		" และไปต่อด้วย epoch {0} โดยเริ่มนับ seq จาก 0", epoch)
}

func (n Narrator) whyRefused(c sim.Call) string {
	switch c.Phase {
	case sim.Fatal:
		return n.Say("that error was fatal, so it has to be started again",
			"เคยได้ fatal error นี้แล้ว ต้องเริ่ม producer ใหม่")
	case sim.Abortable:
		return n.Say("after that error, only txn abort is left",
			"หลังได้ error นี้ ทำได้แค่ txn abort")
	}
	return n.Say("a batch has no ack; resend it, or txn abort",
		"มี batch ที่ยังไม่ได้ ack ให้ resend หรือ txn abort")
}

// WhyNot returns why a script may not make a call, or "". A producer that has failed refuses by
// itself, which is a result.
func (n Narrator) WhyNot(t *sim.Transactor, kind sim.CallKind) string {
	switch {
	case t.Waiting != nil && t.Waiting.Awaits == sim.AwaitsAcks:
		return n.Say("{0} is still waiting for acks: heal or restart the replicas and replicate, or wait",
			"{0} ยังรอ ack อยู่ ให้ heal หรือ restart replica แล้ว replicate หรือใช้ wait", t.Name)
	case t.Waiting != nil:
		return n.Say("{0} is still waiting for markers: show transactions lists where they are missing",
			"{0} ยังรอ marker อยู่ ดูว่าขาดที่ partition ไหนได้ด้วย show transactions", t.Name)
	case kind == sim.CallBegin && t.Phase == sim.InTransaction:
		return n.Say("{0} is in a transaction already: put txn commit or txn abort before it",
			"{0} อยู่ใน transaction แล้ว ให้ txn commit หรือ txn abort ก่อน", t.Name)
	case kind != sim.CallBegin && t.Phase == sim.Ready:
		return n.Say("{0} is not in a transaction: put txn begin before it",
			"{0} ไม่ได้อยู่ใน transaction ให้ txn begin ก่อน", t.Name)
	}
	return ""
}
