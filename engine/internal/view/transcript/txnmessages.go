package transcript

import (
	"cmp"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// printTxnMessage tells a request, or a response that the next line does not imply.
func (w *Writer) printTxnMessage(m event.Message, body event.TxnMessage) {
	switch isRequest := m.Request == 0; {
	case body.API == event.WriteMarker:
		leader := cmp.Or(m.From.Name, m.To.Name) // the coordinator has no name
		w.printAt(w.model.Log(leader, body.Partitions[0]), "broker", verbatim, w.marker(m, body))
	case body.API == event.CheckTxn && isRequest:
		w.printOn(w.model.Broker(m.From.Name), "broker", verbatim, w.question(body))
	case body.API == event.CheckTxn: // the leader tells its refusal
	case isRequest:
		w.printRequest(m, body)
	default:
		w.printResponse(m, body)
	}
}

func (w *Writer) printResponse(m event.Message, body event.TxnMessage) {
	switch {
	case body.Err != kerr.None:
		w.print("txn", message{"answers {0}: {1}", "ตอบ {0} เพราะ{1}"}, body.Err.String(),
			w.words.Clause(w.txnRefusal(body.Err)))
	case body.API == event.TxnOffsetCommit:
		w.print("txn", message{
			"stores them from record {0} of {1}; they count only if the transaction commits",
			"เก็บไว้ตั้งแต่ record ที่ {0} ของ {1} ซึ่งจะมีผลเมื่อ transaction commit เท่านั้น"},
			body.Offset, event.OffsetsDir)
	case body.Repeat:
		w.print("txn", message{"has made that decision already, and answers success",
			"ตัดสินแบบนี้ไปแล้ว จึงตอบว่าสำเร็จ"})
	}
	switch m.Fate {
	case event.Dropped:
		w.print("network", message{"loses the response", "response หายระหว่างทาง"})
	case event.Unreachable:
		w.print("network", verbatim, w.unheard(m.To.Name))
	}
}

// unheard says that the response to a delayed request finds nobody.
func (w *Writer) unheard(producer string) string {
	return w.words.Say("{0} has given up on that request, and never learns the result",
		"{0} เลิกรอ request นี้ไปแล้ว จึงไม่รู้ผล", producer)
}

// held says that a request is delayed.
func (w *Writer) held() string {
	return w.words.Say("holds the request until deliver", "request ค้างอยู่ระหว่างทางจนกว่าจะ deliver")
}

func (w *Writer) printRequest(m event.Message, body event.TxnMessage) {
	name, what := m.From.Name, w.words.Clause(w.purpose(body))
	if body.Producer != txn.NoProducer {
		what += " (epoch " + itoa(int64(body.Producer.Epoch)) + ")"
	}
	switch {
	case m.Held != 0:
		w.print("network", message{"delivers the late request in which {0} asks {1}",
			"request ที่ค้างอยู่มาถึงแล้ว: {0} ขอ{1}"}, name, what)
	case body.Retry:
		w.print("producer", message{"{0} asks again {1}", "{0} ลองอีกครั้ง: ขอ{1}"}, name, what)
	default:
		w.print("producer", message{"{0} asks the coordinator {1}", "{0} ส่งไปที่ coordinator: ขอ{1}"},
			name, what)
	}
	switch m.Fate {
	case event.Dropped:
		w.print("network", verbatim, w.words.RequestDropped())
	case event.Delayed:
		w.print("network", verbatim, w.held())
	}
}

// purpose says what a producer asks for.
func (w *Writer) purpose(body event.TxnMessage) string {
	switch body.API {
	case event.InitTransactions:
		if body.Producer != txn.NoProducer {
			return w.words.Say("for a new epoch, since a batch may be missing",
				"epoch ใหม่ เพราะอาจมี batch ที่ขาดไป")
		}
		return w.words.Say("for transactional id {0}", "ใช้ transactional id {0}", body.ID)
	case event.AddPartitionsToTxn:
		return w.words.Say("to add {0}", "เพิ่ม {0}", join(body.Partitions))
	case event.AddOffsetsToTxn:
		return w.words.Say("to add the offsets of {0}", "เพิ่ม offset ของ {0}", body.Group)
	case event.TxnOffsetCommit:
		var offsets []string
		for i, p := range body.Partitions {
			offsets = append(offsets, w.words.Say("{0} in {1}", "{0} ใน {1}", body.Offsets[i], p))
		}
		return w.words.Say("to store the position of {0}: {1}", "เก็บ position ของ {0}: {1}",
			body.Consumer.Name, join(offsets))
	}
	return w.words.Say("to {0}", "{0}", event.Decision(body.Commit))
}

func (w *Writer) question(q event.TxnMessage) string {
	names := join(q.Partitions)
	if q.Adds {
		return w.words.Say("asks the coordinator to add {0} to the transaction",
			"ขอให้ coordinator เพิ่ม {0} เข้า transaction", names)
	}
	return w.words.Say("asks the coordinator whether the transaction covers {0}",
		"ถาม coordinator ว่า {0} อยู่ใน transaction หรือไม่", names)
}

// markerWaits completes the request of a marker that has to wait, which gets a line only then.
func (w *Writer) markerWaits(request event.Message) {
	for i := len(w.step.events) - 1; w.isListed(request) && i >= 0; i-- {
		if m, ok := w.step.events[i].What.(event.Message); ok && m.ID == request.ID {
			w.step.events[i].What = request
			return
		}
	}
}

// marker tells a marker in one line, unless it has to wait.
func (w *Writer) marker(m event.Message, body event.TxnMessage) string {
	switch kind := event.Decision(body.Commit); {
	case m.Request == 0 && m.Fate == event.Unreachable:
		return w.words.Say("is down, so the {0} marker has to wait", "ดับอยู่ {0} marker จึงต้องรอก่อน", kind)
	case m.Request == 0 && body.Waited:
		return w.words.Say("writes the {0} marker at offset {1}, and waits for the replicas",
			"เขียน {0} marker ที่ offset {1} แล้วรอ replica", kind, body.Offset)
	case m.Request == 0:
		return ""
	case body.Err != kerr.None:
		return w.words.Say("answers the {0} marker with {1}; the coordinator will send it again",
			"ตอบ {0} marker ด้วย {1} · coordinator จะส่งใหม่", kind, body.Err.String())
	case body.Waited:
		return w.words.Say("has replicated the {0} marker at offset {1}; last stable offset {2}",
			"{0} marker ที่ offset {1} ถึง replica ครบแล้ว · last stable offset {2}",
			kind, body.Offset, body.LastStable)
	default:
		return w.words.Say("writes the {0} marker at offset {1}; last stable offset {2}",
			"เขียน {0} marker ที่ offset {1} · last stable offset {2}", kind, body.Offset, body.LastStable)
	}
}

// txnRefusal says what an error of a transaction's request means.
func (w *Writer) txnRefusal(code kerr.Code) string {
	switch code {
	case kerr.ConcurrentTransactions:
		return w.words.Say("the last transaction still lacks a marker",
			"transaction ก่อนหน้ายังเขียน marker ไม่ครบ")
	case kerr.ProducerFenced, kerr.InvalidProducerEpoch:
		return w.words.Say("the transactional id has moved on to a newer epoch",
			"transactional id นี้ขึ้น epoch ใหม่ไปแล้ว")
	case kerr.InvalidTxnState:
		return w.words.Say("that transaction is not open any more", "transaction นั้นไม่ได้เปิดอยู่แล้ว")
	case kerr.TransactionAbortable:
		return w.words.Say("no open transaction covers this partition",
			"partition นี้ไม่ได้อยู่ใน transaction ที่เปิดอยู่")
	case kerr.UnknownMemberID:
		return w.words.Say("the consumer is not a member of its group any more",
			"consumer ไม่ได้เป็น member ของ group แล้ว")
	case kerr.IllegalGeneration:
		return w.words.Say("the consumer is in an old generation", "consumer ยังอยู่ใน generation เก่า")
	case kerr.FencedInstanceID:
		return w.words.Say("another member has replaced the consumer", "มี member ตัวอื่นมาแทน consumer แล้ว")
	}
	return w.words.Say("the request cannot be carried out", "ทำตาม request นี้ไม่ได้")
}
