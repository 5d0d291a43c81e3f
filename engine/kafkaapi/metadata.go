package kafkaapi

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/meta"
)

const (
	nodeID    = 0
	clusterID = "kaen-log"
)

// partitionOf returns the id of a topic's partition. If t is nil, that names no partition.
func partitionOf(t *meta.Topic, index int32) request.Partition {
	if t == nil {
		return request.Partition{Index: index}
	}
	return request.Partition{Topic: t.ID, Index: index}
}

// topicOrCreate returns a topic, which the broker creates on first use.
func (b *Broker) topicOrCreate(name string) (*meta.Topic, error) {
	t, created, err := b.core.TopicOrCreate(name)
	if created {
		b.narrate(name, "is created with {0:partition}", "สร้าง topic ใหม่ มี {0} partition",
			len(t.Partitions))
	}
	return t, err
}

// Without authentication everything is allowed. Each bit is an operation of Kafka's AclOperation.
const allClusterOperations, allTopicOperations = 0x1fa0, 0xdf8

// metadata describes the broker and its topics.
//
// Differs from Kafka: it creates a topic even if the request does not allow that, because some
// producers never do.
func (b *Broker) metadata(c call, req *kmsg.MetadataRequest) ([]byte, error) {
	var names []string
	if req.Topics == nil || len(req.Topics) == 0 && c.APIVersion == 0 {
		for _, t := range b.core.Metadata().Topics() {
			names = append(names, t.Name)
		}
	}
	for _, t := range req.Topics {
		names = append(names, *t.Topic)
	}
	slices.Sort(names)
	response := kmsg.NewPtrMetadataResponse()
	response.Brokers = []kmsg.MetadataResponseBroker{
		{NodeID: nodeID, Host: c.conn.Host, Port: c.conn.Port}}
	response.ClusterID, response.ControllerID = kmsg.StringPtr(clusterID), nodeID
	if req.IncludeClusterAuthorizedOperations {
		response.AuthorizedOperations = allClusterOperations
	}
	replicas := []int32{nodeID}
	for _, name := range slices.Compact(names) {
		t, err := b.topicOrCreate(name)
		described := kmsg.NewMetadataResponseTopic()
		described.Topic, described.ErrorCode = &name, b.report(name, err)
		if req.IncludeTopicAuthorizedOperations {
			described.AuthorizedOperations = allTopicOperations
		}
		for i := int32(0); t.Has(i); i++ {
			described.Partitions = append(described.Partitions, kmsg.MetadataResponseTopicPartition{
				Partition: i, Leader: nodeID, LeaderEpoch: -1, Replicas: replicas, ISR: replicas})
		}
		response.Topics = append(response.Topics, described)
	}
	return c.frame(response, 0), nil
}
