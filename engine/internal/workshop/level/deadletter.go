package level

import "kaenlog/engine/internal/workshop/world"

var deadLetter = &Level{
	Name:  "dead-letter",
	Title: message{"Set the bad order aside", "แยก order ที่ทำไม่ได้ออกไป"},
	Task: message{
		"Four orders are waiting in a topic, and order 12 cannot be cooked. " +
			"Such orders belong in a dead-letter topic, where somebody will look at them later.",
		"มีสี่ order รออยู่ใน topic แต่ครัวทำ order 12 ไม่ได้ order แบบนี้ต้องแยกไปไว้ใน " +
			"dead-letter topic ให้คนมาดูทีหลัง",
	},
	Goal: message{
		`Send order 12, and no other, to the topic "orders-dlt". Cook the others.`,
		`ส่งเฉพาะ order 12 เข้า topic "orders-dlt" และทำ order ที่เหลือให้ครบ`,
	},
	Proviso: repeatsNothing,
	Start: `while True:
    for record in consumer.poll():
        if not kitchen.cook(record.order):
            if not producer.send("orders-dlt", record.order):
                continue  # no commit, so it will come again
        consumer.commit(record.offset + 1)
`,
	Lesson: message{
		"Leaving out a commit does not bring a record back: the position has moved on, and a later " +
			"commit covers it. With a dead-letter topic, commit past a record only once its send is acked.",
		"การไม่ commit ไม่ได้ทำให้ record กลับมา เพราะ position เลื่อนไปแล้ว และ commit ครั้งหลังจะครอบคลุม " +
			"record นั้นด้วย เมื่อใช้ dead-letter topic ต้องรอให้การส่งได้ ack ก่อน จึงจะ commit ผ่านไปได้",
	},
	AtWork: message{
		"A real outage can outlast any number of retries. " +
			"Wait between them, and keep polling with the partition paused, or the consumer loses its " +
			"place in the group.",
		"ระบบจริงอาจล่มนานกว่าจำนวน retry ที่ตั้งไว้เสมอ ควรเว้นช่วงระหว่าง retry และ pause partition แล้ว poll " +
			"ต่อไป ไม่อย่างนั้น consumer จะหลุดจาก group",
	},
	Setup: world.Setup{
		Uses:       []string{"consumer", "kitchen", "producer"},
		Faults:     []world.FaultKind{world.Crash, world.Timeout, world.Outage},
		Orders:     world.AllOrders,
		Uncookable: world.Order12,
	},
	MaxFaults: 2,
	check:     checkDeadLetter,
}

func checkDeadLetter(c *checker) {
	c.checkCooked(world.Order17, world.Order14, world.Order21)
	setAside := c.Kafka.Topic("orders-dlt").Sent
	if count(setAside, world.Order12) == 0 {
		c.reportMissing(world.Order12, c.Say(`Order 12 is neither cooked nor in "orders-dlt".`,
			`ครัวไม่ได้ทำ order 12 และ order นี้ก็ไม่อยู่ใน "orders-dlt"`))
	}
	for _, o := range setAside {
		if o != world.Order12 {
			headline := c.Say(`Order {0} is in "orders-dlt", although it can be cooked.`,
				`order {0} ไปอยู่ใน "orders-dlt" ทั้งที่ครัวทำได้`, o.ID)
			c.report(Unmet, headline, "", o)
		}
	}
	c.checkSentOnce()
	c.checkLastCommit()
}
