package run

import (
	"cmp"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/internal/view/model"
)

const maxTopics = 4

var (
	errNoTopic = message{"there is no topic {0}: create it with topic {0}",
		"ไม่มี topic ชื่อ {0} ให้สร้างด้วย topic {0} ก่อน"}
	errMeantTopic = message{"there is no topic {0}: did you mean {1}?",
		"ไม่มี topic ชื่อ {0} หมายถึง {1} หรือเปล่า"}
	errNoPartition = message{
		"{0} has no partition {1}: it has {2}, counted from 0; topic {0} partitions=N adds more",
		"{0} ไม่มี partition {1} เพราะมีแค่ {2} partition โดยนับจาก 0 เพิ่มได้ด้วย topic {0} partitions=N"}
	errTopicExists = message{"{0} already has {1:partition}: only a higher partitions=N changes it",
		"{0} มีอยู่แล้ว {1} partition แก้ได้แค่ใส่ partitions=N ที่มากกว่าเดิม"}
	errTopicFixed = message{"{0} exists: set {1} with config, or on a new topic",
		"{0} มีอยู่แล้ว ให้ตั้ง {1} ด้วย config หรือตั้งตอนสร้าง topic ใหม่"}
	errTopics = message{"the topics exceed the limit of {0}",
		"จำนวน topic เกินขีดจำกัด {0} topic"}
	errPartitions = message{"the topics exceed the limit of {0} partitions in all; they have {1}",
		"ทุก topic รวมกันเกินขีดจำกัด {0} partition ตอนนี้มีอยู่ {1}"}
)

// scope says which partitions a command acts on if it has neither --topic nor --partition. With
// --topic alone, every scope but the first means all partitions of that topic.
type scope int

const (
	onePartition scope = iota // orders-0
	allPartitions
	consumersPartitions // those of the consumer's topics
)

// targetsOf returns the replicas that a command acts on: of each partition, the one on the broker
// that the command names, or else the leader.
func (s *runner) targetsOf(c *command, scope scope) (all []*model.Log, _ *Error) {
	named, nodes := c.Broker(), s.model.Brokers
	if named.N >= int64(len(nodes)) {
		return nil, s.impossible(c, errNoBroker, named.Text, named.N+1)
	}
	if named.Text == syntax.Coordinator && s.cluster.HostsGroups() {
		named.N = int64(s.model.CoordinatorsBroker().ID)
	}
	partitions, err := s.partitions(c, scope)
	for _, p := range partitions {
		if named.Given() {
			all = append(all, p.Replicas[named.N])
		} else {
			all = append(all, p.Leader)
		}
	}
	return all, err
}

func (s *runner) partitions(c *command, scope scope) ([]*model.Partition, *Error) {
	topics := s.model.Topics
	aboutConsumer := scope == consumersPartitions || c.Has("position") || c.Has("committed") ||
		c.Has("lag")
	if c.Get("argument").Text == "partitions" {
		scope = allPartitions
	}
	group := s.model.Group(cmp.Or(c.Get("GROUP").Text, c.Get("--group").Text))
	switch name := c.Get("--topic"); {
	case name.Text == meta.OffsetsTopic: // like any command without a log, it gets the first one
		return s.model.Partitions[:1], s.canSelectOffsetsLog(c)
	case name.Given():
		t := s.model.Topic(name.Text)
		if t == nil {
			return nil, s.unknownTopic(c, name.Text)
		}
		topics = []*model.Topic{t}
	case aboutConsumer && group != nil && len(group.Topics) > 0:
		topics = group.Topics
	case aboutConsumer && !c.Has("GROUP") && s.consumerOf(c) != nil:
		topics = s.consumerOf(c).Topics
	case scope != allPartitions:
		topics = topics[:1]
	}
	if scope != onePartition && !c.Has("--partition") {
		return model.PartitionsOf(topics), nil
	}
	t, index := topics[0], c.Get("--partition").N
	if index >= int64(len(t.Partitions)) {
		return nil, s.impossible(c, errNoPartition, literal.Name(t.Name), index, len(t.Partitions))
	}
	return t.Partitions[index:][:1], nil
}

// logOptionsOf returns the options that choose a partition.
func logOptionsOf(p *model.Partition) string {
	return "--topic " + literal.Name(p.Topic.Name) + " --partition " + itoa(int64(p.Index))
}

// unknownTopic also knows the name of a partition, as the transcript prints it.
func (s *runner) unknownTopic(c *command, name string) *Error {
	for _, p := range s.model.Partitions {
		if p.Name == name {
			return s.impossible(c, errMeantTopic, name, logOptionsOf(p))
		}
	}
	return s.unknownName(c, "topic", literal.Name(name), errNoTopic, errMeantTopic)
}

// unknownName reports a name that the command starter has not introduced, with the likely one.
func (s *runner) unknownName(c *command, starter, name string, unknown, meant message) *Error {
	if near := option.Near(name, s.names(starter)); near != nil {
		return s.impossible(c, meant, name, literal.Name(near[0]))
	}
	return s.impossible(c, unknown, name)
}

// target returns the first replica that the running command acts on.
func (s *runner) target() *model.Log { return s.targets[0] }

func (s *runner) canChangeTopic(c *command, _ *model.Log) *Error {
	metadata, added := s.model, c.Number("partitions", 1)
	if t := metadata.Topic(c.Get("NAME").Text); t != nil {
		if overrides := topicOverrides(c); len(overrides) > 0 {
			return s.impossible(c, errTopicFixed, t.Name, overrides[0].Name)
		}
		if added -= int64(len(t.Partitions)); added <= 0 {
			return s.impossible(c, errTopicExists, t.Name, len(t.Partitions))
		}
	} else if len(metadata.Topics) == maxTopics {
		return s.impossible(c, errTopics, maxTopics)
	}
	return s.needPartitionRoom(c, added)
}

func (s *runner) needPartitionRoom(c *command, added int64) *Error {
	now := len(s.model.Partitions)
	if int64(now)+added > meta.MaxScenarioPartitions {
		return s.impossible(c, errPartitions, meta.MaxScenarioPartitions, now)
	}
	return nil
}

func topicOverrides(c *command) []meta.Override {
	given := meta.Given{}
	c.AddSettings(given)
	return given.Overrides()
}

// topic creates a topic, or adds partitions to one.
func (s *runner) topic(c *command) *Error {
	name, total := c.Get("NAME").Text, c.Number("partitions", 1)
	if t := s.cluster.Metadata().Topic(name); t != nil {
		return s.failure(c, s.cluster.AddPartitions(t, total))
	}
	_, err := s.cluster.CreateTopic(name, total, topicOverrides(c))
	return s.failure(c, err)
}
