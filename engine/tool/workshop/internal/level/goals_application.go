package level

import (
	"slices"

	"kaenlog/engine/tool/workshop/internal/world"
)

// The provisos of the levels that have a consumer.
var (
	commitsAtTheEnd = message{
		"Without a fault, the last consumer.commit must be the offset after the last record.",
		"ถ้าไม่มี fault การเรียก consumer.commit ครั้งสุดท้ายต้องเป็น offset ถัดจาก record สุดท้าย",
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
func (c *checker) reportMissing(missing world.Missing, headline string) {
	order := missing.Order
	isCooking := slices.ContainsFunc(c.Kitchen.Cooking, func(r world.Record) bool {
		return r.Order == order
	})
	if isCooking || c.DB.Holds(order) || c.canComeAgain(order) {
		c.reportUndone(headline, order, missing)
		return
	}
	commit, offset := c.commitPast(order)
	c.report(Damage, headline,
		c.Say("Line {0} commits offset {1}, past this order at offset {2}, so no restart reads it again.",
			"บรรทัด {0} commit offset {1} ซึ่งเลย order นี้ที่ offset {2} ไปแล้ว เริ่มโปรแกรมใหม่ก็จะไม่ได้อ่านอีก",
			commit.Line, commit.Offset, offset),
		order, commit, missing)
}

// commitPast returns the commit since which an order cannot come again, and the offset of the
// order's last record.
func (c *checker) commitPast(order world.Order) (since world.Commit, offset int64) {
	offset = c.lastOffsetOf(order)
	for _, commit := range slices.Backward(c.Kafka.Commits) {
		if commit.Offset <= offset || commit.Offset > c.Kafka.LogEnd {
			break
		}
		since = commit
	}
	return since, offset
}

func (c *checker) lastOffsetOf(order world.Order) (offset int64) {
	for _, r := range c.Kafka.Topic(world.OrdersTopic).Records {
		if r.Order == order {
			offset = r.Offset
		}
	}
	return offset
}

func subjectsOf(orders []world.Order) (subjects []any) {
	for _, o := range orders {
		subjects = append(subjects, o)
	}
	return subjects
}

// usualRepeats is how many repeats a fault causes in an ordinary consumer: those of one poll.
const usualRepeats = 3

// exceedsRepeats reports whether the faults have caused more than one repeat each.
func (c *checker) exceedsRepeats(repeats []world.Order) bool {
	if len(repeats) > usualRepeats*len(c.Faults) {
		c.redoesWork = true
	}
	return len(repeats) > len(c.Faults)
}

// checkCooked requires that some orders are cooked, and without a fault only once.
func (c *checker) checkCooked(orders ...world.Order) {
	for _, o := range orders {
		n := count(c.Kitchen.Cooked, o)
		if n == 0 {
			c.reportMissing(world.Missing{Order: o, Place: world.Cooked},
				c.Say("Order {0} is not cooked.", "ครัวไม่ได้ทำ order {0}", o.ID))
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
