package kafkanote

import (
	"bytes"
	"errors"
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/kerr"
	"kaenlog/engine/wire"
)

// This file has the notes on an edited frame. The suite scripts/check/referee/frames compares such
// frames with Kafka, and fails if a difference has no note.

// What Kafka 4.1.0 can read.
const (
	lastAPIKey          = 92
	firstProduceVersion = 3
)

// Requesting is called before the command request sends a frame. Each such command gets its own
// notes, because each is an experiment of its own.
func (w *Watcher) Requesting(frame []byte) {
	w.payload, _ = wire.ReadFrame(bytes.NewReader(frame)) // nil if the broker cannot read it either
	for _, m := range frameMessages {
		delete(w.said, m.id)
	}
}

// checkUnreadable looks at a frame for which the broker has closed the connection.
//
// Source: SocketServer.parseRequestHeader and RequestContext.parseRequest, 4.1.0.
func (w *Watcher) checkUnreadable(why *kerr.Error) {
	switch found, _ := strconv.Atoi(why.Found); {
	case why.Field == "body":
		w.checkLeftOver(int(why.Pos))
	case !errors.Is(why, wire.ErrUnsupported):
	case why.Field == "api_key" && found > 0 && found <= lastAPIKey,
		why.Field == "api_version" && found >= firstProduceVersion && found < wire.ProduceVersion:
		w.say(otherRequest)
	}
}

// checkLeftOver looks at a request that ends before its frame does.
func (w *Watcher) checkLeftOver(end int) {
	_, req, err := wire.DecodeProduce(w.payload[:end])
	if err == nil && req.Acks != 0 && len(recordSets(req)) == 0 {
		w.say(emptyResponse, len(w.payload)-end)
	} else {
		w.say(bytesLeftOver, len(w.payload)-end)
	}
}

// checkRefusedEntry looks at the error of one partition.
func (w *Watcher) checkRefusedEntry(why *kerr.Error) {
	switch {
	case errors.Is(why, request.ErrTwice):
		w.say(partitionTwice)
	case errors.Is(why, batch.ErrCompressed):
		w.say(compressedBatch)
	case why.Msg == "record offsets are not consecutive":
		w.say(offsetDeltas)
	case makesKafkaThrow(why) && w.expectsResponse():
		w.say(unknownServerError)
	case errors.Is(why, batch.ErrNoBatch) && w.expectsResponse():
		if sets := recordSets(w.request()); len(sets) == 1 && sets[0] == nil {
			w.say(nullRecords)
		}
	}
}

// makesKafkaThrow reports whether Kafka meets a fault with an exception that has no error code.
//
// Source: CompressionType.forId, DefaultRecord.readFrom and ReplicaManager.handleProduceAppend,
// which reads the producer id before anything has checked that the batch is long enough, 4.1.0.
func makesKafkaThrow(why *kerr.Error) bool {
	const leastLength, lengthWithProducerID = 14, 39
	if errors.Is(why, batch.ErrCorrupt) && why.Field == "length" {
		length, _ := strconv.Atoi(why.Found)
		return length >= leastLength && length < lengthWithProducerID
	}
	return why.Msg == "unknown compression type" ||
		why.Msg == "varint is too long" && why.Field == "length"
}

// checkHandled looks at what the broker has taken of an edited frame.
//
// Source: ProducerAppendInfo.checkProducerEpoch, 4.1.0, where an unknown producer has the epoch -1.
func (w *Watcher) checkHandled(e event.ProduceHandled) {
	for _, b := range e.Batches {
		if b.Judged.Epoch < batch.NoProducerEpoch && b.Written.Size > 0 {
			w.say(negativeEpoch, int(b.Judged.Epoch))
		}
	}
	if e.Fate == event.Delivered && e.Edited.Behind > 0 && !e.Edited.IsClosed {
		w.say(bytesBehindFrame, e.Edited.Behind)
	}
}

// request returns the request in a frame that the broker has decoded.
func (w *Watcher) request() *wire.ProduceRequest {
	_, req, _ := wire.DecodeProduce(w.payload)
	return req
}

// expectsResponse is false with acks=0, where both brokers close the connection after any error.
func (w *Watcher) expectsResponse() bool { return w.request().Acks != 0 }

func recordSets(req *wire.ProduceRequest) (all [][]byte) {
	for _, topic := range req.Topics {
		for _, p := range topic.Partitions {
			all = append(all, p.Records)
		}
	}
	return all
}
