package kafkaapi

import (
	"cmp"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
)

// describeProducers reports the producers that each partition knows, and their open transactions.
//
// Source: KafkaApis.handleDescribeProducersRequest, 4.1.0.
func (b *Broker) describeProducers(c call, req *kmsg.DescribeProducersRequest) ([]byte, error) {
	response := &kmsg.DescribeProducersResponse{}
	var size responseSize
	for _, t := range req.Topics {
		result := kmsg.DescribeProducersResponseTopic{Topic: t.Topic}
		for _, index := range t.Partitions {
			r := b.producersOf(t.Topic, index, c.injected(t.Topic))
			bytes := entryBytes + len(nameOrEmpty(r.ErrorMessage)) + 2*entryBytes*len(r.ActiveProducers)
			if err := size.add(partitionKey{t.Topic, index}, bytes); err != nil {
				return nil, err
			}
			result.Partitions = append(result.Partitions, r)
		}
		response.Topics = append(response.Topics, result)
	}
	return b.largeFrame(c, response, size.total), nil
}

func (b *Broker) producersOf(topic string, index int32,
	err error) (r kmsg.DescribeProducersResponseTopicPartition) {
	t := b.core.Metadata().Topic(topic)
	if !kafkafmt.IsTopicName(topic) {
		err = cmp.Or(err, meta.CheckName(topic))
	} else if t == nil {
		err = cmp.Or(err, broker.UnknownTopic(topic))
	}
	p := b.core.Partition(partitionOf(t, index))
	if r.Partition = index; err != nil {
		r.ErrorCode, r.ErrorMessage = int16(wireCode(err)), new(err.Error())
		return r
	} else if p == nil {
		r.ErrorCode = int16(wireCode(request.ErrUnknownPartition))
		return r
	}
	for _, s := range p.Log.Producers() {
		r.ActiveProducers = append(r.ActiveProducers,
			kmsg.DescribeProducersResponseTopicPartitionActiveProducer{ProducerID: s.ID,
				ProducerEpoch: int32(s.Epoch), LastSequence: s.LastSequence,
				LastTimestamp: s.LastTimestampMs, CoordinatorEpoch: s.CoordinatorEpoch,
				CurrentTxnStartOffset: s.TransactionStart})
	}
	return r
}
