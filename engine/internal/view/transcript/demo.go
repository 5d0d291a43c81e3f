package transcript

import (
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/producer"
)

var (
	hasRunUntil = message{"{0} has run to the end of its section {1}", "{0} รันจนจบหัวข้อ {1} แล้ว"}
	countsFrom  = message{
		"the demo's output counts batches from 0; this table and resend count from 1",
		"output ของ demo นับ batch จาก 0 ส่วนตารางนี้และ resend นับจาก 1"}
	demoBroker = message{"has log end {0} and {1:segment}; snapshots and fencing are off",
		"มี log end {0} และ {1} segment โดยปิด snapshots และ fencing ไว้"}
	continuesPlain = message{"{0} continues without a producer id, acks={1}",
		"{0} ทำงานต่อโดยไม่มี producer id, acks={1}"}
	continuesWithID = message{"{0} continues with id {1} at seq {2}, acks={3}",
		"{0} ทำงานต่อด้วย id {1} ที่ seq {2}, acks={3}"}
)

// Demo is a demo that a scenario has taken over.
type Demo struct {
	Name, Section string
	Acks          []int16 // of each of its batches
}

// TookOver replaces the lines of a demo's requests with the state that they have led to.
func (w *Writer) TookOver(d Demo) {
	if w == nil {
		return
	}
	st, l, p := &w.step, w.target(), w.model.Producer("")
	st.text, st.explained, st.detail = st.text[:st.printed], len(st.events), nil
	w.print("demo", hasRunUntil, d.Name, d.Section)
	if len(d.Acks) > 0 {
		w.printDemoBatches(d, p)
	}
	w.print("broker", demoBroker, l.End, len(l.Segments))
	for _, id := range l.ProducerIDs {
		w.print("window", verbatim, window(l, id))
	}
	if acks := narration.Acks(p.Acks); p.Idempotent() {
		w.print("producer", continuesWithID, p.Name, p.ID, int64(p.NextSequence(l.Partition)), acks)
	} else {
		w.print("producer", continuesPlain, p.Name, acks)
	}
	w.describe("demo", func() jsonenc.Object {
		return jsonenc.Object{"name", d.Name, "section", d.Section, "batches", len(d.Acks)}
	})
	w.describeProducer(p)
}

// printDemoBatches lists the batches by the numbers that resend takes. An idempotent producer's
// differ in their sequences, and another's in their acks.
func (w *Writer) printDemoBatches(d Demo, p *model.Producer) {
	column := "acks"
	if p.Idempotent() {
		column = "seq"
	}
	table := newTable("rrrrr", "batch", "records", column, "sent", "written")
	for i, b := range w.model.Batches() {
		cell := narration.Acks(d.Acks[i])
		if p.Idempotent() {
			cell = producer.Range(b.Producer.BaseSequence, b.LastSequence())
		}
		table.Add(itoa(int64(b.Send)), itoa(int64(len(b.Records))), cell, itoa(int64(b.Attempts)),
			itoa(int64(b.Appends)))
	}
	w.printTable(table)
	if d.Name == "produce" { // only its output numbers batches
		w.print("note", countsFrom)
	}
}
