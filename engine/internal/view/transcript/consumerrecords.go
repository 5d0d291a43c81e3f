package transcript

import (
	"cmp"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/format/kafkafmt"
)

// This file writes the consumer protocol's records for show offsets.

var consumerRecordNames = map[kafkafmt.ConsumerRecordType]string{
	kafkafmt.GroupEpochRecord:        "group",
	kafkafmt.PartitionMetadataRecord: "partitions",
	kafkafmt.MemberMetadataRecord:    "subscription",
	kafkafmt.TargetEpochRecord:       "target",
	kafkafmt.MemberTargetRecord:      "target",
	kafkafmt.MemberAssignmentRecord:  "assignment",
}

func consumerRecordKey(r *event.ConsumerRecord) string {
	return strings.TrimSpace(r.Group + " " + consumerRecordNames[r.Type] + " " + r.Member.Name)
}

func consumerRecordValue(r *event.ConsumerRecord) string {
	list := func(names []string) string { return cmp.Or(strings.Join(names, ","), "-") }
	epoch := "epoch " + itoa(int64(r.Epoch))
	switch {
	case r.Deleted:
		return "null"
	case r.Type == kafkafmt.MemberMetadataRecord:
		return list(r.Topics)
	case r.Type == kafkafmt.MemberTargetRecord:
		return list(r.Target)
	case r.Revoking != nil:
		return epoch + " " + list(r.Partitions) + " revoking " + list(r.Revoking)
	case r.Type == kafkafmt.MemberAssignmentRecord:
		return epoch + " " + list(r.Partitions)
	}
	return epoch
}
