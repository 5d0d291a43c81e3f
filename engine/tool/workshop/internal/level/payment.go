package level

import "kaenlog/engine/tool/workshop/internal/world"

var payment = &Level{
	Name:  "payment",
	Title: message{"Charge each order once", "ตัดเงิน order ละครั้งเดียว"},
	Task: message{
		"Your consumer asks the bank to charge for each order. " +
			"The topic has orders 17, 12, 17 and 14, because the shop sent one twice.",
		"consumer ของคุณต้องให้ธนาคารตัดเงินค่า order ตอนนี้ใน topic มี order 17, 12, 17 และ 14 " +
			"เพราะร้านส่งซ้ำไปหนึ่งครั้ง",
	},
	Goal: message{
		"Charge each order exactly once, even if the program crashes or the bank times out.",
		"ตัดเงินให้ครบ order ละครั้งเดียว แม้โปรแกรมจะ crash หรือธนาคารจะ timeout",
	},
	Proviso: commitsAtTheEnd,
	Start: `while True:
    for record in consumer.poll():
        order = record.order
        db.begin()
        if not db.get("paid", order.id):
            while not bank.charge(order):
                pass
            db.put("paid", order.id, True)
        db.commit()
        consumer.commit(record.offset + 1)
`,
	Lesson: message{
		"Your database cannot roll back a charge, and a timeout does not say whether one was made. " +
			"Only the bank can remove repeats, so give it the same key for every attempt at one order. " +
			"This is called an idempotency key.",
		"ฐานข้อมูลของคุณ rollback การตัดเงินไม่ได้ และ timeout ก็ไม่ได้บอกว่าตัดไปแล้วหรือยัง " +
			"มีแต่ธนาคารที่กันรายการซ้ำได้ จึงต้องส่ง key เดิมทุกครั้งสำหรับ order เดียวกัน key นี้เรียกว่า idempotency key",
	},
	AtWork: message{
		"Retry only a temporary failure, such as a timeout. A permanent one, such as a declined card, " +
			"would block the partition for ever, so record it and go on. " +
			"A real bank keeps a key only for a while, and an outage can last longer. " +
			"So also compare your orders with its statement.",
		"ให้ retry เฉพาะ error ชั่วคราวอย่าง timeout ส่วน error ถาวร เช่น บัตรโดนปฏิเสธ ให้บันทึกไว้แล้วไปต่อ " +
			"ไม่อย่างนั้น partition จะติดอยู่ตรงนั้นตลอดไป ธนาคารจริงจำ key ไว้แค่ช่วงหนึ่ง " +
			"และระบบอาจล่มนานกว่านั้น จึงควรกระทบยอด order กับรายการของธนาคารด้วย",
	},
	Setup: world.Setup{
		Uses:   []string{"consumer", "db", "bank"},
		Faults: []world.FaultKind{world.Crash, world.Timeout, world.Outage},
		Data:   world.Data{Orders: taskOrdersWithRepeat},
	},
	MaxFaults: 2,
	otherData: world.Data{Orders: otherOrdersWithRepeats},
	check:     checkPayment,
}

func checkPayment(c *checker) {
	for _, o := range c.orders {
		n := count(c.Bank.Charged, o)
		notCharged := c.Say("Order {0} is not charged.", "ไม่ได้ตัดเงินค่า order {0}", o.ID)
		missing := world.Missing{Order: o, Place: world.Charged}
		switch {
		case n == 0 && count(c.Bank.Ignored, o) > 0:
			c.report(Damage, notCharged,
				c.Say("The bank took it for a repeat, because another order had the same key.",
					"ธนาคารเข้าใจว่าเป็นรายการซ้ำ เพราะ key ตรงกับของ order อื่น"), o, missing)
		case n == 0:
			c.reportMissing(missing, notCharged)
		case n > 1:
			c.report(Damage,
				c.Say("Order {0} is charged {1}.", "order {0} โดนตัดเงิน {1}", o.ID, c.times(n)),
				c.Say("The customer pays {0} baht for it instead of {1}.",
					"ลูกค้าต้องจ่าย {0} บาท แทนที่จะเป็น {1} บาท", n*o.Price, o.Price), o)
		}
	}
	c.checkCommits()
}
