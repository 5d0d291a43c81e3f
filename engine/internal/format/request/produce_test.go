package request_test

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/trace"
	"kaenlog/engine/wire"
	"kaenlog/scripts/check/testtier"
)

func TestOnlyAnAcksOtherThan0HasAResponse(t *testing.T) {
	silent := trace.NoAnswer{CorrelationID: 7}
	answered := []trace.Event{trace.Answered{CorrelationID: 7, Base: 10},
		trace.Answered{CorrelationID: 7, Code: 3, Base: -1}}
	for acks, want := range map[int16][]trace.Event{0: {silent, silent}, 1: answered, -1: answered} {
		var recorder trace.Recorder
		req := read(t, frame(7, acks, topic(1, 0, 1)), &recorder)
		req.Entries[0].Base = 10
		req.Entries[1].Err = request.ErrUnknownPartition
		if response := req.Response(); (response == nil) != (acks == 0) {
			t.Errorf("acks %d: the response is %x", acks, response)
		}
		if got := events(&recorder)[1:]; !slices.Equal(got, want) {
			t.Errorf("acks %d: the trace is %+v, want %+v", acks, got, want)
		}
	}
}

func TestTheLargestRequestHasAResponseThatCanBeRead(t *testing.T) {
	testtier.Require(t, testtier.CI)
	indexes := make([]int32, wire.MaxElements) // one too many, because the topic counts too
	for i := range indexes {
		indexes[i] = int32(i)
	}
	req := read(t, frame(1, 1, topic(1, indexes[1:]...)), nil)
	for i := range req.Entries {
		req.Entries[i].Err = request.ErrUnknownTopic
	}
	response := decodeResponse(t, req.Response())
	if got := len(response.Topics[0].Partitions); got != wire.MaxElements-1 {
		t.Errorf("the response has %d partitions", got)
	}

	tooMany := bytes.NewReader(frame(1, 1, topic(1, indexes...)))
	if _, err := request.NewReader(tooMany, nil).Next(); !errors.Is(err, wire.ErrInvalidData) {
		t.Errorf("one too many: %v", err)
	}
}
