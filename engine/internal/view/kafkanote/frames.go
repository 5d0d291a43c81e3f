package kafkanote

import (
	"bytes"
	"strconv"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/request"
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
func (w *Watcher) checkUnreadable(why event.FrameFault) {
	switch found := foundIn(why); {
	case why.Field == "body":
		w.checkLeftOver(found)
	case why.Msg != wire.ErrUnsupported.Msg:
	case why.Field == "api_key" && found > 0 && found <= lastAPIKey,
		why.Field == "api_version" && found >= firstProduceVersion && found < wire.ProduceVersion:
		w.say(otherRequest)
	}
}

// checkLeftOver looks at a request that ends before its frame does.
func (w *Watcher) checkLeftOver(size int) {
	_, req, err := wire.DecodeProduce(w.payload[:len(w.payload)-size])
	if err == nil && req.Acks != 0 && len(recordSets(req)) == 0 {
		w.say(emptyResponse, size)
	} else {
		w.say(bytesLeftOver, size)
	}
}

// checkRefusedEntry looks at the error of one partition.
func (w *Watcher) checkRefusedEntry(why event.FrameFault) {
	switch {
	case why.Msg == request.ErrTwice.Msg:
		w.say(partitionTwice)
	case why.Msg == batch.ErrCompressed.Msg:
		w.say(compressedBatch)
	case why.Msg == "record offsets are not consecutive":
		w.say(offsetDeltas)
	case makesKafkaThrow(why) && w.expectsResponse():
		w.say(unknownServerError)
	case why.Msg == batch.ErrNoBatch.Msg && w.expectsResponse():
		if sets := recordSets(w.request()); len(sets) == 1 && sets[0] == nil {
			w.say(nullRecords)
		}
	}
}

// makesKafkaThrow reports whether Kafka meets a fault with an exception that has no error code.
//
// Source: CompressionType.forId, DefaultRecord.readFrom and ReplicaManager.handleProduceAppend,
// which reads the producer id before anything has checked that the batch is long enough, 4.1.0.
func makesKafkaThrow(why event.FrameFault) bool {
	const leastLength, lengthWithProducerID = 14, 39
	if why.Msg == batch.ErrCorrupt.Msg && why.Field == "length" {
		length := foundIn(why)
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

// foundIn returns the number that a broker has found in a field, as in "3 bytes left over".
func foundIn(why event.FrameFault) int {
	digits, _, _ := strings.Cut(why.Found, " ")
	n, _ := strconv.Atoi(digits) // 0 if it has found no number
	return n
}

func recordSets(req *wire.ProduceRequest) (all [][]byte) {
	for _, topic := range req.Topics {
		for _, p := range topic.Partitions {
			all = append(all, p.Records)
		}
	}
	return all
}
