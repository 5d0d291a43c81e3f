package broker

import (
	"errors"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/meta"
)

// TopicUse is how a request names a topic.
type TopicUse int

// The uses that can create a topic.
const (
	Describe         TopicUse = iota // Metadata that forbids creation
	DescribeOrCreate                 // Metadata that allows it
	ProduceTo
)

// UseTopic returns the topic that a request names, and the topic that it has created, if any.
//
// Unless auto.create.topics.enable is set, any use creates a missing topic and returns it. With
// true only DescribeOrCreate creates it and, as in Kafka, is still told that it does not exist: a
// client that cannot ask again then fails here too. With false nothing creates it.
//
// Errors: partition.ErrUnknownPartition; those of CreateTopic, except meta.ErrExists.
// Source: KafkaApis.getTopicMetadata and DefaultAutoTopicCreationManager.createTopics, 4.1.0.
func (b *Broker) UseTopic(name string, use TopicUse) (t, created *meta.Topic, err error) {
	cluster := b.cfg.Metadata
	if t = cluster.Topic(name); t != nil {
		return t, nil, nil
	}
	switch mode := cluster.Settings.AutoCreate; {
	case mode == meta.CreateOnFirstUse:
		t, isNew, err := b.TopicOrCreate(name)
		if isNew {
			created = t
		}
		return t, created, err
	case use != ProduceTo && !kafkafmt.IsTopicName(name):
		return nil, nil, meta.CheckName(name)
	case use == DescribeOrCreate && mode == meta.CreateOnRequest:
		created, err = b.CreateTopic(name, cluster.Settings.Partitions, nil, false)
		if errors.Is(err, meta.ErrTopicName) { // it collides or is reserved, and Kafka hides that
			b.warn("%v", err)
		} else if err != nil && !errors.Is(err, meta.ErrExists) {
			return nil, nil, err
		}
	}
	return nil, created, UnknownTopic(name)
}

// IsInternalTopic reports whether Kafka keeps a topic of this name for its coordinators.
func IsInternalTopic(name string) bool {
	return name == "__consumer_offsets" || name == "__transaction_state" ||
		name == "__share_group_state"
}
