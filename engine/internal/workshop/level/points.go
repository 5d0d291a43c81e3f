package level

import (
	"slices"

	"go.starlark.net/starlark"

	"kaenlog/engine/internal/workshop/world"
)

var points = &Level{
	Name:  "points",
	Title: message{"Award the points once", "ให้แต้มครั้งเดียว"},
	Task: message{
		`Two customers, "gold" and "blue", earn order.price points for each order. ` +
			"Order 17 is in the topic twice.",
		`มีลูกค้าสองคนคือ "gold" กับ "blue" แต่ละ order ได้แต้มเท่ากับ order.price ตอนนี้ order 17 อยู่ใน topic สองครั้ง`,
	},
	Goal: message{
		`Keep each customer's total in the table "points", under the key order.customer. ` +
			"Count each order once, even if the program crashes or freezes.",
		`เก็บแต้มรวมของลูกค้าแต่ละคนในตาราง "points" โดยใช้ order.customer เป็น key ` +
			"และนับ order ละครั้งเดียว แม้โปรแกรมจะ crash หรือค้าง",
	},
	Proviso: commitsAtTheEnd,
	Start: `while True:
    for record in consumer.poll():
        order = record.order
        if not db.get("seen", order.id):
            db.put("seen", order.id, True)
            db.add("points", order.customer, order.price)
        consumer.commit(record.offset + 1)
`,
	Lesson: message{
		"Check the order's id, save it and add the points in one transaction. " +
			"Then a crash keeps all of that or nothing, and a repeated order does no harm. " +
			"This is called an idempotent consumer.",
		"ตรวจ id ของ order บันทึก id และบวกแต้มใน transaction เดียวกัน ถ้า crash ก็จะได้ครบหรือไม่ได้เลย และ " +
			"order ที่มาซ้ำก็ไม่มีผล วิธีนี้เรียกว่า idempotent consumer",
	},
	AtWork: message{
		"This database runs one transaction at a time. " +
			"With PostgreSQL's or MySQL's default isolation, two copies can both pass the check and " +
			"count twice. There, give the id a unique key and insert it first.",
		"ฐานข้อมูลนี้รันทีละ transaction แต่ด้วย isolation เริ่มต้นของ PostgreSQL หรือ MySQL " +
			"โปรแกรมสองตัวอาจตรวจผ่านพร้อมกันแล้วนับซ้ำ จึงควรตั้ง id เป็น unique key และ insert ก่อนทำอย่างอื่น",
	},
	Setup: world.Setup{
		Uses:   []string{"consumer", "db"},
		Faults: []world.FaultKind{world.Crash, world.Freeze},
		Orders: ordersWithRepeat,
	},
	MaxFaults:      2,
	ShowsCustomers: true,
	check:          checkPoints,
}

func checkPoints(c *checker) {
	c.checkTotal(world.Order17, world.Order14)
	c.checkTotal(world.Order12)
	c.checkLastCommit()
}

// checkTotal takes all the orders of one customer.
func (c *checker) checkTotal(orders ...world.Order) {
	customer := orders[0].Customer
	want := 0
	for _, o := range orders {
		want += o.Price
	}
	stored, isFound, _ := c.DB.Table("points").Get(starlark.String(customer)) // any string is a key
	if !isFound {
		stored = starlark.MakeInt(0)
	}
	total, isNumber := starlark.AsFloat(stored)
	if total == float64(want) {
		return
	}
	headline := c.Describe(`Customer "{0}" ends with {1:point} instead of {2}.`,
		`สุดท้ายลูกค้า "{0}" มี {1} แต้ม แทนที่จะเป็น {2}`, customer, stored, want)
	switch {
	case !isNumber:
		c.report(Unmet, headline, c.Say("A total must be a number.", "แต้มรวมต้องเป็นตัวเลข"), customer)
	case total < float64(want) && slices.ContainsFunc(orders, c.canComeAgain):
		c.reportUndone(headline, customer)
	default:
		c.report(Damage, headline, "", customer)
	}
}
