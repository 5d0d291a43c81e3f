package wire

import (
	"fmt"
	"math/rand/v2"
	"slices"
)

// randomGroupCase is a sequence of one group's requests that depends only on the seed. No timeout
// passes in it.
func randomGroupCase(seed uint64) testCase {
	return testCase{fmt.Sprint("group-random-", seed), settings{partitions: 2}, func(c *client) {
		g := c.newGroup("")
		r := &groupGenerator{Rand: rand.New(rand.NewPCG(seed, 1)), g: g,
			all: []member{g.member("a"), g.member("b"), g.static("s"), g.static("t")}}
		for g.step < 300 {
			r.act()
		}
		g.describeIt(6, "")
		g.fetchOffsets(9, "")
	}}
}

// groupGenerator draws the same numbers whatever the answers are, and skips the requests that would
// do nothing useful, or whose answers Kafka leaves to chance.
type groupGenerator struct {
	*rand.Rand
	g       *group
	all     []member
	pending bool // member p has asked for an id, which it will never use
}

// offers cannot tie in a vote.
var offers = [][]string{{"x", "y"}, {"x", "y"}, {"x", "y"}, {"x", "y"}, {"x"}, {"y"}}

func (r *groupGenerator) act() {
	g, i := r.g, r.IntN(len(r.all))
	if r.IntN(6) == 0 || r.all[i].protocols[0] == "range" {
		r.all[i] = r.all[i].offering(offers[r.IntN(len(offers))]...).saying(fmt.Sprint(r.IntN(2)))
	}
	m := r.versioned(r.all[i])
	in := slices.Contains(g.members, m.name)
	switch kind := r.IntN(21); {
	case r.pending && kind%4 == 0:
		r.pending = false
		g.member("p").leave("")
	case kind == 20:
		g.member("p").offering("x", "y").as("").unless(r.pending).join("")
		r.pending = true
	case kind < 4:
		// A second id of a dynamic member would have no name of its own.
		m.unless(in && m.instance == nil).as("").join("")
		m.unless(m.instance != nil || r.waits(m) || !r.hasID(m)).join("")
	case kind < 6:
		r.spoiled(m).unless(r.waits(m) || !r.hasID(m)).join("")
	case kind < 9:
		for _, i := range r.Perm(len(r.all)) {
			m := r.versioned(r.all[i])
			m.unless(r.waits(m) || g.state != "PreparingRebalance" ||
				!slices.Contains(g.members, m.name)).join("")
		}
	case kind < 12:
		for _, i := range r.Perm(len(r.all))[:3] {
			m := r.all[i].v(3 + int16(r.IntN(2)))
			m.unless(r.waits(m) || !slices.Contains(g.members, m.name)).sync("", "a", "b", "s")
		}
	case kind < 13:
		r.spoiled(m).unless(r.waits(m)).sync("", "a", "s", "t")
	case kind < 14:
		r.spoiled(m).heartbeat("")
	case kind < 16:
		r.spoiled(m).commit("")
	case kind < 19:
		// Kafka's next leader is the first in a hash map, and it never answers a leaver's sync.
		chance := len(g.members) > 2 && g.members[0] == m.name
		r.spoiled(m).unless(chance || r.waits(m) && g.state == "CompletingRebalance").leave("")
	default:
		r.administer()
	}
}

func (r *groupGenerator) administer() {
	switch g := r.g; r.IntN(4) {
	case 0:
		g.outsider().commit("")
	case 1:
		g.deleteIt(2, "")
	case 2:
		g.deleteOffsets("", partitionsOf(g.topic, 0))
	default:
		g.describeIt(6, "")
	}
}

func (r *groupGenerator) versioned(m member) member {
	if m.instance != nil {
		return m.v(5 + int16(r.IntN(5)))
	}
	return m.v(int16(r.IntN(10)))
}

// spoiled sometimes makes a request stale.
func (r *groupGenerator) spoiled(m member) member {
	switch r.IntN(12) {
	case 0:
		return m.skewed(-1)
	case 1:
		return m.skewed(1)
	case 2:
		return m.as(m.name + ".previous").unless(len(r.g.known.ids[m.name]) < 2)
	case 3:
		return m.as("nobody")
	}
	return m
}

func (r *groupGenerator) hasID(m member) bool { return len(r.g.known.ids[m.name]) > 0 }

func (r *groupGenerator) waits(m member) bool {
	return slices.ContainsFunc(r.g.waiting, func(s *sent) bool { return s.sender == m.name })
}
