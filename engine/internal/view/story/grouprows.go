package story

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
)

// consumerGroup is a row of the table groups.
type consumerGroup struct {
	*model.Group
	members []*actor       // the consumers whose latest run is a member of this group
	topics  []*model.Topic // the topics that members have read
	joins   []*model.Run   // the members that wait for the next generation

	readers map[*partition]*actor // who took each partition last

	showsProtocol bool // its row has that field, since it has used the consumer protocol
}

// listed returns the runs that the coordinator counts as members.
func (g *consumerGroup) listed() (runs []*model.Run) {
	for _, l := range g.Listed {
		runs = append(runs, l.Member)
	}
	return runs
}

// usesConsumerProtocol goes by the first member while the coordinator does not know the group.
func (g *consumerGroup) usesConsumerProtocol() bool {
	if g.State == group.Dead && len(g.members) > 0 {
		return g.members[0].member.Settings.UsesConsumerProtocol
	}
	return g.UsesConsumerProtocol
}

// member is a row of the table members.
type member struct {
	*model.Run // its latest run
	group      *consumerGroup
	hasAsked   bool     // it has begun to join at least once
	isJoining  bool     // it has begun to join, and has neither got its share nor been dropped
	incoming   []string // its share of the leader's plan, until it takes it
	taking     *taking
}

// position is a group's place in a partition.
type position struct {
	group     string
	partition *partition
}

func (at position) commitRow() row { return row{"commits", at.group + "/" + at.partition.id} }

func (m *member) isListed() bool { return m.group.Lists(m.Run) }

func (m *member) status() string {
	switch {
	case m.Ended():
		return "out"
	case m.isJoining:
		return "waiting"
	case !m.hasAsked:
		return "new"
	case !m.isListed() || m.State == event.Unjoined:
		return "out"
	case len(m.Owned) == 0 && m.Incoming() != nil:
		return "waiting"
	case len(m.Owned) == 0:
		return "idle"
	}
	return "active"
}

// The standings of an assignment.
const (
	owned  = "owned"
	moving = "moving" // it is meant for the member, which has not taken it yet
	stale  = "stale"  // the member believes that it owns it, and the group does not
)

// standing returns "" if the member has nothing to do with the partition.
func (m *member) standing(p *model.Partition) string {
	owner := m.group.Owners[p.Name]
	switch {
	case m.Ended():
	case m.Owns(p) && m.isListed() && (owner == nil || owner == m.Run):
		return owned
	case m.Owns(p):
		return stale
	case slices.Contains(m.incoming, p.Name), slices.Contains(m.Incoming(), p.Name):
		return moving
	}
	return ""
}

func assignment(a *actor, p *partition) row { return row{"assignments", a.id + "/" + p.id} }

// groupRows keeps the tables groups, members, lags and commits, and the members' assignments. One
// event can change many of those rows: a commit changes three lags, and an eviction makes
// assignments stale. So show derives them all from the model, and writes those that differ.
type groupRows struct {
	model      *model.Model
	tables     *tables
	actors     *actorRows
	partitions *partitionRows

	all []*consumerGroup

	// moreMemberFields returns further fields of a member's row. The mode may replace it.
	moreMemberFields func(*member) []any
}

func newGroupRows(c *common) *groupRows {
	return &groupRows{
		model:            c.model,
		tables:           c.tables,
		actors:           c.actors,
		partitions:       c.partitions,
		moreMemberFields: func(*member) []any { return nil },
	}
}

// named returns a group, or nil.
func (gr *groupRows) named(name string) *consumerGroup {
	i := slices.IndexFunc(gr.all, func(g *consumerGroup) bool { return g.Name == name })
	if i >= 0 {
		return gr.all[i]
	}
	return nil
}

