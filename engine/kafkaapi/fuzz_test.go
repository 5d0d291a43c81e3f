package kafkaapi

import (
	"encoding/binary"
	"math"
	"reflect"
	"runtime"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/wire"
)

// FuzzRequest handles any payload on a broker that has one topic, three groups and a transaction.
// Its seeds are a valid request for every API and version. With seal, the batches of a Produce
// request get valid checksums.
// Invariants:
//  1. It does not panic, and it does not change the payload.
//  2. Decoding allocates at most 8 MiB and twice the payload, and the whole request 256 MiB.
//  3. A response is one frame with the request's correlation id, which kmsg decodes and encodes to
//     the same size.
//  4. Nothing is created outside the data root, and after a crash the broker opens what it wrote.
func FuzzRequest(f *testing.F) {
	first := startWithTopic(f)
	for _, req := range validRequests(first) {
		f.Add(payload(req), true)
	}
	for _, protocol := range []txn.Version{txn.V1, txn.V2} {
		p := transactor{f: first, id: "x", protocol: protocol, sequences: [3]int32{1},
			ID: first.describeTransaction("x").ProducerID}
		f.Add(payload(p.produceRequest(0, "v")), true)
	}
	for name := range logtest.Codecs {
		f.Add(payload(produceRequest("t", logtest.Compress(name, logtest.Batch(0)))), true)
	}
	f.Fuzz(func(t *testing.T, input []byte, seal bool) {
		b := startWithTopic(t)
		b.workspaces = first.workspaces // shared, because each has a buffer of 16 MiB
		var req kmsg.Request
		if size := bytesAllocatedBy(func() { req = decoded(input) }); size > 8<<20+2*len(input) {
			t.Fatalf("2: decoding allocated %d bytes", size)
		}
		if produce, ok := req.(*kmsg.ProduceRequest); ok && seal {
			input = sealed(produce)
		}
		original := slices.Clone(input)
		var frame []byte
		var err error
		if size := bytesAllocatedBy(func() { frame, err = b.Handle(&b.conn, input) }); size > 256<<20 {
			t.Fatalf("2: the request allocated %d bytes", size)
		}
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

// The fuzzer's seeds are of little use unless they get past validation.
func TestEveryVersionOfEveryAPIAcceptsItsSeed(t *testing.T) {
	for _, req := range validRequests(startWithTopic(t)) {
		response := ask[kmsg.Response](startWithTopic(t), req)
		expected := refusalOf(kmsg.Key(req.Key()))
		eachField(reflect.ValueOf(response).Elem(), func(name string, v reflect.Value) {
			if name == "ErrorCode" && v.Int() != 0 && v.Int() != expected {
				t.Errorf("%s %d gets error %d; adjust validRequest\n%+v", kmsg.NameForKey(req.Key()),
					req.GetVersion(), v.Int(), req)
			}
		})
	}
}

// A response cannot be encoded if it repeats such a string inside a message. The fuzzer's inputs
// are seldom this long.
func TestTheLongestStringInAnyFieldGetsAResponse(t *testing.T) {
	f := startWithTopic(t)
	id := f.core.Metadata().Topic("t").ID
	for _, a := range advertised() {
		req := f.validRequest(a.ApiKey, a.MaxVersion, id)
		eachField(reflect.ValueOf(req).Elem(), func(name string, v reflect.Value) {
			// Fetch's ClusterID is tagged, so its bytes count towards maxEntries.
			if name != "ClusterID" && (v.Kind() == reflect.String || v.Kind() == reflect.Pointer) {
				original := reflect.ValueOf(v.Interface())
				setLength(v, math.MaxInt16)
				ask[kmsg.Response](startWithTopic(t), req)
				v.Set(original)
			}
		})
	}
}

// refusalOf returns the error code of an API that refuses every request, or 0.
func refusalOf(key kmsg.Key) int64 {
	if key == kmsg.ShareGroupHeartbeat {
		return 35
	}
	return 0
}

// startWithTopic starts a broker that has a batch in the topic t, a classic member in the group g,
// one of the consumer protocol in c, an offset in the empty group e, and an open transaction of x
// in t and g. The ids of the topic, the members and the producer are always the same.
func startWithTopic(t testing.TB) *fixture {
	f := start(t, Config{MaxPartitions: 4})
	f.conn.Wait = func(<-chan struct{}, int64) bool { return false }
	f.produce("t", numbered(0, 0))
	f.stableGroup()
	ask[kmsg.Response](f, consumerJoin("c", "a"))
	f.commitCode(commitRequest("e", 0, 1))
	p := f.transactor("x", txn.V1)
	p.write(0, "v")
	p.send(p.addOffsetsRequest())
	return f
}

// validRequests returns a request for each version of each API.
func validRequests(f *fixture) (all []kmsg.Request) {
	for _, a := range advertised() {
		for version := a.MinVersion; version <= a.MaxVersion; version++ {
			if a.ApiKey != kmsg.Produce.Int16() || version >= 3 {
				all = append(all, f.validRequest(a.ApiKey, version, f.core.Metadata().Topic("t").ID))
			}
		}
	}
	return all
}

// validRequest returns a request about the topic t, with an element in each array.
func (f *fixture) validRequest(key, version int16, id [16]byte) kmsg.Request {
	member := f.describeGroup("g").Members[0].MemberID
	values := map[string]any{"Topic": "t", "TopicID": id, "Records": numbered(0, 1), "Acks": -1,
		"TimeoutMillis": 1000, "ReplicaID": -1, "MaxBytes": 1000, "PartitionMaxBytes": 1000,
		"NumPartitions": 1, "ReplicationFactor": 1, "Count": 2, "Offset": 1, "EndpointType": 1,
		"ResourceType": kmsg.ConfigResourceTypeTopic, "ResourceName": "t", "Name": "retention.ms",
		"Value": "1000", "TransactionID": nil, "TransactionalID": "x", "ReplicaAssignment": nil,
		"Assignment": nil, "ClusterID": nil, "Group": "g", "Groups[]": "g", "MemberID": member,
		"InstanceID": nil, "Generation": 1, "ProtocolType": "consumer", "Protocol": "range",
		"SessionTimeoutMillis": 10_000, "TransactionalIDs[]": "x", "TransactionTimeoutMillis": 1000,
		"ProducerID": f.describeTransaction("x").ProducerID, "ProducerEpoch": 0}
	switch k := kmsg.Key(key); {
	case k == kmsg.CreateTopics:
		values["Topic"] = "new"
	case k == kmsg.DeleteTopics:
		values["Topic"] = nil // a name or an id, but not both
	case k == kmsg.Metadata && version < 12:
		values["TopicID"] = nil
	case k == kmsg.InitProducerID:
		values["TransactionalID"] = "new"
	case k == kmsg.JoinGroup:
		values["Name"] = "range"
	case k == kmsg.ConsumerGroupHeartbeat, k == kmsg.ConsumerGroupDescribe:
		values["Group"], values["Groups[]"], values["MemberID"] = "c", "c", "a"
		values["MemberEpoch"], values["ServerAssignor"] = 1, "range"
	case k == kmsg.OffsetFetch:
		delete(values, "Groups[]") // they are structs
	case k == kmsg.DeleteGroups, k == kmsg.OffsetDelete:
		values["Group"], values["Groups[]"] = "e", "e"
	}
	req := kmsg.RequestForKey(key)
	req.SetVersion(version)
	eachField(reflect.ValueOf(req).Elem(), func(name string, v reflect.Value) {
		switch value, ok := values[name]; {
		case ok && value == nil:
		case ok && v.Kind() == reflect.Pointer:
			v.Set(reflect.ValueOf(new(value.(string))))
		case ok:
			v.Set(reflect.ValueOf(value).Convert(v.Type()))
		case v.Kind() == reflect.String || v.Kind() == reflect.Pointer || v.Kind() == reflect.Slice:
			setLength(v, 1)
		}
	})
	return req
}

// eachField visits the fields of a struct, each before those inside it. An element of an array has
// the array's name and "[]".
func eachField(v reflect.Value, visit func(name string, v reflect.Value)) {
	var walk func(name string, v reflect.Value)
	walk = func(name string, v reflect.Value) {
		switch visit(name, v); {
		case v.Kind() == reflect.Struct && v.Type() != reflect.TypeFor[kmsg.Tags]():
			for i := range v.NumField() {
				walk(v.Type().Field(i).Name, v.Field(i))
			}
		case v.Kind() == reflect.Slice && v.Type().Elem().Kind() != reflect.Uint8:
			for i := range v.Len() {
				walk(name+"[]", v.Index(i))
			}
		}
	}
	walk("", v)
}

// decoded returns the request that Handle would find in a payload, or nil.
func decoded(input []byte) kmsg.Request {
	header, body, err := wire.DecodeRequestHeader(input, 1)
	c := call{RequestHeader: header}
	if err != nil || !slices.ContainsFunc(advertised(), func(a kmsg.ApiVersionsResponseApiKey) bool {
		return a.ApiKey == c.APIKey && a.MinVersion <= c.APIVersion && c.APIVersion <= a.MaxVersion
	}) {
		return nil
	}
	if req, err := c.decode(body); err == nil {
		return req
	}
	return nil
}

// sealed returns the payload of a request after correcting its batches.
func sealed(req *kmsg.ProduceRequest) []byte {
	for _, t := range req.Topics {
		for i, p := range t.Partitions {
			if len(p.Records) > 61 {
				t.Partitions[i].Records = logtest.Seal(slices.Clone(p.Records))
			}
		}
	}
	return payload(req)
}

func checkResponse(t *testing.T, input, frame []byte) {
	be := binary.BigEndian
	key, version := int16(be.Uint16(input)), int16(be.Uint16(input[2:]))
	response := kmsg.ResponseForKey(key)
	if key != kmsg.ApiVersions.Int16() || version >= 0 && version <= apiVersionsRange.MaxVersion {
		response.SetVersion(version)
	}
	body := responseBody(response, frame)
	if err := response.ReadFrom(body); err != nil || len(response.AppendTo(nil)) != len(body) ||
		int(be.Uint32(frame)) != len(frame)-4 || !slices.Equal(frame[4:8], input[4:8]) {
		t.Fatalf("3: % x, %v", frame, err)
	}
}

func bytesAllocatedBy(work func()) int {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	work()
	runtime.ReadMemStats(&after)
	return int(after.TotalAlloc - before.TotalAlloc)
}
