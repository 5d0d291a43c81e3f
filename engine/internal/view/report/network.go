package report

import (
	"cmp"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// maxAttempts is how many of a followed batch's requests are told.
const maxAttempts = 3

// route is a client's way to a partition.
type route struct {
	client    event.Actor
	partition *model.Partition
}

func (r *Reporter) observeNetwork(p *model.Partition, what any) {
	switch what := what.(type) {
	case event.FaultsChanged:
		if what.Rule == "" {
			r.tell("fault-rule", "All fault rules are lifted.", "ยกเลิกกฎ fault ทั้งหมดแล้ว")
		} else {
			r.tell("fault-rule", "A fault rule now applies to clients' requests: {3}.",
				"เริ่มใช้กฎ fault กับ request ของ client: {3}", what.Rule).
				Caption = r.say("A fault is set up for coming requests.", "ตั้ง fault รอ request ถัดไปไว้แล้ว")
		}
	case event.FaultInjected:
		r.actor = what.Client
		it := r.injected(what)
		it.Recurs, it.Caption = true, r.faultCaption(what)
	case event.Disconnected:
		r.actor = what.Client
		r.disconnected(what).Recurs = true
	case event.LeaderLearned:
		old := r.leaders[route{what.Client, p}]
		r.actor, r.leaders[route{what.Client, p}] = what.Client, what.Leader
		if !what.First && what.Leader != "" && what.Leader != old {
			r.tell("metadata", "{0} learns that {3} leads {1}.", "{0} รู้แล้วว่า leader ของ {1} คือ {3}",
				what.Leader)
		}
	case event.Message:
		if body, ok := what.Body.(event.Produce); ok {
			r.produce(what, body)
		}
	case event.ProduceHandled:
		for _, part := range what.Batches {
			if b := r.model.Batch(part.ID); what.Acks == 0 && b.Appends == 0 {
				r.about(event.ProducerRole, what.From)
				r.tellOf(b.Records, "lost", "LOST: {3} never stores {2}, and with acks=0 nobody tells {0}.",
					"LOST: {3} ไม่ได้เขียน {2} และ {0} ก็ไม่รู้ เพราะใช้ acks=0", what.Broker).Recurs = true
			}
		}
	}
}

func (r *Reporter) injected(f event.FaultInjected) *Item {
	switch {
	case f.DropRequest:
		return r.tell("fault", "A fault rule drops the {3} request of {0}.",
			"กฎ fault ทิ้ง {3} request ของ {0}", f.API)
	case f.DropResponse:
		return r.tell("fault", "A fault rule will drop the {3} response to {0}.",
			"กฎ fault จะทิ้ง {3} response ที่ส่งให้ {0}", f.API)
	case f.Err != kerr.None:
		return r.tell("fault", "A fault rule answers the {3} request of {0} with {4}.",
			"กฎ fault ตอบ {3} request ของ {0} ด้วย {4}", f.API, fault.CodeName(f.Err))
	}
	return r.tell("fault", "A fault rule holds up the {3} response to {0} for {4}.",
		"กฎ fault หน่วง {3} response ของ {0} ไว้ {4}", f.API, duration(f.DelayMs))
}

// faultCaption tells a fault as the client meets it.
func (r *Reporter) faultCaption(f event.FaultInjected) string {
	say := func(en, th string) string {
		return r.say(en, th, f.Client.Name, f.API, fault.CodeName(f.Err), duration(f.DelayMs))
	}
	switch {
	case f.DropRequest:
		return say("The network drops the {1} request of {0}.", "{1} request ของ {0} หายระหว่างทาง")
	case f.DropResponse:
		return say("The network will drop the {1} response to {0}.",
			"{1} response ของ {0} จะหายระหว่างทาง")
	case f.Err != kerr.None:
		return say("The broker refuses the {1} request of {0} with {2}.",
			"broker ปฏิเสธ {1} request ของ {0} ด้วย {2}")
	}
	return say("The {1} response to {0} will take {3}.", "{1} response ของ {0} จะช้าไป {3}")
}

func (r *Reporter) disconnected(d event.Disconnected) *Item {
	switch d.Why {
	case event.RequestTimeout:
		return r.tell("timeout",
			"{0} has had no answer from {3} within request.timeout.ms, and hangs up.",
			"{0} รอคำตอบจาก {3} จนครบ request.timeout.ms จึงปิด connection", d.Broker)
	case event.Reset:
		return r.tell("disconnect", "{0} loses its connection to {3}.", "connection จาก {0} ไป {3} ขาด",
			d.Broker)
	}
	return r.tell("disconnect", "{0} cannot connect to {3}.", "{0} เชื่อมต่อ {3} ไม่ได้", d.Broker)
}

// produce tells of a request or a response that has a followed record.
func (r *Reporter) produce(m event.Message, body event.Produce) {
	var records []*model.Record
	code, isRetry := kerr.None, true
	r.actor, r.partitions = m.From, nil
	for _, part := range body.Batches {
		if b := r.model.Batch(part.ID); b.Attempts <= maxAttempts && r.followedOf(b.Records) != nil {
			records, r.partitions = append(records, b.Records...), append(r.partitions, b.Partition)
			code, isRetry = cmp.Or(code, part.Err), isRetry && b.Attempts > 1
		}
	}
	if records == nil {
		return
	}
	tell := func(en, th string) *Item {
		return r.tellOf(records, "produce", en, th, m.To.Name, fault.CodeName(code))
	}
	switch isRequest := m.Request == 0; {
	case isRequest && m.Fate != event.Delivered:
		tell("The request with {2} never reaches {3}.", "request ที่มี {2} ไปไม่ถึง {3}")
	case isRequest && isRetry:
		tell("{3} receives the retry of {2} from {0}.", "{3} ได้รับ {2} ที่ {0} ส่งซ้ำมา").Minor = true
	case isRequest:
		tell("{3} receives {2} from {0}.", "{3} ได้รับ {2} จาก {0}").Minor = true
	case m.Fate != event.Delivered:
		tell("The answer of {0} about {2} never reaches {3}.", "คำตอบของ {0} เรื่อง {2} ไปไม่ถึง {3}").
			Minor = m.Fate == event.Unreachable // the producer has hung up
	case code != kerr.None:
		it := tell("{0} answers {3} with {4}.", "{0} ตอบ {3} ว่า {4}")
		it.Minor, it.Error = true, fault.CodeName(code)
	default:
		tell("{0} acknowledges {2} to {3}.", "{0} ส่ง ack ของ {2} ให้ {3}").Minor = true
	}
}
