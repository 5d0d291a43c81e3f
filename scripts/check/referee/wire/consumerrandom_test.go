package wire

import (
	"fmt"
	"math/rand/v2"
)

// randomConsumerCase is randomGroupCase for the consumer protocol. An even seed uses the range
// assignor. Members c and d are two runs of one static member.
func randomConsumerCase(seed uint64) testCase {
	return testCase{fmt.Sprint("group-consumer-random-", seed), sixPartitions, func(c *client) {
		g, other := c.newConsumerGroup(""), c.addTopic("other", 5)
		r := rand.New(rand.NewPCG(seed, 2))
		all := []consumer{g.consumer("a"), g.consumer("b").v(0), g.consumer("c").claiming("c"),
			g.consumer("d").claiming("c"), g.consumer("e")}
		isIn := map[string]bool{} // a guess, since the requests must not depend on the answers
		for g.step < 150 {
			m := all[r.IntN(len(all))].preferring([]string{"range", "uniform"}[seed%2])
			switch kind := r.IntN(6); {
			case kind == 0:
				m = m.reading(other)
			case kind < 3 && m.id == "a": // and no other; see consumerSubscriptions
				m = m.reading(c.topic, other)
			}
			if isIn[m.id] {
				isIn[m.id] = m.actAtRandom(r)
			} else {
				m.join("")
				isIn[m.id] = true
			}
		}
		g.describeConsumers(1, "")
	}}
}

// actAtRandom sends one request, and returns false if the member should join next.
func (m consumer) actAtRandom(r *rand.Rand) bool {
	switch kind := r.IntN(20); {
	case kind < 2:
		m.frozen().leave("")
		return false
	case kind < 6 && m.instance != nil:
		m.frozen().stepOut("")
		return false
	case kind == 6:
		m.frozen().heartbeat("and misses the answer")
	case kind == 7:
		m.skewed(int32(r.IntN(3))-1).heartbeat("without its partitions", withoutOwned)
	case kind == 8:
		m.commit(9, "")
	case kind == 9:
		m.join("again")
	case kind > 16:
		m.subscribe("")
	default:
		m.heartbeat("")
	}
	return true
}
