package kafkafmt

import (
	"reflect"
	"slices"
	"testing"
)

// Kafka's own bytes are compared in scripts/check/referee/wire.
var consumerGroupRecords = []ConsumerGroupRecord{
	{Type: GroupEpochRecord, Group: "g", Epoch: 3, MetadataHash: -5},
	{Type: TargetEpochRecord, Group: "g", Epoch: 3},
	{Type: PartitionMetadataRecord, Group: "g", Deleted: true},
	{Type: RegexRecord, Group: "g", Regex: "o.*", Matches: []string{"orders"}, Timestamp: 9},
	{Type: MemberMetadataRecord, Group: "g", MemberID: "m", Metadata: MemberMetadata{
		"i", "rack", "app", "/::1", []string{"a", "b"}, "o.*", 300, "range"}},
	{Type: MemberTargetRecord, Group: "g", MemberID: "m",
		Target: []PartitionID{{[16]byte{1}, 0}, {[16]byte{1}, 4}, {[16]byte{2}, 1}}},
	{Type: MemberAssignmentRecord, Group: "g", MemberID: "m", Assignment: MemberAssignment{
		-2, 2, UnrevokedPartitions, nil, []PartitionID{{[16]byte{1}, 0}}}},
}

func TestAConsumerGroupRecordIsReadOnlyIfItIsWhole(t *testing.T) {
	for _, want := range consumerGroupRecords {
		key, value := want.Encode()
		if got, ok := ParseConsumerGroupRecord(key, value); !ok || !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v (%v), want %+v", got, ok, want)
		}
		for n := range value {
			if _, ok := ParseConsumerGroupRecord(key, value[:n]); ok {
				t.Errorf("type %d is read from %d of %d bytes", want.Type, n, len(value))
			}
		}
		if _, ok := ParseConsumerGroupRecord(key, slices.Concat(value, []byte{0})); ok {
			t.Errorf("type %d is read with a byte too many", want.Type)
		}
	}
}

// Invariants: whatever is read can be written, and reads the same again.
func FuzzConsumerGroupRecord(f *testing.F) {
	for _, r := range consumerGroupRecords {
		key, value := r.Encode()
		f.Add(key, value)
	}
	f.Fuzz(func(t *testing.T, key, value []byte) {
		want, ok := ParseConsumerGroupRecord(key, value)
		if !ok {
			return
		}
		if got, ok := ParseConsumerGroupRecord(want.Encode()); !ok || !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v (%v), want %+v", got, ok, want)
		}
	})
}
