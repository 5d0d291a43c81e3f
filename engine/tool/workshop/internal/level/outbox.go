package level

import (
	"slices"
	"strconv"

	"go.starlark.net/starlark"

	"kaenlog/engine/tool/workshop/internal/world"
)

var outbox = &Level{
	Name:  "outbox",
	Title: message{"Save it and publish it", "บันทึกและส่งให้ครบทั้งคู่"},
	Task: message{
		"Three orders reach your shop. Save each in the table \"orders\", under the key order.id. " +
			"Send it to the topic \"orders\", and confirm it to the customer.",
		"มีสาม order เข้ามาที่ร้าน ให้บันทึกลงตาราง \"orders\" โดยใช้ order.id เป็น key ส่งเข้า topic \"orders\" " +
			"และยืนยันกับลูกค้า",
	},
	Goal: message{
		"The table and the topic must end with the same orders, including every confirmed one. " +
			"Apart from repeats, both must list them in the same sequence.",
		"สุดท้ายตารางกับ topic ต้องมี order ชุดเดียวกัน และเรียงเหมือนกันเมื่อไม่นับตัวที่ซ้ำ ส่วน order " +
			"ที่ยืนยันแล้วต้องอยู่ทั้งสองแห่ง",
	},
	Proviso: message{
		"For each fault, one order may go unconfirmed, and one may be sent twice.",
		"ต่อ fault หนึ่งครั้ง ยอมให้ขาดการยืนยันได้หนึ่ง order และซ้ำใน topic ได้หนึ่งครั้ง",
	},
	Start: `while True:
    order = shop.receive()
    if order:
        db.put("orders", order.id, order)
        while not producer.send("orders", order):
            pass
        shop.confirm(order)
`,
	Lesson: message{
		"A write to both a database and Kafka is a dual write, and a crash can come between the two. " +
			"So let the database remember what is still to be sent, and forget that only after the ack. " +
			"This is called a transactional outbox.",
		"การเขียนทั้งฐานข้อมูลและ Kafka เรียกว่า dual write ซึ่ง crash แทรกกลางได้เสมอ " +
			"จึงต้องให้ฐานข้อมูลจำว่าอะไรยังไม่ได้ส่ง และลบรายการออกเมื่อได้ ack แล้วเท่านั้น วิธีนี้เรียกว่า transactional outbox",
	},
	AtWork: message{
		"The relay that sends is usually a process of its own. One that sends only when the shop is " +
			"idle passes here, but a busy shop is never idle. To keep the sequence, you need ORDER BY, " +
			"a record key and a single relay. Delete each sent row, and do not just remember the last " +
			"id: with two writers, a lower id can commit later. An order can still be sent twice, so " +
			"its consumers must be idempotent.",
		"ปกติตัวส่งจะแยกเป็นอีก process ถ้าส่งเฉพาะตอนที่ร้านว่างก็ผ่านด่านนี้ได้ แต่ร้านที่งานเยอะไม่เคยว่าง " +
			"ถ้าจะรักษาลำดับ ต้องมี ORDER BY มี key ของ record และมีตัวส่งแค่ตัวเดียว " +
			"ให้ลบแถวที่ส่งแล้วทีละแถว อย่าจำแค่ id ล่าสุด เพราะถ้าสอง process เขียนพร้อมกัน " +
			"id ที่ต่ำกว่าอาจ commit ทีหลัง ถึงอย่างนั้น order ก็ยังซ้ำได้ consumer ปลายทางจึงต้อง idempotent",
	},
	Setup: world.Setup{
		Uses:   []string{"shop", "db", "producer"},
		Faults: []world.FaultKind{world.Crash, world.Timeout, world.Outage},
		Data:   world.Data{Orders: taskOrders[:3]},
	},
	MaxFaults: 2,
	otherData: world.Data{Orders: otherOrders},
	check:     checkOutbox,
}

