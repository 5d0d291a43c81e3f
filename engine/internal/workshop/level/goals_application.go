package level

import (
	"slices"

	"kaenlog/engine/internal/workshop/world"
)

// ordersWithRepeat is a topic to which the shop has sent one order twice.
var ordersWithRepeat = []world.Order{world.Order17, world.Order12, world.Order17, world.Order14}

// The provisos of the levels that have a consumer.
var (
	commitsAtTheEnd = message{
		"Without a fault, the last consumer.commit must be the offset after the last record.",
		"ถ้าไม่มี fault consumer.commit ครั้งสุดท้ายต้องเป็น offset ถัดจาก record สุดท้าย",
	}
	repeatsNothing = message{
		"Without a fault, nothing may be done twice, and the last commit must be the offset after " +
			"the last record.",
		"ถ้าไม่มี fault ห้ามทำอะไรซ้ำ และ commit ครั้งสุดท้ายต้องเป็น offset ถัดจาก record สุดท้าย",
	}
)

func count(orders []world.Order, order world.Order) (n int) {
	for _, o := range orders {
		if o == order {
			n++
		}
	}
	return n
}

// splitRepeats separates the first copy of each order from its later ones.
func splitRepeats(orders []world.Order) (firsts, repeats world.List[world.Order]) {
	for _, o := range orders {
		if slices.Contains(firsts, o) {
			repeats = append(repeats, o)
		} else {
			firsts = append(firsts, o)
		}
	}
	return firsts, repeats
}

// canComeAgain reports whether a restarted consumer would read an order.
func (c *checker) canComeAgain(order world.Order) bool {
	restartsAt := c.Kafka.Committed
	if restartsAt > c.Kafka.LogEnd { // out of range
		restartsAt = 0
	}
	return slices.ContainsFunc(c.Kafka.Topic(world.OrdersTopic).Records, func(r world.Record) bool {
		return r.Order == order && r.Offset >= restartsAt
	})
}

// reportMissing reports that the work on an order is not done, and whether it still could be.
func (c *checker) reportMissing(order world.Order, headline string) {
	isCooking := slices.ContainsFunc(c.Kitchen.Cooking, func(r world.Record) bool {
		return r.Order == order
	})
	if isCooking || c.DB.Holds(order) || c.canComeAgain(order) {
		c.reportUndone(headline, order)
		return
	}
	commit, offset := c.commitPast(order)
	c.report(Damage, headline,
		c.Say("Line {0} commits offset {1}, past this order at offset {2}, so no restart reads it again.",
			"บรรทัด {0} commit offset {1} ซึ่งเลย order นี้ที่ offset {2} ไปแล้ว เริ่มโปรแกรมใหม่ก็จะไม่ได้อ่านอีก",
			commit.Line, commit.Offset, offset),
		order, commit)
}

// commitPast returns the commit since which an order cannot come again, and the offset of the
// order's last record.
func (c *checker) commitPast(order world.Order) (since world.Commit, offset int64) {
	for _, r := range c.Kafka.Topic(world.OrdersTopic).Records {
		if r.Order == order {
			offset = r.Offset
		}
	}
	for _, commit := range slices.Backward(c.Kafka.Commits) {
		if commit.Offset <= offset || commit.Offset > c.Kafka.LogEnd {
			break
		}
		since = commit
	}
	return since, offset
}

// checkCooked requires that some orders are cooked, and without a fault only once.
func (c *checker) checkCooked(orders ...world.Order) {
	for _, o := range orders {
		n := count(c.Kitchen.Cooked, o)
		if n == 0 {
			c.reportMissing(o, c.Say("Order {0} is not cooked.", "ครัวไม่ได้ทำ order {0}", o.ID))
		}
		if n > 1 && len(c.Faults) == 0 {
			headline := c.Say("Order {0} is cooked {1}.", "ครัวทำ order {0} ไป {1}", o.ID, c.times(n))
			c.report(Strict, headline, "", o)
		}
	}
}

// checkSentOnce requires that, without a fault, no topic gets an order twice.
func (c *checker) checkSentOnce() {
	if len(c.Faults) > 0 {
		return
	}
	for _, topic := range c.Kafka.Topics {
		if _, repeats := splitRepeats(topic.Sent); len(repeats) > 0 {
			headline := c.Say(`Order {0} is sent to "{1}" {2}.`, `ส่ง order {0} เข้า "{1}" ไป {2}`,
				repeats[0].ID, topic.Name, c.times(count(topic.Sent, repeats[0])))
			c.report(Strict, headline, "", repeats[0])
		}
	}
}

// checkLastCommit requires that, without a fault, the committed offset ends at the log's end.
func (c *checker) checkLastCommit() {
	committed, end := c.Kafka.Committed, c.Kafka.LogEnd
	if len(c.Faults) > 0 || committed == end {
		return
	}
	headline := c.Say("The last commit is offset {0}, but should be {1}, the log's end.",
		"commit ครั้งสุดท้ายคือ offset {0} แต่ควรเป็น {1} ซึ่งคือท้าย log", committed, end)
	rule := c.Say(
		"A restart begins at the committed offset, so that must be one more than the offset of the "+
			"last finished record.",
		"โปรแกรมที่เริ่มใหม่จะอ่านจาก committed offset ค่านี้จึงต้องเป็น offset ของ record ล่าสุดที่ทำเสร็จบวกหนึ่ง")
	switch {
	case committed < 0:
		c.report(Strict, c.Say("The program never commits an offset.", "โปรแกรมไม่เคย commit offset เลย"),
			c.Say("As far as Kafka knows, nothing has been read.",
				"Kafka จึงเห็นว่า group นี้ยังไม่ได้อ่านอะไรเลย"))
	case committed < end && !c.hasRecordAt(committed):
		c.report(Strict, headline, c.Say("Offset {0} has no record, so no work on it will ever finish.",
			"offset {0} ไม่มี record รอไปก็ไม่มีงานของ offset นี้เสร็จ", committed))
	case committed < end:
		c.report(Strict, headline, rule)
	default: // it would skip the next order
		c.report(Unmet, headline, rule)
	}
}

func (c *checker) hasRecordAt(offset int64) bool {
	return slices.ContainsFunc(c.Kafka.Topic(world.OrdersTopic).Records, func(r world.Record) bool {
		return r.Offset == offset
	})
}
