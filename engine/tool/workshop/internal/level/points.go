package level

import (
	"slices"
	"strconv"

	"go.starlark.net/starlark"

	"kaenlog/engine/tool/workshop/internal/world"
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
		"An offset commit is no lock: a copy that has lost its partition can still write to the " +
			"database. In PostgreSQL or MySQL, two copies can both pass the check, so give the id a " +
			"unique key, and insert it first. In PostgreSQL a duplicate key aborts the transaction: use " +
			"ON CONFLICT DO NOTHING, and add the points only if a row went in.",
		"การ commit offset ไม่ใช่ lock โปรแกรมที่เสีย partition ไปแล้วยังเขียนฐานข้อมูลได้ " +
			"ใน PostgreSQL หรือ MySQL โปรแกรมสองตัวอาจตรวจผ่านพร้อมกัน " +
			"จึงควรตั้ง id เป็น unique key และ insert ก่อนทำอย่างอื่น " +
			"ใน PostgreSQL ถ้า key ซ้ำ transaction จะ abort ทั้งก้อน ให้ใช้ ON CONFLICT DO NOTHING " +
			"แล้วบวกแต้มเฉพาะเมื่อ insert ได้จริง",
	},
	Setup: world.Setup{
		Uses:   []string{"consumer", "db"},
		Faults: []world.FaultKind{world.Crash, world.Freeze},
		Data:   world.Data{Orders: taskOrdersWithRepeat},
	},
	MaxFaults:      2,
	otherData:      world.Data{Orders: otherOrdersWithRepeats},
	ShowsCustomers: true,
	check:          checkPoints,
}

func checkPoints(c *checker) {
	distinct, _ := splitRepeats(c.orders)
	var customers []string
	ordersOf := map[string][]world.Order{}
	for _, o := range distinct {
		if ordersOf[o.Customer] == nil {
			customers = append(customers, o.Customer)
		}
		ordersOf[o.Customer] = append(ordersOf[o.Customer], o)
	}
	for _, customer := range customers {
		c.checkTotal(ordersOf[customer])
	}
	c.checkCommits()
}

// checkTotal takes all the orders of one customer.
func (c *checker) checkTotal(orders []world.Order) {
	customer := orders[0].Customer
	want := 0
	for _, o := range orders {
		want += o.Price
	}
	stored, isFound, _ := c.DB.Saved("points").Get(starlark.String(customer)) // any string is a key
	subjects := []any{customer}
	if !isFound {
		stored = starlark.MakeInt(0)
		subjects = append(subjects, world.MissingRow{Table: "points", Key: strconv.Quote(customer)})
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
		c.reportUndone(headline, subjects...)
	default:
		c.report(Damage, headline, "", subjects...)
	}
}
