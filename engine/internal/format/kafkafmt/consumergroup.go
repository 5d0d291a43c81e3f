package kafkafmt

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
)

// ConsumerRecordType is the first field of a ConsumerGroupRecord's key.
type ConsumerRecordType int16

// The types, with the fields that each one's value has.
const (
	GroupEpochRecord        ConsumerRecordType = 3  // Epoch and MetadataHash
	PartitionMetadataRecord ConsumerRecordType = 4  // none: Kafka 4.1 only deletes those of 4.0
	MemberMetadataRecord    ConsumerRecordType = 5  // Metadata
	TargetEpochRecord       ConsumerRecordType = 6  // Epoch
	MemberTargetRecord      ConsumerRecordType = 7  // Target
	MemberAssignmentRecord  ConsumerRecordType = 8  // Assignment
	RegexRecord             ConsumerRecordType = 16 // Matches and Timestamp
)

// IsOfMember reports whether the key has a member id.
func (t ConsumerRecordType) IsOfMember() bool {
	return t == MemberMetadataRecord || t == MemberTargetRecord || t == MemberAssignmentRecord
}

// ConsumerGroupRecord is one part of a group of the consumer protocol (KIP-848), as
// __consumer_offsets stores it. If Deleted is set, only the key's fields are.
type ConsumerGroupRecord struct {
	Type     ConsumerRecordType
	Group    string
	MemberID string // if Type.IsOfMember
	Regex    string // of a RegexRecord

	Deleted      bool
	Epoch        int32
	MetadataHash int64 // of the subscribed topics
	Metadata     MemberMetadata
	Target       []PartitionID
	Assignment   MemberAssignment
	Matches      []string // the topics
	Timestamp    int64
}

// MemberMetadata is what a member says about itself. An empty InstanceID, RackID or Assignor is
// null in the record.
type MemberMetadata struct {
	InstanceID, RackID   string
	ClientID, ClientHost string
	Topics               []string
	Regex                string
	RebalanceTimeoutMs   int32
	Assignor             string
}

// MemberAssignment is how far a member has come towards its target.
type MemberAssignment struct {
	Epoch, PreviousEpoch int32
	State                MemberState
	Assigned, Revoking   []PartitionID
}

// MemberState says what a member's reconciliation waits for.
type MemberState int8

// The states.
const (
	MemberStable         MemberState = iota
	UnrevokedPartitions              // for the member to give up partitions
	UnreleasedPartitions             // for other members to give up those of its target
)

// PartitionID names a partition by its topic's id. A list of them is sorted by Compare.
type PartitionID struct {
	Topic [16]byte
	Index int32
}

// Compare orders partitions by topic id and index.
func (p PartitionID) Compare(other PartitionID) int {
	return cmp.Or(bytes.Compare(p.Topic[:], other.Topic[:]), cmp.Compare(p.Index, other.Index))
}

// TopicIDPartitions are some partitions of one topic.
type TopicIDPartitions struct {
	Topic      [16]byte
	Partitions []int32
}

// ByTopic groups a sorted list of partitions.
func ByTopic(partitions []PartitionID) (topics []TopicIDPartitions) {
	for i, p := range partitions {
		if i == 0 || p.Topic != partitions[i-1].Topic {
			topics = append(topics, TopicIDPartitions{Topic: p.Topic})
		}
		last := &topics[len(topics)-1]
		last.Partitions = append(last.Partitions, p.Index)
	}
	return topics
}

// ParseConsumerGroupRecord decodes a record of __consumer_offsets, as strictly as
// ParseOffsetCommit. It skips unknown tagged fields, such as those of a mixed group's classic
// members, and takes a PartitionMetadataRecord only if it is a tombstone.
//
// Source: ConsumerGroup*Key.json and ConsumerGroup*Value.json (version 0), 4.1.0.
func ParseConsumerGroupRecord(key, value []byte) (ConsumerGroupRecord, bool) {
	k := cursor{rest: key}
	r := ConsumerGroupRecord{Type: ConsumerRecordType(k.int(2)), Deleted: value == nil}
	if (r.Type < GroupEpochRecord || r.Type > MemberAssignmentRecord) && r.Type != RegexRecord {
		return r, false
	}
	r.Group = k.string(false)
	if r.Type.IsOfMember() {
		r.MemberID = k.string(false)
	} else if r.Type == RegexRecord {
		r.Regex = k.string(false)
	}
	if !k.done() || r.Group == "" {
		return r, false
	}
	if r.Deleted {
		return r, true
	}
	ok := r.parseValue(value)
	return r, ok
}

