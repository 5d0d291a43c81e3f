package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/refusal"
	"kaenlog/engine/kerr"
)

// This file describes a frame that a script has edited.

// sendsBytes describes an edited frame that has no valid batch for any partition.
func (n *producerNarrator) sendsBytes(e *entry, m event.Message, r event.Produce) {
	e.label = n.words.say("{0:byte}", "{0} byte", r.FrameSize)
	e.weight = detail
	if m.Fate != event.Delivered {
		e.weight = fault
	}
	e.text = n.words.say(
		"{0} sends a hand-made frame of {2:byte} to {1}{3}.",
		"{0} ส่ง frame ทำเองยาว {2} byte ไปที่ {1}{3}",
		e.from.title, e.to.title, r.FrameSize, n.noteUndelivered(e, m))
}

// answersBytes describes the response to such a frame.
func (n *producerNarrator) answersBytes(e *entry, r event.Produce) {
	if r.Edited.Err != kerr.None {
		n.words.sayError(e, r.Edited.Err)
		return
	}
	e.label = n.words.say("empty response", "response ว่าง")
	e.weight = outcome
	e.text = n.words.say(
		"{0} finds no partition in the request, so its response is empty.",
		"{0} ไม่พบ partition ใน request จึงตอบกลับโดยไม่มีผลลัพธ์",
		e.from.title)
}

// refusedFrame describes a broker that does not take an edited frame, or a part of it.
func (n *producerNarrator) refusedFrame(broker *actor, r event.FrameRefused) {
	request := broker.handling
	place := refusal.Place(n.words.Language, r)
	why := refusal.Reason(n.words.Language, r)
	if r.Outcome == event.FrameAwaited {
		n.awaitsBytes(request, why)
		return
	}
	e := n.timeline.add("refuse", broker)
	if request.refusal == "" {
		request.refusal = why
	}
	if r.Batch != 0 {
		b := n.model.Batch(r.Batch)
		e.partitions = []*partition{n.partitions.named(b.Partition.Name)}
		e.records = n.records.ofBatch(b)
		n.records.leaveUnwritten(e, e.records, n.words.say("{0} refused it", "{0} ปฏิเสธ", broker.title))
	}
	if r.Outcome == event.FrameClosed || request.wantsNoAck {
		e.label = n.words.say("disconnects", "ปิด connection")
		e.text = n.words.say(
			"{0} stops at {1}, and closes the connection: {2}.",
			"{0} หยุดอ่านที่ {1} และปิด connection เพราะ{2}",
			broker.title, place, n.words.Clause(why))
		return
	}
	e.label = n.words.say("refused", "ปฏิเสธ")
	e.text = n.words.say(
		"{0} refuses the frame at {1}: {2}.",
		"{0} ปฏิเสธ frame ที่ {1} เพราะ{2}",
		broker.title, place, n.words.Clause(why))
}

// awaitsBytes describes a broker that waits for the rest of a frame. The request stays there until
// its producer gives up.
func (n *producerNarrator) awaitsBytes(request *entry, why string) {
	n.waiting.park(request)
	e := n.waiting.addEntry(request)
	e.weight = surprise
	e.text = n.words.say(
		"{0} waits for bytes that never come: {1}.",
		"{0} รอ byte ที่เหลือ แต่ไม่มีส่งมาอีก: {1}",
		e.from.title, why)
	n.waiting.addUnfinished(e, request)
}

// hangsUp describes the producer of such a request that gives up, if the broker still waits.
func (n *producerNarrator) hangsUp(request *entry) {
	if request.parked == nil || request.parked.isOver {
		return
	}
	e := n.timeline.add("timeout", request.from)
	e.cause = request
	e.label = n.words.say("timeout", "หมดเวลา")
	e.text = n.words.say(
		"After {0} without an answer, {1} closes the connection, and {2} drops the unfinished frame.",
		"{1} รอคำตอบจนครบ {0} จึงปิด connection แล้ว {2} ก็ทิ้ง frame ที่มาไม่ครบ",
		n.words.duration(e.timeMs-request.timeMs), e.from.title, request.to.title)
	n.waiting.remove(e, request.parked)
}

// isReadingEdited reports whether a broker is handling an edited frame. If it refuses a batch,
// refusedFrame says why.
func (a *actor) isReadingEdited() bool { return a.handling != nil && a.handling.isEdited }
