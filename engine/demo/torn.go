package demo

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
)

// TornLog gives the log of the recovery demo with its tail torn, as that demo finds it before it
// cuts it, and the batch that the demo appends then, as a producer sends it.
//
// Errors: the engine's own.
func TornLog() (log, next []byte, err error) {
	spec, _ := SpecOf("produce")
	o, err := spec.Parse(nil)
	if err != nil {
		return nil, nil, err
	}
	e := newEnv(o, noNarrator{})
	e.root = defaultDir
	if e.fs, err = vfs.NewMemory(); err != nil {
		return nil, nil, err
	}
	err = catchAbort(func() {
		node, client := e.start(produceLog)
		offsetsSection(e, client, node)
		acksSection(e, client, node)
		e.tear(node)
		b, err := node.ReadFile(node.Active().Name())
		must(err)
		log, next = b, e.next()
	})
	return log, next, err
}

// tornSection stops the broker, tears its log, starts it again and cuts the tail.
func tornSection(e *env, client *step.Producer, node *sim.Replica) *Section {
	before := fileSize(node)
	end := node.Log().LogEnd()
	part := e.tear(node)
	torn := fileSize(node)
	s := newSection("torn-tail", "ท้าย file ที่ขาด · ตัดทิ้งถึง batch ที่ครบตัวสุดท้าย")
	s.say("before", "ก่อนทำให้เสีย  {bytes} byte", before)
	s.say("torn", "ต่อท้ายครึ่ง batch  {tornBytes} byte → {bytes} byte", part, torn)

	must(node.Start())
	p, still := node.Log(), fileSize(node)
	claim(still == torn && p.LogEnd() == end && p.TornBytes() == int64(part),
		"opening finds the log end and leaves the file unchanged")
	s.say("reopened", "เปิดใหม่ · log end offset ที่อ่านได้ {logEnd}", p.LogEnd())
	s.say("still-long", "แต่ file ยังยาว {bytes} byte · O_APPEND เขียนที่ท้าย file จริง", still)
	s.say("why-cut", "ไม่ใช่ที่ท้ายส่วนที่ครบ · ถ้าไม่ตัดทิ้ง batch ถัดไปจะไปนั่งหลังขยะ")
	s.cut(e, node, client)
	return s
}

// cut truncates the tail, tells what was found, and produces one batch more.
func (s *Section) cut(e *env, node *sim.Replica, client *step.Producer) {
	p := node.Log()
	r, err := p.TruncateTail()
	must(err)
	after, end := fileSize(node), p.LogEnd()
	claim(after == r.Kept && r.Dropped > 0 && (!r.HasLast || r.LastOffset == end-1),
		"the file is truncated after its last complete batch")
	s.say("scanned", "scan ไป {batches} batch", r.Batches)
	if r.HasLast {
		s.say("last-valid", "offset ที่ครบตัวสุดท้าย Some({offset})", r.LastOffset)
	} else {
		s.say("last-valid", "offset ที่ครบตัวสุดท้าย None")
	}
	s.say("kept", "เหลือไว้ {keptBytes} byte · ตัดทิ้ง {droppedBytes} byte", r.Kept, r.Dropped)
	s.say("size-after", "ความยาว file หลังตัด {bytes}", after)

	client.NextCorrelationID = firstCorrelationID // it has a new connection
	e.story.nameBatches(asNext, 0)
	next := client.Adopt(e.next(), partition.AcksLeader)
	a := e.send(client, node, partition.AcksLeader, next, sim.Faults{})
	a.claim(a.code == kerr.None && a.base == end, "the next batch begins where the log ends")
	s.say("appendable", "เขียนต่อได้ที่ offset {offset} · ไม่มีรูโหว่คั่นกลาง", a.base)
	s.say("kafka-rule", "Kafka ใช้กฎเดียวกัน: ขนาดบวกตำแหน่งต้องไม่เกินความยาว file และ CRC ต้องตรง")
}

// next makes the batch that follows on the recovered log.
func (e *env) next() []byte { return e.batch(batch.NoProducer, 1, stateAcknowledged) }

// tear stops the broker and appends half a batch, as an interrupted write would. It returns the
// number of bytes.
func (e *env) tear(node *sim.Replica) int {
	b := e.batch(batch.NoProducer, 3, stateUnacknowledged)
	batch.Batch(b).Stamp(node.Log().LogEnd(), 0)
	part := b[:len(b)/2]
	must(node.Stop())
	must(node.Damage(node.Active().Size, part))
	return len(part)
}

// fileSize returns the size of the log's last segment, as its directory lists it.
func fileSize(node *sim.Replica) int64 {
	all, err := node.Segments()
	must(err)
	return all[len(all)-1].Size
}
