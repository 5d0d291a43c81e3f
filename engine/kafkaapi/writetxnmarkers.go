package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
)

// writeTxnMarkers ends a transaction in some partitions without its coordinator, as
// kafka-transactions abort does. It answers once for each producer id and partition; of several
// markers for one, the last counts.
//
// Source: KafkaApis.handleWriteTxnMarkersRequest, 4.1.0.
func (b *Broker) writeTxnMarkers(c call, req *kmsg.WriteTxnMarkersRequest) ([]byte, error) {
	type result = kmsg.WriteTxnMarkersResponseMarkerTopicPartition
	var producerIDs []int64
	results := map[int64]*partitionSet[result]{}
	for _, m := range req.Markers {
		for _, p := range markedPartitions(m) {
			if results[m.ProducerID] == nil {
				producerIDs = append(producerIDs, m.ProducerID)
				results[m.ProducerID] = &partitionSet[result]{}
			}
			code := b.writeMarker(c, txn.Marker{Partition: p, Commit: m.Committed,
				Producer:         txn.Producer{ID: m.ProducerID, Epoch: m.ProducerEpoch},
				CoordinatorEpoch: m.CoordinatorEpoch})
			*results[m.ProducerID].at(p.Topic, p.Index) = result{Partition: p.Index, ErrorCode: code}
		}
	}
	response := &kmsg.WriteTxnMarkersResponse{}
	for _, id := range producerIDs {
		r := kmsg.WriteTxnMarkersResponseMarker{ProducerID: id}
		results[id].groupByTopic()
		for name, run := range results[id].topics {
			r.Topics = append(r.Topics,
				kmsg.WriteTxnMarkersResponseMarkerTopic{Topic: name, Partitions: run})
		}
		response.Markers = append(response.Markers, r)
	}
	return c.frame(response, 0), nil
}

// markedPartitions returns a marker's partitions without repeats.
func markedPartitions(m kmsg.WriteTxnMarkersRequestMarker) []txn.Partition {
	var named partitionSet[txn.Partition]
	for _, t := range m.Topics {
		for _, index := range t.Partitions {
			*named.at(t.Topic, index) = txn.Partition{Topic: t.Topic, Index: index}
		}
	}
	return named.values
}

func (b *Broker) writeMarker(c call, m txn.Marker) (code int16) {
	err := c.injected(m.Partition.Topic)
	if err != nil {
		return int16(wireCode(err))
	}
	offset, done := int64(-1), make(chan struct{})
	b.core.WriteMarker(m, func(at int64, failure error) {
		offset, err = at, failure
		close(done)
	})
	<-done
	subject := meta.PartitionName(printable(m.Partition.Topic), m.Partition.Index)
	b.narrateMarker(c, subject, m, offset, err)
	return b.report(subject, err)
}
