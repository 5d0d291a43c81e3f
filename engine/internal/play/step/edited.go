package step

import (
	"bytes"
	"math"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/partition"
)

// This file carries an edited frame to a broker. refusal.go reports what the broker refuses.

// An edited frame is copied and taken apart, which counts as an operation for each byte. A new
// batch also stays in the model, however often the broker refuses it.
const newBatchOperationsPerByte = 16

// SendEdited sends a frame on a connection of its own, to the broker that the original would go to
// now. The broker reads one request from it. The producer's sequences stay as they are.
func (c *Producer) SendEdited(f *EditedFrame) (*sim.Request, error) {
	cluster := c.cluster
	cluster.Spend(int64(len(f.original.Bytes) + len(f.Bytes)))
	leader := cluster.LeaderOf(f.original.partition).Node
	r := &sim.Request{From: c.Name, Node: leader, Frame: f.Bytes, FrameSize: len(f.Bytes),
		Edited: event.Edited{IsEdited: true, Behind: f.behind}}
	if f.request != nil {
		r.CorrelationID, r.Acks = f.request.CorrelationID, f.request.Acks
		c.addBatches(r, f)
	}
	p := cluster.newProduce(r)
	refusals := &refusals{request: r, frame: f}
	r.OnResponse = func(frame []byte) {
		refusals.reportEntries()
		p.respond(frame)
	}

	stream := leader.NewStream()
	stream.Write(r)
	p.Sent = cluster.Request(c.Actor(), leader.Actor(), nil, leader.ArrivalFate(), p.Body())
	if f.request == nil || r.Acks != partition.AcksNone {
		p.timeout = cluster.startTimeout(p.Sent.ID)
	}
	if p.Sent.Fate == event.Delivered {
		switch err := stream.Receive(r); {
		case r.Decoded == nil:
			refusals.reportUnreadable(err)
		case err != nil:
			return nil, err
		default:
			refusals.reportEntries() // if the response has to wait
		}
	}
	if r.Edited.IsClosed && p.timeout != nil {
		p.timeout.Stop()
	}
	p.ReportHandled()
	return r, nil
}

// addBatches lists the entries that a broker could append: those that hold a valid batch, for a
// partition that exists and is named once. Any other entry is only bytes to the model.
func (c *Producer) addBatches(r *sim.Request, f *EditedFrame) {
	for i, entry := range f.request.Entries {
		p := c.cluster.partitionOf(entry.Partition)
		records, err := broker.OneBatch(entry.Records)
		if p == nil || entry.Repeated || err != nil || !isValid(records) {
			continue
		}
		b := &sim.Batch{Request: r, Entry: i, Outgoing: c.batchOf(f.original, p, records)}
		b.Result.BaseOffset = -1
		r.Batches = append(r.Batches, b)
	}
}

// partitionOf returns the partition that a request names, or nil.
func (c *Cluster) partitionOf(id request.Partition) *meta.Partition {
	all := c.Metadata().Partitions()
	if i := slices.IndexFunc(all, func(p *meta.Partition) bool { return p.ID() == id }); i >= 0 {
		return all[i]
	}
	return nil
}

// isValid reports whether a topic without limits would take a batch.
func isValid(b batch.Batch) bool {
	unlimited := batch.Rules{MaxMessageBytes: math.MaxInt64, SegmentBytes: math.MaxInt64}
	_, _, err := unlimited.Validate(b)
	return err == nil
}

// batchOf returns the batch that some valid bytes are. If the frame has carried them to that
// partition before, it is the same batch, so that a second copy counts as a duplicate.
func (c *Producer) batchOf(f *Frame, p *meta.Partition, records batch.Batch) sim.Outgoing {
	for _, known := range f.batches {
		if known.Partition == p && known.Records.CRC() == records.CRC() &&
			bytes.Equal(known.Records[batch.PosAttributes:], records[batch.PosAttributes:]) {
			return known
		}
	}
	c.cluster.Spend(newBatchOperationsPerByte * int64(len(records)))
	b, _ := c.adopt(p, slices.Clone(records), event.BatchCreated{})
	f.batches = append(f.batches, b)
	return b
}
