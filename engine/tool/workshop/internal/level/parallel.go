package level

import "kaenlog/engine/tool/workshop/internal/world"

var parallel = &Level{
	Name:  "parallel",
	Title: message{"Cook several orders at once", "ทำหลาย order พร้อมกัน"},
	Task: message{
		"Several cooks work in the background, and a later order may finish first. " +
			"The four orders are at offsets 0, 1, 3 and 4. " +
			"Offset 2 is a marker for Kafka's own use, which no poll returns.",
		"พ่อครัวหลายคนทำงานอยู่เบื้องหลัง และอาจเสร็จไม่ตามลำดับ ทั้งสี่ order อยู่ที่ offset 0, 1, 3 และ 4 ส่วน offset " +
			"2 เป็น marker ที่ Kafka ใช้เอง ซึ่ง poll จะไม่คืนมาให้",
	},
	Goal: message{
		"Cook every order, with at least two cooking at once at some point.",
		"ทำให้ครบทุก order และต้องมีช่วงที่ทำพร้อมกันอย่างน้อยสอง order",
	},
	Proviso: repeatsNothing,
	Start: `while True:
    for record in consumer.poll():
        cooks.start(record)
    done = cooks.wait()
    if done:
        consumer.commit(done.offset + 1)
`,
	Lesson: message{
		"A commit covers every offset before it. So a parallel consumer never commits past its " +
			"lowest unfinished record, and does not assume that offsets have no gaps.",
		"commit หนึ่งครั้งครอบคลุมทุก offset ก่อนหน้า ดังนั้น parallel consumer จึงห้าม commit เลย record " +
			"แรกที่ยังไม่เสร็จ และห้ามถือว่า offset เรียงติดกันเสมอ",
	},
	AtWork: message{
		"A real stream never ends, so limit the unfinished work, and track it for each partition. " +
			"A record is unfinished from its poll on, even while it waits for a cook. " +
			"A commit only when idle passes here, but a busy service is never idle. " +
			"Records with the same key stay in order only if you run them one at a time.",
		"stream จริงไม่มีวันจบ จึงต้องจำกัดจำนวนงานค้าง และติดตามแยกตาม partition " +
			"โดยนับเป็นงานค้างตั้งแต่ poll มา แม้จะยังรอคิวพ่อครัวอยู่ " +
			"การ commit เฉพาะตอนว่างผ่านด่านนี้ได้ แต่ service ที่งานเยอะไม่เคยว่าง " +
			"ส่วน record ที่มี key เดียวกันจะคงลำดับได้ก็ต่อเมื่อทำทีละตัว",
	},
	Setup: world.Setup{
		Uses:   []string{"consumer.poll", "consumer.commit", "cooks"},
		Faults: []world.FaultKind{world.Crash, world.Overtake},
		Data:   world.Data{Orders: taskOrders, GapAfter: 2},
	},
	MaxFaults: 2,
	otherData: world.Data{Orders: otherOrders, GapAfter: 3},
	check:     checkParallel,
}

func checkParallel(c *checker) {
	c.checkCooked(c.orders...)
	if len(c.Faults) == 0 && !c.Kitchen.HasOverlapped {
		c.report(Unmet,
			c.Say("The cooks never work on two orders at once.", "พ่อครัวไม่เคยทำสอง order พร้อมกันเลย"),
			c.Say("Start a second order before you wait for the first.",
				"ให้เริ่ม order ที่สองก่อนจะรอ order แรก"))
	}
	c.checkCommits()
}
