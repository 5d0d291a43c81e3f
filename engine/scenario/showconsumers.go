package scenario

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/play/txntext"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/jsonenc"
)

var (
	noCommits     = message{"nothing has been committed yet", "ยังไม่มีการ commit"}
	inTransaction = message{" (in a transaction of producer {0})",
		" (ใน transaction ของ producer {0})"}
	noGroups = message{"no member has started yet", "ยังไม่มี member"}
)

// offsetText writes a missing offset as a dash.
func offsetText(offset int64) string {
	if offset < 0 {
		return "-"
	}
	return itoa(offset)
}

func (c *consumer) positionText(p *meta.Partition) string {
	if position, ok := c.positions[p]; ok {
		return itoa(position)
	}
	return "-"
}

func valuesOf(records []polledRecord) string {
	var values list
	for _, r := range records {
		values.add(syntax.Quote(r.value))
	}
	return values.String()
}

// showConsumers has a row for each consumer and partition. The totals are in a consumer's first.
func (s *Session) showConsumers() {
	if len(s.consumers) == 0 {
		s.print("consumer", noProducers)
		return
	}
	table := newTable("lrrrrl", "consumer", "position", "committed", "lost", "repeated", "processed")
	for _, c := range s.consumers {
		totals := []string{itoa(c.lost), itoa(c.repeated), c.processed.String()}
		if len(c.positions) == 0 {
			table.Add(append([]string{c.name, "-", "-"}, totals...)...)
		}
		for _, p := range c.assigned() {
			row := []string{s.tag(p) + c.name, itoa(c.positions[p]), offsetText(c.committedAt(p))}
			table.Add(append(row, totals...)...)
			totals = make([]string, len(totals))
		}
	}
	s.printTable(table)
}

func (s *Session) showOffsets() error {
	coordinator, err := s.cluster.StartCoordinator()
	if err != nil {
		return err
	}
	all, err := coordinator.Records()
	if len(all) == 0 {
		s.print("offsets", noCommits)
		return err
	}
	s.print("offsets", verbatim, sim.OffsetsDir)
	align := "rlr"
	if coordinator.GroupNames() != nil || s.cluster.HasTransactions() {
		align = "rll"
	}
	table := newTable(align, "offset", "key", "value")
	for _, r := range all {
		if r.IsMarker {
			table.Add(itoa(r.LogOffset), "producer "+itoa(r.ProducerID),
				"("+txntext.Decision(r.Commit)+" marker)")
			continue
		} else if c := r.Offset; c != nil {
			value := itoa(c.Offset)
			if r.ProducerID >= 0 {
				value += s.say(inTransaction, r.ProducerID)
			}
			table.Add(itoa(r.LogOffset), c.Group+" "+c.Topic+" "+itoa(c.Partition), value)
			continue
		}
		value := "generation " + itoa(int64(r.Generation))
		for _, share := range r.Members {
			value += " " + share.Member.Name + "=" + strings.Join(sim.PartitionNames(share.Partitions), ",")
		}
		table.Add(itoa(r.LogOffset), r.Group, value)
	}
	s.printTable(table)
	return err
}

// memberView is a member as show and the JSON report it.
type memberView struct {
	sim.Share // what it believes it owns or, once it has ended, what the coordinator keeps for it
	state     string
}

// viewMembers returns the coordinator's members, and then those that run outside the group.
func (s *Session) viewMembers(g sim.Group) (all []memberView) {
	for _, share := range g.Members {
		m, state := share.Member, string(share.Member.State)
		if share.Stale {
			state = "stale"
		} else if m.Idle() {
			state = "idle"
		}
		if !m.Ended() && !share.Stale {
			share.Partitions = m.Owned
		}
		all = append(all, memberView{share, state})
	}
	for _, m := range s.cluster.Coordinator().Members() {
		isListed := slices.ContainsFunc(all,
			func(v memberView) bool { return v.Member == m && !v.Stale })
		if m.Group == g.Name && !isListed {
			all = append(all, memberView{sim.Share{Member: m, Partitions: m.Owned}, "outside"})
		}
	}
	return all
}

// showGroups has a row for each member and partition, and for each that lacks the other.
func (s *Session) showGroups() {
	if s.names("group") == nil {
		s.print("group", noGroups)
	}
	for _, name := range s.names("group") {
		coordinator := s.cluster.Coordinator()
		g, unowned := coordinator.Group(name), partitionsOf(s.groups[name].topics)
		table := newTable("lllrrrr", "member", "state", "partition", "position", "committed", "HW", "lag")
		add := func(member, state string, p *meta.Partition, position string) {
			offsets, _ := s.cluster.LeaderOf(p).Offsets() // a log that cannot be opened is restart's error
			table.Add(member, state, p.Name(), position, offsetText(coordinator.CommittedOffset(name, p)),
				itoa(offsets.HighWatermark), itoa(coordinator.Lag(name, p)))
		}
		for _, v := range s.viewMembers(g) {
			if v.Member.Frozen {
				v.state += ",frozen"
			}
			if len(v.Partitions) == 0 {
				table.Add(v.Member.Name, v.state, "-")
			}
			for _, p := range v.Partitions {
				position := "-"
				if offset, ok := v.Member.Positions[p]; ok {
					position = itoa(offset)
				}
				add(v.Member.Name, v.state, p, position)
				unowned = slices.DeleteFunc(unowned, func(other *meta.Partition) bool { return other == p })
			}
		}
		for _, p := range unowned {
			add("-", "", p, "-")
		}
		s.printGroupState(g)
		s.printTable(table)
		var partitions jsonenc.Array
		for _, p := range partitionsOf(s.groups[name].topics) {
			partitions.Add(jsonenc.Object{"topic", p.Topic.Name, "partition", int64(p.Index),
				"committed", coordinator.CommittedOffset(name, p), "lag", coordinator.Lag(name, p)})
		}
		s.describeGroup(g, "partitions", partitions)
	}
}

// describeGroup adds a group to the step's JSON, with more names and values in turn.
func (s *Session) describeGroup(g sim.Group, more ...any) {
	if !s.options.JSON {
		return
	}
	var members jsonenc.Array
	for _, v := range s.viewMembers(g) {
		m := v.Member
		members.Add(jsonenc.Object{"name", m.Name, "state", v.state, "frozen", m.Frozen,
			"generation", int64(m.Generation), "assigned", sim.PartitionNames(v.Partitions)})
	}
	var leader any
	if g.Leader != nil {
		leader = g.Leader.Name
	}
	field := s.step.field("groups")
	all, _ := (*field).(jsonenc.Array)
	all.Add(append(jsonenc.Object{"name", g.Name, "state", string(g.State),
		"generation", int64(g.Generation), "leader", leader, "members", members}, more...))
	*field = all
}
