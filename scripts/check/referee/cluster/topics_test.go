package cluster

import (
	"maps"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/check/referee/realkafka"
)

// followerBackoff covers the second for which a follower backs off, if it asks before its leader
// knows of a new partition.
const followerBackoff = 1200 * time.Millisecond

// partition is one of the script's.
type partition struct {
	topic           string // as Kafka knows it
	index           int32
	flushes         bool // after each batch
	caches          [brokerCount]pageCache
	consumersBefore []*consumer // those that were started before it was created
}

// replicasFrom returns the script's brokers in turn, starting with the leader.
func (p *plan) replicasFrom(leader int32) (ids []int32) {
	for i := range p.replicas {
		ids = append(ids, (leader+i)%p.replicas)
	}
	return ids
}

func (p *player) topic(s step) {
	topic := s.subject() + p.suffix
	settings := s.settings()
	count := int32(max(number(settings["partitions"]), 1))
	delete(settings, "partitions")
	existing := p.partitionsOf(topic)
	if existing == nil {
		p.createTopic(topic, count, settings)
		return
	}
	if int(count) > len(existing) {
		p.growTopic(topic, count)
	}
	if len(settings) > 0 {
		p.alterTopic(topic, settings)
	}
}

// addPartitions notes that a topic has grown to count partitions, and returns the new replicas.
func (p *player) addPartitions(topic string, count int32, flushes bool) (replicas [][]int32) {
	for i := int32(len(p.partitionsOf(topic))); i < count; i++ {
		added := &partition{topic: topic, index: i, flushes: flushes, consumersBefore: p.consumers}
		p.partitions = append(p.partitions, added)
		replicas = append(replicas, p.plan.replicasFrom(i))
	}
	return replicas
}

func (p *player) createTopic(topic string, count int32, own map[string]string) {
	settings := maps.Clone(p.plan.topic)
	maps.Copy(settings, own)
	replicas := p.addPartitions(topic, count, settings["flush.messages"] == "1")
	must(p.t, p.kafka.CreateTopic(topic, replicas, settings))
	if p.plan.replicas > 1 {
		time.Sleep(followerBackoff)
	}
}

func (p *player) growTopic(topic string, count int32) {
	grown := kmsg.CreatePartitionsRequestTopic{Topic: topic, Count: count}
	added := p.addPartitions(topic, count, p.partitionsOf(topic)[0].flushes)
	for _, ids := range added {
		assignment := kmsg.CreatePartitionsRequestTopicAssignment{Replicas: ids}
		grown.Assignment = append(grown.Assignment, assignment)
	}
	request := kmsg.NewPtrCreatePartitionsRequest()
	request.Topics = append(request.Topics, grown)
	r, err := p.kafka.Request(realkafka.Controller, request)
	must(p.t, err)
	must(p.t, kerr.ErrorForCode(r.(*kmsg.CreatePartitionsResponse).Topics[0].ErrorCode))
	time.Sleep(followerBackoff) // in which the brokers also learn of the partitions
}

func (p *player) alterTopic(topic string, settings map[string]string) {
	resource := kmsg.IncrementalAlterConfigsRequestResource{
		ResourceType: kmsg.ConfigResourceTypeTopic,
		ResourceName: topic,
	}
	for name, value := range settings {
		config := kmsg.IncrementalAlterConfigsRequestResourceConfig{Name: name, Value: &value}
		resource.Configs = append(resource.Configs, config)
	}
	request := kmsg.NewPtrIncrementalAlterConfigsRequest()
	request.Resources = append(request.Resources, resource)
	r, err := p.kafka.Request(realkafka.Controller, request)
	must(p.t, err)
	must(p.t, kerr.ErrorForCode(r.(*kmsg.IncrementalAlterConfigsResponse).Resources[0].ErrorCode))

	if count, ok := settings["flush.messages"]; ok {
		for _, of := range p.partitionsOf(topic) {
			of.flushes = count == "1"
		}
	}
}
