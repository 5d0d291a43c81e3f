package broker

import (
	"bytes"
	"encoding/hex"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/wire"
)

// batchOf returns a producer's batch of count records.
func batchOf(from batch.Producer, count int) []byte {
	b, _ := batch.Append(nil, from, make([]batch.NewRecord, count))
	return b
}

// produceBatch sends a batch to the first partition, and returns its outcome so far.
func (f *fixture) produceBatch(acks int16, records []byte) request.Entry {
	return f.receive(produceFrame(acks, records, f.Partitions()[0].ID())).Entries[0]
}

// Request and response were made by Kafka 4.1.0's own classes: producer 1000 sends sequence 7 to
// the topic 01 02 … 10, and the broker answers with base offset 10.
func TestKafkasRequestIsAnsweredWithKafkasResponse(t *testing.T) {
	frame, err := hex.DecodeString("000000770000000d0000000700046b61656e0000000100007530020102030405" +
		"060708090a0b0c0d0e0f1002000000004800000000000000000000003bffffffff02c527a5dd000000000000" +
		"0000018bcfe568000000018bcfe5680000000000000003e80000000000070000000112000000010676767600" +
		"000000")
	must(t, err)
	const want = "0000003e0000000700020102030405060708090a0b0c0d0e0f10020000000000000000" +
		"00000000000affffffffffffffff0000000000000000010000000000000000"
	f := openWithID(t, alone, [16]byte{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16})
	must(t, f.produceBatch(1, batchOf(batch.NoProducer, 3)).Err)
	must(t, f.produceBatch(1, batchOf(batch.Producer{ID: 1000}, 7)).Err)

	req := f.receive(frame)
	if got := hex.EncodeToString(req.Response()); got != want {
		t.Errorf("the response is\n%s, Kafka's is\n%s", got, want)
	}
	stored, err := f.log.Read(10, 1)
	must(t, err)
	sent := frame[len(frame)-3-71 : len(frame)-3] // three empty tag sections follow it
	if batch.Batch(stored).BaseOffset() != 10 || !bytes.Equal(stored[16:], sent[16:]) {
		t.Errorf("stored is\n%x, sent was\n%x", stored, sent)
	}
}

func TestABatchIsSyncedAndPublishedBeforeItsAnswer(t *testing.T) {
	stored := []string{"frame-read", "judged", "assigned", "written", "synced", "published"}
	for acks, answer := range map[int16]string{1: "answered", -1: "answered", 0: "no-answer"} {
		f := open(t, alone)
		frame := produceFrame(acks, batchOf(batch.Producer{ID: 1}, 2), request.Partition{})
		for _, want := range [][]string{append(stored, answer), {"frame-read", "judged", answer}} {
			mark := f.events.Len()
			req, err := request.NewReader(bytes.NewReader(frame), f.events).Next()
			must(t, err)
			f.Produce(req, func() { req.Response() })
			var got []string
			for _, e := range f.events.Since(mark) {
				got = append(got, e.Event.Type())
			}
			if !slices.Equal(got, want) {
				t.Errorf("acks %d: the trace is %v, want %v", acks, got, want)
			}
		}
	}
}

func TestEachPartitionOfARequestHasItsOwnAnswer(t *testing.T) {
	here, otherTopic := request.Partition{}, request.Partition{Topic: [16]byte{99}}
	for _, row := range []struct {
		name   string
		to     []request.Partition
		codes  []kerr.Code
		logEnd int64
	}{
		{"an unknown topic", []request.Partition{otherTopic}, []kerr.Code{100}, 0},
		{"an unknown partition", []request.Partition{{Index: 1}}, []kerr.Code{3}, 0},
		{"a negative partition", []request.Partition{{Index: -1}}, []kerr.Code{3}, 0},
		{"a good one between two that are not here",
			[]request.Partition{{Index: 1}, here, otherTopic}, []kerr.Code{3, 0, 100}, 2},
		{"one partition twice", []request.Partition{here, here}, []kerr.Code{87, 87}, 0},
		{"one partition twice, with another topic between",
			[]request.Partition{here, otherTopic, here}, []kerr.Code{87, 100, 87}, 0},
		{"no partition at all", nil, nil, 0},
	} {
		t.Run(row.name, func(t *testing.T) {
			records := batchOf(batch.NoProducer, 2)
			f := open(t, alone)
			req := f.receive(produceFrame(partition.AcksLeader, records, row.to...))
			f.wantDone(req)
			response, err := wire.DecodeProduceResponse(req.Response()[wire.LenPrefix:])
			must(t, err)
			var codes []kerr.Code
			for _, topic := range response.Topics {
				codes = append(codes, topic.Partitions[0].Code)
			}
			if !slices.Equal(codes, row.codes) || f.log.HighWatermark() != row.logEnd {
				t.Errorf("codes %v, high watermark %d; want %v and %d", codes, f.log.HighWatermark(),
					row.codes, row.logEnd)
			}

			f.receive(produceFrame(partition.AcksNone, records, row.to...))
			if got := f.log.HighWatermark(); got != 2*row.logEnd {
				t.Errorf("after the same request with acks=0 the high watermark is %d", got)
			}
		})
	}
}

// Error 20 means that the batch was appended, so a retry needs sequence numbers: see
// dpkp/kafka-python #1580.
func TestARetryAfterError20IsStoredAgainUnlessItIsNumbered(t *testing.T) {
	for from, logEnd := range map[batch.Producer]int64{batch.NoProducer: 2, {ID: 9}: 1} {
		f := open(t, alone)
		f.cfg.Demo.TooFewReplicas = true
		for range 2 {
			e := f.produceBatch(partition.AcksAll, batchOf(from, 1))
			if kerr.CodeOf(e.Err) != kerr.NotEnoughReplicasAfterAppend {
				t.Errorf("producer %d: %v", from.ID, e.Err)
			}
		}
		if got := f.log.HighWatermark(); got != logEnd {
			t.Errorf("producer %d: high watermark %d, want %d", from.ID, got, logEnd)
		}
	}
}

func TestADuplicateWaitsUntilItsOriginalIsReplicated(t *testing.T) {
	f := open(t, replicated)
	frame := produceFrame(partition.AcksAll, batchOf(batch.Producer{ID: 9}, 1), request.Partition{})
	original, duplicate := f.receive(frame), f.receive(frame)
	f.wantDone()
	f.followerHas(0, 1)
	f.wantDone(original, duplicate)
	if e := duplicate.Entries[0]; e.Err != nil || e.Base != 0 || f.log.LogEnd() != 1 {
		t.Errorf("%+v, log end %d", e, f.log.LogEnd())
	}
}

func TestAcksAllWritesNothingWithTooFewReplicasInSync(t *testing.T) {
	f := open(t, meta.Settings{Replicas: 2, MinISR: 2})
	f.Partitions()[0].replica.SetISR(replica.Of(0))
	records := batchOf(batch.NoProducer, 1)
	if e := f.produceBatch(partition.AcksAll, records); kerr.CodeOf(e.Err) != kerr.NotEnoughReplicas {
		t.Errorf("acks=all: %+v", e)
	}
	if e := f.produceBatch(partition.AcksLeader, records); e.Err != nil || e.Base != 0 {
		t.Errorf("acks=1: %+v", e)
	}
}
