package run

import (
	"maps"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// groupModel follows the messages and events of one group, and keeps its own account of them.
type groupModel struct {
	roster
	durable roster // what a restart must come back to

	claims    map[*client.Member][]string // as each joined the current generation
	owners    map[tenure]*client.Member
	committed map[*meta.Partition]int64
	processed map[place]bool

	// replaced says that a static member has restarted since the last assignment. As in Kafka, the
	// new run does not know that the old one was about to ask for a rebalance.
	replaced bool
}

// roster is a generation and the members that are still in it.
type roster struct {
	generation int32
	members    []*client.Member
}

type tenure struct {
	generation int32
	partition  *meta.Partition
}

type place struct {
	partition *meta.Partition
	offset    int64
}

func (h *groupHistory) group(name string) *groupModel {
	if h.groups[name] == nil {
		h.groups[name] = &groupModel{owners: map[tenure]*client.Member{},
			committed: map[*meta.Partition]int64{}, processed: map[place]bool{}}
	}
	return h.groups[name]
}

func (h *groupHistory) partitionNamed(name string) *meta.Partition {
	all := h.cluster.Metadata().Partitions()
	return all[slices.Index(sim.PartitionNames(all), name)]
}

func (h *groupHistory) watch(e event.Event) {
	switch e := e.What.(type) {
	case event.GroupChanged:
		h.watchGroup(h.group(e.Group.Name), e)
	case event.Subscribed: // the end of a member's start
		for _, m := range h.members() {
			h.runs[m.Self()] = m
		}
	case event.MemberEvent:
		h.watchMember(h.group(h.model.Run(e.Member).Group.Name), e)
	case event.CoordinatorRestarted:
		for _, g := range h.groups {
			h.countIf(g.generation != g.durable.generation, "a restart undoes a generation")
			h.countIf(len(g.committed) > 0, "a restart follows a commit")
			g.roster = g.durable
		}
		h.countIf(e.Lost > 0, "a restart loses a request")
	case event.Message:
		if e.Request != 0 {
			h.watchResponse(e.Body)
		}
	}
}

func (h *groupHistory) watchGroup(g *groupModel, e event.GroupChanged) {
	others := func(m *client.Member) []*client.Member {
		return slices.DeleteFunc(slices.Clone(g.members), func(o *client.Member) bool { return o == m })
	}
	switch e.Kind {
	case group.MemberRemoved:
		g.members = others(h.runs[e.Subject.Member])
		h.countIf(e.Cause == group.SessionExpired, "a session expires")
		h.countIf(e.Cause == group.NotRejoined, "a rebalance times out")
	case group.MemberReplaced:
		g.members = append(others(h.runs[e.Replaced.Member]), h.runs[e.Subject.Member])
		g.replaced = true
		if e.Group.State == group.Stable {
			g.durable = g.roster
			h.countIf(true, "a static member returns to a stable group")
		}
	case group.GenerationStarted:
		if e.Group.Generation != g.generation+1 {
			h.failf("generation: %d follows %d", e.Group.Generation, g.generation)
		}
		g.roster = roster{generation: e.Group.Generation}
		for _, share := range e.Group.Members {
			g.members = append(g.members, h.runs[share.Member])
		}
		if len(g.members) == 0 {
			g.durable = g.roster
		}
	case group.Assigned:
		h.checkHandOver(g, e.Group.Members)
		g.durable, g.replaced = g.roster, false
	case group.RebalanceStarted:
		g.claims = map[*client.Member][]string{}
	}
}

func (h *groupHistory) checkHandOver(g *groupModel, plan []event.Share) {
	for _, share := range plan {
		own, joined := g.claims[h.runs[share.Member]]
		for _, p := range share.Partitions {
			for other, claimed := range g.claims {
				if joined && slices.Contains(claimed, p) && !slices.Contains(own, p) {
					h.failf("hand-over: %s gets %s, which %s still reads", share.Member.Name, p, other.Name)
				}
			}
		}
	}
}

func (h *groupHistory) watchMember(g *groupModel, e event.MemberEvent) {
	m := h.runs[e.Member]
	h.countIf(e.Kind == event.Revoked && len(e.Kept) > 0, "a member gives up some and keeps the rest")
	h.countIf(e.Kind == event.PollTimedOut, "a poll interval ends")
	h.countIf(e.Kind == event.PartitionsLost, "a member loses its partitions")
	h.countIf(e.Kind == event.MemberFenced, "a member is fenced")
	h.countIf(e.Kind == event.Joining && e.Reason == event.JoinPartitions,
		"a leader sees new partitions")
	if e.Kind != event.Taken {
		return
	}
	for _, p := range m.Owned {
		if p.Topic.Name != m.Topic {
			h.failf("owners: %s reads %s, and takes %s", m.Name, m.Topic, p.Name())
		}
		other := g.owners[tenure{m.Generation, p}]
		if other != nil && other != m && (m.InstanceID == "" || m.InstanceID != other.InstanceID) {
			h.failf("owners: %s and %s have %s in generation %d", other.Name, m.Name, p.Name(),
				m.Generation)
		}
		g.owners[tenure{m.Generation, p}] = m
	}
}

func (h *groupHistory) watchResponse(body any) {
	switch body := body.(type) {
	case event.JoinGroup:
		if g := h.group(h.runs[body.Member].Group); body.Err == kerr.None && g.claims != nil {
			g.claims[h.runs[body.Member]] = body.Owned
		}
	case event.Fetch:
		h.fetches = append(h.fetches, body)
	case event.Commit:
		h.countIf(true, "a commit gets "+body.Err.String())
		if body.Err == kerr.None {
			h.checkCommit(h.group(h.runs[body.Consumer].Group), body)
		}
	}
}

func (h *groupHistory) checkCommit(g *groupModel, c event.Commit) {
	h.countIf(c.Auto, "an automatic commit")
	i := slices.Index(g.members, h.runs[c.Consumer])
	if i < 0 || c.Generation != g.generation {
		h.failf("commit: %s of generation %d is accepted in generation %d, which has %s",
			c.Consumer.Name, c.Generation, g.generation,
			namesOf(g.members, func(m *client.Member) string { return m.Name }))
		return
	}
	for k, name := range c.Partitions {
		p := h.partitionNamed(name)
		if g.owners[tenure{g.generation, p}] != g.members[i] {
			h.failf("commit: %s does not own %s", c.Consumer.Name, p.Name())
		}
		g.committed[p] = c.Offsets[k]
		h.checkProcessed(g, p, c.Offsets[k])
	}
}

func (h *groupHistory) checkProcessed(g *groupModel, p *meta.Partition, below int64) {
	for offset := range below {
		if h.careful && !g.processed[place{p, offset}] {
			h.failf("lost: nobody has processed offset %d of %s", offset, p.Name())
		}
	}
}

func (h *groupHistory) checkStoredOffsets() {
	for _, name := range slices.Sorted(maps.Keys(h.groups)) {
		h.eachPartition(func(p *meta.Partition) {
			want, ok := h.groups[name].committed[p]
			if got := committedOffset(h.Session, name, p); ok && got != want ||
				!ok && got != -1 {
				h.failf("stored: %s has %d in %s, and its last commit was %d (%t)", name, got, p.Name(),
					want, ok)
			}
		})
	}
}
