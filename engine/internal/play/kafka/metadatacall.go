package kafka

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// This file has what a broker answers about the cluster, which may be out of date.

// leaderAndEpoch is a partition's leader, as a broker reports it to a client.
type leaderAndEpoch struct {
	broker *Broker // nil for none
	epoch  int32
}

func (b *Broker) knownLeader(p *meta.Partition) leaderAndEpoch {
	known := b.Replica(p).Known()
	if known.Leader == meta.NoLeader {
		return leaderAndEpoch{epoch: known.Epoch}
	}
	return leaderAndEpoch{broker: b.cluster.brokers[known.Leader], epoch: known.Epoch}
}

// leaderHint returns the leader that the broker names along with an error, or the zero value.
//
// Source: KafkaApis.getCurrentLeader, 4.1.0.
func (b *Broker) leaderHint(p *meta.Partition, code kerr.Code) leaderAndEpoch {
	if code != kerr.NotLeaderOrFollower && code != kerr.FencedLeaderEpoch {
		return leaderAndEpoch{}
	}
	return b.knownLeader(p)
}

// metadataCall is a Metadata request and, once it is answered, its response.
type metadataCall struct {
	call
	brokers []*Broker       // those that are not fenced
	results []topicMetadata // one for each of the topics
}

// topicMetadata is the part of a Metadata response for one topic.
type topicMetadata struct {
	err        kerr.Code
	partitions []*meta.Partition
	leaders    []leaderAndEpoch // one for each partition
}

// newMetadataCall returns a request for the brokers, and for the leaders of some topics.
func newMetadataCall(topics []string) *metadataCall {
	c := &metadataCall{}
	c.call = call{
		api:     "Metadata",
		topics:  topics,
		body:    event.Metadata{Topics: topics},
		handler: c.handle,
	}
	return c
}

func (c *metadataCall) handle(at *Broker) error {
	isFenced := func(b *Broker) bool { return at.process.member.BelievesFenced(b.ID) }
	c.brokers = slices.DeleteFunc(slices.Clone(at.cluster.brokers), isFenced)
	for _, name := range c.topics {
		result := c.describeTopic(at, name)
		at.cluster.Spend(int64(len(result.partitions)))
		c.results = append(c.results, result)
	}
	c.reply(c.body)
	return nil
}

func (c *metadataCall) describeTopic(at *Broker, name string) topicMetadata {
	injected := c.injectedError(name)
	if injected != kerr.None {
		return topicMetadata{err: injected}
	}
	topic := at.cluster.Metadata().Topic(name)
	if topic == nil {
		return topicMetadata{err: kerr.UnknownTopicOrPartition}
	}
	result := topicMetadata{partitions: topic.Partitions()}
	for _, p := range result.partitions {
		result.leaders = append(result.leaders, at.knownLeader(p))
	}
	return result
}
