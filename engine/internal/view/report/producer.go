package report

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// maxFollowed is how many records are followed at a time, from a send to their callback and their
// consumers. The others, and those of a load, are routine.
const maxFollowed = 10

func (r *Reporter) followedOf(records []*model.Record) (found []*model.Record) {
	for _, each := range records {
		if r.followed[each] {
			found = append(found, each)
		}
	}
	return found
}

func (r *Reporter) observeProducer(what any) {
	switch what := what.(type) {
	case event.ProducerStarted:
		r.about(event.ProducerRole, what.Name)
		r.producerStarted(what)
	case event.ProducerKilled:
		r.about(event.ProducerRole, what.Name)
		r.producerKilled(r.recordsOf(what.Records))
	case event.LoadChanged:
		if r.about(event.ProducerRole, what.From); what.Rate == 0 {
			r.tell("load", "{0} stops its load on {3}.", "{0} หยุดส่ง load เข้า {3}", what.Topic)
		} else {
			r.tell("load", "From now on, {0} sends {4} to {3}.",
				"จากนี้ {0} จะส่งเข้า {3} {4}", what.Topic, r.perSecond(what.Rate))
		}
	case event.RecordsQueued:
		if all := r.model.Records(); !what.Load {
			r.about(event.ProducerRole, what.From)
			r.handedOver(all[len(all)-len(what.Records):])
		}
	case event.SendBlocked:
		r.about(event.ProducerRole, what.From)
		r.tell("block", "{0} has used up buffer.memory, so send() blocks for up to {3} (max.block.ms).",
			"buffer.memory ของ {0} เต็ม send() จึงต้องรอ แต่ไม่เกิน {3} (max.block.ms)",
			duration(r.model.Producer(what.From).Settings.MaxBlockMs)).Recurs = true
	case event.RecordBuffered, event.BatchCreated, event.BatchResent:
		r.batched(r.model.Outgoing(what), what)
	case event.Retrying:
		r.about(event.ProducerRole, what.From)
		it := r.tellOf(r.model.Batch(what.Batch).Records, "retry", "{0} will retry {2}: {3}.",
			"{0} จะ retry {2} เพราะ{3}", r.words.Clause(r.cause(what.Exception)))
		it.Recurs, it.Error = true, what.Exception.Name
	case event.EpochBumped:
		r.about(event.ProducerRole, what.From)
		r.tell("epoch",
			"{0} cannot continue its sequence in {1}, so it starts again from 0, in producer "+
				"epoch {3}.", "{0} นับ seq ใน {1} ต่อไม่ได้ จึงขึ้น producer epoch {3} แล้วเริ่มนับจาก 0 ใหม่",
			int64(what.Epoch)).Recurs = true
	case event.Completed:
		r.about(event.ProducerRole, what.From)
		r.completed(what)
	}
}

// batched tells of a followed record on its way out of the producer.
func (r *Reporter) batched(o *model.Outgoing, what any) {
	first := o.Records[0]
	lingerMs := first.From.Settings.LingerMs
	switch r.about(event.ProducerRole, first.From.Name); what := what.(type) {
	case event.RecordBuffered:
		if record := r.model.Record(what.Record); r.followed[record] {
			r.tellOf([]*model.Record{record}, "buffer", "{0} puts {2} into a batch, which waits for more "+
				"records for up to {3} (linger.ms).",
				"{0} ใส่ {2} ลงใน batch ซึ่งจะรอ record อื่นไม่เกิน {3} (linger.ms)", duration(lingerMs)).Minor = true
		}
	case event.BatchCreated:
		if r.followedOf(o.Records) == nil {
			return
		}
		it := r.tellOf(o.Records, "batch", "{0} sends a batch with {2} to {3}.",
			"{0} ส่ง batch ที่มี {2} ไปที่ {3}", what.To)
		if o.WasFull {
			it.Caption = it.Text() + r.say(" It is full.", " เพราะ batch เต็มแล้ว")
		} else if r.model.NowMs >= o.OpenedMs+lingerMs {
			it.Caption = it.Text() + r.say(" Its linger.ms is over.", " เพราะครบ linger.ms แล้ว")
		}
	case event.BatchResent:
		if o.Attempts <= maxAttempts && r.followedOf(o.Records) != nil {
			r.tellOf(o.Records, "resend", "{0} sends the batch with {2} again, to {3}.",
				"{0} ส่ง batch ที่มี {2} ไปที่ {3} อีกครั้ง", what.To).Minor = true
		}
	}
}

