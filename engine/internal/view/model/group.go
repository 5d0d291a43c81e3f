package model

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
)

// Group is a consumer group. A consumer that is not a member has one of its own name.
type Group struct {
	Name      string
	Consumers []*Consumer // whose latest run is in it, oldest first
	Topics    []*Topic    // that its consumers have read
	Totals

	// OutOfOrder lists the records that it first processed after a later one with the same key.
	OutOfOrder      []*Record
	newestProcessed map[topicKey]int // the highest Record.ID

	// What the coordinator knows. It lists a restarted member twice, until the old run expires.
	State      group.State // Dead until somebody joins or commits
	Generation int32
	Assignor   string          // that the members have last chosen, or ""
	Leader     *Run            // or nil
	Listed     []Listing       // oldest first
	Owners     map[string]*Run // by partition, in the last assignment

	// With the consumer protocol, Generation is the group epoch, and there is no Leader. A partition
	// is in Owners from when the coordinator grants it until the member confirms that it gave it up.
	UsesConsumerProtocol bool

	forgotten map[*Partition]int64 // the commits before the last call of forget
	commits   map[*Partition]int64
	progress  map[*Partition]progress
	work      map[*Partition]int64 // how often it has processed a record
	seen      readSet              // processed at least once
	histories map[*Record]History
	finished  map[*Partition]int // it has processed the first so many of Partition.written
	starts    map[*Topic][]int64 // by partition: see begin
	behind    map[*Record]int64  // stored at an offset that it had passed, and not polled since

	forwarding map[*Run]Read // the records whose copies are on their way to a dead-letter topic
}

// Listing is a member's entry at the coordinator.
type Listing struct {
	ID         string
	Member     *Run
	ClientID   string // in a classic group, a static member inherits that of the one it replaces
	Partitions []string
	event.Reconciliation
}

// IsStale reports whether a restart has brought back an id that the member had before its last one.
func (l Listing) IsStale() bool { return l.ID != l.Member.memberID }

func newGroup(name string) *Group {
	return &Group{
		Name:            name,
		State:           group.Dead,
		newestProcessed: map[topicKey]int{},
		commits:         map[*Partition]int64{},
		seen:            newReadSet(),
		histories:       map[*Record]History{},
		progress:        map[*Partition]progress{},
		work:            map[*Partition]int64{},
		finished:        map[*Partition]int{},
		forwarding:      map[*Run]Read{},
		behind:          map[*Record]int64{},
		starts:          map[*Topic][]int64{},
	}
}

// Group returns the one of that name, or nil.
func (m *Model) Group(name string) *Group { return m.groups[name] }

// AllGroups returns the groups by name, including those that have never had a member.
func (m *Model) AllGroups() []*Group {
	byName := func(a, b *Group) int { return strings.Compare(a.Name, b.Name) }
	return slices.SortedFunc(maps.Values(m.groups), byName)
}

func (m *Model) ensureGroup(name string) *Group {
	if m.groups[name] == nil {
		m.groups[name] = newGroup(name)
	}
	return m.groups[name]
}

// Committed returns the group's offset in a partition, or -1.
func (g *Group) Committed(p *Partition) int64 {
	if offset, ok := g.commits[p]; ok {
		return offset
	}
	return -1
}

// Lag returns the high watermark minus the group's offset or, without one, minus the log start. As
// in Kafka's tool, it is negative if the offset is beyond the high watermark. In Kafka mode it
// must be beyond the log too: a new leader's high watermark may be behind for a moment.
func (g *Group) Lag(p *Partition) int64 {
	if offset, ok := g.commits[p]; ok {
		if p.Leader.model.Settings.KafkaMode && offset <= p.Leader.End {
			return max(p.HighWatermark()-offset, 0)
		}
		return p.HighWatermark() - offset
	}
	return p.HighWatermark() - p.Leader.Start
}

// TotalLag sums up the Lag in the group's topics.
func (g *Group) TotalLag() (lag int64) {
	for _, p := range PartitionsOf(g.Topics) {
		lag += g.Lag(p)
	}
	return lag
}

// Members returns Listed by name.
func (g *Group) Members() []Listing {
	all := slices.Clone(g.Listed)
	slices.SortFunc(all, func(a, b Listing) int { return strings.Compare(a.ID, b.ID) })
	return all
}

// Lists reports whether the coordinator has an entry for a run.
func (g *Group) Lists(r *Run) bool {
	return slices.ContainsFunc(g.Listed, func(l Listing) bool { return l.Member == r })
}

// Awaited returns the members whose JoinGroup, or whose assignment, a rebalance waits for.
func (g *Group) Awaited() (all []*Run) {
	for _, l := range g.Members() {
		if (l.IsStale() || !l.Member.waits) && (g.State == group.PreparingRebalance ||
			g.State == group.CompletingRebalance && l.Member == g.Leader) {
			all = append(all, l.Member)
		}
	}
	return all
}

// HandsOver returns a member that has given up partitions and not joined again yet, or nil.
func (g *Group) HandsOver() *Run {
	for _, l := range g.Members() {
		if l.Member.HasRevoked {
			return l.Member
		}
	}
	return nil
}

