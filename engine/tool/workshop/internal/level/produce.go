package level

import "kaenlog/engine/tool/workshop/internal/world"

var produce = &Level{
	Name:  "produce",
	Title: message{"Keep what you ack", "ack แล้วต้องไม่หาย"},
	Task: message{
		"You are the broker, which stores batches of records in a log. Two producers send you four " +
			"batches. Each comes again until you ack it, which says that it is safe.",
		"คุณคือ broker ซึ่งเก็บ batch ของ record ลง log มี producer สองตัวส่งมาให้รวมสี่ batch " +
			"และจะส่งซ้ำจนกว่าคุณจะตอบ ack ว่าเก็บไว้แล้ว",
	},
	Goal: message{
		"Ack every batch, and keep it in the log at the offset that your ack gave, even if the power " +
			"fails.",
		"ตอบ ack ให้ครบทุก batch และ batch ต้องอยู่ใน log ตรง offset ที่ตอบไป แม้ไฟจะดับ",
	},
	Proviso: message{"A batch may be stored twice.", "ด่านนี้เก็บ batch ซ้ำได้"},
	Start: `while True:
    batch = network.receive()
    offset = log.append(batch)
    network.ack(batch, offset)
    log.sync()
`,
	Lesson: message{
		"A producer forgets a batch once it has the ack, so the batch must be durable first. " +
			"This is the rule of every write-ahead log.",
		"พอได้ ack แล้ว producer จะทิ้ง batch นั้น เราจึงต้องเก็บให้ถาวรก่อนตอบ นี่คือกฎของ write-ahead log ทุกตัว",
	},
	AtWork: message{
		"By default, Kafka acks without an fsync. With acks=all it relies on copies on other " +
			"brokers, which are unlikely to lose power together.",
		"โดยค่าเริ่มต้น Kafka ตอบ ack โดยไม่ fsync เมื่อใช้ acks=all จะอาศัยสำเนาบน broker ตัวอื่น " +
			"ซึ่งไม่น่าจะไฟดับพร้อมกัน",
	},
	EngineFile: "engine/internal/server/broker/produce.go",
	Setup: world.Setup{
		Uses:   []string{"network", "log"},
		Faults: []world.FaultKind{world.Crash, world.PowerCut},
		Data:   world.Data{Batches: taskBatches},
	},
	MaxFaults: 2,
	otherData: world.Data{Batches: otherBatches},
	check:     (*checker).checkAcks,
}
