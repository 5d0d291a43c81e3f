package broker

import (
	"errors"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/meta"
)

// DescribeTopic returns the topic that a Metadata request names. If it is missing, and both the
// request and auto.create.topics.enable allow it, the topic is created and returned as created. As
// in Kafka, the error still says that it does not exist, so the client has to ask again.
//
// Errors: request.ErrUnknownPartition; those of CreateTopic, except meta.ErrExists.
// Source: KafkaApis.getTopicMetadata and DefaultAutoTopicCreationManager.createTopics, 4.1.0.
func (b *Broker) DescribeTopic(name string, allowCreate bool) (t, created *meta.Topic, err error) {
	cluster := b.cfg.Metadata
	if t = cluster.Topic(name); t != nil {
		return t, nil, nil
	}
	if !kafkafmt.IsTopicName(name) {
		return nil, nil, meta.CheckName(name)
	}
	if allowCreate && cluster.Settings.AutoCreate {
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
