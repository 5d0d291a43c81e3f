package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

// maxFetchBytes caps the records of one response, like Kafka's fetch.max.bytes of 55 MiB. It is
// lower because records pass through memory here, to have their CRC checked.
const maxFetchBytes = 4 << 20

// fetch always answers with session id 0, which tells the client to send full requests.
//
// Source: KafkaApis.handleFetchRequest and FetchSession.newContext, 4.1.0.
func (b *Broker) fetch(c call, req *kmsg.FetchRequest) ([]byte, error) {
	if req.SessionEpoch != 0 && req.SessionEpoch != -1 {
		return c.frame(&kmsg.FetchResponse{ErrorCode: int16(kerr.FetchSessionIDNotFound)}, 0), nil
	}
	var known, unknown partitionSet[broker.FetchEntry]
	for _, t := range req.Topics {
		found := b.core.Metadata().Topic(t.Topic)
		for _, p := range t.Partitions {
			e := broker.FetchEntry{Partition: partitionOf(found, p.Partition), Offset: p.FetchOffset,
				MaxBytes: int(p.PartitionMaxBytes), LeaderEpoch: max(p.CurrentLeaderEpoch, broker.NoEpoch)}
			if found.Has(p.Partition) {
				*known.at(t.Topic, p.Partition) = e
			} else {
				e.Err, e.LogStart, e.HighWatermark = partition.ErrUnknownPartition, -1, -1
				*unknown.at(t.Topic, p.Partition) = e
			}
		}
	}
	// The unknown partitions come last in the response, and do not end a wait.
	entries, readable := known, len(known.values)
	for i, e := range unknown.values {
		*entries.at(unknown.keys[i].topic, e.Index) = e
	}
	f := &broker.Fetch{MinBytes: int(req.MinBytes), MaxBytes: min(int(req.MaxBytes), maxFetchBytes),
		MaxWaitMs: int64(req.MaxWaitMillis), FromReplica: req.ReplicaID >= 0,
		Entries: entries.values[:readable]}
	if frame := b.read(c, req, f, &entries, false); frame != nil {
		return frame, nil
	}
	b.await(c.conn, f)
	return b.read(c, req, f, &entries, true), nil
}

// read returns the response to a fetch, or nil if it should wait first. The entries of f are the
// first of all.
func (b *Broker) read(c call, req *kmsg.FetchRequest, f *broker.Fetch,
	all *partitionSet[broker.FetchEntry], waited bool) []byte {
	var frame []byte
	b.withWorkspace(func(w *workspace) {
		w.records = b.core.Read(f, w.records[:0])
		response, size := &kmsg.FetchResponse{}, len(w.records)
		if !waited && !f.Satisfied() {
			return
		}
		for name, run := range all.topics {
			result := kmsg.FetchResponseTopic{Topic: name}
			for _, e := range run {
				result.Partitions = append(result.Partitions, fetchResult(e, req.IsolationLevel))
			}
			response.Topics = append(response.Topics, result)
			size += len(name) + 64*(1+len(run))
		}
		frame = c.frame(response, size)
	})
	for _, e := range f.Entries {
		b.reportRead(e.Err)
	}
	return frame
}

// await is the long poll. The connection's wait is the timer for the fetch's deadline.
func (b *Broker) await(conn *Conn, f *broker.Fetch) {
	if conn.Wait == nil {
		return
	}
	ready := make(chan struct{})
	cancel := b.core.Await(f, func() { close(ready) })
	defer cancel()
	select {
	case <-ready:
	default:
		conn.Wait(ready, f.MaxWaitMs)
	}
}

func fetchResult(e broker.FetchEntry, isolation int8) kmsg.FetchResponseTopicPartition {
	const readCommitted = 1
	r := kmsg.NewFetchResponseTopicPartition()
	r.Partition, r.ErrorCode, r.RecordBatches = e.Index, int16(wireCode(e.Err)), e.Records
	if r.RecordBatches == nil {
		r.RecordBatches = []byte{} // not null, which some clients cannot read
	}
	r.HighWatermark, r.LastStableOffset = e.HighWatermark, e.LastStable()
	r.LogStartOffset = e.LogStart
	// Kafka's list is null without read_committed, after an error in reading, and if no batch fits.
	noneFits := len(e.Records) == 0 && e.Offset < e.HighWatermark && e.MaxBytes > 0
	if e.Err == nil && isolation == readCommitted && !noneFits ||
		e.Err == partition.ErrUnknownPartition {
		r.AbortedTransactions = []kmsg.FetchResponseTopicPartitionAbortedTransaction{}
	}
	return r
}

// reportRead warns of a read that failed because of the log, not the request.
func (b *Broker) reportRead(err error) {
	switch wireCode(err) {
	case kerr.None, kerr.OffsetOutOfRange, kerr.UnknownTopicOrPartition,
		kerr.NotLeaderOrFollower, kerr.FencedLeaderEpoch, kerr.UnknownLeaderEpoch:
	default:
		b.warn("reading the log: %v; check it with klog verify", err)
	}
}
