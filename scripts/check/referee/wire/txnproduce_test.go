package wire

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"
)

var endStories = []story{
	{"commit", func(x *transactions, p producer) {
		p.write(0, 1).produce("again", 0).commit("").write(0).abort("")
		x.producer().init("again")
	}},
	{"repeated", func(_ *transactions, p producer) {
		for _, commit := range []bool{true, false} {
			before := p.write(0).frozen()
			p.end(commit, fmt.Sprint(commit))
			before.frozen().end(commit, "again")
			before.frozen().end(!commit, "the opposite")
		}
	}},
	{"empty", func(_ *transactions, p producer) {
		p.commit("when new").abort("when new").commit("then").abort("again")
		p.write(0).commit("").commit("after a commit").abort("after a commit")
		p.write(0).abort("").commit("after an abort").abort("after an abort")
	}},
	{"unwritten", func(_ *transactions, p producer) {
		p.add("", 0, 1).add("again", 1).produce("", 0).commit("")
	}},
	{"back-to-back", func(_ *transactions, p producer) {
		p.write(0).hurried().commit("")
		if p.protocol == 1 {
			p.addWhenFree(0)
		}
		p.produce("at once", 0).commit("")
	}},
	{"mixed", func(_ *transactions, p producer) {
		other := p.under(3 - p.protocol)
		p.write(0)
		other.commit("under the other protocol").write(0)
		p.abort("under the other protocol").write(0).commit("")
	}},
}

var produceStories = []story{
	{"sequences", func(_ *transactions, p producer) {
		p.add("", 0, 1).skipping(5).produce("starts at 5", 0)
		p.produce("", 0).skipping(-1).produce("a duplicate", 0)
		p.skipping(1).produce("a gap", 0)
		p.commit("").add("", 0).skipping(1).produce("a gap in the next transaction", 0)
		p.produce("", 0).commit("")
	}},
	{"not-added", func(_ *transactions, p producer) {
		p.skipping(3).produce("a wrong sequence", 1)
		p.produce("", 0).v(10).produce("", 1)
		p.add("", 0).produce("", 0, 1).abort("")
	}},
	{"late", func(_ *transactions, p producer) {
		late := p.write(0).frozen()
		p.abort("")
		late.frozen().produce("between transactions", 0).produce("between transactions", 1)
		p.add("", 0, 1)
		late.produce("in the next transaction", 0).produce("in the next transaction", 1)
		p.commit("")
	}},
	{"torn", func(_ *transactions, p producer) {
		late := p.write(0).frozen()
		p.commit("").write(0)
		late.commit("late")
		p.write(1).abort("")
	}},
	{"repeats-the-last", func(_ *transactions, p producer) {
		p.write(0).commit("").add("", 0)
		if p.protocol == 1 {
			p.skipping(-1).produce("a batch of the last transaction", 0)
		}
		p.produce("", 0).abort("")
	}},
	{"wrong-batches", func(x *transactions, p producer) {
		p.named(nil).produce("without a transactional id", 0)
		p.named(new("")).produce("with an empty one", 0)
		p.named(new("unknown")).produce("with an unknown one", 0)
		p.stranger().produce("with another producer id", 0)
		p.skewed(1).produce("with the next epoch", 0)
		p.produceAs(0, "plain, before a transaction", 1)
		p.write(0).produceAs(0, "plain, inside it", 0)
		p.produceAs(transactionalBit|controlBit, "a marker", 0)
		p.named(nil).produce("without a transactional id", 0)
		p.named(new("unknown")).produce("with an unknown one", 0)
		p.skewed(1).produce("with the next epoch", 0)
		p.produce("a partition that does not exist", 0, 2)
		p.ask("two producers", func(s session) kmsg.Request {
			batchOf := func(id int64) []byte {
				return plain(1).by(id, s.epoch, 0).edited(func(d *draft) { d.Attributes = transactionalBit })
			}
			req := produce(p.versionOf(11, 12), x.topic, part{0, batchOf(1 << 40)}, part{1, batchOf(s.id)})
			req.TransactionID = p.txnID
			return req
		})
		p.abort("")
	}},
}

