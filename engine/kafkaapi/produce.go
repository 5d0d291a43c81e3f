package kafkaapi

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

var errZstd = kerr.New(kerr.UnsupportedCompressionType, "zstd needs Produce version 7 or later")

// produce appends the batches of a request, and answers once for each partition.
//
// Source: KafkaApis.handleProduceRequest, 4.1.0.
func (b *Broker) produce(c call, req *kmsg.ProduceRequest) ([]byte, error) {
	entries := b.batchesOf(c, req)
	p := &request.Produce{Acks: req.Acks, TimeoutMs: req.TimeoutMillis, Entries: entries.values,
		TransactionalID: req.TransactionID, Version: req.Version}
	done := make(chan struct{})
	b.core.Produce(p, func() { close(done) })
	<-done

	response, recordErrors := &kmsg.ProduceResponse{}, maxEntries
	var failure error
	for key, run := range entries.topics {
		var result kmsg.ProduceResponseTopic
		result.Topic, result.TopicID = c.splitTopicKey(key)
		name := b.topicLabel(c, key)
		for _, e := range run {
			e.Err = c.forVersion(e.Err)
			b.narrateBatch(c, name, e, req.Acks)
			if !c.faults.Has(fault.DropRequest) {
				result.Partitions = append(result.Partitions, b.produceResult(c, name, e, &recordErrors))
			}
			failure = cmp.Or(failure, e.Err)
		}
		response.Topics = append(response.Topics, result)
	}
	switch {
	case req.Acks != partition.AcksNone:
		return c.frame(response, 0), nil
	case failure != nil:
		return nil, fmt.Errorf("a Produce request with acks=0 failed: %w", failure)
	}
	return nil, nil
}

// batchesOf returns a batch, or the reason to refuse it, for each partition of a request.
func (b *Broker) batchesOf(c call, req *kmsg.ProduceRequest) partitionSet[request.Entry] {
	var entries partitionSet[request.Entry]
	var refusal error // of the whole request
	for _, t := range req.Topics {
		key := c.topicKey(t.Topic, t.TopicID)
		found, topicErr := b.produceTopic(c, key)
		for _, part := range t.Partitions {
			e := entries.at(key, part.Partition)
			e.Partition, e.Err = partitionOf(found, part.Partition), cmp.Or(e.Err, topicErr)
			if e.Err == nil && !found.Has(part.Partition) {
				e.Err = request.ErrUnknownPartition
			}
			refusal = cmp.Or(refusal, broker.CheckFirstBatch(part.Records, req.TransactionID))
			records, err := checkRecordSet(req, part.Records)
			e.Records, e.Err = records, cmp.Or(e.Err, err)
		}
	}
	for i := range entries.values {
		entries.values[i].Err = cmp.Or(refusal, entries.values[i].Err)
	}
	entries.groupByTopic()
	return entries
}

// produceTopic returns the topic to append to, or the error for all its partitions.
func (b *Broker) produceTopic(c call, key string) (*meta.Topic, error) {
	if !c.usesTopicIDs() {
		if err := c.injected(key); err != nil {
			return nil, err
		}
		if t := b.core.Metadata().Topic(key); t != nil {
			return t, nil
		}
		return nil, broker.UnknownTopic(key)
	}
	t, err := b.findTopic(c, key)
	if err == nil {
		err = c.injected(t.Name)
	}
	return t, err
}

// checkRecordSet is broker.OneBatch, and also refuses a codec that the request's version lacks.
//
// Source: ProduceRequest.validateRecords, 4.1.0.
func checkRecordSet(req *kmsg.ProduceRequest, records []byte) ([]byte, error) {
	first, err := broker.OneBatch(records)
	b, invalid := batch.ParseProduced(first)
	if invalid == nil && b.Codec() == batch.CodecZstd && req.Version < 7 {
		return first, errZstd
	}
	return first, err
}

// produceResult takes the refused records that it lists from the response's allowance.
func (b *Broker) produceResult(c call, topic string, e request.Entry,
	allowance *int) kmsg.ProduceResponseTopicPartition {
	r := kmsg.NewProduceResponseTopicPartition()
	r.Partition, r.BaseOffset, r.LogStartOffset = e.Index, e.Base, e.LogStart
	if e.Err == nil {
		r.LogAppendTime = e.AppendTimeMs
		return r
	}
	b.report(meta.PartitionName(topic, e.Index), e.Err)
	r.ErrorCode = c.errorCode(e.Err)
	r.BaseOffset, r.ErrorMessage = -1, new(e.Err.Error())
	if refused, ok := errors.AsType[*batch.RecordsError](e.Err); ok {
		// The Java producer shows this in place of the partition's message.
		reason := "a record in a compacted topic needs a key"
		if kerr.CodeOf(e.Err) == kerr.InvalidTimestamp {
			reason = "this record or another in its batch has a timestamp that the topic does not allow"
		}
		for _, index := range refused.Indexes[:min(len(refused.Indexes), *allowance)] {
			r.ErrorRecords = append(r.ErrorRecords, kmsg.ProduceResponseTopicPartitionErrorRecord{
				RelativeOffset: index, ErrorMessage: &reason})
		}
		*allowance -= len(r.ErrorRecords)
	}
	return r
}
