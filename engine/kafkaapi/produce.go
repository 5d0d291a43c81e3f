package kafkaapi

import (
	"cmp"
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/request"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

var errZstd = kerr.New(kerr.UnsupportedCompressionType, "zstd needs Produce version 7 or later")

// fault is what is done to a Produce request on purpose.
type fault int

const (
	noFault fault = iota
	dropRequest
	dropAck
)

func (b *Broker) nextFault() fault {
	switch n := b.produces.Add(1); {
	case b.cfg.DropRequest > 0 && n%b.cfg.DropRequest == 0:
		return dropRequest
	case b.cfg.DropAck > 0 && n%b.cfg.DropAck == 0:
		return dropAck
	}
	return noFault
}

func (b *Broker) produce(c call, req *kmsg.ProduceRequest) ([]byte, error) {
	fault := b.nextFault()
	p := &request.Produce{Acks: req.Acks, TimeoutMs: req.TimeoutMillis}
	for _, t := range req.Topics {
		found, err := topic{}, ErrDropped
		if fault != dropRequest {
			found, err = b.topicOrCreate(t.Topic)
		}
		for _, part := range t.Partitions {
			p.Entries = append(p.Entries, request.Entry{Partition: found.partition(part.Partition),
				Records: part.Records, Err: cmp.Or(err, checkBatch(req, part.Records))})
		}
	}
	p.MarkRepeated()
	done := make(chan struct{})
	b.core.Produce(p, func() { close(done) })
	<-done

	response, entries := &kmsg.ProduceResponse{}, p.Entries
	var failure error
	for _, t := range req.Topics {
		result := kmsg.ProduceResponseTopic{Topic: t.Topic}
		for _, e := range entries[:len(t.Partitions)] {
			b.narrateBatch(c, t.Topic, e, req.Acks, fault)
			if fault != dropRequest {
				result.Partitions = append(result.Partitions, b.produceResult(t.Topic, e))
			}
			failure = cmp.Or(failure, e.Err)
		}
		response.Topics, entries = append(response.Topics, result), entries[len(t.Partitions):]
	}
	switch {
	case fault != noFault:
		return nil, ErrDropped
	case req.Acks != partition.AcksNone:
		return c.frame(response, 0), nil
	case failure != nil:
		return nil, fmt.Errorf("a Produce request with acks=0 failed: %w", failure)
	}
	return nil, nil
}

// checkBatch refuses what the partition would accept, but this broker or this version does not.
func checkBatch(req *kmsg.ProduceRequest, records []byte) error {
	b, err := batch.ParseProduced(records)
	switch {
	case err != nil:
		return err
	case req.TransactionID != nil || b.IsTransactional() && !b.IsControl():
		return errTransactions
	case b.Codec() == batch.CodecZstd && req.Version < 7:
		return errZstd
	}
	return nil
}

// admit enforces Config.MaxLogBytes. A refused batch counts too: the log stays full until Clean,
// and a small batch cannot overtake a large one.
func (b *Broker) admit(sent batch.Batch) error {
	if limit := b.cfg.MaxLogBytes; limit > 0 && b.logBytes.Add(sent.Size()) > limit {
		return errLimit.WithMsg(fmt.Sprintf("the log in memory is full at %d bytes; "+
			"use --dir, or raise max.memory.bytes", limit))
	}
	return nil
}

func (b *Broker) produceResult(topic string, e request.Entry) kmsg.ProduceResponseTopicPartition {
	r := kmsg.NewProduceResponseTopicPartition()
	r.Partition, r.BaseOffset, r.LogStartOffset = e.Index, e.Base, e.LogStart
	if e.Err != nil {
		r.ErrorCode = b.report(partitionName(topic, e.Index), e.Err)
		r.BaseOffset, r.LogStartOffset, r.ErrorMessage = -1, -1, kmsg.StringPtr(e.Err.Error())
	}
	return r
}
