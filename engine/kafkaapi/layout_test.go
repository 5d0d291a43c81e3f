package kafkaapi

import (
	"reflect"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// fullRequest returns a request in which no field has its default, each array has two elements and
// each struct has an unknown tagged field.
func fullRequest(key, version int16) kmsg.Request {
	req := kmsg.RequestForKey(key)
	eachField(reflect.ValueOf(req).Elem(), func(_ string, v reflect.Value) {
		switch {
		case v.Type() == reflect.TypeFor[kmsg.Tags]():
			v.Addr().Interface().(*kmsg.Tags).Set(200, []byte("tag"))
		case v.Kind() == reflect.String || v.Kind() == reflect.Pointer || v.Kind() == reflect.Slice:
			setLength(v, 2)
		case v.Kind() == reflect.Array:
			v.Index(0).SetUint(0xff)
		case v.Kind() == reflect.Bool:
			v.SetBool(!v.Bool())
		case v.CanInt():
			v.SetInt(-7)
		}
	})
	req.SetVersion(version)
	return req
}

// The scanner's count protects kmsg only if both read a request alike. Two APIs
// that the broker lacks show that this needs nothing for a particular API.
func TestTheScannerReadsWhatKmsgWrites(t *testing.T) {
	keys := []kmsg.Key{kmsg.CreateACLs, kmsg.ElectLeaders}
	for _, a := range advertised() {
		keys = append(keys, kmsg.Key(a.ApiKey))
	}
	for _, key := range keys {
		for version := range key.Request().MaxVersion() + 1 {
			empty := key.Request()
			empty.SetVersion(version)
			for _, req := range []kmsg.Request{empty, fullRequest(key.Int16(), version)} {
				body := req.AppendTo(nil)
				for size := range len(body) + 1 {
					s := scanner{rest: body[:size], flexible: req.IsFlexible()}
					s.skip(layoutOf(key.Int16(), version))
					if (s.err == nil) != (size == len(body)) || len(s.rest) > 0 {
						t.Fatalf("%s %d, %d of %d bytes: %v, with %d left", key.Name(), version, size,
							len(body), s.err, len(s.rest))
					}
				}
			}
		}
	}
}

func TestTheLimitOnEntriesCountsEveryArray(t *testing.T) {
	for _, version := range []int16{4, 7} {
		req := &kmsg.CreateTopicsRequest{Version: version, Topics: []kmsg.CreateTopicsRequestTopic{{
			ReplicaAssignment: []kmsg.CreateTopicsRequestTopicReplicaAssignment{
				{Replicas: make([]int32, maxEntries-2)}}}}}
		if decoded(payload(req)) == nil {
			t.Errorf("version %d: %d entries are refused", version, maxEntries)
		}
		req.Topics[0].Configs = make([]kmsg.CreateTopicsRequestTopicConfig, 1)
		if decoded(payload(req)) != nil {
			t.Errorf("version %d: one more is accepted", version)
		}
	}
}

func TestTheTopicsOfAnyRequestAreFound(t *testing.T) {
	f := startWithTopic(t)
	for _, req := range validRequests(f) {
		want := []string{"t"}
		switch key := kmsg.Key(req.Key()); {
		case key == kmsg.CreateTopics:
			want = []string{"new"}
		case key == kmsg.ConsumerGroupHeartbeat: // no rule can ask for its topics
			continue
		case !namesTopics(key):
			want = nil
		}
		if got := slices.Compact(f.topicsOf(decoded(payload(req)))); !slices.Equal(got, want) {
			t.Errorf("%s %d: %q", kmsg.NameForKey(req.Key()), req.GetVersion(), got)
		}
	}
}