func (r *Reporter) producerStarted(e event.ProducerStarted) {
	s, starts, idempotence := e.Settings, r.say("starts", "เริ่มทำงาน"), r.say("off", "ปิด")
	if r.started[e.Name] {
		starts = r.say("starts anew", "เริ่มทำงานใหม่")
	}
	if r.started[e.Name] = true; s.Idempotent {
		idempotence = r.say("on", "เปิด")
	}
	r.tell("start", "{0} {3}, with acks={4} and idempotence {5}.",
		"{0} {3}ด้วย acks={4} และ{5} idempotence",
		starts, narration.Acks(s.Acks), idempotence)
	if by := "retries=0"; s.IdempotenceOffBy != "" {
		if s.IdempotenceOffBy == "acks" {
			by = "acks=" + narration.Acks(s.Acks)
		}
		r.tell("setting", "{3} has turned idempotence off, with no error or warning.",
			"{3} ทำให้ idempotence ปิดไปเอง โดยไม่มี error หรือ warning", by).
			Java = "Idempotence will be disabled"
	}
	if s.DeliveryTimeoutRaised {
		r.tell("setting", "delivery.timeout.ms rises to {3}, to cover linger.ms and request.timeout.ms.",
			"delivery.timeout.ms เพิ่มเป็น {3} เพื่อให้พอสำหรับ linger.ms กับ request.timeout.ms",
			s.DeliveryTimeoutMs)
	}
}

func (r *Reporter) handedOver(records []*model.Record) {
	if r.awaited+len(records) <= maxFollowed {
		r.awaited += len(records)
		for _, each := range records {
			r.followed[each] = true
		}
	}
	if r.model.Producer(r.actor.Name).SendsDeadLetters {
		return // its consumer has reported them
	}
	it := r.tellOf(records, "send", "{0} queues {2}; sending happens during a wait.",
		"{0} รับ {2} เข้าคิว และจะส่งจริงระหว่าง wait")
	it.Caption = r.say("The application hands {1} to {0}.", "แอปเรียก send() ของ {0} เพื่อส่ง {1}",
		r.actor.Name, recordNames(r.words, records))
}

func (r *Reporter) recordsOf(ids []int) []*model.Record {
	records := make([]*model.Record, len(ids))
	for i, id := range ids {
		records[i] = r.model.Record(id)
	}
	return records
}

func (r *Reporter) producerKilled(abandoned []*model.Record) {
	r.awaited -= len(r.followedOf(abandoned))
	if len(abandoned) == 0 {
		r.tell("kill", "{0} dies, with nothing in its buffer.",
			"{0} ตายกะทันหัน โดยไม่มี record ค้างใน buffer")
		return
	}
	r.tellOf(abandoned, "kill", "{0} dies, and its buffer is gone: no callback will come for {2}.",
		"{0} ตายกะทันหันและ buffer หายไปด้วย จึงจะไม่มี callback ของ {2}")
	stored := storedOf(abandoned)
	if stored != nil {
		r.tellOf(stored, "stored-anyway", "The log has {2}, but the application will never know.",
			"{2} อยู่ใน log แล้ว แต่แอปไม่มีทางรู้")
	}
}

func storedOf(records []*model.Record) (stored []*model.Record) {
	for _, each := range records {
		if isStored(each) {
			stored = append(stored, each)
		}
	}
	return stored
}

