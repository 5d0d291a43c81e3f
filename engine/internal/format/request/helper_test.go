package request_test

import (
	"bytes"
	"testing"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/trace"
	"kaenlog/engine/wire"
)

var records = []byte("this package does not look into a batch")

// topic returns a request's part for these partitions of the topic whose id starts with this byte.
func topic(id byte, indexes ...int32) wire.ProduceTopic {
	t := wire.ProduceTopic{ID: [16]byte{id}}
	for _, index := range indexes {
		t.Partitions = append(t.Partitions, wire.ProducePartition{Index: index, Records: records})
	}
	return t
}

// frame encodes a Produce request of the client "kaen".
func frame(correlationID int32, acks int16, topics ...wire.ProduceTopic) []byte {
	header := wire.RequestHeader{APIKey: wire.APIProduce, APIVersion: wire.ProduceVersion,
		CorrelationID: correlationID, ClientID: new("kaen")}
	body := &wire.ProduceRequest{Acks: acks, TimeoutMs: 30000, Topics: topics}
	payload := wire.AppendProduceRequest(wire.AppendRequestHeader(nil, header, 2), body)
	return wire.AppendFrame(nil, payload)
}

// read returns the request in a frame. sink may be nil.
func read(t *testing.T, frame []byte, sink trace.Sink) *request.Produce {
	t.Helper()
	req, err := request.NewReader(bytes.NewReader(frame), sink).Next()
	if err != nil {
		t.Fatal(err)
	}
	return req
}

// decodeResponse wants exactly one whole frame.
func decodeResponse(t *testing.T, frame []byte) *wire.ProduceResponse {
	t.Helper()
	in := bytes.NewReader(frame)
	payload, err := wire.ReadFrame(in)
	if err != nil || in.Len() > 0 {
		t.Fatalf("the response is not one frame: %v, %d bytes left", err, in.Len())
	}
	response, err := wire.DecodeProduceResponse(payload)
	if err != nil {
		t.Fatal(err)
	}
	return response
}

func events(r *trace.Recorder) []trace.Event {
	var all []trace.Event
	for _, e := range r.Entries() {
		all = append(all, e.Event)
	}
	return all
}
