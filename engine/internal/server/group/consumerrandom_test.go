package group

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"kaenlog/scripts/check/testtier"
)

func TestRandomConsumersNeverShareAPartition(t *testing.T) { playRandomConsumers(t, 0, 30) }

func TestManyRandomConsumersNeverShareAPartition(t *testing.T) {
	testtier.Require(t, testtier.CI)
	playRandomConsumers(t, 30, 500)
}

// playRandomConsumers checks that no two members own one partition, that a restart changes nothing,
// and that the group ends up stable, complete and balanced.
func playRandomConsumers(t *testing.T, firstSeed, endSeed uint64) {
	for seed := firstSeed; seed < endSeed; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r := &randomConsumers{fixture: newConsumerFixture(t, Settings{}),
				random: rand.New(rand.NewPCG(seed, 0)), clients: make([]*client, 5)}
			for i := range r.clients {
				r.start(i)
			}
			for range 150 {
				r.step(r.random.IntN(len(r.clients)))
				r.owners()
			}
			for range 2 * sessionMs / intervalMs {
				r.wait(intervalMs)
				r.beatAll()
			}
			r.wantBalance()
			records := len(r.log)
			r.restart()
			r.beatAll()
			if len(r.log) > records {
				t.Error("a restart has disturbed a stable group")
			}
		})
	}
}

type randomConsumers struct {
	*fixture
	random  *rand.Rand
	clients []*client
}

// start replaces a client with a new process. The first two are static.
func (r *randomConsumers) start(i int) {
	c := r.client(fmt.Sprint(r.random.Uint64()))
	c.Regex = new("") // or a static member would inherit one, as in Kafka
	if i < 2 {
		c.InstanceID = fmt.Sprint(i)
	}
	if r.random.IntN(15) == 0 {
		c.Assignor = new(RangeAssignor)
	}
	r.clients[i] = c
}

func (r *randomConsumers) beat(i int) {
	if r.clients[i].beat() != nil {
		r.start(i)
	}
}

func (r *randomConsumers) beatAll() {
	for i := range r.clients {
		r.beat(i)
	}
}

func (r *randomConsumers) step(i int) {
	c := r.clients[i]
	switch r.random.IntN(24) {
	case 0, 1, 2:
		c.send() // the response is lost
	case 3:
		r.start(i)
	case 4:
		c.Epoch = LeaveEpoch - r.random.Int32N(2)
		c.send()
		r.start(i)
	case 5:
		c.Topics = [][]string{{}, {"orders"}, {"tips"}, {"orders", "taxes", "tips"}}[r.random.IntN(4)]
	case 6:
		c.Regex = new([]string{"", "t*"}[r.random.IntN(2)])
	case 7:
		r.topics[[]string{"orders", "taxes", "tips"}[r.random.IntN(3)]] += 2
	case 8:
		delete(r.topics, "taxes")
	case 9:
		r.wait(r.random.Int64N(sessionMs))
	case 10:
		before := fmt.Sprint(r.snapshot())
		r.compact(r.random.IntN(len(r.log) + 1))
		r.restart()
		if after := fmt.Sprint(r.snapshot()); after != before {
			r.Fatalf("before a restart: %s\nafter it: %s", before, after)
		}
	default:
		r.beat(i)
	}
}

func (r *randomConsumers) snapshot() []any {
	d := r.describe()
	all := []any{r.c.bytes, d.State, d.Generation, d.TargetEpoch, d.Protocol}
	for _, m := range d.Members {
		all = append(all, m.ID, m.InstanceID, *m.Consumer)
	}
	return all
}

// owners returns what the clients believe that they own, unless the group has removed them.
func (r *randomConsumers) owners() map[Partition]*client {
	owners := map[Partition]*client{}
	for _, c := range r.clients {
		if c.Epoch == JoinEpoch || r.c.groups["g"].consumers.members[c.MemberID] == nil {
			continue
		}
		for _, t := range c.Owned {
			for _, index := range t.Partitions {
				p := Partition{t.Topic, index}
				if owners[p] != nil {
					r.Fatalf("%v has two owners", p)
				}
				owners[p] = c
			}
		}
	}
	return owners
}

func (r *randomConsumers) wantBalance() {
	d := r.describe()
	if d.State != Stable || len(d.Members) != len(r.clients) {
		r.Fatalf("the group is %s with %d members", d.State, len(d.Members))
	}
	for _, m := range d.Members {
		if !reflect.DeepEqual(m.Consumer.Assigned, m.Consumer.Target) {
			r.Fatalf("a stable member lacks its target: %+v", m.Consumer)
		}
	}
	owners := r.owners()
	load := map[*client]int{}
	for p, c := range owners {
		load[c]++
		if !slices.Contains(c.subscription(), p.Topic) || p.Index >= r.topics[p.Topic] {
			r.Fatalf("%v does not exist, or its owner does not subscribe to it", p)
		}
	}
	for _, c := range r.clients {
		for _, topic := range c.subscription() {
			for index := range r.topics[topic] {
				owner := owners[Partition{topic, index}]
				if owner == nil || d.Protocol == UniformAssignor && load[owner] > load[c]+1 {
					r.Fatalf("%s-%d has no owner, or one with too much: %v", topic, index, r.snapshot())
				}
			}
		}
	}
}

func (c *client) subscription() []string {
	matches, _ := c.f.topics.match(valueOr(c.Regex, ""))
	return append(matches, c.Topics...)
}
