package transcript

import (
	"slices"
	"strconv"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/kerr"
)

// This file words what happens in a transaction. A line labelled "txn" is the coordinator's.

var (
	transactorCrashes = message{"{0} crashes, and forgets its transaction",
		"{0} crash จึงลืม transaction ที่เปิดไว้"}
	deliversBatch = message{"delivers the late batch {0} of {1}",
		"batch {0} ของ {1} ที่ค้างอยู่มาถึงแล้ว"}
	noTransactors = message{"no transactional producer has started yet",
		"ยังไม่มี transactional producer"}
	noteCommit = message{"commit stores a consumer's position; txn commit ends the transaction of {0}",
		"commit ใช้เก็บ position ของ consumer ถ้าจะจบ transaction ของ {0} ให้ใช้ txn commit"}
	noteNoRequest = message{"{0} has no effect, because no request goes to the coordinator",
		"{0} ไม่มีผล เพราะไม่มี request ไปที่ coordinator"}
)

// printTxnEvent reports an event if it is a transaction's.
func (w *Writer) printTxnEvent(e event.Event) {
	switch what := e.What.(type) {
	case event.Message:
		w.printTxnMessage(what, what.Body.(event.TxnMessage))
	case event.TxnChanged:
		w.print("txn", verbatim, w.change(what))
	case event.OffsetsMarked:
		w.print("txn", verbatim, w.offsetsMarked(what))
	case event.Call:
		w.print("producer", verbatim, w.call(what))
	case event.TxnFailed:
		line := message{"{0} can only abort this transaction, after {1}",
			"{0} ได้ {1} จึงทำได้แค่ abort transaction นี้"}
		if what.Fatal {
			line = message{"{0} stops for good: {1} is fatal", "{0} ทำงานต่อไม่ได้อีก เพราะ {1} เป็น fatal error"}
		}
		w.print("producer", line, what.Name, what.Err.String())
	case event.Unstable:
		w.printAt(w.logOf(e), "consumer", message{
			"{0} gets UNSTABLE_OFFSET_COMMIT: an open transaction has an offset here, so it has no " +
				"position yet",
			"{0} ได้ UNSTABLE_OFFSET_COMMIT เพราะมี offset ค้างอยู่ใน transaction ที่ยังไม่จบ " +
				"จึงยังไม่มี position"}, what.Consumer.Name)
	case event.CoordinatorRestarted:
		w.printReloaded(what.Transactions)
	}
}

// txnPartitionNames returns the names of a transaction's partitions.
func txnPartitionNames(partitions []txn.Partition) []string {
	names := make([]string, len(partitions))
	for i, p := range partitions {
		names[i] = p.Topic + "-" + strconv.Itoa(int(p.Index))
	}
	return names
}

