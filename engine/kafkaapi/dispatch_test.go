package kafkaapi

import (
	"encoding/binary"
	"fmt"
	"runtime"
	"slices"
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

func TestGroupsAndTransactionsAreRefusedWithAHint(t *testing.T) {
	f := start(t, Config{})
	group := ask[*kmsg.FindCoordinatorResponse](f, &kmsg.FindCoordinatorRequest{})
	txn := ask[*kmsg.FindCoordinatorResponse](f,
		&kmsg.FindCoordinatorRequest{Version: 2, CoordinatorType: 1})
	id := ask[*kmsg.InitProducerIDResponse](f,
		&kmsg.InitProducerIDRequest{TransactionalID: kmsg.StringPtr("x")})
	if group.ErrorCode != 30 || txn.ErrorCode != 53 || id.ErrorCode != 53 || id.ProducerID != -1 {
		t.Error(group, txn, id)
	}
	f.wantWarning("assign partitions yourself")
	f.wantWarning("remove the transactional id")
}

func TestBadRequestsFailWithoutALargeAllocation(t *testing.T) {
	produce := payload(&kmsg.ProduceRequest{Version: 8})
	produce = produce[:len(produce)-4]
	metadata := payload(&kmsg.MetadataRequest{Version: 1})
	metadata = metadata[:len(metadata)-4]
	zeros := make([]byte, 8<<20)
	for story, c := range map[string]struct {
		payload []byte
		want    string
	}{
		"empty":           {nil, "invalid request header"},
		"cut short":       {payload(produceRequest("t", numbered(0, 0)))[:50], "Produce request"},
		"Produce 2":       {payload(&kmsg.ProduceRequest{Version: 2}), "before Kafka 0.11"},
		"Fetch 3":         {payload(&kmsg.FetchRequest{Version: 3}), "versions are 4 to"},
		"JoinGroup":       {payload(&kmsg.JoinGroupRequest{}), "without consumer groups"},
		"an unknown key":  {logtest.Pack(int16(-7), zeros[:8]), "API key -7"},
		"many topics":     {logtest.Pack(produce, int32(1e6), zeros), "more than 10000"},
		"many partitions": {logtest.Pack(produce, int32(1), int16(0), int32(1e6), zeros), "than 10000"},
		"large Metadata":  {logtest.Pack(metadata, int32(1e6), zeros), "the limit is 1048576"},
		"long Metadata":   {logtest.Pack(metadata, int32(10_001), zeros[:30_000]), "more than 10000"},
	} {
		f := start(t, Config{})
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		frame, err := f.Handle(&f.conn, c.payload)
		runtime.ReadMemStats(&after)
		if allocated := after.TotalAlloc - before.TotalAlloc; frame != nil || err == nil ||
			!strings.Contains(err.Error(), c.want) || allocated > 2<<20 {
			t.Errorf("%s: %v, after allocating %d bytes", story, err, allocated)
		}
	}
}

// FuzzRequest handles any payload on a broker that has one topic. Invariants:
//  1. It does not panic, and it does not change the payload.
//  2. A response is one frame with the request's correlation id, and kmsg can decode it.
//  3. The count that guards a Produce request is the number of entries that kmsg finds in it.
//  4. Nothing is created outside the data root, and the broker can open what it wrote.
func FuzzRequest(f *testing.F) {
	requests := []kmsg.Request{produceRequest("t", numbered(0, 1)), fetchRequest("t", 0),
		offsetsRequest(5, 0), offsetsRequest(1, -1), &kmsg.ApiVersionsRequest{Version: 3},
		&kmsg.MetadataRequest{Version: 8, Topics: []kmsg.MetadataRequestTopic{{Topic: new("u")}}},
		&kmsg.InitProducerIDRequest{}, &kmsg.FindCoordinatorRequest{Version: 2}}
	for name := range logtest.Codecs {
		requests = append(requests, produceRequest("t", logtest.Compress(name, logtest.Batch(0))))
	}
	for _, req := range requests {
		f.Add(payload(req), true)
	}
	spare := start(f, Config{}).workspaces // shared, because each has a buffer of 16 MiB
	f.Fuzz(func(t *testing.T, input []byte, seal bool) {
		b := start(t, Config{MaxPartitions: 4})
		b.workspaces, b.conn.Wait = spare, func(<-chan struct{}, int64) bool { return false }
		b.produce("t", numbered(0, 0))
		if at := len(payload(produceRequest("t", []byte{}))); seal && len(input) > at+61 {
			input = slices.Concat(input[:at-4], logtest.Pack(int32(len(input)-at)), logtest.Seal(input[at:]))
		}
		original := slices.Clone(input)
		frame, err := b.Handle(&b.conn, input)
		if !slices.Equal(input, original) {
			t.Fatal("1: the payload changed")
		}
		if err == nil && frame != nil {
			checkResponse(t, input, frame)
		}
		if b.crash(); len(must(b.cfg.FS.ReadDir("."))) != 1 {
			t.Fatal("4: a file outside the data root")
		}
	})
}

func checkResponse(t *testing.T, input, frame []byte) {
	be := binary.BigEndian
	key, version := int16(be.Uint16(input)), int16(be.Uint16(input[2:]))
	response := kmsg.ResponseForKey(key)
	if key != kmsg.ApiVersions.Int16() || version >= 0 && version <= 4 {
		response.SetVersion(version)
	}
	err := response.ReadFrom(responseBody(response, frame))
	if err != nil || int(be.Uint32(frame)) != len(frame)-4 ||
		!slices.Equal(frame[4:8], input[4:8]) {
		t.Fatalf("2: % x, %v", frame, err)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
