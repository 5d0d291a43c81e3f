package story

import (
	"slices"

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

	// These are the values that groupRows showed last.
	shown       groupValues
	shownListed []*model.Run
	shownLags   map[*model.Partition]int64
}

// groupValues determine a group's row, together with its listed members.
type groupValues struct {
	state              group.State
	generation, lag    int64
	assignor, protocol string
	leader             *model.Run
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

	// These are the values that groupRows showed last.
	shown            memberValues
	shownAssignments map[*model.Partition]assignmentValues
}

// memberValues determine a member's row.
type memberValues struct {
	status                string
	isFrozen              bool
	generation, lag, rate int64
	trend                 model.Trend
}

// assignmentValues determine a row of the table assignments. The zero value stands for no row.
type assignmentValues struct {
	standing    string
	position    int64
	hasPosition bool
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
