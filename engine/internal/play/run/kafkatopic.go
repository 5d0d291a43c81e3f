package run

import (
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/view/model"
)

var (
	errCannotPlace = message{"topic needs the controller and an active broker: restart them, and wait",
		"topic ต้องมี controller และ broker ที่ใช้งานได้อย่างน้อยหนึ่งตัว ให้ restart แล้ว wait ก่อน"}
	errNothingToAlter = message{
		"{0} already has {1:partition}: give a higher partitions=N, or only the settings to change",
		"{0} มีอยู่แล้ว {1} partition ให้ใส่ partitions=N ที่มากกว่าเดิม หรือใส่แค่ setting ที่จะแก้"}
)

func (s *kafkaMode) canCreateOrAlterTopic(c *command, l *model.Log) *Error {
	if !s.kafka.CanPlace() {
		return s.impossible(c, errCannotPlace)
	}
	if c.Get("NAME").Text == meta.OffsetsTopic {
		return s.needOffsetsLog(c)
	}
	t := s.cluster.Metadata().Topic(c.Get("NAME").Text)
	if t == nil {
		return s.canChangeTopic(c, l)
	}
	added := addedPartitions(c, t)
	changesNothing := added == 0 && len(topicOverrides(c)) == 0
	if added < 0 || changesNothing {
		return s.impossible(c, errNothingToAlter, t.Name, len(t.Partitions()))
	}
	return s.needPartitionRoom(c, added)
}

// addedPartitions returns by how many partitions a topic command would grow an existing topic.
func addedPartitions(c *command, t *meta.Topic) int64 {
	current := int64(len(t.Partitions()))
	return c.Number("partitions", current) - current
}

// createOrAlterTopic changes the settings before it adds partitions, so that those start with the
// new ones.
func (s *kafkaMode) createOrAlterTopic(c *command) *Error {
	t := s.cluster.Metadata().Topic(c.Get("NAME").Text)
	overrides := topicOverrides(c)
	if t == nil || len(overrides) == 0 {
		return s.topic(c)
	}
	err := s.kafka.AlterTopic(t, overrides)
	if err != nil || addedPartitions(c, t) == 0 {
		return s.failure(c, err)
	}
	return s.topic(c)
}
