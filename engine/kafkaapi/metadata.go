package kafkaapi

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

const clusterID = "kaen-log"

// partitionOf returns the id of a topic's partition. If t is nil, that names no partition.
func partitionOf(t *meta.Topic, index int32) request.Partition {
	if t == nil {
		return request.Partition{Index: index}
	}
	return request.Partition{Topic: t.ID, Index: index}
}

// Without authentication everything is allowed. Each bit is an operation of Kafka's AclOperation.
const allClusterOperations, allTopicOperations = 0x1fa0, 0xdf8

// metadata describes the broker and its topics.
//
// Source: KafkaApis.handleTopicMetadataRequest, 4.1.0.
func (b *Broker) metadata(c call, req *kmsg.MetadataRequest) ([]byte, error) {
	var names []string
	var ids [][16]byte
	for _, t := range req.Topics {
		if t.TopicID != ([16]byte{}) {
			ids = append(ids, t.TopicID)
		} else if t.Topic != nil {
			names = append(names, *t.Topic)
		}
	}
	response := kmsg.NewPtrMetadataResponse()
	switch {
	case c.APIVersion < 12 && len(names) < len(req.Topics): // 10 and 11 only have room for ids
		return c.frame(refuseMetadata(req, kerr.InvalidRequest), 0), nil
	case asksForAllTopics(req):
		for _, t := range b.core.Metadata().Topics() {
			response.Topics = append(response.Topics, b.describeFound(c, req, t))
		}
	case len(ids) > 0: // Kafka ignores the names then
		slices.SortFunc(ids, func(x, y [16]byte) int { return bytes.Compare(x[:], y[:]) })
		for _, id := range slices.Compact(ids) {
			response.Topics = append(response.Topics, b.describeByID(c, req, id))
		}
	case len(names) < len(req.Topics):
		return c.frame(refuseMetadata(req, kerr.InvalidRequest), 0), nil
	default:
		slices.Sort(names)
		for _, name := range slices.Compact(names) {
			response.Topics = append(response.Topics, b.describeByName(c, req, name))
		}
	}
	slices.SortStableFunc(response.Topics, func(x, y kmsg.MetadataResponseTopic) int {
		return cmp.Compare(nameOrEmpty(x.Topic), nameOrEmpty(y.Topic))
	})
	response.Brokers = []kmsg.MetadataResponseBroker{
		{NodeID: b.core.NodeID(), Host: c.conn.Host, Port: c.conn.Port}}
	response.ClusterID, response.ControllerID = new(clusterID), b.core.NodeID()
	if req.IncludeClusterAuthorizedOperations {
		response.AuthorizedOperations = allClusterOperations
	}
	return c.frame(response, 0), nil
}

func asksForAllTopics(req *kmsg.MetadataRequest) bool {
	return req.Topics == nil || len(req.Topics) == 0 && req.Version == 0
}

func nameOrEmpty(name *string) string {
	if name == nil {
		return ""
	}
	return *name
}

// refuseMetadata answers a request that has a topic with neither a name nor a usable id.
//
// Source: MetadataRequest.getErrorResponse, 4.1.0.
func refuseMetadata(req *kmsg.MetadataRequest, code kerr.Code) *kmsg.MetadataResponse {
	response := kmsg.NewPtrMetadataResponse()
	response.ErrorCode = int16(code)
	for _, t := range req.Topics {
		r := kmsg.NewMetadataResponseTopic()
		r.Topic, r.TopicID, r.ErrorCode = new(nameOrEmpty(t.Topic)), t.TopicID, int16(code)
		response.Topics = append(response.Topics, r)
	}
	return response
}

func (b *Broker) describeByID(c call, req *kmsg.MetadataRequest,
	id [16]byte) kmsg.MetadataResponseTopic {
	if t := b.core.Metadata().TopicByID(id); t != nil {
		return b.describeFound(c, req, t)
	}
	r := kmsg.NewMetadataResponseTopic()
	r.TopicID, r.ErrorCode = id, int16(kerr.UnknownTopicID)
	return r
}

func (b *Broker) describeFound(c call, req *kmsg.MetadataRequest,
	t *meta.Topic) kmsg.MetadataResponseTopic {
	if err := c.injected(t.Name); err != nil {
		r := b.topicMetadata(req, t.Name, nil, err)
		r.TopicID = t.ID // which may be all that the client knows
		return r
	}
	return b.topicMetadata(req, t.Name, t, nil)
}

func (b *Broker) describeByName(c call, req *kmsg.MetadataRequest,
	name string) kmsg.MetadataResponseTopic {
	if err := c.injected(name); err != nil {
		return b.topicMetadata(req, name, nil, err)
	}
	allowCreate := req.AllowAutoTopicCreation || req.Version < 4 // which cannot forbid it
	t, created, err := b.core.DescribeTopic(name, allowCreate)
	if created != nil {
		b.narrate(name,
			"is created with {0:partition}; as in Kafka, the client gets an error and has to ask again",
			"สร้าง topic ใหม่ มี {0} partition แต่ client จะได้ error และต้องถามอีกครั้ง เหมือนใน Kafka",
			len(created.Partitions()))
	}
	return b.topicMetadata(req, name, t, err)
}

// topicMetadata describes t or, if t is nil, reports err.
func (b *Broker) topicMetadata(req *kmsg.MetadataRequest, name string, t *meta.Topic,
	err error) kmsg.MetadataResponseTopic {
	r := kmsg.NewMetadataResponseTopic()
	r.Topic, r.ErrorCode, r.IsInternal = &name, b.report(name, err), broker.IsInternalTopic(name)
	if req.IncludeTopicAuthorizedOperations {
		r.AuthorizedOperations = allTopicOperations
	}
	if t != nil {
		r.TopicID = t.ID
	}
	replicas := []int32{b.core.NodeID()}
	for i := int32(0); t.Has(i); i++ {
		r.Partitions = append(r.Partitions, kmsg.MetadataResponseTopicPartition{Partition: i,
			Leader: b.core.NodeID(), LeaderEpoch: b.core.LeaderEpoch(partitionOf(t, i)),
			Replicas: replicas, ISR: replicas})
	}
	return r
}
