package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/meta"
)

// deleteRecords answers once for each partition; of several offsets for one, the last counts.
//
// Source: KafkaApis.handleDeleteRecordsRequest, 4.1.0.
func (b *Broker) deleteRecords(c call, req *kmsg.DeleteRecordsRequest) ([]byte, error) {
	var wanted partitionSet[kmsg.DeleteRecordsRequestTopicPartition]
	for _, t := range req.Topics {
		for _, p := range t.Partitions {
			*wanted.at(t.Topic, p.Partition) = p
		}
	}
	wanted.groupByTopic()
	response := &kmsg.DeleteRecordsResponse{}
	for name, run := range wanted.topics {
		t, injected := b.core.Metadata().Topic(name), c.injected(name)
		result := kmsg.DeleteRecordsResponseTopic{Topic: name}
		for _, p := range run {
			subject, start, err := meta.PartitionName(printable(name), p.Partition), int64(-1), injected
			if err == nil {
				start, err = b.core.DeleteRecords(partitionOf(t, p.Partition), p.Offset)
			}
			if err != nil {
				start = -1
			} else {
				b.narrate(subject, "{0} deletes records; the log starts at offset {1}",
					"{0} ลบ record ตอนนี้ log เริ่มที่ offset {1}", c.client(), start)
			}
			result.Partitions = append(result.Partitions, kmsg.DeleteRecordsResponseTopicPartition{
				Partition: p.Partition, LowWatermark: start, ErrorCode: b.report(subject, err)})
		}
		response.Topics = append(response.Topics, result)
	}
	return c.frame(response, 0), nil
}
