package level

import (
	"slices"

	"kaenlog/engine/tool/workshop/internal/world"
)

var deadLetter = &Level{
	Name:  "dead-letter",
	Title: message{"Set the bad order aside", "แยก order ที่ทำไม่ได้ออกไป"},
	Task: message{
		"Four orders are waiting in a topic, and order 12 cannot be cooked. " +
			"Such orders belong in a dead-letter topic, where somebody will look at them later.",
		"มีสี่ order รออยู่ใน topic แต่ครัวทำ order 12 ไม่ได้ ซึ่ง order แบบนี้ต้องแยกไปไว้ใน " +
			"dead-letter topic ให้คนมาดูทีหลัง",
	},
	Goal: message{
		`Send each order that cannot be cooked, and no other, to the topic "orders-dlt". Cook the rest.`,
		`ส่งเฉพาะ order ที่ครัวทำไม่ได้เข้า topic "orders-dlt" และทำ order ที่เหลือให้ครบ`,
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
		"Set aside only a permanent failure, such as a record that cannot be parsed, and retry a " +
			"temporary one. A real outage can outlast any number of retries. " +
			"Wait between them, and keep polling with the partition paused, or the consumer loses its " +
			"place in the group.",
		"ให้แยกออกไปเฉพาะ error ถาวร เช่น record ที่ parse ไม่ได้ ส่วน error ชั่วคราวให้ retry " +
			"ระบบจริงอาจล่มนานกว่าจำนวน retry ที่ตั้งไว้เสมอ ควรเว้นช่วงระหว่าง retry และ pause partition แล้ว poll " +
			"ต่อไป ไม่อย่างนั้น consumer จะหลุดจาก group",
	},
	Setup: world.Setup{
		Uses:   []string{"consumer", "kitchen", "producer"},
		Faults: []world.FaultKind{world.Crash, world.Timeout, world.Outage},
		Data:   world.Data{Orders: taskOrders, Uncookable: []world.Order{order12}},
	},
	MaxFaults: 2,
	otherData: world.Data{Orders: otherOrders, Uncookable: []world.Order{order3, order19, order50}},
	check:     checkDeadLetter,
}

func checkDeadLetter(c *checker) {
	c.checkCooked(slices.DeleteFunc(slices.Clone(c.orders), func(o world.Order) bool {
		return slices.Contains(c.Setup.Uncookable, o)
	})...)
	setAside := c.Kafka.Topic("orders-dlt").Sent
	for _, o := range c.Setup.Uncookable {
		if !slices.Contains(setAside, o) {
			missing := world.Missing{Order: o, Place: "orders-dlt"}
			c.reportMissing(missing, c.Say(`Order {0} is neither cooked nor in "orders-dlt".`,
				`ครัวไม่ได้ทำ order {0} และ order นี้ก็ไม่อยู่ใน "orders-dlt"`, o.ID))
		}
	}
	for _, o := range setAside {
		if !slices.Contains(c.Setup.Uncookable, o) {
			headline := c.Say(`Order {0} is in "orders-dlt", although it can be cooked.`,
				`order {0} ไปอยู่ใน "orders-dlt" ทั้งที่ครัวทำได้`, o.ID)
			c.report(Unmet, headline, "", o)
		}
	}
	c.checkSentOnce()
	c.checkCommits()
}