func (g *Group) create() {
	if g.State == group.Dead {
		g.State = group.Empty
	}
}

func (g *Group) commit(p *Partition, offset int64) {
	g.create()
	g.commits[p] = offset
}

func (g *Group) indexOf(id string) int {
	return slices.IndexFunc(g.Listed, func(l Listing) bool { return l.ID == id })
}

// unlist removes an entry, and returns it.
func (g *Group) unlist(id string) Listing {
	i := g.indexOf(id)
	removed := g.Listed[i]
	g.Listed = slices.Delete(g.Listed, i, i+1)
	return removed
}

func (m *Model) groupChanged(e event.GroupChanged) {
	g, subject := m.Group(e.Group.Name), m.Run(e.Subject.Member)
	switch e.Kind {
	case group.MemberAdded:
		g.Listed = append(g.Listed, Listing{ID: e.Subject.ID, Member: subject, ClientID: subject.Name})
		subject.memberID = e.Subject.ID
	case group.MemberReplaced:
		added := g.unlist(e.Replaced.ID)
		added.ID, added.Member = e.Subject.ID, subject
		if e.Group.UsesConsumerProtocol {
			added.ClientID = subject.Name
		}
		g.Listed, subject.memberID = append(g.Listed, added), e.Subject.ID
		for p, owner := range g.Owners {
			if owner == m.Run(e.Replaced.Member) {
				g.Owners[p] = subject
			}
		}
	case group.MemberRemoved:
		g.unlist(e.Subject.ID)
	case group.RebalanceStarted:
		for i := 0; g.State == group.CompletingRebalance && i < len(g.Listed); i++ {
			g.Listed[i].Partitions = nil // those of two generations ago
		}
	case group.GenerationStarted:
		if e.Group.State == group.Empty {
			g.Owners = nil
		}
	case group.Assigned:
		g.assign(e.Group.Members)
	case group.MemberAway:
		away := &g.Listed[g.indexOf(e.Subject.ID)]
		away.Epoch = group.StaticLeaveEpoch
		away.Revoking = nil
	case group.GroupDeleted:
		g.forget()
		return
	}
	g.UsesConsumerProtocol = e.Group.UsesConsumerProtocol
	if g.UsesConsumerProtocol {
		g.reconcile(e.Group.Members)
	}
	g.Assignor = cmp.Or(e.Group.Protocol, g.Assignor)
	g.State, g.Generation, g.Leader = e.Group.State, e.Group.Generation, m.Run(e.Group.Leader)
}

func (g *Group) assign(plan []event.Share) {
	g.Owners = map[string]*Run{}
	for _, share := range plan {
		l := &g.Listed[g.indexOf(share.ID)]
		l.Partitions = share.Partitions
		for _, p := range share.Partitions {
			g.Owners[p] = l.Member
		}
	}
}

func (m *Model) reload(e event.CoordinatorRestarted) {
	m.loadGroups(e.Groups)
	for _, t := range e.Transactions {
		m.setTransaction(t)
	}
}

func (m *Model) loadGroups(all []event.Group) {
	for _, loaded := range all {
		g := m.ensureGroup(loaded.Name)
		for _, l := range g.Listed {
			l.Member.waits = false
		}
		g.State, g.Generation, g.Leader = loaded.State, loaded.Generation, m.Run(loaded.Leader)
		g.Assignor = cmp.Or(loaded.Protocol, g.Assignor)
		g.Listed = nil
		for _, share := range loaded.Members {
			listed := Listing{ID: share.ID, Member: m.Run(share.Member), ClientID: share.ClientID}
			g.Listed = append(g.Listed, listed)
		}
		g.UsesConsumerProtocol = loaded.UsesConsumerProtocol
		if g.UsesConsumerProtocol {
			g.reconcile(loaded.Members)
		} else {
			g.assign(loaded.Members)
		}
	}
}

// progress is how far a group has come in a partition, whatever it has committed.
type progress struct {
	first, before, reached int64
	backlogStart           int64 // reached, without the work of a member that lost the partition
}

func (g *Group) reach(p *Partition, offset int64) {
	was, hasStarted := g.progress[p]
	if !hasStarted {
		was = progress{first: offset, reached: g.dueFrom(p, offset)}
	}
	g.progress[p] = progress{first: min(was.first, offset), before: was.reached, reached: offset,
		backlogStart: offset}
}

// reachByWork is reach for a consumer that has dealt with a record. A member that the group has
// dropped still finishes its last poll, which leaves the new owner no more and no less to do.
func (g *Group) reachByWork(r *Run, p *Partition, offset int64) {
	backlogStart := g.progress[p].backlogStart
	g.reach(p, offset)
	if owner := g.Owners[p.Name]; r.IsMember && owner != nil && owner != r {
		now := g.progress[p]
		now.backlogStart = backlogStart
		g.progress[p] = now
	}
}

// Leap returns how far the position that has just been set is ahead of the group's work.
func (g *Group) Leap(p *Partition) int64 { return g.progress[p].reached - g.progress[p].before }
