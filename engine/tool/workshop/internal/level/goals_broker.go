package level

import (
	"slices"

	"kaenlog/engine/tool/workshop/internal/world"
)

// checkAcks requires that every batch is acked, and is in the log where each of its acks says.
func (c *checker) checkAcks() {
	for _, ack := range c.Network.Acks {
		if !slices.Contains(c.Log.Batches, ack) {
			c.reportFalseAck(ack)
		}
	}
	for _, b := range c.Setup.Batches {
		if !c.Network.IsAcked(b) {
			c.reportUndone(c.Describe("The {0} has no ack.", "{0} ยังไม่ได้ ack", b), b)
		}
	}
}

func (c *checker) reportFalseAck(ack world.StoredBatch) {
	offsets := c.offsetsOf(ack.Batch)
	noRetry := c.Say("Its producer has the ack, so it will never send the batch again.",
		"producer ได้ ack ไปแล้ว จึงไม่ส่ง batch นี้มาอีก")
	switch {
	case len(offsets) > 0:
		headline := c.Describe("The {0} was acked with offset {1}, but is at offset {2}.",
			"{0} ได้ ack ว่าอยู่ที่ offset {1} แต่จริง ๆ อยู่ที่ offset {2}", ack.Batch, ack.Offset, offsets[0])
		c.report(Unmet, headline, "", ack.Batch)
	case slices.Contains(c.Log.Lost, ack):
		headline := c.Describe("The {0} was acked, but is gone from the log.",
			"{0} ได้ ack แล้ว แต่หายไปจาก log", ack.Batch)
		c.report(Damage, headline, noRetry, ack.Batch)
	default:
		headline := c.Describe("The {0} was acked, but is not in the log.",
			"{0} ได้ ack แล้ว แต่ไม่อยู่ใน log", ack.Batch)
		c.report(Damage, headline, noRetry, ack.Batch)
	}
}

// checkIdempotence is checkAcks, and also requires each batch once, in its producer's order.
func (c *checker) checkIdempotence() {
	for _, b := range c.Setup.Batches {
		if offsets := c.offsetsOf(b); len(offsets) > 1 {
			headline := c.Describe("The {0} is in the log {1}, at offsets {2}.",
				"{0} อยู่ใน log {1} ที่ offset {2}", b, c.times(len(offsets)), offsets)
			c.report(Damage, headline, "", b)
		}
	}
	lastSequence := map[int]int{}
	for _, b := range c.Log.Batches {
		if last := lastSequence[b.Producer]; b.Sequence < last {
			headline := c.Say(
				"Producer {0}'s batches are out of order: sequence {1} is before sequence {2} in the log.",
				"batch ของ producer {0} สลับลำดับกัน ใน log มี sequence {1} อยู่ก่อน sequence {2}",
				b.Producer, last, b.Sequence)
			c.report(Unmet, headline, "", b.Batch)
		}
		lastSequence[b.Producer] = b.Sequence
	}
	c.checkAcks()
}

func (c *checker) offsetsOf(b world.Batch) (offsets world.List[int64]) {
	for _, stored := range c.Log.Batches {
		if stored.Batch == b {
			offsets = append(offsets, stored.Offset)
		}
	}
	return offsets
}