// enrol makes a consumer's run a member of its group.
func (gr *groupRows) enrol(a *actor, run *model.Run) *consumerGroup {
	g := gr.named(run.Group.Name)
	if g == nil {
		g = &consumerGroup{Group: run.Group, readers: map[*partition]*actor{}}
		gr.all = append(gr.all, g)
	}
	if !slices.Contains(g.topics, run.Topics[0]) {
		g.topics = append(g.topics, run.Topics[0])
	}
	a.member = &member{Run: run, group: g}
	g.members = append(g.members, a)
	return g
}

// endMembership removes the rows of a member whose name is about to start again.
func (gr *groupRows) endMembership(e *entry, a *actor) {
	m := a.member
	if m == nil {
		return
	}
	gr.tables.hide(e, row{"members", a.id})
	gr.tables.set(e, a.row(), "up", true)
	m.group.members = slices.DeleteFunc(m.group.members, func(each *actor) bool { return each == a })
	a.member = nil
}

// show adds the changes of all groups since the last call to an entry. If e is nil, they are left
// for the next call.
func (gr *groupRows) show(e *entry) {
	if e == nil {
		return
	}
	for _, g := range gr.all {
		gr.showGroup(e, g)
	}
}

func (gr *groupRows) showGroup(e *entry, g *consumerGroup) {
	var lag int64
	for _, p := range model.PartitionsOf(g.topics) {
		lag += g.Lag(p)
		gr.tables.show(e, row{"lags", g.Name + "/" + p.Name},
			"group", g.Name,
			"partition", p.Name,
			"lag", g.Lag(p))
	}
	state := g.State
	if state == group.Dead { // nobody has joined it yet
		state = group.Empty
	}
	var leader any
	assignor := gr.model.Settings.Consumers.Assignor
	if g.Leader != nil {
		leader = gr.actors.consumer(g.Leader.Name).id
		assignor = g.Leader.Settings.Assignor
	}
	preferred, _, isList := strings.Cut(assignor, ",")
	if isList {
		assignor = cmp.Or(g.Assignor, preferred)
	}
	protocol := "classic"
	if g.usesConsumerProtocol() {
		protocol = "consumer"
		assignor = cmp.Or(g.Assignor, group.UniformAssignor)
		g.showsProtocol = true
	}
	var listed []string
	for _, l := range g.Listed {
		listed = append(listed, gr.actors.consumer(l.Member.Name).id)
	}
	slices.Sort(listed)
	fields := []any{
		"state", string(state),
		"generation", int64(g.Generation),
		"assignor", assignor,
		"leader", leader,
		"members", slices.Compact(listed),
		"lag", lag,
	}
	if g.showsProtocol {
		fields = append(fields, "protocol", protocol)
	}
	gr.tables.show(e, row{"groups", g.Name}, fields...)
	for _, a := range g.members {
		gr.showMember(e, a)
	}
}

func (gr *groupRows) showMember(e *entry, a *actor) {
	m := a.member
	lag := int64(0)
	for _, each := range m.Topics[0].Partitions {
		p := gr.partitions.named(each.Name)
		standing := m.standing(each)
		if standing == "" {
			gr.tables.hide(e, assignment(a, p))
			continue
		}
		var position any
		if offset, ok := m.Positions[each]; ok && standing != moving {
			position = offset
		}
		gr.tables.show(e, assignment(a, p),
			"actor", a.id,
			"partition", p.id,
			"group", m.Group.Name,
			"position", position,
			"standing", standing)
		if standing == owned {
			lag += m.group.Lag(each)
		}
	}
	var generation any
	if m.Generation >= 0 && !m.Ended() {
		generation = int64(m.Generation)
	}
	fields := []any{
		"actor", a.id,
		"group", m.Group.Name,
		"status", m.status(),
		"frozen", m.Frozen,
		"generation", generation,
		"lag", lag,
	}
	fields = append(fields, gr.moreMemberFields(m)...)
	gr.tables.show(e, row{"members", a.id}, fields...)
}

func (gr *groupRows) showCommit(e *entry, at position, offset int64) {
	gr.tables.show(e, at.commitRow(),
		"group", at.group,
		"partition", at.partition.id,
		"offset", offset)
}
