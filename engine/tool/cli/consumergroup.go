package cli

import (
	"encoding/base64"

	"kaenlog/engine/internal/format/kafkafmt"
)

// consumerGroup adds a record of a group that uses the consumer protocol.
func (r *report) consumerGroup(g *kafkafmt.ConsumerGroupRecord) {
	r.open("consumerGroup", '{')
	r.field("group", "  group: ", g.Group)
	r.field("type", ", ", consumerRecordNames[g.Type])
	if g.Type.IsOfMember() {
		r.field("member", ", member ", g.MemberID)
	} else if g.Type == kafkafmt.RegexRecord {
		r.field("regex", ", regex ", g.Regex)
	}
	r.mark("deleted", g.Deleted)
	if !g.Deleted {
		r.consumerGroupValue(g)
	}
	r.close('}')
}

// Kafka's names for the record types, without the prefix ConsumerGroup.
var consumerRecordNames = map[kafkafmt.ConsumerRecordType]string{
	kafkafmt.GroupEpochRecord:        "Metadata",
	kafkafmt.PartitionMetadataRecord: "PartitionMetadata",
	kafkafmt.MemberMetadataRecord:    "MemberMetadata",
	kafkafmt.TargetEpochRecord:       "TargetAssignmentMetadata",
	kafkafmt.MemberTargetRecord:      "TargetAssignmentMember",
	kafkafmt.MemberAssignmentRecord:  "CurrentMemberAssignment",
	kafkafmt.RegexRecord:             "RegularExpression",
}

func (r *report) consumerGroupValue(g *kafkafmt.ConsumerGroupRecord) {
	switch g.Type {
	case kafkafmt.GroupEpochRecord, kafkafmt.TargetEpochRecord:
		r.number("epoch", ", epoch ", int64(g.Epoch))
	case kafkafmt.MemberMetadataRecord:
		m := g.Metadata
		r.optionalField("instanceId", ", instance ", m.InstanceID)
		r.optionalField("rackId", ", rack ", m.RackID)
		r.optionalField("clientId", ", client ", m.ClientID)
		r.optionalField("clientHost", ", host ", m.ClientHost)
		r.optionalField("assignor", ", assignor ", m.Assignor)
		r.number("rebalanceTimeoutMs", "", int64(m.RebalanceTimeoutMs))
		r.optionalField("regex", ", regex ", m.Regex)
		r.list("topics", ", topics ", m.Topics)
	case kafkafmt.MemberTargetRecord:
		r.partitionIDs("target", g.Target)
	case kafkafmt.MemberAssignmentRecord:
		a := g.Assignment
		r.number("epoch", ", epoch ", int64(a.Epoch))
		r.number("previousEpoch", ", previous epoch ", int64(a.PreviousEpoch))
		r.field("state", ", state ", memberStateName(a.State))
		r.partitionIDs("assigned", a.Assigned)
		r.partitionIDs("revoking", a.Revoking)
	case kafkafmt.RegexRecord:
		r.number("timestamp", ", timestamp ", g.Timestamp)
		r.list("topics", ", topics ", g.Matches)
	}
}

func memberStateName(s kafkafmt.MemberState) string {
	switch s {
	case kafkafmt.MemberStable:
		return "STABLE"
	case kafkafmt.UnrevokedPartitions:
		return "UNREVOKED_PARTITIONS"
	case kafkafmt.UnreleasedPartitions:
		return "UNRELEASED_PARTITIONS"
	}
	return "UNKNOWN"
}

// partitionIDs adds partitions by topic id, since the record does not have the topics' names.
func (r *report) partitionIDs(key string, partitions []kafkafmt.PartitionID) {
	r.open(key, '[')
	for _, t := range kafkafmt.ByTopic(partitions) {
		r.open("", '{')
		r.field("topicId", ", "+key+": topic id ", base64.RawURLEncoding.EncodeToString(t.Topic[:]))
		r.partitionIndexes(t.Partitions)
		r.close('}')
		r.flushIfFull()
	}
	r.close(']')
}
