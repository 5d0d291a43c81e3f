package level

import "kaenlog/engine/tool/workshop/internal/world"

var commit = &Level{
	Name:  "commit",
	Title: message{"Commit only what is done", "commit เฉพาะงานที่เสร็จแล้ว"},
	Task: message{
		"Four orders are waiting in a topic, at offsets 0 to 3. Your consumer reads them, and has the " +
			"kitchen cook them. A commit saves the offset from which it reads after a restart.",
		"มีสี่ order รออยู่ใน topic ที่ offset 0 ถึง 3 โดย consumer ของคุณต้องอ่านแล้วส่งให้ครัวทำ " +
			"การ commit คือการบันทึกว่าถ้า restart จะเริ่มอ่านที่ offset ไหน",
	},
	Goal: message{
		"Cook every order. Each crash may cause at most one repeat.",
		"ทำให้ครบทุก order โดย crash หนึ่งครั้งทำให้เกิดงานซ้ำได้ไม่เกินหนึ่ง order",
	},
	Proviso: repeatsNothing,
	Start: `while True:
    for record in consumer.poll():
        kitchen.cook(record.order)
        consumer.commit()
`,
	Lesson: message{
		"A poll moves the position past all of its records, finished or not. " +
			"Do the work first, and then commit the offset after it. This is at-least-once processing.",
		"poll เลื่อน position ผ่านทุก record ที่ได้มา ไม่ว่าจะทำเสร็จหรือยัง จึงต้องทำงานก่อน แล้วค่อย commit offset " +
			"ถัดไป วิธีนี้เรียกว่า at-least-once",
	},
	AtWork: message{
		"A real stream never ends, and a commit for each record is slow. " +
			"Most consumers commit after a whole poll, and accept more repeats.",
		"stream จริงไม่มีวันจบ และการ commit ทีละ record นั้นช้า consumer ส่วนใหญ่จึง commit เมื่อทำครบทั้ง poll " +
			"และยอมให้ซ้ำมากกว่านี้",
	},
	Setup: world.Setup{
		Uses:   []string{"consumer", "kitchen"},
		Faults: []world.FaultKind{world.Crash},
		Data:   world.Data{Orders: taskOrders},
	},
	MaxFaults: 2,
	otherData: world.Data{Orders: otherOrders},
	check:     checkCommit,
}

func checkCommit(c *checker) {
	c.checkCooked(c.orders...)
	c.checkCommits()
	if _, repeats := splitRepeats(c.Kitchen.Cooked); c.exceedsRepeats(repeats) {
		c.report(Strict,
			c.Describe("The kitchen repeats {0:order}: {1}.", "ครัวทำซ้ำ {0} ครั้ง คือ {1}",
				len(repeats), repeats),
			c.Say("This level allows one repeat for each crash.",
				"ด่านนี้ยอมให้ซ้ำได้หนึ่งครั้งต่อหนึ่ง crash"),
			subjectsOf(repeats)...)
	}
}
