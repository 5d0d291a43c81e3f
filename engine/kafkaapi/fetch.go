package kafkaapi

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/broker"
	"kaenlog/engine/kerr"
)

// maxFetchBytes caps the records of one response, like Kafka's fetch.max.bytes of 55 MiB. It is
// lower because records pass through memory here, to have their CRC checked.
const maxFetchBytes = 4 << 20

// fetch always answers with session id 0, which tells the client to send full requests.
//
// Source: KafkaApis.handleFetchRequest and FetchSession.newContext, 4.1.0.
func (b *Broker) fetch(c call, req *kmsg.FetchRequest) []byte {
	if req.SessionEpoch != 0 && req.SessionEpoch != -1 {
		return c.frame(&kmsg.FetchResponse{ErrorCode: int16(kerr.FetchSessionIDNotFound)}, 0)
	}
	f := &broker.Fetch{MinBytes: int(req.MinBytes), MaxBytes: min(int(req.MaxBytes), maxFetchBytes)}
	for _, t := range req.Topics {
		found := b.topic(t.Topic)
		for _, p := range t.Partitions {
			f.Entries = append(f.Entries, broker.FetchEntry{Partition: found.partition(p.Partition),
				Offset: p.FetchOffset, MaxBytes: int(p.PartitionMaxBytes)})
		}
	}
	if frame := b.read(c, req, f, f.MinBytes); frame != nil {
		return frame
	}
	b.await(c.conn, f, int64(req.MaxWaitMillis))
	return b.read(c, req, f, 0)
}

// read returns the response to a fetch, or nil if it has no error and fewer than minBytes.
func (b *Broker) read(c call, req *kmsg.FetchRequest, f *broker.Fetch, minBytes int) []byte {
	var frame []byte
	b.withWorkspace(func(w *workspace) {
		w.records = b.core.Read(f, w.records[:0])
		response, entries, size := &kmsg.FetchResponse{}, f.Entries, len(w.records)
		if size < minBytes && !slices.ContainsFunc(entries, failed) {
			return
		}
		for _, t := range req.Topics {
			result := kmsg.FetchResponseTopic{Topic: t.Topic}
			for _, e := range entries[:len(t.Partitions)] {
				result.Partitions = append(result.Partitions, fetchResult(e))
			}
			response.Topics, entries = append(response.Topics, result), entries[len(t.Partitions):]
			size += len(t.Topic) + 64*(1+len(t.Partitions))
		}
		frame = c.frame(response, size)
	})
	for _, e := range f.Entries {
		b.reportRead(e.Err)
	}
	return frame
}

func failed(e broker.FetchEntry) bool { return e.Err != nil }

// await is the long poll: it returns when the fetch has enough data, or after maxWaitMs.
func (b *Broker) await(conn *Conn, f *broker.Fetch, maxWaitMs int64) {
	changed := make(chan struct{}, 1)
	notify := func() {
		select {
		case changed <- struct{}{}:
		default:
		}
	}
	deadline := b.cfg.NowMs() + maxWaitMs
	for left, again := maxWaitMs, conn.Wait != nil; again && left > 0; {
		cancel := b.core.Park(f, notify)
		if cancel == nil {
			return
		}
		again = conn.Wait(changed, left)
		cancel()
		left = min(left, deadline-b.cfg.NowMs())
	}
}

func fetchResult(e broker.FetchEntry) kmsg.FetchResponseTopicPartition {
	r := kmsg.NewFetchResponseTopicPartition()
	r.Partition, r.ErrorCode, r.RecordBatches = e.Index, int16(wireCode(e.Err)), e.Records
	if r.RecordBatches == nil {
		r.RecordBatches = []byte{} // not null, which some clients cannot read
	}
	// Without transactions, everything below the high watermark is stable.
	r.HighWatermark, r.LastStableOffset = e.HighWatermark, e.HighWatermark
	r.LogStartOffset = e.LogStart
	return r
}

// reportRead warns of a read that failed because of the log, not the request.
func (b *Broker) reportRead(err error) {
	switch wireCode(err) {
	case kerr.None, kerr.OffsetOutOfRange, kerr.UnknownTopicOrPartition:
	default:
		b.warn("reading the log: %v; check it with klog verify", err)
	}
}

func (b *Broker) listOffsets(c call, req *kmsg.ListOffsetsRequest) []byte {
	response := &kmsg.ListOffsetsResponse{}
	for _, t := range req.Topics {
		found, result := b.topic(t.Topic), kmsg.ListOffsetsResponseTopic{Topic: t.Topic}
		for _, p := range t.Partitions {
			r := kmsg.NewListOffsetsResponseTopicPartition()
			r.Partition, r.ErrorCode = p.Partition, int16(kerr.UnsupportedVersion)
			if p.Timestamp >= broker.Earliest { // the other special values need version 7 or later
				var err error
				r.Offset, r.Timestamp, err = b.core.OffsetAt(found.partition(p.Partition), p.Timestamp)
				r.ErrorCode = int16(wireCode(err))
				b.reportRead(err)
			}
			result.Partitions = append(result.Partitions, r)
		}
		response.Topics = append(response.Topics, result)
	}
	return c.frame(response, 0)
}
