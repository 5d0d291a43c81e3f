package scenario

import (
	"slices"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// The limits of consumers with --group. The coordinator also keeps members that have crashed, until
// they expire.
const maxGroups, maxMembers, maxMemberIDs = 4, 12, 36

var (
	errNoConsumer = message{"there is no consumer {0}: start it with consumer {0}",
		"ไม่มี consumer ชื่อ {0} ให้เริ่มด้วย consumer {0} ก่อน"}
	errMeantConsumer = message{"there is no consumer {0}: did you mean {1}?",
		"ไม่มี consumer ชื่อ {0} หมายถึง {1} หรือเปล่า"}
	errNoGroup = message{"there is no group {0}: start a member with consumer NAME --group {0}",
		"ไม่มี group ชื่อ {0} ให้เริ่ม member ด้วย consumer NAME --group {0} ก่อน"}
	errMeantGroup = message{"there is no group {0}: did you mean {1}?",
		"ไม่มี group ชื่อ {0} หมายถึง {1} หรือเปล่า"}
	errNoGroups = message{"there is no group yet: start a member with consumer NAME --group G",
		"ยังไม่มี group ให้เริ่ม member ด้วย consumer NAME --group G ก่อน"}
	errNotMember = message{"{0} is not in a group: start it with consumer {0} --group G",
		"{0} ไม่ได้อยู่ใน group ให้เริ่มด้วย consumer {0} --group G ก่อน"}
	errFrozen = message{"{0} is frozen: put thaw {0} before {1}",
		"{0} ค้างอยู่ ให้ thaw {0} ก่อน {1}"}
	errFrozenAlready = message{"{0} is already frozen", "{0} ค้างอยู่แล้ว"}
	errNotFrozen     = message{"{0} is not frozen: put freeze {0} before thaw",
		"{0} ไม่ได้ค้างอยู่ ให้ freeze {0} ก่อน thaw"}
	errEnded = message{"{0} has stopped: start it again with consumer {0} --group {1}",
		"{0} หยุดทำงานไปแล้ว ให้เริ่มใหม่ด้วย consumer {0} --group {1}"}
	errOtherTopic = message{"{0} reads only {1}: give --topic on its consumer line",
		"{0} อ่านแค่ {1} ถ้าจะเปลี่ยนให้ใส่ --topic ที่คำสั่ง consumer"}
	errOwnsNothing = message{"{0} owns no partition to seek in: a rebalance or a poll may give it one",
		"{0} ยังไม่มี partition ให้ seek ต้องได้ partition จาก rebalance หรือ poll ก่อน"}
	notOwned = message{"{0} does not own {1}: show groups lists the owners",
		"{0} ไม่ได้ถือ {1} ดูว่าใครถืออยู่ได้ด้วย show groups"}

	errGroups  = message{"the groups exceed the limit of {0}", "จำนวน group เกินขีดจำกัด {0} group"}
	errMembers = message{"the members exceed the limit of {0}: let one leave first",
		"จำนวน member เกินขีดจำกัด {0} ตัว ให้ leave ออกไปสักตัวก่อน"}
	errMemberIDs = message{"the running and crashed members exceed the limit of {0}: " +
		"wait until the crashed ones expire",
		"member ที่ทำงานอยู่รวมกับที่ crash ไปแล้วเกินขีดจำกัด {0} ตัว ให้ wait จนตัวที่ crash หมด session ก่อน"}
	nothing = message{"none", "ไม่มี"}
)

func (s *Session) canStartConsumer(c *command, _ *sim.Replica) *Error {
	groups := s.names("group")
	if !c.Has("--group") || groups == nil {
		return nil
	}
	coordinator, ids := s.cluster.Coordinator(), 0
	for _, name := range groups {
		ids += len(coordinator.Group(name).Members)
	}
	others := slices.DeleteFunc(coordinator.Members(),
		func(m *sim.Member) bool { return m.Name == c.Get("NAME").Text })
	switch {
	case len(groups) == maxGroups && !slices.Contains(groups, c.Get("--group").Text):
		return s.impossible(c, errGroups, maxGroups)
	case len(others) == maxMembers:
		return s.impossible(c, errMembers, maxMembers)
	case ids >= maxMemberIDs:
		return s.impossible(c, errMemberIDs, maxMemberIDs)
	}
	return nil
}

func (s *Session) unknownConsumer(c *command, name string) *Error {
	return s.unknownName(c, "consumer", name, errNoConsumer, errMeantConsumer)
}

// canAct refuses poll, process, commit and seek. A fenced member gets its error as a result.
func (s *Session) canAct(c *command, r *sim.Replica) *Error {
	if to := c.Get("--to"); to.Given() {
		if s.cluster.Metadata().Topic(to.Text) == nil {
			return s.unknownName(c, "topic", to.Text, errNoTopic, errMeantTopic)
		} else if err := s.canSend(c.Derived("send"), r); err != nil {
			return err
		}
	}
	who := s.consumerOf(c)
	if who == nil && c.Has("--from") {
		return s.unknownConsumer(c, c.Get("--from").Text)
	} else if who == nil || who.member == nil {
		return nil
	}
	switch m := who.member; {
	case m.Frozen:
		return s.impossible(c, errFrozen, m.Name, c.Name())
	case m.State == sim.Closed || m.Ended() && c.Name() == "seek":
		return s.impossible(c, errEnded, m.Name, m.Group)
	case c.Has("--topic") && r.Partition.Topic != m.Topic:
		return s.impossible(c, errOtherTopic, m.Name, m.Topic.Name)
	case c.Has("--partition") && c.Name() != "poll" && !slices.Contains(m.Owned, r.Partition):
		return s.impossible(c, notOwned, m.Name, r.Partition.Name())
	case c.Name() == "seek" && len(m.Owned) == 0:
		return s.impossible(c, errOwnsNothing, m.Name)
	}
	return nil
}

// canControlMember refuses leave, freeze and thaw.
func (s *Session) canControlMember(c *command, _ *sim.Replica) *Error {
	name := c.Get("NAME").Text
	switch who := s.findConsumer(name); {
	case who == nil && c.Name() == "freeze" && s.byName[name] != nil:
		return s.impossible(c, errFreezeProducer, name)
	case who == nil:
		return s.unknownConsumer(c, name)
	case who.member == nil:
		return s.impossible(c, errNotMember, name)
	case who.member.Ended():
		return s.impossible(c, errEnded, name, who.member.Group)
	case c.Name() == "thaw" && !who.member.Frozen:
		return s.impossible(c, errNotFrozen, name)
	case c.Name() == "freeze" && who.member.Frozen:
		return s.impossible(c, errFrozenAlready, name)
	case c.Name() == "leave" && who.member.Frozen:
		return s.impossible(c, errFrozen, name, c.Name())
	}
	return nil
}

func (s *Session) canRebalance(c *command, _ *sim.Replica) *Error {
	if s.names("group") == nil {
		return s.impossible(c, errNoGroups)
	}
	return nil
}

func (s *Session) rebalance(c *command) *Error {
	coordinator := s.cluster.Coordinator()
	s.step.groups = slices.Clone(coordinator.GroupNames())
	s.step.otherwise = func() {
		for _, name := range coordinator.GroupNames() {
			s.printGroupState(coordinator.Group(name))
		}
	}
	return s.failure(c, s.pollGroups(coordinator.Rebalance))
}

// pollGroups lets members do their part of a rebalance, and keeps what they give up for expect.
func (s *Session) pollGroups(poll func() error) error {
	err := poll()
	s.last.revoked = nil
	for _, e := range s.step.events {
		if e, ok := e.Event.(sim.MemberEvent); ok && e.Kind == sim.Revoked {
			s.last.revoked = append(s.last.revoked, e)
		}
	}
	s.printEffects()
	return err
}

func (s *Session) commitAsMember(c *consumer) {
	var partitions []*meta.Partition
	for _, r := range s.ownTargets(c) {
		partitions = append(partitions, r.Partition)
	}
	s.last.memberError = errorName(c.member.Commit(c.run.Placed(partitions)).Err)
	s.step.otherwise = func() { s.print("consumer", commitsNothing, c.name) }
}

func errorName(err error) string { return syntax.CodeName(kerr.CodeOf(err)) }

func (s *Session) leave(cmd *command) *Error {
	c := s.findConsumer(cmd.Get("NAME").Text)
	err := c.member.Close()
	s.tell().Closed(c.name)
	s.printEffects()
	s.printLost(c, s.dropPolled(c))
	return s.failure(cmd, err)
}

// freeze also thaws.
func (s *Session) freeze(c *command) *Error {
	s.findConsumer(c.Get("NAME").Text).member.Freeze(c.Name() == "freeze")
	return nil
}

func (s *Session) restartCoordinator() error {
	coordinator, err := s.cluster.StartCoordinator()
	if err != nil {
		return err
	}
	return coordinator.Restart()
}

func (s *Session) canExpect(c *command, _ *sim.Replica) *Error {
	if from := c.Get("--from"); from.Given() && s.findConsumer(from.Text) == nil {
		return s.unknownConsumer(c, from.Text)
	}
	if group := c.Get("--group"); group.Given() && s.groups[group.Text] == nil {
		return s.unknownName(c, "group", group.Text, errNoGroup, errMeantGroup)
	}
	return nil
}

// consumerValue returns an expectation about a consumer or, with --group, about a whole group.
func (s *Session) consumerValue(cmd *command, name string) (text string, why unknown) {
	c, p := s.consumerOf(cmd), s.target().Partition
	if c == nil {
		return "", unknown{needs: "consumer"}
	}
	groupName, work := c.run.Group, &c.tally
	if cmd.Has("--group") {
		groupName = cmd.Get("--group").Text
		work = &s.groups[groupName].tally
	}
	switch name {
	case "processed":
		return work.processed.String(), why
	case "lost":
		return itoa(work.lost), why
	case "repeated":
		return itoa(work.repeated), why
	case "committed":
		return itoa(s.cluster.Coordinator().CommittedOffset(groupName, p)), why
	case "position":
		if position, ok := c.positions[p]; ok {
			return itoa(position), why
		} else if c.owns(p) {
			return "-1", why
		} else if c.member != nil {
			return "", unknown{notOwner: c.name}
		}
		return "", unknown{needs: "poll --topic " + p.Topic.Name}
	case "assigned", "revoked", "lag":
		return s.partitionsValue(cmd, name, c, groupName), why
	}
	return s.groupValue(cmd, name, c, groupName), why
}

// groupValue returns what the coordinator knows, but for a member's own generation.
func (s *Session) groupValue(cmd *command, name string, c *consumer, groupName string) string {
	g := s.cluster.Coordinator().Group(groupName)
	var members list
	idle := int64(0)
	for _, share := range g.Members {
		if members.add(share.Member.Name); share.Member.Idle() && !share.Stale {
			idle++
		}
	}
	switch {
	case name == "members":
		return members.String()
	case name == "idle":
		return itoa(idle)
	case name == "group-state":
		return string(g.State)
	case !cmd.Has("--from"):
		return itoa(int64(g.Generation))
	case c.member == nil:
		return "-1"
	}
	return itoa(int64(c.member.Generation))
}

// partitionsValue lists the assigned or the revoked partitions, or sums up the lag.
func (s *Session) partitionsValue(cmd *command, name string, c *consumer, groupName string) string {
	coordinator := s.cluster.Coordinator()
	var found []*meta.Partition
	switch {
	case name == "revoked":
		for _, e := range s.last.revoked {
			if e.Member.Group == groupName && (e.Member == c.member || !cmd.Has("--from")) {
				found = append(found, e.Partitions...)
			}
		}
	case name == "lag" && !cmd.Has("--from"):
		found = partitionsOf(s.groups[groupName].topics)
	case cmd.Has("--group"):
		for _, m := range coordinator.Members() {
			if m.Group == groupName && !m.Frozen {
				found = append(found, m.Owned...)
			}
		}
	case c.member != nil:
		found = c.member.Owned
	default:
		found = c.assigned()
	}
	var indexes []int64
	lag := int64(0)
	for _, p := range s.cluster.Metadata().Partitions() {
		if slices.Contains(found, p) && s.isSelected(cmd, p) {
			indexes = append(indexes, int64(p.Index))
			lag += coordinator.Lag(groupName, p)
		}
	}
	if name == "lag" {
		return itoa(lag)
	}
	var text list
	slices.Sort(indexes)
	for _, index := range indexes {
		text.add(itoa(index))
	}
	return text.String()
}
