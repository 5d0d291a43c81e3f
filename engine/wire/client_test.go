package wire

import (
	"bytes"
	"testing"
)

func TestABatchRequestIsTheRequestThatItsPartsMake(t *testing.T) {
	id := "kaen"
	r := BatchRequest{CorrelationID: 7, ClientID: id, Acks: -1, TopicID: [16]byte{1, 2},
		Records: []byte("batch")}
	for version := int16(1); version <= 2; version++ {
		want := AppendRequestHeader(nil, RequestHeader{APIKey: APIProduce, APIVersion: ProduceVersion,
			CorrelationID: 7, ClientID: &id}, version)
		want = AppendProduceRequest(want, &ProduceRequest{Acks: -1, TimeoutMs: 30000,
			Topics: []ProduceTopic{{ID: r.TopicID,
				Partitions: []ProducePartition{{Records: []byte("batch")}}}}})
		if got := r.AppendPayload(nil, version); !bytes.Equal(got, want) {
			t.Errorf("header version %d: % x, want % x", version, got, want)
		}
	}
	header, body, err := DecodeProduce(r.AppendPayload(nil, 2))
	if err != nil || header.CorrelationID != 7 || *header.ClientID != id || body.Acks != -1 {
		t.Errorf("%+v, %+v, %v", header, body, err)
	}
}
