package level

import "kaenlog/engine/tool/workshop/internal/world"

var dedup = &Level{
	Name:  "dedup",
	Title: message{"Store each batch once", "เก็บ batch ละครั้งเดียว"},
	Task: message{
		"You are the broker for two producers, and the network loses messages. " +
			"Each producer numbers its records from 0, and a batch's sequence is the number of its " +
			"first record. Producers send in rounds, each with all the batches that have no ack yet.",
		"คุณคือ broker ของ producer สองตัว และ network ทำข้อความหายได้\nproducer แต่ละตัวนับ record " +
			"ของตัวเองจาก 0 และ sequence ของ batch คือเลขของ record แรกใน batch นั้น\nproducer ส่งเป็นรอบ " +
			"แต่ละรอบจะส่งทุก batch ที่ยังไม่ได้ ack",
	},
	Goal: message{
		"Ack every batch with its offset in the log. Store each batch once, in its producer's order.",
		"ตอบ ack ทุก batch ด้วย offset ที่ตรงกับใน log โดยเก็บ batch ละครั้งเดียว และเรียงตามลำดับของ " +
			"producer แต่ละตัว",
	},
	Start: `last = {}
while True:
    batch = network.receive()
    sequence, offset = last.get(batch.producer, (-1, -1))
    if batch.sequence != sequence:
        offset = log.append(batch)
        log.sync()
        last[batch.producer] = (batch.sequence, offset)
    network.ack(batch, offset)
`,
	Lesson: message{
		"A retry gets its first offset again, and a batch that comes too early must wait for the one " +
			"before it. This is the broker's half of the idempotent producer.",
		"batch ที่ส่งซ้ำต้องได้ offset เดิม ส่วน batch ที่มาก่อนคิวต้องรอ batch ก่อนหน้า นี่คือหน้าที่ฝั่ง broker ของ " +
			"idempotent producer",
	},
	AtWork: message{
		"Kafka remembers only the last five batches of each producer in a partition. " +
			"That is why an idempotent producer may have at most five requests in flight. " +
			"From a producer that it does not know, Kafka accepts any first sequence, because retention " +
			"may have deleted the earlier batches. That rule would fail this level.",
		"Kafka จำแค่ห้า batch ล่าสุดของแต่ละ producer ใน partition นี่คือเหตุที่ idempotent producer มี request " +
			"ค้างได้ไม่เกินห้าตัว ถ้าเป็น producer ที่ยังไม่รู้จัก Kafka จะรับ batch แรกไม่ว่า sequence จะเป็นเท่าไร " +
			"เพราะ batch ก่อนหน้าอาจโดน retention ลบไปแล้ว แต่กฎข้อนี้ไม่ผ่านด่านนี้",
	},
	EngineFile: "engine/producer/table.go",
	Setup: world.Setup{
		Uses:   []string{"network", "log"},
		Faults: []world.FaultKind{world.LostRequest, world.LostAck},
		Data:   world.Data{Batches: taskBatches},
	},
	MaxFaults: 2,
	otherData: world.Data{Batches: otherBatches},
	check:     (*checker).checkIdempotence,
}
