// Package evidence is what an operator can see of a run: the tables of Kafka's command-line tools,
// the clients' logs, and the metrics of a dashboard. Unlike package report, it explains nothing.
// The commands describe and logs print it, and the story has it as tables.
package evidence

import (
	"encoding/base64"
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/view/model"
)

// Topic is what kafka-topics --describe prints about one topic.
type Topic struct {
	Name, ID          string
	ReplicationFactor int
	Configs           string
	Partitions        []Partition // by index
}

// Partition is one row of a Topic. Its lists of brokers are separated by commas.
type Partition struct {
	Leader, Replicas, ISR, ELR, LastKnownELR string
}

// DescribeTopics returns the topics, oldest first, and then the offsets topic if brokers have it.
//
// Source: TopicCommand.describeTopic, 4.1.0.
//
// Differs from Kafka: the tool asks a broker, whose metadata may be older than the controller's.
func DescribeTopics(m *model.Model) (all []Topic) {
	for _, t := range m.Topics {
		topic := newTopic(t.TopicCreated, len(m.Brokers))
		for _, p := range t.Partitions {
			row := newPartition(p.LeaderName(), p.Assignment, p.ISROrder, p.ELR, p.LastKnown)
			topic.Partitions = append(topic.Partitions, row)
		}
		all = append(all, topic)
	}
	log := &m.OffsetsLog
	if log.Assignment != nil {
		topic := newTopic(log.Topic, len(log.Assignment))
		topic.Configs = offsetsConfigs(log.Topic)
		row := newPartition(m.CoordinatorName(), log.Assignment, log.ISROrder, log.ELR, log.LastKnown)
		topic.Partitions = []Partition{row}
		all = append(all, topic)
	}
	return all
}

// HasRunningBroker reports whether a tool has anything to connect to.
func HasRunningBroker(m *model.Model) bool {
	return slices.ContainsFunc(m.Brokers, func(b *model.Broker) bool { return b.Up })
}

// ChangesTopics reports whether an event can change the result of DescribeTopics in Kafka mode.
func ChangesTopics(what any) bool {
	switch what.(type) {
	case event.PartitionCreated, event.PartitionChanged, event.TopicAltered, event.OffsetsLogChanged:
		return true
	}
	return false
}

func newTopic(t event.TopicCreated, replicationFactor int) Topic {
	return Topic{
		Name:              t.Name,
		ID:                base64.RawURLEncoding.EncodeToString(t.ID[:]),
		ReplicationFactor: replicationFactor,
		Configs:           strings.Join(t.Settings.NonDefaultConfigs(t.Overrides), ","),
	}
}

// offsetsConfigs lists the settings with which Kafka creates the offsets topic, in place of the
// small size limits that only bound the simulator's memory.
//
// Source: GroupCoordinatorService.groupMetadataTopicConfigs, 4.1.0.
func offsetsConfigs(t event.TopicCreated) string {
	configs := []string{"compression.type=producer", "segment.bytes=104857600"}
	for _, config := range t.Settings.NonDefaultConfigs(t.Overrides) {
		name, _, _ := strings.Cut(config, "=")
		if name != "segment.bytes" && name != "max.message.bytes" {
			configs = append(configs, config)
		}
	}
	slices.Sort(configs)
	return strings.Join(configs, ",")
}

func newPartition(leader string, replicas, isr []replica.ID, elr, lastKnown replica.Set) Partition {
	return Partition{
		Leader:       leader,
		Replicas:     brokerList(replicas),
		ISR:          brokerList(isr),
		ELR:          elr.String(),
		LastKnownELR: lastKnown.String(),
	}
}

func brokerList(ids []replica.ID) string {
	var names []string
	for _, id := range ids {
		names = append(names, id.String())
	}
	return strings.Join(names, ",")
}