func (r *Reporter) completed(c event.Completed) {
	records := r.recordsOf(c.Records)
	first, followed := records[0], len(r.followedOf(records))
	switch r.awaited -= followed; {
	case c.Exception.Name != "":
		r.failed(records, c.Exception)
		if first.From.SendsDeadLetters && first.Fate() == model.NotWritten {
			r.tellOf(records, "skip", "SKIPPED: {2} is neither processed nor kept as a dead letter.",
				"SKIPPED: {2} ไม่ได้ประมวลผล และไม่ได้เก็บเป็น dead letter")
		}
		return
	case followed == 0:
	case c.BaseOffset < 0 && first.Batch.Producer.ID < 0:
		r.tellOf(records, "ack", "With acks=0, {0} reports success for {2} without any answer.",
			"{0} ถือว่าส่ง {2} สำเร็จโดยไม่รอคำตอบ เพราะใช้ acks=0")
	default:
		r.tellOf(records, "ack", "{0} has the ack for {2}: {3}, after {4}.",
			"{0} ได้ ack ของ {2} ที่ {3} หลังรอ {4}",
			r.words.Offsets(c.BaseOffset, c.BaseOffset+int64(len(records))-1),
			duration(r.model.NowMs-first.SentMs))
	}
	if r.lost(records); isNotOnLeader(first) && first.Partition.Leader.ActsAsLeader() {
		r.tellOf(records, "missing",
			"A former leader acknowledges {2}, which the real one does not have.",
			"leader ตัวเก่าตอบ ack ของ {2} ทั้งที่ leader ตัวจริงไม่มีสำเนา").Recurs = true
	}
}

func (r *Reporter) failed(records []*model.Record, x event.Exception) {
	it := r.tellOf(records, "fail", "{0} gives up on {2} with {3}: {4}.",
		"{0} ส่ง {2} ไม่สำเร็จ ได้ {3} เพราะ{4}",
		x.Name, r.words.Clause(r.cause(x)))
	it.Recurs, it.Error, it.Java = true, x.Name, javaMessage(x, records)
	if isStored(records[0]) {
		r.tellOf(records, "stored-anyway", "Despite the exception, the log has {2}.",
			"แม้จะได้ exception แต่ {2} ก็อยู่ใน log แล้ว").Recurs = true
	}
}

// cause ends a sentence about an exception.
func (r *Reporter) cause(x event.Exception) string {
	if isInnocent(x) {
		return r.say("another record in the same batch is invalid", "มี record อื่นใน batch เดียวกันที่ไม่ถูกต้อง")
	}
	return r.words.Format(causes[x.Origin], x.Broker, fault.CodeName(x.Err))
}

// isInnocent reports whether an exception is that of a valid record in a refused batch.
func isInnocent(x event.Exception) bool {
	return x.Name == event.KafkaException && x.Err == kerr.InvalidRecord
}

var causes = [...]narration.Message{
	event.BrokerError: {"{0} answered {1}", "{0} ตอบว่า {1}"},
	event.ConnectionLost: {"the connection closed before {0} answered",
		"connection ขาดก่อนที่ {0} จะตอบ"},
	event.NoResponse:   {"{0} did not answer in time", "{0} ไม่ตอบภายในเวลา"},
	event.BatchExpired: {"delivery.timeout.ms is over", "ครบ delivery.timeout.ms แล้ว"},
	event.NoMetadata: {"no metadata came within max.block.ms",
		"ไม่ได้ metadata ภายใน max.block.ms"},
	event.NoMemory: {"the buffer stayed full for max.block.ms",
		"buffer เต็มจนครบ max.block.ms"},
	event.OverRequestSize:  {"max.request.size is too small", "ใหญ่เกิน max.request.size"},
	event.OverBufferMemory: {"buffer.memory is too small", "ใหญ่เกิน buffer.memory"},
}

// javaMessage returns the part of an exception's message that people search for, or "".
func javaMessage(x event.Exception, records []*model.Record) string {
	switch first := records[0]; {
	case isInnocent(x):
		return "part of a batch"
	case x.Origin == event.ConnectionLost:
		return "Disconnected from node"
	case x.Origin == event.NoResponse:
		return "Disconnected from node … due to timeout"
	case x.Origin == event.BatchExpired:
		return "Expiring " + itoa(int64(len(records))) + " record(s) for " + first.Partition.Name + ":" +
			itoa(x.Ms) + " ms has passed since batch creation"
	case x.Origin == event.NoMetadata:
		return "not present in metadata after " + itoa(x.Ms) + " ms"
	case x.Origin == event.NoMemory:
		return "Failed to allocate " + itoa(x.Size) + " bytes"
	case x.Origin != event.BrokerError && x.Err == kerr.MessageTooLarge:
		return itoa(x.Size) + " bytes when serialized"
	case x.Err == kerr.NotEnoughReplicas || x.Err == kerr.NotEnoughReplicasAfterAppend:
		return "fewer in-sync replicas than required"
	case x.Err == kerr.OutOfOrderSequenceNumber:
		return "out of order sequence number"
	}
	return ""
}
