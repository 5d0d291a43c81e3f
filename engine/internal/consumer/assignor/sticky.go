package assignor

import "slices"

// claim is what the members' subscriptions say about who owns one partition.
type claim struct {
	members  []int // all that list it as owned
	owner    int   // the one of them with the newest generation, or nobody
	disputed bool  // two of them have the same generation
	former   int   // the newest of them that is behind the group's newest generation, or nobody
}

// assignSticky balances the topic while moving few partitions, and leaves those that change
// hands unassigned. Java has one algorithm for a group whose members all have the same
// subscription and one for the others. They move different partitions, so both are here.
//
// Differs from Kafka: where Java takes members or partitions in the order of a hash table,
// this takes them in ascending order. See scripts/check/referee/differences.md.
func (t *topic) assignSticky(members []Member, sameSubscription bool) {
	claims := t.claims(members)
	if sameSubscription {
		t.fillQuotas(claims)
	} else {
		t.level(claims)
	}
	for p, c := range claims {
		mustWait := c.disputed || c.owner != nobody && c.owner != t.owners[p]
		if !sameSubscription {
			mustWait = c.members != nil && !slices.Contains(c.members, t.owners[p])
		}
		if mustWait {
			t.owners[p] = nobody
		}
	}
}

func (t *topic) claims(members []Member) []claim {
	newest := int32(-1)
	for _, m := range members {
		newest = max(newest, m.Generation)
	}
	claims := make([]claim, len(t.owners))
	for p := range claims {
		c := claim{owner: nobody, former: nobody}
		var ownerGeneration int32
		for _, i := range t.readers {
			if !members[i].owns(t.name, int32(p)) {
				continue
			}
			generation := members[i].Generation
			if c.members == nil || generation > ownerGeneration {
				c.owner, ownerGeneration = i, generation
			} else if generation == ownerGeneration {
				c.owner, c.disputed = nobody, true
			}
			if generation < newest &&
				(c.former == nobody || generation > members[c.former].Generation) {
				c.former = i
			}
			c.members = append(c.members, i)
		}
		claims[p] = c
	}
	return claims
}

func (m *Member) owns(topic string, partition int32) bool {
	for _, owned := range m.Owned {
		if owned.Topic == topic && slices.Contains(owned.Partitions, partition) {
			return true
		}
	}
	return false
}

// fillQuotas lets each member keep its lowest partitions up to an even share, and deals out the
// rest: first to the members below their share, then one each to as many as there is left for.
func (t *topic) fillQuotas(claims []claim) {
	for p, c := range claims {
		t.owners[p] = c.owner
		if c.disputed {
			t.owners[p] = nobody
		}
	}
	share, spare := len(t.owners)/len(t.readers), len(t.owners)%len(t.readers)
	var short, even []int // queues of the members with less than their share, and with just it
	for _, member := range t.readers {
		own, keep := t.partitionsOf(member), share
		switch {
		case len(own) < share:
			short, keep = append(short, member), len(own)
		case len(own) > share && spare > 0:
			keep++
			spare--
		default:
			even = append(even, member)
		}
		for _, p := range own[keep:] {
			t.owners[p] = nobody
		}
	}
	for p, owner := range t.owners {
		if owner != nobody {
			continue
		}
		if len(short) == 0 {
			t.owners[p], even = even[0], even[1:]
			continue
		}
		member := short[0]
		t.owners[p], short = member, short[1:]
		if t.load(member) < share {
			short = append(short, member)
		} else {
			even = append(even, member)
		}
	}
}

// level gives each free partition to the reader with the fewest, and then moves partitions,
// lowest first, until no reader has two more than another. A partition's former owner is the
// first choice for it.
func (t *topic) level(claims []claim) {
	for p, c := range claims {
		t.owners[p] = c.owner
	}
	for p, owner := range t.owners {
		if owner == nobody {
			t.owners[p] = t.leastLoaded()
		}
	}
	origins := slices.Clone(t.owners)
	for moved := true; moved; {
		moved = false
		for p, c := range claims {
			for _, to := range []int{c.former, t.leastLoaded()} {
				if to != nobody && t.load(t.owners[p]) > t.load(to)+1 {
					t.move(p, to, origins)
					moved = true
					break
				}
			}
		}
	}
}

// move gives partition p to a member, unless that would make two members swap partitions: then
// the member gets its own back.
func (t *topic) move(p, to int, origins []int) {
	for q, origin := range origins {
		if origin == to && t.owners[q] == origins[p] && origins[p] != to {
			p = q
			break
		}
	}
	t.owners[p] = to
}

func (t *topic) load(member int) int { return len(t.partitionsOf(member)) }

func (t *topic) leastLoaded() int {
	least := t.readers[0]
	for _, member := range t.readers {
		if t.load(member) < t.load(least) {
			least = member
		}
	}
	return least
}
