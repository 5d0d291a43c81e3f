package kafkaapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/storage/logtest"
)

// The bytes are those of Kafka 4.1.0.
func TestAnUnknownApiVersionsVersionIsAnsweredInVersion0(t *testing.T) {
	f := start(t, Config{})
	frame, err := f.Handle(&f.conn, logtest.Pack(int16(18), int16(99), int32(7), int16(-1)))
	if got := fmt.Sprintf("%x", frame); got != "0000001000000007"+"002300000001001200000004" {
		t.Error(got, err)
	}
	for version := range int16(5) {
		r := ask[*kmsg.ApiVersionsResponse](f, &kmsg.ApiVersionsRequest{Version: version,
			ClientSoftwareName: "till", ClientSoftwareVersion: "1.0"})
		if r.ErrorCode != 0 || len(r.ApiKeys) != len(apis)+1 {
			t.Errorf("version %d: %+v", version, r)
		}
	}
}

func TestBadRequestsFailWithoutALargeAllocation(t *testing.T) {
	produce := payload(&kmsg.ProduceRequest{Version: 8})
	produce = produce[:len(produce)-4]
	metadata := payload(&kmsg.MetadataRequest{Version: 1})
	metadata = metadata[:len(metadata)-4]
	flexible := payload(&kmsg.ProduceRequest{Version: 13})
	million := []byte{0xc0, 0x84, 0x3d} // as a varint
	header, noTopics := flexible[:len(flexible)-10], flexible[:len(flexible)-2]
	zeros := make([]byte, 8<<20)
	for story, c := range map[string]struct {
		payload []byte
		want    string
	}{
		"empty":           {nil, "invalid request header"},
		"cut short":       {payload(produceRequest("t", numbered(0, 0)))[:50], "Produce request"},
		"Produce 2":       {payload(&kmsg.ProduceRequest{Version: 2}), "before Kafka 0.11"},
		"Fetch 3":         {payload(&kmsg.FetchRequest{Version: 3}), "versions are 4 to"},
		"CreateACLs":      {payload(&kmsg.CreateACLsRequest{}), "without ACLs"},
		"an unknown key":  {logtest.Pack(int16(-7), zeros[:8]), "API key -7"},
		"many topics":     {logtest.Pack(produce, int32(1e6), zeros), "more than 10000"},
		"many partitions": {logtest.Pack(produce, int32(1), int16(0), int32(1e6), zeros), "than 10000"},
		"compact array":   {logtest.Pack(noTopics, million, zeros), "more than 10000"},
		"many tags":       {logtest.Pack(noTopics, int8(1), million, zeros), "more than 10000"},
		"a large tag":     {logtest.Pack(noTopics, []byte{1, 1, 0}, million, zeros), "more than 10000"},
		"header tags":     {logtest.Pack(header, million, zeros), "more than 10000"},
		"2^32 tags":       {logtest.Pack(header, int32(-1), int8(15)), "invalid length"},
		"a long string":   {logtest.Pack(header, int8(0), million, zeros), "invalid length"},
		"large Metadata":  {logtest.Pack(metadata, int32(1e6), zeros), "the limit is 1048576"},
		"long Metadata":   {logtest.Pack(metadata, int32(10_001), zeros[:30_000]), "more than 10000"},
	} {
		f := start(t, Config{})
		var frame []byte
		var err error
		allocated := bytesAllocatedBy(func() { frame, err = f.Handle(&f.conn, c.payload) })
		if frame != nil || err == nil || !strings.Contains(err.Error(), c.want) || allocated > 2<<20 {
			t.Errorf("%s: %v, after allocating %d bytes", story, err, allocated)
		}
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
