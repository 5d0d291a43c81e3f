package txntext

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// message tells a request, or a response that the next line does not imply.
func (n Narrator) message(m *sim.Message) []Line {
	h := m.Txn()
	switch body := m.Body.(type) {
	case *sim.WriteMarker:
		return n.marker(m, body)
	case *sim.CheckTxn:
		if m.Request != nil { // the leader tells its refusal
			return nil
		}
		return []Line{{Who: "broker", Broker: m.From.Name, Text: n.question(body)}}
	}
	if m.Request == nil {
		return n.request(m)
	}
	var lines []Line
	if commit, ok := m.Body.(*sim.TxnOffsetCommit); h.Err != nil {
		lines = line("txn", n.Say("answers {0}: {1}", "ตอบ {0} เพราะ{1}", codeOf(h.Err),
			n.clause(n.Refusal(kerr.CodeOf(h.Err)))))
	} else if ok {
		lines = line("txn", n.Say("stores them from record {0} of "+sim.OffsetsDir+
			"; they count only if the transaction commits",
			"เก็บไว้ตั้งแต่ record ที่ {0} ของ "+sim.OffsetsDir+" ซึ่งจะมีผลเมื่อ transaction commit เท่านั้น",
			commit.LogOffset))
	} else if end, ok := m.Body.(*sim.EndTxn); ok && end.Repeat {
		lines = line("txn", n.Say("has made that decision already, and answers success",
			"ตัดสินแบบนี้ไปแล้ว จึงตอบว่าสำเร็จ"))
	}
	switch m.Fate {
	case sim.Dropped:
		lines = append(lines, line("network", n.Say("loses the response", "response หายระหว่างทาง"))...)
	case sim.Unreachable:
		lines = append(lines, line("network", n.Unheard(m.To.Name))...)
	}
	return lines
}

// clause sets a Latin word apart from the Thai one before it.
func (n Narrator) clause(text string) string {
	if n.Thai && text[0] < 0x80 {
		return " " + text
	}
	return text
}

// Unheard says that the response to a delayed request finds nobody.
func (n Narrator) Unheard(producer string) string {
	return n.Say("{0} has given up on that request, and never learns the result",
		"{0} เลิกรอ request นี้ไปแล้ว จึงไม่รู้ผล", producer)
}

// Held says that a request is delayed.
func (n Narrator) Held() string {
	return n.Say("holds the request until deliver", "request ค้างอยู่ระหว่างทางจนกว่าจะ deliver")
}

func (n Narrator) request(m *sim.Message) []Line {
	h, name := m.Txn(), m.From.Name
	what := n.wish(m.Body)
	if h.Producer != txn.NoProducer {
		what += " (epoch " + itoa(int64(h.Producer.Epoch)) + ")"
	}
	var lines []Line
	switch {
	case m.Held != nil:
		return line("network", n.Say("delivers the late request in which {0} asks {1}",
			"request ที่ค้างอยู่มาถึงแล้ว: {0} ขอ{1}", name, n.clause(what)))
	case h.Retry:
		lines = line("producer", n.Say("{0} asks again {1}", "{0} ลองอีกครั้ง: ขอ{1}", name,
			n.clause(what)))
	default:
		lines = line("producer", n.Say("{0} asks the coordinator {1}", "{0} ส่งไปที่ coordinator: ขอ{1}",
			name, n.clause(what)))
	}
	switch m.Fate {
	case sim.Dropped:
		lines = append(lines, line("network", n.RequestDropped())...)
	case sim.Delayed:
		lines = append(lines, line("network", n.Held())...)
	}
	return lines
}