func (r *ConsumerGroupRecord) parseValue(value []byte) bool {
	v := cursor{rest: value}
	version := v.int(2)
	switch r.Type {
	case GroupEpochRecord, TargetEpochRecord:
		r.Epoch = int32(v.int(4))
	case MemberMetadataRecord:
		r.Metadata = MemberMetadata{
			InstanceID:         v.compactNullableString(),
			RackID:             v.compactNullableString(),
			ClientID:           v.string(true),
			ClientHost:         v.string(true),
			Topics:             v.compactStrings(),
			Regex:              v.compactNullableString(),
			RebalanceTimeoutMs: int32(v.int(4)),
			Assignor:           v.compactNullableString(),
		}
	case MemberTargetRecord:
		r.Target = v.partitionIDs()
	case MemberAssignmentRecord:
		r.Assignment = MemberAssignment{
			Epoch:         int32(v.int(4)),
			PreviousEpoch: int32(v.int(4)),
			State:         MemberState(v.int(1)),
			Assigned:      v.partitionIDs(),
			Revoking:      v.partitionIDs(),
		}
	case RegexRecord:
		r.Matches = v.compactStrings()
		v.int(8) // the version of the metadata
		r.Timestamp = v.int(8)
	default:
		return false
	}
	for tags := v.uvarint(); tags > 0 && !v.failed; tags-- {
		tag := v.uvarint()
		field := cursor{rest: v.take(v.uvarint())}
		if r.Type == GroupEpochRecord && tag == 0 {
			r.MetadataHash = field.int(8)
		}
	}
	return version == 0 && v.done()
}

func (c *cursor) partitionIDs() (all []PartitionID) {
	for topics := c.uvarint() - 1; topics > 0 && !c.failed; topics-- {
		var id [16]byte
		copy(id[:], c.take(16))
		for n := c.uvarint() - 1; n > 0 && !c.failed; n-- {
			all = append(all, PartitionID{id, int32(c.int(4))})
		}
		c.skipTags()
	}
	slices.SortFunc(all, PartitionID.Compare)
	return all
}

// Encode returns the record, with value version 0.
func (r *ConsumerGroupRecord) Encode() (key, value []byte) {
	key = appendString([]byte{0, byte(r.Type)}, r.Group)
	if r.Type.IsOfMember() {
		key = appendString(key, r.MemberID)
	} else if r.Type == RegexRecord {
		key = appendString(key, r.Regex)
	}
	if r.Deleted {
		return key, nil
	}
	be := binary.BigEndian
	b := []byte{0, 0}
	tags := []byte{0} // their count, and then each one's tag, size and bytes
	switch r.Type {
	case GroupEpochRecord, TargetEpochRecord:
		b = be.AppendUint32(b, uint32(r.Epoch))
		if r.MetadataHash != 0 {
			tags = be.AppendUint64([]byte{1, 0, 8}, uint64(r.MetadataHash))
		}
	case MemberMetadataRecord:
		m := r.Metadata
		b = appendCompactNullableString(b, m.InstanceID)
		b = appendCompactNullableString(b, m.RackID)
		b = appendCompactString(b, m.ClientID)
		b = appendCompactString(b, m.ClientHost)
		b = appendCompactStrings(b, m.Topics)
		b = appendCompactString(b, m.Regex)
		b = be.AppendUint32(b, uint32(m.RebalanceTimeoutMs))
		b = appendCompactNullableString(b, m.Assignor)
		tags = []byte{1, 0, 1, 0} // ClassicMemberMetadata is null, which is not its default
	case MemberTargetRecord:
		b = appendPartitionIDs(b, r.Target)
	case MemberAssignmentRecord:
		a := r.Assignment
		b = be.AppendUint32(b, uint32(a.Epoch))
		b = be.AppendUint32(b, uint32(a.PreviousEpoch))
		b = append(b, byte(a.State))
		b = appendPartitionIDs(b, a.Assigned)
		b = appendPartitionIDs(b, a.Revoking)
	case RegexRecord:
		b = appendCompactStrings(b, r.Matches)
		b = be.AppendUint64(b, 0) // our metadata has no version
		b = be.AppendUint64(b, uint64(r.Timestamp))
	}
	return key, append(b, tags...)
}

func appendPartitionIDs(dst []byte, partitions []PartitionID) []byte {
	topics := ByTopic(partitions)
	dst = appendCompactLength(dst, len(topics))
	for _, t := range topics {
		dst = append(dst, t.Topic[:]...)
		dst = appendCompactLength(dst, len(t.Partitions))
		for _, index := range t.Partitions {
			dst = binary.BigEndian.AppendUint32(dst, uint32(index))
		}
		dst = append(dst, 0) // no tagged fields
	}
	return dst
}