// change tells a new state of a transactional id.
func (w *Writer) change(e event.TxnChanged) string {
	t := e.Transaction
	id, state, epoch := t.ID, string(t.State), int64(t.Producer.Epoch)
	switch {
	case e.Kind == txn.Initialized && e.Before == txn.NoProducer:
		return w.words.Say("{0} is Empty, with producer id {1} and epoch {2}",
			"{0} อยู่ในสถานะ Empty ได้ producer id {1} และ epoch {2}", id, t.Producer.ID, epoch)
	case e.Kind == txn.Initialized:
		return w.words.Say("{0} is Empty, with producer id {1} and epoch {2}; older epochs are fenced",
			"{0} อยู่ในสถานะ Empty ได้ producer id {1} และ epoch {2} · epoch ที่เก่ากว่านี้ใช้ไม่ได้แล้ว",
			id, t.Producer.ID, epoch)
	case e.Kind == txn.PartitionsAdded && e.Began:
		return w.words.Say("{0} is Ongoing in {1}, and times out after {2}",
			"{0} ขึ้นสถานะ Ongoing ที่ {1} และจะหมดเวลาในอีก {2}", id, join(txnPartitionNames(e.Added)),
			narration.Duration(int64(t.TimeoutMs)))
	case e.Kind == txn.PartitionsAdded:
		return w.words.Say("{0} also covers {1}", "{0} เพิ่ม {1} เข้า transaction", id,
			join(txnPartitionNames(e.Added)))
	case e.Kind == txn.Completed:
		return w.words.Say("{0} is {1}: no marker is missing", "{0} ขึ้นสถานะ {1} เพราะเขียน marker ครบแล้ว",
			id, state)
	}
	why := w.words.Say("the decision is on disk, and final", "ผลการตัดสินลง disk แล้ว เปลี่ยนไม่ได้อีก")
	switch e.Cause {
	case txn.Fenced:
		why = w.words.Say("a new epoch was asked for while the transaction was open",
			"มีคนขอ epoch ใหม่ตอนที่ transaction ยังเปิดอยู่")
	case txn.TimedOut:
		why = w.words.Say("it has been open for {0} (transaction.timeout.ms)",
			"transaction เปิดค้างมา {0} แล้ว (transaction.timeout.ms)",
			narration.Duration(int64(t.TimeoutMs)))
	}
	if t.Producer != e.Before {
		why += w.words.Say("; the epoch rises to {0}", " · epoch ขึ้นเป็น {0}", epoch)
	}
	return w.words.Say("{0} is {1}: {2}", "{0} ขึ้นสถานะ {1}: {2}", id, state, why)
}

func (w *Writer) offsetsMarked(e event.OffsetsMarked) string {
	effect := w.words.Say("the transaction's offsets are dropped", "offset ใน transaction จึงเป็นโมฆะ")
	if e.Commit {
		effect = w.words.Say("the transaction's offsets count", "offset ใน transaction จึงมีผล")
	}
	return w.words.Say("writes the {0} marker as record {1} of "+event.OffsetsDir+": {2}",
		"เขียน {0} marker เป็น record ที่ {1} ของ "+event.OffsetsDir+" · {2}",
		event.Decision(e.Commit), e.Offset, effect)
}

// printReloaded tells what a restart has found.
func (w *Writer) printReloaded(all []txn.Description) {
	for _, t := range all {
		text := w.words.Say("finds {0} in "+event.TransactionsDir+": {1}, epoch {2}",
			"พบ {0} ใน "+event.TransactionsDir+": {1}, epoch {2}",
			t.ID, string(t.State), int64(t.Producer.Epoch))
		if t.State == txn.PrepareCommit || t.State == txn.PrepareAbort {
			text += w.words.Say("; it cannot tell which markers are written, and sends them all",
				" · ไม่รู้ว่าเขียน marker ไหนไปแล้ว จึงส่งใหม่ทั้งหมด")
		}
		w.print("txn", verbatim, text)
	}
}