var fencingStories = []story{
	{"idle", func(x *transactions, zombie producer) {
		zombie.write(0).commit("")
		x.producer().init("takes over")
		zombie.probe("the zombie")
	}},
	{"open", func(x *transactions, zombie producer) {
		zombie.write(0).sendOffset()
		p := x.producer().init("fences")
		zombie.probe("before the retry")
		p.init("retries")
		zombie.probe("the zombie")
		zombie.bump("the zombie")
		zombie.v(3).bump("")
		zombie.v(1).add("", 0).addOffsets("").commit("")
		zombie.v(2).add("", 0).addOffsets("").commit("").commitOffset("")
		p.write(0).commit("")
		x.offsets("")
	}},
	{"bump", func(_ *transactions, p producer) {
		first := p.frozen()
		p.bump("")
		first.frozen().bump("again")
		p.bump("")
		first.bump("two behind")
		p.skewed(1).bump("ahead")
		p.stranger().bump("another producer id")
		p.write(0).bump("inside its transaction").bump("retries").init("anew")
	}},
	{"stranger", func(_ *transactions, p producer) {
		p.write(0).stranger().probe("another producer id")
		p.named(new("unknown")).probe("an unknown id")
		p.named(new("")).probe("an empty id")
		p.skewed(1).probe("the next epoch")
		p.abort("")
	}},
}

// transactionVersions sends each version of each request, in order and out of turn.
func transactionVersions(c *client) {
	x := c.newTransactions("", 1)
	p := x.producer()
	for version := range int16(6) {
		upTo := func(highest int16) producer { return p.v(min(version, highest)) }
		upTo(5).init("").commitOffset("without AddOffsetsToTxn")
		upTo(3).add("", 0)
		upTo(4).addOffsets("")
		upTo(5).commitOffset("")
		p.v(3+version).produce("", 0).produce("not added", 1)
		upTo(5).commit("")
	}
	c.id(c.topic)
	p.v(13).produce("", 0)
	p.under(2).commit("")
	c.ask("AddPartitionsToTxn of a broker", &kmsg.AddPartitionsToTxnRequest{Version: 4,
		Transactions: []kmsg.AddPartitionsToTxnRequestTransaction{{TransactionalID: "unknown"}}})
}

// overtakenBatch sends a producer's second batch after the coordinator has refused its first.
func overtakenBatch(c *client) {
	p := c.newTransactions("", 1).producer().init("").produce("not added", 0).add("", 0).hurried()
	p.skipping(1).produce("the second batch", 0).abort("")
}

func refusedTransactions(c *client) {
	x := c.newTransactions("", 1)
	p := x.producer()
	for _, timeoutMs := range []int32{-1, 0, txnTimeoutMs + 1} {
		p.within(timeoutMs).init(fmt.Sprint("timeout ", timeoutMs))
	}
	p.named(new("")).init("an empty id")
	p.stranger().skewed(5).bump("a new id")
	p.within(minuteMs).init("another timeout")
	known := addedTopic{Topic: c.topic, Partitions: []int32{0}}
	p.add("an unknown partition", 0, 9, -1)
	p.addTopics("an unknown topic", known, addedTopic{Topic: "missing", Partitions: []int32{0}})
	p.addTopics("internal topics", known, addedTopic{Topic: offsetsTopic, Partitions: []int32{0}},
		addedTopic{Topic: stateTopic, Partitions: []int32{0}})
	p.stranger().add("an unknown partition of a stranger", 0, 9)
	p.add("a partition twice", 1, 1).abort("")
	p.addTopics("no topics").add("no partitions").commit("")

	doomed := c.newTopic("doomed")
	p.addTopics("", known, addedTopic{Topic: doomed, Partitions: []int32{0}}).produce("", 0)
	c.change("DeleteTopics", deletion(5, doomed))
	p.commit("without one of its topics")
}
