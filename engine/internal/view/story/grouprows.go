package story

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
)

// groupRows keeps the tables groups, members, lags and commits, and the members' assignments. One
// event can change many of those rows: a commit changes three lags, and an eviction makes
// assignments stale. So show derives them all from the model, and writes those that differ.
// That happens at every new offset, so it compares plain values before it builds a row's fields.
type groupRows struct {
	model      *model.Model
	tables     *tables
	actors     *actorRows
	partitions *partitionRows

	all []*consumerGroup

	// lagTrend is set in Kafka mode, where a member's row also has its rate and that trend.
	lagTrend func(*member) model.Trend
}

func newGroupRows(c *common) *groupRows {
	return &groupRows{
		model:      c.model,
		tables:     c.tables,
		actors:     c.actors,
		partitions: c.partitions,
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
		g = &consumerGroup{
			Group:     run.Group,
			readers:   map[*partition]*actor{},
			shownLags: map[*model.Partition]int64{},
		}
		gr.all = append(gr.all, g)
	}
	if !slices.Contains(g.topics, run.Topics[0]) {
		g.topics = append(g.topics, run.Topics[0])
	}
	a.member = &member{Run: run, group: g, shownAssignments: map[*model.Partition]assignmentValues{}}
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
		for _, a := range g.members {
			gr.showMember(e, a)
		}
	}
}

// showLags returns the group's total lag.
func (gr *groupRows) showLags(e *entry, g *consumerGroup) (total int64) {
	for _, topic := range g.topics {
		for _, p := range topic.Partitions {
			lag := g.Lag(p)
			total += lag
			if shown, ok := g.shownLags[p]; ok && lag == shown {
				continue
			}
			g.shownLags[p] = lag
			gr.tables.show(e, row{"lags", g.Name + "/" + p.Name},
				"group", g.Name,
				"partition", p.Name,
				"lag", lag)
		}
	}
	return total
}

func (gr *groupRows) showGroup(e *entry, g *consumerGroup) {
	now := gr.valuesOf(g)
	now.lag = gr.showLags(e, g)
	listed := g.listed()
	if now == g.shown && slices.Equal(listed, g.shownListed) {
		return
	}
	g.shown, g.shownListed = now, listed

	var leader any
	if g.Leader != nil {
		leader = gr.actors.consumer(g.Leader.Name).id
	}
	var members []string
	for _, run := range listed {
		members = append(members, gr.actors.consumer(run.Name).id)
	}
	slices.Sort(members)
	fields := []any{
		"state", string(now.state),
		"generation", now.generation,
		"assignor", now.assignor,
		"leader", leader,
		"members", slices.Compact(members),
		"lag", now.lag,
	}
	g.showsProtocol = g.showsProtocol || g.usesConsumerProtocol()
	if g.showsProtocol {
		fields = append(fields, "protocol", now.protocol)
	}
	gr.tables.show(e, row{"groups", g.Name}, fields...)
}

// valuesOf leaves out the lag.
func (gr *groupRows) valuesOf(g *consumerGroup) groupValues {
	v := groupValues{
		state:      g.State,
		generation: int64(g.Generation),
		leader:     g.Leader,
		assignor:   gr.model.Settings.Consumers.Assignor,
		protocol:   "classic",
	}
	if v.state == group.Dead { // nobody has joined it yet
		v.state = group.Empty
	}
	if g.Leader != nil {
		v.assignor = g.Leader.Settings.Assignor
	}
	if preferred, _, isList := strings.Cut(v.assignor, ","); isList {
		v.assignor = cmp.Or(g.Assignor, preferred)
	}
	if g.usesConsumerProtocol() {
		v.protocol = "consumer"
		v.assignor = cmp.Or(g.Assignor, group.UniformAssignor)
	}
	return v
}

func (gr *groupRows) showMember(e *entry, a *actor) {
	m := a.member
	now := memberValues{status: m.status(), isFrozen: m.Frozen, generation: -1}
	for _, p := range m.Topics[0].Partitions {
		if gr.showAssignment(e, a, p) == owned {
			now.lag += m.group.Lag(p)
		}
	}
	if !m.Ended() {
		now.generation = int64(m.Generation)
	}
	if gr.lagTrend != nil {
		now.rate, now.trend = m.Settings.Rate, gr.lagTrend(m)
	}
	if now == m.shown {
		return
	}
	m.shown = now

	var generation any
	if now.generation >= 0 {
		generation = now.generation
	}
	fields := []any{
		"actor", a.id,
		"group", m.Group.Name,
		"status", now.status,
		"frozen", now.isFrozen,
		"generation", generation,
		"lag", now.lag,
	}
	if gr.lagTrend != nil {
		fields = append(fields, "rate", rateOf(now.rate), "trend", string(now.trend))
	}
	gr.tables.show(e, row{"members", a.id}, fields...)
}

// showAssignment returns a member's standing in a partition.
func (gr *groupRows) showAssignment(e *entry, a *actor, in *model.Partition) string {
	m := a.member
	now := assignmentValues{standing: m.standing(in)}
	if now.standing == owned || now.standing == stale {
		now.position, now.hasPosition = m.Positions[in]
	}
	if now == m.shownAssignments[in] {
		return now.standing
	}
	m.shownAssignments[in] = now

	p := gr.partitions.named(in.Name)
	if now.standing == "" {
		gr.tables.hide(e, assignment(a, p))
		return ""
	}
	var position any
	if now.hasPosition {
		position = now.position
	}
	gr.tables.show(e, assignment(a, p),
		"actor", a.id,
		"partition", p.id,
		"group", m.Group.Name,
		"position", position,
		"standing", now.standing)
	return now.standing
}

func (gr *groupRows) showCommit(e *entry, at position, offset int64) {
	gr.tables.show(e, at.commitRow(),
		"group", at.group,
		"partition", at.partition.id,
		"offset", offset)
}
