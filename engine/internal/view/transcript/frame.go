package transcript

import (
	"fmt"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/frameedit"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/refusal"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/wire/layout"
)

// This file has the lines of show frame and request.

var (
	frameMade = message{"{0} has made {1:byte}, with request header v{2}",
		"{0} สร้าง frame ยาว {1} byte ใช้ request header v{2}"}

	setsBytes    = message{"byte {0} ({1}): {2} becomes {3}", "byte {0} ({1}): เปลี่ยน {2} เป็น {3}"}
	insertsBytes = message{"byte {0} ({1}): {2} goes before it", "byte {0} ({1}): แทรก {2} ไว้ข้างหน้า"}
	appendsBytes = message{"{0} goes after the last byte", "ต่อ {0} ไว้หลัง byte สุดท้าย"}
	removesByte  = message{"byte {0} ({1}) is removed", "ลบ byte {0} ({1})"}
	removesBytes = message{"bytes {0}..{1} (from {2} on) are removed", "ลบ byte {0}..{1} (เริ่มที่ {2})"}

	sendsFrame = message{"{0} sends {1:byte} on a new connection",
		"{0} ส่ง {1} byte ทาง connection ใหม่"}
	leavesBytes = message{
		"reads only as much as size says, and leaves {0:byte} for the next frame",
		"อ่านเท่าที่ size บอก ส่วนอีก {0} byte ที่ตามมาถือเป็นของ frame ถัดไป"}
	refusesAt = message{"{0} at {1}: {2}", "{0} ที่ {1}: {2}"}
	closesAt  = message{"closes the connection at {0}: {1}", "ปิด connection ที่ {0}: {1}"}
	awaitsAt  = message{"waits for bytes that never come, after reading {0}: {1}",
		"อ่าน {0} แล้วรอ byte ที่เหลือ แต่ไม่มีส่งมาอีก: {1}"}

	findsNoPartition = message{"finds no partition in the request, and writes nothing",
		"ไม่พบ partition ใน request จึงไม่เขียนอะไร"}
	ackEmpty         = message{"a response without results", "ได้ response ที่ไม่มีผลลัพธ์"}
	ackClosed        = message{"none: the connection is closed", "ไม่ได้รับ ack เพราะ connection ถูกปิด"}
	ackClosedUnasked = message{
		"none: with acks=0, a broker reports an error by closing the connection",
		"ไม่ได้รับ ack เพราะเมื่อใช้ acks=0 broker จะแจ้ง error ด้วยการปิด connection"}
	ackOfEdited = message{"(the edited frame) {0}", "(frame ที่แก้) {0}"}
)

// ShowFrame prints the fields of a frame that a producer has made.
func (w *Writer) ShowFrame(from string, headerVersion int16, frame *layout.Walk) {
	if w == nil {
		return
	}
	w.print("frame", frameMade, from, len(frame.Bytes), int64(headerVersion))
	list := w.printFields(frame.Bytes, 0, slices.Values(frame.Fields))
	w.describe("frame", func() jsonenc.Object {
		return jsonenc.Object{"producer", from, "headerVersion", int64(headerVersion),
			"hex", fmt.Sprintf("%x", frame.Bytes), "fields", list}
	})
}

// Editing says what each edit does to a frame, and in which field it begins.
func (w *Writer) Editing(frame *layout.Walk, edits []frameedit.Edit) {
	if w == nil {
		return
	}
	for _, e := range edits {
		switch field := frame.FieldAt(int(e.Pos)); {
		case e.Kind == frameedit.Set:
			old := frame.Bytes[e.Pos:][:len(e.Data)]
			w.print("edit", setsBytes, e.Pos, field, briefHex(old), briefHex(e.Data))
		case e.Kind == frameedit.Insert && field == "":
			w.print("edit", appendsBytes, briefHex(e.Data))
		case e.Kind == frameedit.Insert:
			w.print("edit", insertsBytes, e.Pos, field, briefHex(e.Data))
		case e.Last == e.Pos:
			w.print("edit", removesByte, e.Pos, field)
		default:
			w.print("edit", removesBytes, e.Pos, e.Last, field)
		}
	}
}

// printRefusedFrame prints a refusal unless it is of a batch, which printDecision prints in its
// turn. It adds every refusal to the JSON.
func (w *Writer) printRefusedFrame(broker string, e event.FrameRefused) {
	place, reason := refusal.Place(w.words, e), refusal.Reason(w.words, e)
	result := syntax.CodeName(e.Why.Code)
	line := w.say(refusesAt, result, place, reason)
	switch e.Outcome {
	case event.FrameClosed:
		result, line = syntax.ErrorClosed, w.say(closesAt, place, reason)
	case event.FrameAwaited:
		result, line = syntax.ErrorLost, w.say(awaitsAt, place, reason)
	}
	if e.Batch == 0 {
		w.printOn(w.model.Broker(broker), "broker", verbatim, line)
	} else {
		w.step.refusedBatches[e.Batch] = line
	}
	if w.json {
		field := w.step.field("refusals")
		all, _ := (*field).(jsonenc.Array)
		all.Add(jsonenc.Object{"error", result, "pos", e.Pos, "field", e.Field, "reason", reason})
		*field = all
	}
}

// printEditedResult reports what has become of an edited frame.
func (w *Writer) printEditedResult(e event.ProduceHandled) {
	broker := w.model.Broker(e.Broker)
	if e.Fate == event.Delivered && e.Edited.Behind > 0 {
		w.printOn(broker, "broker", leavesBytes, e.Edited.Behind)
	}
	if len(e.Batches) > 0 {
		w.printResult(e)
	} else {
		w.printWithoutBatch(e)
	}
	w.printEditedError(e.Produce)
}

// printEditedError adds the response's error for the partitions that had no valid batch, if any.
func (w *Writer) printEditedError(e event.Produce) {
	if e.Responded && e.Edited.Err != kerr.None {
		w.print("ack", ackError, syntax.CodeName(e.Edited.Err), int64(e.Edited.Err))
	}
}

// printWithoutBatch is printResult for a frame that has no valid batch for any partition.
func (w *Writer) printWithoutBatch(e event.ProduceHandled) {
	w.step.explained = len(w.step.events)
	broker, isRead := w.model.Broker(e.Broker), e.State == event.Done
	if e.Fate == event.Unreachable {
		w.printOn(broker, "broker", brokerDown)
	} else if isRead && e.Edited.Err == kerr.None {
		w.printOn(broker, "broker", findsNoPartition)
	}
	switch {
	case e.Edited.IsClosed && isRead:
		w.print("ack", ackClosedUnasked)
	case e.Edited.IsClosed:
		w.print("ack", ackClosed)
	case !isRead:
		w.print("ack", ackMissing)
	case e.Acks == partition.AcksNone:
		w.print("ack", ackUnasked)
	case e.Edited.Err == kerr.None:
		w.print("ack", ackEmpty)
	}
	w.describe("request", func() jsonenc.Object {
		return jsonenc.Object{"batch", 0, "producer", e.From, "producerId", -1, "firstSeq", -1,
			"lastSeq", -1, "broker", e.Broker, "acks", int64(e.Acks), "size", 0,
			"error", syntax.ProduceResult(e.Produce, e.Edited.Err), "verdict", "NONE",
			"baseOffset", -1, "responded", e.Responded}
	})
}
