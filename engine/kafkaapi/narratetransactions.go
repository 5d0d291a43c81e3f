package kafkaapi

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// narrateTransaction prints a change in a transactional id.
func (b *Broker) narrateTransaction(e txn.Event) {
	t, subject := e.Transaction, printable(e.Transaction.ID)
	switch e.Kind {
	case txn.Initialized:
		en, th := "a producer starts with id {0}, epoch {1}", "producer เริ่มทำงานด้วย id {0} epoch {1}"
		if e.Before != txn.NoProducer {
			en, th = en+"; any earlier one is fenced", th+" ตัวก่อนหน้าเขียนไม่ได้แล้ว"
		}
		b.narrate(subject, en, th, t.Producer.ID, int(t.Producer.Epoch))
	case txn.PartitionsAdded:
		switch list := b.partitionList(byTopic(e.Added)); {
		case list == "":
			b.narrate(subject, "a transaction begins", "เริ่ม transaction")
		case e.Began:
			b.narrate(subject, "a transaction begins in {0}", "เริ่ม transaction ใน {0}", list)
		default:
			b.narrate(subject, "the transaction adds {0}", "เพิ่ม {0} เข้า transaction", list)
		}
	case txn.Prepared:
		b.narrateDecision(subject, e)
	case txn.Completed:
		if t.State == txn.CompleteCommit {
			b.narrate(subject, "the transaction is committed: read_committed consumers may read its records",
				"commit ครบแล้ว: consumer แบบ read_committed อ่าน record ของ transaction นี้ได้")
		} else {
			b.narrate(subject, "the transaction is aborted: read_committed consumers skip its records",
				"abort ครบแล้ว: consumer แบบ read_committed จะข้าม record ของ transaction นี้")
		}
		if t.Producer.ID != e.Before.ID {
			b.narrate(subject, "its epochs have run out, so it continues with producer id {0}",
				"epoch หมดแล้ว จึงเปลี่ยนไปใช้ producer id {0}", t.Producer.ID)
		}
	case txn.Expired:
		b.narrate(subject, "the transactional id is deleted: it was unused for too long",
			"ลบ transactional id เพราะไม่มีใครใช้นานเกินกำหนด")
	}
}

// narrateDecision says why a transaction ends, and where its markers go.
func (b *Broker) narrateDecision(subject string, e txn.Event) {
	t, words := e.Transaction, b.words()
	var cause string
	switch {
	case e.Cause == txn.Fenced:
		cause = words.Say("InitProducerId fences epoch {0}, and aborts its transaction",
			"มี InitProducerId ใหม่ จึง fence epoch {0} และ abort transaction ที่ค้างอยู่", int(e.Before.Epoch))
	case e.Cause == txn.TimedOut:
		cause = words.Say("the transaction has timed out after {0} ms, so the broker aborts it",
			"transaction เปิดค้างเกิน {0} ms broker จึง abort ให้", int(t.TimeoutMs))
	case t.State == txn.PrepareCommit:
		cause = words.Say("the producer commits", "producer สั่ง commit")
	default:
		cause = words.Say("the producer aborts", "producer สั่ง abort")
	}
	if len(t.Partitions) == 0 {
		b.narrate(subject, "{0}; no partition needs a marker", "{0} ไม่มี partition ที่ต้องเขียน marker",
			cause)
		return
	}
	b.narrate(subject, "{0}; the decision is stored, and a marker with epoch {1} goes to {2}",
		"{0} บันทึกผลแล้ว และเขียน marker ของ epoch {1} ลงใน {2}", cause, int(t.Producer.Epoch),
		b.partitionList(byTopic(t.Partitions)))
}

func (b *Broker) narrateTxnRefusal(c call, id string, p txn.Producer, err error) {
	c.answer.noteNarrated()
	what := apiName(kmsg.Key(c.APIKey))
	if p != txn.NoProducer {
		what += fmt.Sprint(", epoch ", p.Epoch)
	}
	b.narrate(printable(id), "{0} sends {1} → {2}: {3}", "{0} ส่ง {1} → {2}: {3}", c.client(), what,
		fault.CodeName(wireCode(err)), err.Error())
}

func (b *Broker) narratePendingOffsets(id string, commit *group.Commit) {
	if b.cfg.Narrate == nil {
		return
	}
	if list := b.offsetList(commit.Offsets, kerr.None); list != "" {
		b.narrate(printable(id), "the offsets of group {0} in {1} are pending until the transaction ends",
			"offset ของ group {0} ใน {1} ยังไม่มีผลจนกว่า transaction จะจบ", printable(commit.Group), list)
	}
}

// narrateMarker prints the outcome of a marker that a client has sent.
func (b *Broker) narrateMarker(c call, subject string, m txn.Marker, offset int64, err error) {
	c.answer.noteNarrated()
	outcome := b.words().Say("APPEND at offset {0}", "APPEND ที่ offset {0}", offset)
	if err != nil {
		outcome = fault.CodeName(wireCode(err)) + ": " + err.Error()
	}
	en, th := "{0} sends an abort marker", "{0} ส่ง abort marker"
	if m.Commit {
		en, th = "{0} sends a commit marker", "{0} ส่ง commit marker"
	}
	b.narrate(subject, en+" for producer id {1}, epoch {2} → {3}",
		th+" ของ producer id {1} epoch {2} → {3}", c.client(), m.Producer.ID, int(m.Producer.Epoch),
		outcome)
}

// narrateHeldRead says why a read_committed fetch got nothing from a partition that has records.
func (b *Broker) narrateHeldRead(c call, e *broker.FetchEntry) {
	if b.cfg.Narrate == nil || e.Err != nil || e.Offset < e.LastStable ||
		e.Offset >= e.HighWatermark || !b.held.store(e.Partition, e.LastStable) {
		return
	}
	if t := b.core.Metadata().TopicByID(e.Topic); t != nil {
		b.narrate(meta.PartitionName(t.Name, e.Index),
			"{0} gets nothing: read_committed stops at offset {1}, where a transaction is still open",
			"{0} ไม่ได้ record: read_committed หยุดที่ offset {1} เพราะตรงนั้นมี transaction ที่ยังไม่จบ",
			c.client(), e.LastStable)
	}
}

// byTopic joins the neighbours that are of one topic.
func byTopic(partitions []group.Partition) (topics []kafkafmt.TopicPartitions) {
	for _, p := range partitions {
		if len(topics) == 0 || topics[len(topics)-1].Topic != p.Topic {
			topics = append(topics, kafkafmt.TopicPartitions{Topic: p.Topic})
		}
		last := &topics[len(topics)-1]
		last.Partitions = append(last.Partitions, p.Index)
	}
	return topics
}
