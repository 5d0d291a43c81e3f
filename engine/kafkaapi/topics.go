package kafkaapi

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

const (
	nodeID    = 0
	clusterID = "kaen-log"
)

var (
	errTopicName = kerr.New(kerr.InvalidTopicException, "invalid topic name")
	errLimit     = kerr.New(kerr.PolicyViolation, "a limit of the broker is reached")

	internalTopics = []string{"__cluster_metadata", "__consumer_offsets", "__transaction_state"}
)

// topic is an open topic. The zero value names no partition of the broker.
type topic struct {
	id         [16]byte // only for routing; it is neither stored nor sent
	partitions int64
	logs       []*partition.Partition // by index
}

func (t topic) partition(index int32) request.Partition {
	return request.Partition{Topic: t.id, Index: index}
}

func (b *Broker) topic(name string) topic {
	b.topicsMu.RLock()
	defer b.topicsMu.RUnlock()
	return b.topics[name]
}

// topicOrCreate returns a topic, which it creates on first use.
func (b *Broker) topicOrCreate(name string) (topic, error) {
	if t := b.topic(name); t.partitions > 0 {
		return t, nil
	}
	if !kafkafmt.IsTopicName(name) {
		return topic{}, errTopicName.WithMsg(fmt.Sprintf("invalid topic name %.60q: "+
			"use up to 249 ASCII letters, digits, dots, underscores and hyphens", name))
	}
	if slices.Contains(internalTopics, name) {
		return topic{}, errTopicName.WithMsg("the topic name " + name + " is reserved for Kafka")
	}
	b.creating.Lock()
	defer b.creating.Unlock()
	if t := b.topic(name); t.partitions > 0 {
		return t, nil
	}
	t, err := b.openTopic(name, b.cfg.Partitions)
	if err == nil {
		b.narrate(name, "is created with {0:partition}", "สร้าง topic ใหม่ มี {0} partition", t.partitions)
	}
	return t, err
}

// openTopic opens or creates all partitions of a topic, or none.
func (b *Broker) openTopic(name string, partitions int64) (topic, error) {
	if b.partitions+partitions > b.cfg.MaxPartitions {
		return topic{}, errLimit.WithMsg(fmt.Sprintf("the topics need more than %d partitions in all; "+
			"raise max.partitions", b.cfg.MaxPartitions))
	}
	t := topic{partitions: partitions, logs: make([]*partition.Partition, partitions)}
	binary.BigEndian.PutUint64(t.id[:], uint64(b.partitions+1))
	// The highest index comes first: after a crash, it says how many there should be.
	var created []string
	for i := int32(partitions - 1); i >= 0; i-- {
		dir := partitionName(name, i)
		_, err := b.cfg.FS.Stat(path.Join(b.cfg.Dir, dir))
		if errors.Is(err, fs.ErrNotExist) {
			created = append(created, dir)
		}
		if t.logs[i], err = b.leadPartition(dir, t.partition(i)); err != nil {
			for opened := i + 1; opened < int32(partitions); opened++ {
				_ = b.core.ClosePartition(t.partition(opened)) // nothing was appended
			}
			for _, dir := range slices.Backward(created) {
				b.removeNewPartition(dir)
			}
			return topic{}, fmt.Errorf("partition %s: %w", dir, err)
		}
	}
	b.partitions += partitions
	b.topicsMu.Lock()
	defer b.topicsMu.Unlock()
	b.topics[name] = t
	return t, nil
}

// Without authentication everything is allowed. Each bit is an operation of Kafka's AclOperation.
const allClusterOperations, allTopicOperations = 0x1fa0, 0xdf8

// metadata describes the broker and its topics.
//
// Differs from Kafka: it creates a topic even if the request does not allow that, because some
// producers never do.
func (b *Broker) metadata(c call, req *kmsg.MetadataRequest) []byte {
	var names []string
	if req.Topics == nil || len(req.Topics) == 0 && c.APIVersion == 0 {
		b.topicsMu.RLock()
		names = slices.Collect(maps.Keys(b.topics))
		b.topicsMu.RUnlock()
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
		for i := range int32(t.partitions) {
			described.Partitions = append(described.Partitions, kmsg.MetadataResponseTopicPartition{
				Partition: i, Leader: nodeID, LeaderEpoch: -1, Replicas: replicas, ISR: replicas})
		}
		response.Topics = append(response.Topics, described)
	}
	return c.frame(response, 0)
}