func checkOutbox(c *checker) {
	saved, ok := c.savedOrders()
	if !ok {
		return
	}
	sent, repeats := splitRepeats(c.Kafka.Topic(world.OrdersTopic).Sent)
	for _, o := range c.orders {
		c.checkInBoth(o, slices.Contains(saved, o), slices.Contains(sent, o))
	}
	if !slices.Equal(saved, sent) {
		c.report(Unmet,
			c.Say("The orders reach the topic in the wrong order.", "order เข้า topic ผิดลำดับ"),
			c.Describe("The table has {0}. The topic has {1}.", "ในตารางคือ {0} แต่ใน topic คือ {1}",
				saved, sent),
			firstOutOfPlace(saved, sent))
	}
	if confirmed := len(c.Shop.Confirmed); confirmed+len(c.Faults) < len(c.orders) {
		c.report(Unmet,
			c.Say("The shop confirms {0} of {1} orders.", "ร้านยืนยันไป {0} จาก {1} order",
				confirmed, len(c.orders)),
			c.Say("This level allows one missing confirmation for each fault.",
				"ด่านนี้ยอมให้ขาดการยืนยันได้หนึ่ง order ต่อหนึ่ง fault"),
			c.unconfirmed()...)
	}
	c.checkSentOnce()
	if c.exceedsRepeats(repeats) {
		c.report(Strict,
			c.Describe("The topic gets {0:repeat}: {1}.", "topic ได้ order ซ้ำ {0} ครั้ง คือ {1}",
				len(repeats), repeats),
			c.Say("This level allows one repeat for each fault.",
				"ด่านนี้ยอมให้ซ้ำได้หนึ่งครั้งต่อหนึ่ง fault"),
			subjectsOf(repeats)...)
	}
}

func (c *checker) unconfirmed() (missing []any) {
	for _, o := range c.orders {
		if !slices.Contains(c.Shop.Confirmed, o) {
			missing = append(missing, world.Missing{Order: o, Place: world.Confirmed})
		}
	}
	return missing
}

// firstOutOfPlace returns the first order that has another place in a second list, or nil.
func firstOutOfPlace(orders, others []world.Order) any {
	for i, o := range orders {
		if slices.Index(others, o) != i {
			return o
		}
	}
	return nil
}

// savedOrders returns the orders in the table, or reports a row that is no order.
func (c *checker) savedOrders() (saved world.List[world.Order], ok bool) {
	for key, value := range c.DB.Saved("orders").Entries() {
		id, err := starlark.AsInt32(key)
		i := slices.IndexFunc(c.orders, func(o world.Order) bool { return o.ID == id })
		if err != nil || i < 0 {
			c.report(Unmet,
				c.Describe(`The table "orders" has the key {0}.`, `ตาราง "orders" มี key {0}`, key),
				c.Say("Each of its keys must be an order.id, as a number. Use another table for anything else.",
					"ทุก key ในตารางนี้ต้องเป็น order.id แบบตัวเลข ข้อมูลอื่นให้เก็บในตารางอื่น"),
				world.RowKey(key.String()))
			return nil, false
		}
		if value == starlark.None {
			c.report(Unmet,
				c.Say(`The table "orders" has None under the key {0}.`,
					`ตาราง "orders" เก็บ None ไว้ที่ key {0}`, id),
				c.Say("db.get cannot tell that from a missing row. Save the order there.",
					"db.get แยกค่านี้กับแถวที่ไม่มีอยู่ไม่ออก ให้บันทึกตัว order ลงไป"), c.orders[i])
			return nil, false
		}
		saved = append(saved, c.orders[i])
	}
	return saved, true
}

func (c *checker) checkInBoth(o world.Order, isSaved, isSent bool) {
	notSent := world.Missing{Order: o, Place: world.OrdersTopic}
	notSaved := world.MissingRow{Table: "orders", Key: strconv.Itoa(o.ID)}
	switch {
	case isSaved && !isSent: // it is not lost, because the table has it
		c.reportUndone(c.Say(`Order {0} is in the table "orders", but not in the topic "orders".`,
			`order {0} อยู่ในตาราง "orders" แต่ไม่อยู่ใน topic "orders"`, o.ID), o, notSent)
	case isSent && !isSaved:
		headline := c.Say(`Order {0} is in the topic "orders", but not in the table "orders".`,
			`order {0} อยู่ใน topic "orders" แต่ไม่อยู่ในตาราง "orders"`, o.ID)
		c.report(Damage, headline, "", o, notSaved)
	case !isSaved && slices.Contains(c.Shop.Confirmed, o):
		headline := c.Say(`Order {0} is confirmed, but is in neither the table nor the topic "orders".`,
			`order {0} ยืนยันกับลูกค้าแล้ว แต่ไม่อยู่ทั้งในตารางและใน topic "orders"`, o.ID)
		c.report(Damage, headline, "", o, notSaved, notSent)
	}
}
