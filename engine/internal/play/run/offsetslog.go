package run

import (
	"cmp"

	"kaenlog/engine/internal/server/meta"
)

// This file has the checks of commands that concern __consumer_offsets. The model does not list it
// among the topics, so it is never one of a command's targets.

var (
	errOffsetsNotCreated = message{
		"__consumer_offsets does not exist: lower offsets.topic.replication.factor to {0}",
		"ยังไม่มี __consumer_offsets ให้ลด offsets.topic.replication.factor เหลือ {0}"}
	errOffsetsInternal = message{
		"{0} cannot use __consumer_offsets, which is internal: to read it, write show offsets",
		"ใช้ {0} กับ __consumer_offsets ไม่ได้เพราะเป็น topic ภายใน ถ้าจะอ่านให้เขียน show offsets"}
	errOffsetsPartition = message{"__consumer_offsets has only partition 0",
		"__consumer_offsets มีแค่ partition 0"}
	errNoCoordinator = message{
		"no broker is the coordinator: wait until __consumer_offsets has a running leader",
		"ตอนนี้ไม่มี broker ที่เป็น coordinator ให้ wait จน __consumer_offsets มี leader ที่ทำงานอยู่"}
)

// needOffsetsLog refuses a command unless the brokers have the offsets log.
func (s *runner) needOffsetsLog(c *command) *Error {
	if s.cluster.OffsetsLog() == nil {
		return s.impossible(c, errOffsetsNotCreated, len(s.model.Brokers))
	}
	return nil
}

// canSelectOffsetsLog checks a command that has --topic __consumer_offsets.
func (s *runner) canSelectOffsetsLog(c *command) *Error {
	switch {
	case c.Name() != "elect" || !s.cluster.HostsGroups():
		return s.impossible(c, errOffsetsInternal, c.Name())
	case c.Get("--partition").N > 0:
		return s.impossible(c, errOffsetsPartition)
	}
	return s.needOffsetsLog(c)
}

// canShowOffsets refuses to list a log on the brokers while no coordinator has it open.
func (s *runner) canShowOffsets(c *command) *Error {
	if !s.cluster.HostsGroups() || s.cluster.Coordinator() != nil {
		return nil
	}
	return cmp.Or(s.needOffsetsLog(c), s.impossible(c, errNoCoordinator))
}

// electionPartitions returns the partitions of an elect command. Without --topic and --partition,
// they include the offsets log.
func (s *kafkaMode) electionPartitions(c *command) (all []*meta.Partition) {
	log := s.cluster.OffsetsLog()
	if c.Get("--topic").Text == meta.OffsetsTopic {
		return []*meta.Partition{log}
	}
	for _, l := range s.targets {
		all = append(all, s.partition(l.Partition))
	}
	meansAll := !c.Has("--topic") && !c.Has("--partition")
	if log != nil && meansAll {
		all = append(all, log)
	}
	return all
}
