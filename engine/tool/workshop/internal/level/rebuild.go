package level

import "kaenlog/engine/tool/workshop/internal/world"

var rebuild = &Level{
	Name:  "rebuild",
	Title: message{"Remember after a restart", "restart แล้วต้องยังจำได้"},
	Task: message{
		"This broker recognises retries, but now it can also crash or lose power. " +
			"Each producer numbers its records from 0, and a batch's sequence is the number of its " +
			"first record. Producers send in rounds, each with all the batches that have no ack yet.",
		"broker ตัวนี้แยก batch ที่ส่งซ้ำได้แล้ว แต่คราวนี้อาจเจอ crash หรือไฟดับได้\nproducer แต่ละตัวนับ record " +
			"ของตัวเองจาก 0 และ sequence ของ batch คือเลขของ record แรกใน batch นั้น\nproducer ส่งเป็นรอบ " +
			"แต่ละรอบจะส่งทุก batch ที่ยังไม่ได้ ack",
	},
	Goal: message{
		"Ack every batch with its offset in the log. " +
			"Store each batch once, in its producer's order, through any restart.",
		"ตอบ ack ทุก batch ด้วย offset ที่ตรงกับใน log โดยเก็บ batch ละครั้งเดียว และเรียงตามลำดับของ producer " +
			"แต่ละตัว แม้จะมีการ restart",
	},
	Start: `offsets = {}
expected = {}
while True:
    batch = network.receive()
    key = (batch.producer, batch.sequence)
    if key not in offsets:
        if batch.sequence != expected.get(batch.producer, 0):
            network.refuse(batch)
            continue
        offsets[key] = log.append(batch)
        log.sync()
        expected[batch.producer] = batch.sequence + batch.count
    network.ack(batch, offsets[key])
`,
	Lesson: message{
		"Each stored batch names its producer and sequence, so the broker can rebuild its producer " +
			"state from the log. After a crash, what it reads may be only in the page cache, and needs " +
			"a sync before an ack.",
		"ทุก batch ใน log บอก producer และ sequence ของตัวเอง ดังนั้น broker จึงสร้าง producer state " +
			"กลับมาจาก log ได้ แต่หลัง crash สิ่งที่อ่านได้อาจยังอยู่แค่ใน page cache จึงต้อง sync ก่อนตอบ ack",
	},
	AtWork: message{
		"Kafka saves snapshots of the producer state, and reads only the log after the latest one. " +
			"It remembers five batches for each producer, and by default acks without an fsync.",
		"Kafka เก็บ snapshot ของ producer state ไว้ แล้วอ่านเฉพาะ log ส่วนที่อยู่หลัง snapshot ล่าสุด โดยจำ " +
			"producer ละห้า batch และตามค่าเริ่มต้นจะตอบ ack โดยไม่ fsync",
	},
	EngineFile: "engine/producer/table.go",
	Setup: world.Setup{
		Uses:   []string{"network", "log"},
		Faults: []world.FaultKind{world.Crash, world.PowerCut, world.LostRequest, world.LostAck},
		Data:   world.Data{Batches: taskBatches},
	},
	MaxFaults: 2,
	otherData: world.Data{Batches: otherBatches},
	check:     (*checker).checkIdempotence,
}
