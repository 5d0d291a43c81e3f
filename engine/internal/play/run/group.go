package run

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/transcript"
)

// The limits of consumers with --group. The coordinator also keeps members that have crashed, until
// they expire.
const maxGroups, maxMembers, maxMemberIDs = 4, 12, 36

var (
	errNoConsumer = message{"there is no consumer {0}: start it with consumer {0}",
		"ไม่มี consumer ชื่อ {0} ให้เริ่มด้วย consumer {0} ก่อน"}
	errIsGroup = message{"{0} is a group: name one of its consumers, such as {1}",
		"{0} เป็น group ให้ระบุชื่อ consumer ใน group นั้น เช่น {1}"}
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
	errGroups  = message{"the groups exceed the limit of {0}", "จำนวน group เกินขีดจำกัด {0} group"}
	errMembers = message{"the members exceed the limit of {0}: let one leave first",
		"จำนวน member เกินขีดจำกัด {0} ตัว ให้ leave ออกไปสักตัวก่อน"}
	errMemberIDs = message{"the running and crashed members exceed the limit of {0}: " +
		"wait until the crashed ones expire",
		"member ที่ทำงานอยู่รวมกับที่ crash ไปแล้วเกินขีดจำกัด {0} ตัว ให้ wait จนตัวที่ crash หมด session ก่อน"}
	nothing = message{"none", "ไม่มี"}
)

func (s *runner) canStartConsumer(c *command, _ *model.Log) *Error {
	groups := s.names("group")
	if !c.Has("--group") || groups == nil {
		return nil
	}
	ids := 0
	for _, g := range s.model.Groups {
		ids += len(g.Listed)
	}
	others := 0
	for _, other := range s.model.Consumers {
		if other.IsMember && !other.Ended() && other.Name != c.Get("NAME").Text {
			others++
		}
	}
	switch {
	case len(groups) == maxGroups && !slices.Contains(groups, c.Get("--group").Text):
		return s.impossible(c, errGroups, maxGroups)
	case others == maxMembers:
		return s.impossible(c, errMembers, maxMembers)
	case ids >= maxMemberIDs:
		return s.impossible(c, errMemberIDs, maxMemberIDs)
	}
	return nil
}

func (s *runner) unknownConsumer(c *command, name string) *Error {
	if g := s.model.Group(name); g != nil && len(g.Consumers) > 0 {
		return s.impossible(c, errIsGroup, name, g.Consumers[0].Name)
	}
	return s.unknownName(c, "consumer", name, errNoConsumer, errMeantConsumer)
}

// canAct refuses poll, process, commit and seek. A fenced member gets its error as a result.
func (s *runner) canAct(c *command, r *model.Log) *Error {
	who := s.consumerOf(c)
	if who == nil && c.Has("--from") {
		return s.unknownConsumer(c, c.Get("--from").Text)
	} else if who == nil || !who.IsMember {
		return nil
	}
	switch m := who.Run; {
	case m.Frozen:
		return s.impossible(c, errFrozen, m.Name, c.Name())
	case m.State == event.Closed || m.Ended() && c.Name() == "seek":
		return s.impossible(c, errEnded, m.Name, m.Group.Name)
	case c.Has("--topic") && r.Partition.Topic.Name != m.Topic:
		return s.impossible(c, errOtherTopic, m.Name, m.Topic)
	case c.Has("--partition") && c.Name() != "poll" && !m.Owns(r.Partition):
		return s.impossible(c, transcript.NotOwned, m.Name, r.Partition.Name)
	case c.Name() == "seek" && len(m.Owned) == 0:
		return s.impossible(c, errOwnsNothing, m.Name)
	}
	return nil
}

// canControlMember refuses leave, freeze and thaw.
func (s *runner) canControlMember(c *command, _ *model.Log) *Error {
	name := c.Get("NAME").Text
	switch who := s.model.Consumer(name); {
	case who == nil && c.Name() == "freeze" && s.model.Producer(name) != nil:
		return s.impossible(c, errFreezeProducer, name)
	case who == nil:
		return s.unknownConsumer(c, name)
	case !who.IsMember:
		return s.impossible(c, errNotMember, name)
	case who.Ended():
		return s.impossible(c, errEnded, name, who.Group.Name)
	case c.Name() == "thaw" && !who.Frozen:
		return s.impossible(c, errNotFrozen, name)
	case c.Name() == "freeze" && who.Frozen:
		return s.impossible(c, errFrozenAlready, name)
	case c.Name() == "leave" && who.Frozen:
		return s.impossible(c, errFrozen, name, c.Name())
	}
	return nil
}
