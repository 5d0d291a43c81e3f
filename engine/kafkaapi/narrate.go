package kafkaapi

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/partition"
	"kaenlog/engine/producer"
)

// narrate prints a line about a subject, in English or Thai: see narration.Language.Say.
func (b *Broker) narrate(subject, en, th string, args ...any) {
	if b.cfg.Narrate != nil {
		b.cfg.Narrate(fmt.Sprintf("%-9s %s", subject,
			narration.Language{Thai: b.cfg.Thai}.Say(en, th, args...)))
	}
}

// narrateBatch says what was sent, what the broker decided and what was dropped.
func (b *Broker) narrateBatch(c call, topic string, e request.Entry, acks int16) {
	if b.cfg.Narrate == nil {
		return
	}
	c.answer.noteNarrated()
	words, sent := narration.Language{Thai: b.cfg.Thai}, ""
	d := narration.Decision{Verdict: e.Verdict, Base: e.Base, Last: e.Last}
	if header, err := batch.ParseProduced(e.Records); err == nil {
		sent = words.Say("{0:record}, ", "{0} record, ", int(header.Count()))
		if d.Judged, d.LastSeq = header.HasProducerID(), header.LastSequence(); d.Judged {
			if header.ProducerEpoch() != 0 {
				sent += fmt.Sprintf("epoch %d, ", header.ProducerEpoch())
			}
			sent += "seq " + producer.Range(header.BaseSequence(), d.LastSeq) + ", "
		}
		if header.IsTransactional() {
			sent += words.Say("in a transaction, ", "ใน transaction, ")
		}
		if header.Codec() != batch.CodecNone {
			sent += header.Codec().String() + ", "
		}
	}
	var outcome string
	switch {
	case c.faults.Has(fault.DropRequest):
		outcome = "network " + words.RequestDropped()
	case e.Err == nil || d.Kind == producer.OutOfOrder || d.Kind == producer.Fenced:
		outcome = words.Decision(d)
		if d.Kind == producer.Duplicate && b.core.DiffersFromOriginal(e) {
			outcome += words.Say(" · not a retry: these records differ, and are acknowledged but lost",
				" · ไม่ใช่ retry: record ชุดนี้ไม่ตรงกับของเดิม จึงได้ ack แต่ข้อมูลหาย")
		}
	default:
		outcome = fault.CodeName(wireCode(e.Err)) + ": " + e.Err.Error()
	}
	if dropAck := c.faults.Has(fault.DropResponse); dropAck && acks == partition.AcksNone {
		outcome += words.Say(" · no ack to drop, but the connection is closed",
			" · ไม่มี ack ให้ทิ้ง แต่ปิด connection")
	} else if dropAck {
		outcome += " · ack " + words.AckDropped()
	}
	b.narrate(meta.PartitionName(printable(topic), e.Index), "{0} sends {1}{2:byte}, acks={3} → {4}",
		"{0} ส่ง {1}{2} byte, acks={3} → {4}",
		c.client(), sent, len(e.Records), narration.Acks(acks), outcome)
}

// narrateFaults prints a line for each rule that hits a request. A drop of a Produce request or of
// its response is part of each batch's line instead.
func (b *Broker) narrateFaults(c call) {
	words := narration.Language{Thai: b.cfg.Thai}
	for _, r := range c.faults {
		var outcome string
		switch {
		case r.Action == fault.Delay:
			outcome = words.Say("the response is delayed by {0} ms", "หน่วง response ไว้ {0} ms", r.DelayMs)
		case r.Action == fault.Error:
			outcome = words.Say("fails with {0}", "ตอบ error {0}", fault.CodeName(r.Code))
		case c.APIKey == kmsg.Produce.Int16():
			continue
		case r.Action == fault.DropRequest:
			outcome = words.Say("the request is dropped", "ทิ้ง request")
		default:
			outcome = words.Say("the response is dropped", "ทิ้ง response")
		}
		var topic string
		if r.Topic != "" {
			topic = words.Say(" for {0}", " ของ topic {0}", r.Topic)
		}
		if r.Group != "" {
			topic += words.Say(" in group {0}", " ใน group {0}", printable(r.Group))
		}
		b.narrate("fault", "{0} sends {1}{2} → {3}", "{0} ส่ง {1}{2} → {3}",
			c.client(), r.API, topic, outcome)
	}
}

// client returns the client id for a line of narration.
func (c call) client() string {
	if c.ClientID == nil || *c.ClientID == "" {
		return "client"
	}
	return printable(*c.ClientID)
}

// printable quotes and shortens a name that a client chose, unless it is plain.
func printable(name string) string {
	if kafkafmt.IsTopicName(name) {
		return name
	}
	return fmt.Sprintf("%.60q", name)
}
