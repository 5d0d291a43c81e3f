package kafkaapi

import (
	"cmp"
	"math"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/kerr"
)

// The first versions of Fetch with a feature.
const (
	fetchReplicaState  = 15
	fetchCurrentLeader = 16
)

// readCommitted is the isolation level that stops at the last stable offset.
const readCommitted = 1

// maxRecordBytes leaves room in a frame, whose length is an int32, for the other fields.
const maxRecordBytes = math.MaxInt32 - 4*maxRequestBytes

// fetchEntries are the partitions of a fetch. Their topics are given by topicKey.
type fetchEntries = partitionSet[broker.FetchEntry]

// fetch always answers with session id 0, which tells the client to send full requests.
//
// Source: KafkaApis.handleFetchRequest and FetchSession.newContext, 4.1.0.
func (b *Broker) fetch(c call, req *kmsg.FetchRequest) ([]byte, error) {
	if req.SessionEpoch != 0 && req.SessionEpoch != -1 {
		return c.frame(&kmsg.FetchResponse{ErrorCode: int16(kerr.FetchSessionIDNotFound)}, 0), nil
	}
	if len(req.Topics) == 0 {
		return c.frame(&kmsg.FetchResponse{ErrorCode: int16(kerr.CodeOf(c.injected("")))}, 0), nil
	}
	entries, readable, injected := b.fetchEntries(c, req)
	replica := req.ReplicaID
	if req.Version >= fetchReplicaState {
		replica = req.ReplicaState.ID
	}
	limit := min(int64(req.MaxBytes), b.core.Metadata().Settings.FetchMaxBytes, maxRecordBytes)
	f := &broker.Fetch{MinBytes: int(req.MinBytes), MaxWaitMs: int64(req.MaxWaitMillis),
		MaxBytes: int(limit), FromReplica: replica >= 0, Entries: entries.values[:readable],
		ReadCommitted: req.IsolationLevel == readCommitted}
	r := &fetchResponse{version: req.Version, readCommitted: f.ReadCommitted,
		toReplica: f.FromReplica}
	for i := 0; b.cfg.Narrate != nil && i < readable; i++ {
		b.narrateReset(c, &f.Entries[i])
	}
	if b.prepare(f, r); !f.Satisfied() && !injected && c.conn.Wait != nil {
		r.release(f.Entries)
		b.await(c.conn, f)
		b.prepare(f, r)
	}
	for i := range f.Entries {
		if b.reportRead(f.Entries[i].Err); f.ReadCommitted {
			b.narrateHeldRead(c, &f.Entries[i])
		}
	}
	for i, key := range entries.keys {
		if e := &entries.values[i]; e.Err != nil && !isInjected(e.Err) && b.cfg.Narrate != nil {
			b.narrateRefusedFetch(c, b.topicLabel(c, key.topic), e, r.code(e.Err, i < readable))
		}
	}
	r.encode(c, b.core, &entries, readable)
	if c.stream != nil {
		*c.stream = r.stream
		return nil, nil
	}
	return r.bytes()
}

// fetchEntries returns the partitions of a request. The first are readable. The others have an
// error already, which ends a wait only if it is injected.
func (b *Broker) fetchEntries(c call, req *kmsg.FetchRequest) (all fetchEntries, readable int,
	injected bool) {
	var refused fetchEntries
	for _, t := range req.Topics {
		key := c.topicKey(t.Topic, t.TopicID)
		found, unknown := b.findTopic(c, key)
		fault := c.injected(b.topicLabel(c, key))
		injected = injected || fault != nil
		for _, p := range t.Partitions {
			e := broker.FetchEntry{Partition: partitionOf(found, p.Partition), Offset: p.FetchOffset,
				MaxBytes: int(p.PartitionMaxBytes), LeaderEpoch: max(p.CurrentLeaderEpoch, broker.NoEpoch),
				LastEpoch: p.LastFetchedEpoch, LogStart: -1, HighWatermark: -1, LastStable: -1}
			switch {
			case fault != nil || unknown != nil:
				e.Err = cmp.Or(fault, unknown)
			case !found.Has(p.Partition):
				e.Err = request.ErrUnknownPartition
			default:
				*all.at(key, p.Partition) = e
				continue
			}
			*refused.at(key, p.Partition) = e
		}
	}
	readable = len(all.values)
	for i, e := range refused.values {
		*all.at(refused.keys[i].topic, e.Index) = e
	}
	return all, readable, injected
}

// prepare reads the beginning of a response into r.
func (b *Broker) prepare(f *broker.Fetch, r *fetchResponse) {
	b.withWorkspace(func(w *workspace) {
		r.buffer = pieceBuffers.Get().(*[]byte)
		buffers := broker.FetchBuffers{Records: *r.buffer, Scratch: w.records}
		b.core.Prepare(f, &buffers)
		*r.buffer, w.records = buffers.Records, buffers.Scratch
	})
}

// await is the long poll. The connection's wait is the timer for the fetch's deadline.
func (b *Broker) await(conn *Conn, f *broker.Fetch) {
	ready := make(chan struct{})
	cancel := b.core.Await(f, func() { close(ready) })
	defer cancel()
	select {
	case <-ready:
	default:
		conn.Wait(ready, f.MaxWaitMs)
	}
}

// reportRead warns of a read that failed because of the log, not the request.
func (b *Broker) reportRead(err error) {
	switch wireCode(err) {
	case kerr.None, kerr.OffsetOutOfRange, kerr.UnknownTopicOrPartition, kerr.NotLeaderOrFollower,
		kerr.FencedLeaderEpoch, kerr.UnknownLeaderEpoch:
	default:
		if oserr.Transient(err) {
			b.report("reading the log", err)
		} else if !broker.IsDamage(err) {
			b.warn("reading the log: %s; check it with klog verify", err)
		}
	}
}
