package wire

import (
	"fmt"
	"math/rand/v2"
)

// randomTransactionCase is a sequence of requests that depends only on the seed. Two producers
// compete for one transactional id, a third has its own, and some requests arrive late or follow
// the other protocol.
func randomTransactionCase(seed uint64) testCase {
	return testCase{fmt.Sprint("txn-random-", seed), settings{partitions: 2}, func(c *client) {
		r := rand.New(rand.NewPCG(seed, 2))
		x, y := c.newTransactions("a", 1+int(seed%2)), c.newTransactions("b", 1+r.IntN(2))
		producers := []producer{x.producer().init(""), y.producer().init(""), x.producer().init("")}
		late := producers[2].frozen()
		for range 120 {
			p := producers[1+min(r.IntN(3), 1)] // the first has been replaced
			switch r.IntN(24) {
			case 0:
				producers[0], producers[2] = producers[2], producers[0].init("").init("retries")
				continue
			case 1:
				p = producers[0]
			case 2, 3:
				p = late.replayed(producers)
			case 4, 5:
				late = p.frozen()
			case 6:
				p = p.under(1 + r.IntN(2))
			}
			p.act(r)
		}
		for _, p := range producers[1:] {
			p.init("ends what is open")
		}
		x.read("", 1, from(0, 0))
		x.read("", 1, from(1, 0))
	}}
}

// replayed returns a frozen producer to send with. While its epoch is in use it follows that
// epoch's sequences, since a refused batch with a wrong one is a kept difference.
func (p producer) replayed(live []producer) producer {
	for _, other := range live {
		if other.id == p.id && other.epoch == p.epoch {
			return other
		}
	}
	return p.frozen()
}

func (p producer) act(r *rand.Rand) {
	switch index := r.Int32N(2); r.IntN(20) {
	case 0, 1, 2, 3, 4:
		p.write(index)
	case 5, 6, 7:
		p.produce("", index)
	case 8:
		p.add("", index)
	case 9, 10:
		p.sendOffset()
	case 11:
		p.commitOffset("")
	case 12, 13, 14:
		p.commit("")
	case 15, 16:
		p.abort("")
	case 17:
		p.bump("").bump("retries")
	case 18:
		p.x.offsets("")
	default:
		p.x.describeProducers("")
		p.x.read("", 1, upTo(index, r.Int64N(10), 1))
	}
}
