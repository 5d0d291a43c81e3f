package kafkafmt

import (
	"bytes"
	"reflect"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func TestAGroupRecordIsWhatKmsgWrites(t *testing.T) {
	ours := GroupMetadata{Group: "cooks", ProtocolType: "consumer", Protocol: "range", Leader: "a-1",
		Generation: 7, Timestamp: 99, Members: []GroupMember{{ID: "a-1", InstanceID: "a",
			ClientID: "client", ClientHost: "/::1", RebalanceTimeoutMs: 300, SessionTimeoutMs: 45,
			Subscription: []byte{1}, Assignment: []byte{2, 3}}}}
	theirs := kmsg.GroupMetadataValue{Version: 3, ProtocolType: "consumer", Generation: 7,
		Protocol: new("range"), Leader: new("a-1"), CurrentStateTimestamp: 99,
		Members: []kmsg.GroupMetadataValueMember{{MemberID: "a-1", InstanceID: new("a"),
			ClientID: "client", ClientHost: "/::1", RebalanceTimeoutMillis: 300,
			SessionTimeoutMillis: 45, Subscription: []byte{1}, Assignment: []byte{2, 3}}}}
	key, value := ours.Encode()
	if !bytes.Equal(key, (&kmsg.GroupMetadataKey{Version: 2, Group: "cooks"}).AppendTo(nil)) ||
		!bytes.Equal(value, theirs.AppendTo(nil)) {
		t.Errorf("got %x, %x", key, value)
	}
	for ; theirs.Version >= 0; theirs.Version-- {
		got, ok := ParseGroupMetadata(key, theirs.AppendTo(nil))
		if !ok || !reflect.DeepEqual(got, ours) {
			t.Errorf("version %d: %+v, %v", theirs.Version, got, ok)
		}
		switch theirs.Version { // each has added a field
		case 3:
			ours.Members[0].InstanceID = ""
		case 2:
			ours.Timestamp = -1
		case 1:
			ours.Members[0].RebalanceTimeoutMs = -1
		}
	}
	for n := range value {
		if _, ok := ParseGroupMetadata(key, value[:n]); ok {
			t.Errorf("the first %d bytes pass for a record", n)
		}
	}
}

func TestASubscriptionMayLackTheFieldsOfItsVersion(t *testing.T) {
	b := (&kmsg.ConsumerMemberMetadata{Topics: []string{"orders"}}).AppendTo(nil)
	b[1] = 1 // as kafka-go sends it
	want := Subscription{Topics: []string{"orders"}, Generation: -1}
	if got, ok := ParseSubscription(b); !ok || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, %v", got, ok)
	}
	if _, ok := ParseSubscription(b[:8]); ok {
		t.Error("half a topic name passes")
	}
}