// call tells the end of a call, or that it waits. A message has told an error of the coordinator.
func (w *Writer) call(c event.Call) string {
	name, kind, epoch := c.Name, string(c.Kind), int64(c.Producer.Epoch)
	switch {
	case c.Awaits == event.AwaitsAcks:
		return w.words.Say("{0} waits for the acks of its batches, before it can {1}",
			"{0} รอ ack ของ batch ที่ส่งไปให้ครบก่อน จึงจะ {1} ได้", name, kind)
	case c.Awaits != "":
		return w.words.Say("{0} will try again when the markers are written",
			"{0} จะลองใหม่เมื่อเขียน marker ครบแล้ว", name)
	case c.Err != kerr.None && c.Sent:
		return ""
	case c.Err != kerr.None:
		if c.Kind != event.CallSend {
			kind = "txn " + kind
		}
		return w.words.Say("{0} refuses the {1} by itself, and sends nothing ({2}): {3}",
			"{0} ปฏิเสธ {1} เองโดยไม่ส่งอะไรออกไป ({2}) เพราะ{3}",
			name, kind, c.Err.String(), w.whyRefused(c))
	case c.Kind == event.CallInit:
		return w.words.Say("{0} starts with producer id {1} and epoch {2}, acks=all",
			"{0} เริ่มทำงานด้วย producer id {1} และ epoch {2}, acks=all", name, c.Producer.ID, epoch)
	case c.Kind == event.CallBegin:
		return w.words.Say("{0} begins a transaction, and sends nothing yet",
			"{0} เริ่ม transaction โดยยังไม่ส่งอะไรออกไป", name)
	case c.Kind == event.CallSend, c.Kind == event.CallOffsets && c.Sent:
		return ""
	case c.Kind == event.CallOffsets:
		return w.words.Say("{0} sends nothing, because the consumer has no position",
			"{0} ไม่ได้ส่งอะไร เพราะ consumer ยังไม่มี position", name)
	case !c.Sent:
		return w.words.Say("{0} ends an empty transaction, and sends nothing",
			"{0} จบ transaction ที่ว่างเปล่า จึงไม่ต้องส่งอะไร", name)
	}
	text := w.words.Say("{0} has aborted", "{0} abort สำเร็จ", name)
	if c.Kind == event.CallCommit {
		text = w.words.Say("{0} has committed", "{0} commit สำเร็จ", name)
	}
	if !c.NewEpoch {
		return text + w.words.Say(", and keeps epoch {0}", " และใช้ epoch {0} ต่อ", epoch)
	}
	return text + w.words.Say(", and goes on with epoch {0} from seq 0",
		" และไปต่อด้วย epoch {0} โดยเริ่มนับ seq จาก 0", epoch)
}

func (w *Writer) whyRefused(c event.Call) string {
	switch c.Phase {
	case event.Fatal:
		return w.words.Say("that error was fatal, so it has to be started again",
			"เคยได้ fatal error นี้แล้ว ต้องเริ่ม producer ใหม่")
	case event.Abortable:
		return w.words.Say("after that error, only txn abort is left",
			"หลังได้ error นี้ ทำได้แค่ txn abort")
	}
	return w.words.Say("a batch has no ack; resend it, or txn abort",
		"มี batch ที่ยังไม่ได้ ack ให้ resend หรือ txn abort")
}

// noteUnusedFaults points out the faults of a call that has ended without a request.
func (w *Writer) noteUnusedFaults() {
	isUnsent := slices.ContainsFunc(w.step.events, func(e event.Event) bool {
		call, ok := e.What.(event.Call)
		return ok && !call.Waited && !call.Sent && call.Awaits == ""
	})
	for _, name := range []string{"--drop", "--delay", "--crash-after"} {
		if isUnsent && w.step.command.Has(name) {
			w.Effects()
			w.print("note", noteNoRequest, name)
		}
	}
}

// describeTransactions adds the step's calls to its JSON, and the ids that it has changed.
func (w *Writer) describeTransactions() {
	if !w.model.HasTransactions {
		return
	}
	var ids []string
	var completed, changed jsonenc.Array
	for _, e := range w.step.events {
		switch e := e.What.(type) {
		case event.TxnChanged:
			ids = append(ids, e.Transaction.ID)
		case event.Call:
			o := jsonenc.Object{"call", string(e.Kind), "producer", e.Name,
				"id", e.TransactionalID, "error", e.Outcome(), "sent", e.Sent,
				"producerId", e.Producer.ID, "epoch", int64(e.Producer.Epoch)}
			if e.Waited {
				completed.Add(o)
			} else {
				*w.step.field("txn") = o
			}
		}
	}
	if completed != nil {
		*w.step.field("txnCompleted") = completed
	}
	for _, t := range w.model.Transactions {
		if w.step.allTransactions || slices.Contains(ids, t.ID) {
			changed.Add(jsonenc.Object{"id", t.ID, "state", string(t.State), "producerId", t.Producer.ID,
				"epoch", int64(t.Producer.Epoch), "partitions", txnPartitionNames(t.Partitions)})
		}
	}
	if changed != nil {
		*w.step.field("transactions") = changed
	}
}