// wish says what a producer asks for.
func (n Narrator) wish(body any) string {
	switch body := body.(type) {
	case *sim.InitTransactions:
		if body.Producer != txn.NoProducer {
			return n.Say("for a new epoch, since a batch may be missing",
				"epoch ใหม่ เพราะอาจมี batch ที่ขาดไป")
		}
		return n.Say("for transactional id {0}", "ใช้ transactional id {0}", body.ID)
	case *sim.AddPartitionsToTxn:
		return n.Say("to add {0}", "เพิ่ม {0}", join(sim.PartitionNames(body.Partitions)))
	case *sim.AddOffsetsToTxn:
		return n.Say("to add the offsets of {0}", "เพิ่ม offset ของ {0}", body.Group)
	case *sim.TxnOffsetCommit:
		var offsets []string
		for i, p := range body.Partitions {
			offsets = append(offsets, n.Say("{0} in {1}", "{0} ใน {1}", body.Offsets[i], p.Name()))
		}
		return n.Say("to store the position of {0}: {1}", "เก็บ position ของ {0}: {1}",
			body.Consumer.Name, join(offsets))
	}
	return n.Say("to {0}", "{0}", Decision(body.(*sim.EndTxn).Commit))
}

func (n Narrator) question(q *sim.CheckTxn) string {
	names := join(sim.PartitionNames(q.Partitions))
	if q.Adds {
		return n.Say("asks the coordinator to add {0} to the transaction",
			"ขอให้ coordinator เพิ่ม {0} เข้า transaction", names)
	}
	return n.Say("asks the coordinator whether the transaction covers {0}",
		"ถาม coordinator ว่า {0} อยู่ใน transaction หรือไม่", names)
}

// marker tells a marker in one line, unless it has to wait.
func (n Narrator) marker(m *sim.Message, w *sim.WriteMarker) []Line {
	kind, l := Decision(w.Commit), Line{Who: "broker", Broker: m.From.Name, Partition: w.Partition}
	if m.Request == nil {
		l.Broker = m.To.Name
	}
	switch {
	case m.Request == nil && m.Fate == sim.Unreachable:
		l.Text = n.Say("is down, so the {0} marker has to wait", "ดับอยู่ {0} marker จึงต้องรอก่อน", kind)
	case m.Request == nil && w.Waited:
		l.Text = n.Say("writes the {0} marker at offset {1}, and waits for the replicas",
			"เขียน {0} marker ที่ offset {1} แล้วรอ replica", kind, w.Offset)
	case m.Request == nil:
		return nil
	case w.Err != nil:
		l.Text = n.Say("answers the {0} marker with {1}; the coordinator will send it again",
			"ตอบ {0} marker ด้วย {1} · coordinator จะส่งใหม่", kind, codeOf(w.Err))
	case w.Waited:
		l.Text = n.Say("has replicated the {0} marker at offset {1}; last stable offset {2}",
			"{0} marker ที่ offset {1} ถึง replica ครบแล้ว · last stable offset {2}",
			kind, w.Offset, w.LastStable)
	default:
		l.Text = n.Say("writes the {0} marker at offset {1}; last stable offset {2}",
			"เขียน {0} marker ที่ offset {1} · last stable offset {2}", kind, w.Offset, w.LastStable)
	}
	return []Line{l}
}

// Refusal says what an error of a transaction's request means.
func (n Narrator) Refusal(code kerr.Code) string {
	switch code {
	case kerr.ConcurrentTransactions:
		return n.Say("the last transaction still lacks a marker", "transaction ก่อนหน้ายังเขียน marker ไม่ครบ")
	case kerr.ProducerFenced, kerr.InvalidProducerEpoch:
		return n.Say("the transactional id has moved on to a newer epoch",
			"transactional id นี้ขึ้น epoch ใหม่ไปแล้ว")
	case kerr.InvalidTxnState:
		return n.Say("that transaction is not open any more", "transaction นั้นไม่ได้เปิดอยู่แล้ว")
	case kerr.TransactionAbortable:
		return n.Say("no open transaction covers this partition",
			"partition นี้ไม่ได้อยู่ใน transaction ที่เปิดอยู่")
	case kerr.UnknownMemberID:
		return n.Say("the consumer is not a member of its group any more",
			"consumer ไม่ได้เป็น member ของ group แล้ว")
	case kerr.IllegalGeneration:
		return n.Say("the consumer is in an old generation", "consumer ยังอยู่ใน generation เก่า")
	case kerr.FencedInstanceID:
		return n.Say("another member has replaced the consumer", "มี member ตัวอื่นมาแทน consumer แล้ว")
	}
	return n.Say("the request cannot be carried out", "ทำตาม request นี้ไม่ได้")
}
