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

var (
	errZstd = kerr.New(kerr.UnsupportedCompressionType, "zstd needs Produce version 7 or later")

	errNotABatch = batch.ErrCorrupt.WithMsg("a batch in the request has an invalid length or magic")
)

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
			records, err := checkRecordSet(req, part.Records)
			if err == broker.ErrNoTransactionalID || err == errNotABatch {
				refusal = cmp.Or(refusal, err)
			}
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

// checkRecordSet returns the one batch that a request has for a partition, without any incomplete
// one after it. It refuses what the partition would accept, but this broker or version does not.
//
// Source: ProduceRequest.validateRecords and UnifiedLog.trimInvalidBytes, 4.1.0.
func checkRecordSet(req *kmsg.ProduceRequest, records []byte) ([]byte, error) {
	size, ok := firstBatchSize(records)
	if !ok {
		return records, errNotABatch
	}
	b, err := batch.ParseProduced(records[:cmp.Or(size, len(records))])
	switch {
	case err != nil:
		return records, err
	case b.IsTransactional() && req.TransactionID == nil:
		return b, broker.ErrNoTransactionalID
	case b.Codec() == batch.CodecZstd && req.Version < 7:
		return b, errZstd
	}
	if size, ok = firstBatchSize(records[size:]); !ok {
		return b, batch.ErrCorrupt.In("", b.Size())
	} else if size > 0 {
		return b, batch.ErrManyBatches.In("", b.Size())
	}
	return b, nil
}

// firstBatchSize returns 0 for data that ends inside its first batch, and false if no batch can
// start like that.
//
// Source: ByteBufferLogInputStream.nextBatchSize, 4.1.0.
func firstBatchSize(data []byte) (size int, ok bool) {
	const minLength, magicPos = 14, 16 // in any format
	b := batch.Batch(data)
	switch {
	case len(b) < batch.LengthPrefix:
		return 0, true
	case b.Length() < minLength || len(b) > magicPos && uint8(b.Magic()) > batch.Magic:
		return 0, false
	case b.Size() > int64(len(b)):
		return 0, true
	}
	return int(b.Size()), true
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
