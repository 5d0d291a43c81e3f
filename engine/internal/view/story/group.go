package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/model"
)

// One event can change many rows of a group: a commit changes three lags, and an eviction makes
// assignments stale. So showGroup derives them all from the model, and reports those that differ.

// consumerGroup is a row of the table groups.
type consumerGroup struct {
	*model.Group
	members []*actor       // whose latest run is a member of this group
	topics  []*model.Topic // that members have read
	joins   []*model.Run   // that wait for the next generation

	readers map[*partition]*actor // who took each partition last
}

// member is a row of the table members.
type member struct {
	*model.Run // its latest run
	group      *consumerGroup
	hasAsked   bool     // it has begun to join at least once
	isJoining  bool     // from then until it has its share, or is dropped
	incoming   []string // its share of the leader's plan, until it takes it
	taking     *taking
}

// position is a group's place in a partition.
type position struct {
	group     string
	partition *partition
}

func (s *Story) groupNamed(name string) *consumerGroup {
	if i := slices.IndexFunc(s.groups, func(g *consumerGroup) bool { return g.Name == name }); i >= 0 {
		return s.groups[i]
	}
	return nil
}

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
	case len(m.Owned) == 0:
		return "idle"
	}
	return "active"
}

// The standings of an assignment.
const owned, moving, stale = "owned", "moving", "stale"

// standing returns "" if the member has nothing to do with the partition.
func (m *member) standing(p *model.Partition) string {
	switch owner := m.group.Owners[p.Name]; {
	case m.Ended():
	case m.Owns(p) && m.isListed() && (owner == nil || owner == m.Run):
		return owned
	case m.Owns(p):
		return stale
	case slices.Contains(m.incoming, p.Name):
		return moving
	}
	return ""
}

// showGroups gives an event the changes of the groups' rows since the last call.
func (s *Story) showGroups(e *entry) {
	for i := 0; e != nil && i < len(s.groups); i++ {
		s.showGroup(e, s.groups[i])
	}
}

func (s *Story) showGroup(e *entry, g *consumerGroup) {
	var lag int64
	for _, p := range model.PartitionsOf(g.topics) {
		lag += g.Lag(p)
		s.show(e, row{"lags", g.Name + "/" + p.Name}, "group", g.Name, "partition", p.Name,
			"lag", g.Lag(p))
	}
	state := g.State
	if state == group.Dead { // nobody has joined it yet
		state = group.Empty
	}
	var leader any
	assignor := s.consumerSettings().Assignor
	if g.Leader != nil {
		leader, assignor = s.consumer(g.Leader.Name).id, g.Leader.Settings.Assignor
	}
	var listed []string
	for _, l := range g.Listed {
		listed = append(listed, s.consumer(l.Member.Name).id)
	}
	slices.Sort(listed)
	s.show(e, row{"groups", g.Name}, "state", string(state), "generation", int64(g.Generation),
		"assignor", assignor, "leader", leader, "members", slices.Compact(listed),
		"lag", lag)
	for _, a := range g.members {
		s.showMember(e, a)
	}
}

func (s *Story) showMember(e *entry, a *actor) {
	m, lag := a.member, int64(0)
	for _, each := range m.Topics[0].Partitions {
		p, standing := s.partitions[each.Name], m.standing(each)
		if standing == "" {
			s.hide(e, assignment(a, p))
			continue
		}
		var position any
		if offset, ok := m.Positions[each]; ok && standing != moving {
			position = offset
		}
		s.show(e, assignment(a, p), "actor", a.id, "partition", p.id, "group", m.Group.Name,
			"position", position, "standing", standing)
		if standing == owned {
			lag += m.group.Lag(each)
		}
	}
	var generation any
	if m.Generation >= 0 && !m.Ended() {
		generation = int64(m.Generation)
	}
	fields := []any{"actor", a.id, "group", m.Group.Name, "status", m.status(),
		"frozen", m.Frozen, "generation", generation, "lag", lag}
	s.show(e, row{"members", a.id}, append(fields, s.paceOf(m)...)...)
}

// show makes a row, or changes the fields that differ from the last call for it.
func (s *Story) show(e *entry, r row, fields ...any) {
	old := s.shown[r]
	if s.shown[r] = fields; old == nil {
		s.add(e, r, fields...)
		return
	}
	var changed []any
	for i := 1; i < len(fields); i += 2 {
		if !isSame(fields[i], old[i]) {
			changed = append(changed, fields[i-1], fields[i])
		}
	}
	if changed != nil {
		s.set(e, r, changed...)
	}
}

func isSame(value, old any) bool {
	switch value := value.(type) {
	case []string:
		return slices.Equal(value, old.([]string))
	case jsonenc.Raw:
		was, _ := old.(jsonenc.Raw)
		return slices.Equal(value, was)
	}
	return value == old
}

// hide removes a row that show has made, if there is one.
func (s *Story) hide(e *entry, r row) {
	if s.shown[r] != nil {
		delete(s.shown, r)
		s.remove(e, r)
	}
}

// lastKept returns the step's last event that is sure to be told, or nil.
func (s *Story) lastKept() *entry {
	for i := len(s.pending) - 1; i >= 0; i-- {
		if s.pending[i].idle == nil {
			return s.pending[i]
		}
	}
	return nil
}

func (s *Story) consumerSettings() meta.ConsumerSettings {
	return s.model.Settings.Consumers
}

func (s *Story) partitionsOf(all []string) (found []*partition) {
	for _, p := range all {
		found = append(found, s.partitions[p])
	}
	return found
}
