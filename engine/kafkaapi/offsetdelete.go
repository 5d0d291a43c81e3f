package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/group"
)

// offsetDelete deletes some of a group's offsets. An error of the whole group replaces the topics.
//
// Source: KafkaApis.handleOffsetDeleteRequest, 4.1.0.
func (b *Broker) offsetDelete(c call, req *kmsg.OffsetDeleteRequest) ([]byte, error) {
	var offsets []group.Offset
	for _, t := range req.Topics {
		injected := c.injected(t.Topic)
		for _, p := range t.Partitions {
			offsets = append(offsets,
				group.Offset{Topic: t.Topic, Index: p.Partition, Err: injected})
		}
	}
	coordinator, err := b.coordinator(c, req.Group)
	if err == nil {
		err = coordinator.DeleteOffsets(req.Group, offsets)
	}
	response := &kmsg.OffsetDeleteResponse{ErrorCode: b.groupCode(req.Group, err)}
	if err != nil {
		return c.frame(response, 0), nil
	}
	b.narrateDeletedOffsets(c, req.Group, offsets)
	for _, t := range req.Topics {
		r := kmsg.OffsetDeleteResponseTopic{Topic: t.Topic}
		for i, p := range t.Partitions {
			r.Partitions = append(r.Partitions, kmsg.OffsetDeleteResponseTopicPartition{
				Partition: p.Partition, ErrorCode: b.groupCode(req.Group, offsets[i].Err)})
		}
		if offsets = offsets[len(t.Partitions):]; len(r.Partitions) > 0 {
			response.Topics = append(response.Topics, r)
		}
	}
	return c.frame(response, 0), nil
}
