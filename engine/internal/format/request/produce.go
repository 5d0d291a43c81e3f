// Package request holds a Produce request between its frame and its response, so that it can be
// answered at once or kept waiting.
//
// Source: KafkaApis.handleProduceRequest, 4.1.0.
package request

import (
	"kaenlog/engine/kerr"
	"kaenlog/engine/producer"
	"kaenlog/engine/trace"
	"kaenlog/engine/wire"
)

// Errors for the partition that a request names, as opposed to those of its batch.
var (
	ErrUnknownTopic     = kerr.New(kerr.UnknownTopicID, "unknown topic id")
	ErrUnknownPartition = kerr.New(kerr.UnknownTopicOrPartition, "unknown partition")
	ErrTwice            = kerr.New(kerr.InvalidRecord, "partition named twice in one request")
)

// Partition identifies a partition of a topic.
type Partition struct {
	Topic [16]byte
	Index int32
}

// Entry is the part of a request for one partition.
type Entry struct {
	Partition
	Records  []byte
	Repeated bool // the request names this partition more than once

	// The outcome, set by whoever handles the request.
	Err                  error
	Base, Last, LogStart int64
	Verdict              producer.Verdict

	// AppendTimeMs is the time that the broker stamped on the batch, or -1. As in Kafka, a duplicate
	// gets its original's max timestamp, whoever chose that.
	AppendTimeMs int64
}

// Produce is a decoded Produce request.
type Produce struct {
	CorrelationID int32
	Acks          int16
	TimeoutMs     int32
	Entries       []Entry

	TransactionalID *string // or nil
	Version         int16   // of the request: from 12 on, a leader adds its partition to a transaction

	topics []wire.ProduceTopic
	sink   trace.Sink
}

// decode decodes the payload of the frame at byte pos of a connection.
func decode(payload []byte, pos int64, sink trace.Sink) (*Produce, error) {
	header, body, err := wire.DecodeProduce(payload)
	if err != nil {
		return nil, err
	}
	if sink != nil {
		sink.Emit(trace.FrameRead{CorrelationID: header.CorrelationID, Pos: pos,
			Size: int64(wire.LenPrefix + len(payload))})
	}
	r := &Produce{CorrelationID: header.CorrelationID, Acks: body.Acks, TimeoutMs: body.TimeoutMs,
		TransactionalID: body.TransactionalID, Version: header.APIVersion,
		topics: body.Topics, sink: sink}
	for _, topic := range body.Topics {
		for _, p := range topic.Partitions {
			r.Entries = append(r.Entries,
				Entry{Partition: Partition{topic.ID, p.Index}, Records: p.Records})
		}
	}
	r.markRepeated()
	return r, nil
}

// DropRecords lets go of the frame's bytes, which the response does not need.
func (r *Produce) DropRecords() {
	for i := range r.Entries {
		r.Entries[i].Records = nil
	}
	for _, topic := range r.topics {
		for i := range topic.Partitions {
			topic.Partitions[i].Records = nil
		}
	}
}

// markRepeated sets Repeated on each entry.
func (r *Produce) markRepeated() {
	count := map[Partition]int{}
	for _, e := range r.Entries {
		count[e.Partition]++
	}
	for i := range r.Entries {
		r.Entries[i].Repeated = count[r.Entries[i].Partition] > 1
	}
}

// Response returns the response frame for the entries' outcomes, or nil for acks=0.
func (r *Produce) Response() []byte {
	response := &wire.ProduceResponse{CorrelationID: r.CorrelationID}
	entries := r.Entries
	for _, topic := range r.topics {
		tr := wire.TopicResponse{ID: topic.ID}
		for _, e := range entries[:len(topic.Partitions)] {
			tr.Partitions = append(tr.Partitions, r.answer(e))
		}
		entries = entries[len(topic.Partitions):]
		response.Topics = append(response.Topics, tr)
	}
	if r.Acks == 0 {
		return nil
	}
	return wire.AppendFrame(nil, wire.AppendProduceResponse(nil, response))
}

func (r *Produce) answer(e Entry) wire.PartitionResponse {
	a := wire.PartitionResponse{Index: e.Index, Code: kerr.CodeOf(e.Err),
		BaseOffset: -1, LogAppendTimeMs: -1, LogStartOffset: -1}
	if e.Err != nil {
		message := e.Err.Error()
		a.ErrorMessage = &message
	} else {
		a.BaseOffset, a.LogStartOffset = e.Base, e.LogStart
	}
	switch {
	case r.sink == nil:
	case r.Acks == 0:
		r.sink.Emit(trace.NoAnswer{CorrelationID: r.CorrelationID})
	default:
		r.sink.Emit(trace.Answered{CorrelationID: r.CorrelationID, Code: int16(a.Code),
			Base: a.BaseOffset})
	}
	return a
}

// Refuse traces err as a refusal and returns it. sink may be nil.
func Refuse(sink trace.Sink, err error) error {
	if sink != nil {
		code := kerr.CodeOf(err)
		sink.Emit(trace.Refused{Code: int16(code), Name: code.String(), Reason: err.Error()})
	}
	return err
}
