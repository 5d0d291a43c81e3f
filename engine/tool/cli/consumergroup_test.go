package cli

import (
	"testing"

	"kaenlog/engine/batch"
	lt "kaenlog/engine/internal/storage/logtest"
)

// The records are laid out by hand from Kafka's schemas.
func TestRecordsOfTheConsumerProtocol(t *testing.T) {
	const ofGroup, ofMember = "\x00\x01g", "\x00\x01g\x00\x03ann"
	const partitions = "\x02" + "0123456789abcdef" + "\x03\x00\x00\x00\x03\x00\x00\x00\x01\x00"
	record := func(kind int16, key string, value ...any) batch.NewRecord {
		return batch.NewRecord{Key: lt.Pack(kind, []byte(key)),
			Value: lt.Pack(int16(0), lt.Pack(value...), []byte{0})}
	}
	play(t, oneLog(lt.Batch(0,
		record(5, ofMember, []byte("\x03i1\x00\x04app\x01\x02\x07orders\x00"), int32(300),
			[]byte("\x06range")),
		record(16, ofGroup+"\x00\x03o.*", []byte("\x02\x07orders"), int64(9), int64(5)),
		record(3, ofGroup, int32(7)),
		record(7, ofMember, []byte(partitions)),
		record(6, ofGroup, int32(7)),
		record(8, ofMember, int32(6), int32(5), []byte("\x01\x01"+partitions)),
		batch.NewRecord{Key: lt.Pack(int16(4), []byte(ofGroup))},
		record(3, "\x00\x05other", int64(7)),
	)),
		ok("verify p"),
		ok("dump p --records",
			"g, MemberMetadata, member ann, instance i1, client app, assignor range, topics orders\n",
			"g, RegularExpression, regex o.*, timestamp 5, topics orders\n",
			"g, Metadata, epoch 7\n",
			"g, TargetAssignmentMember, member ann, target: topic id MDEyMzQ1Njc4OWFiY2RlZg 1 3\n",
			"g, TargetAssignmentMetadata, epoch 7\n",
			"epoch 6, previous epoch 5, state UNREVOKED_PARTITIONS, revoking: topic id",
			"g, PartitionMetadata  deleted\n", "!group: other"),
		ok("dump p --records --format json",
			`"consumerGroup":{"group":"g","type":"Metadata","deleted":false,"epoch":7}`,
			`"assigned":[],"revoking":[{"topicId":"MDEyMzQ1Njc4OWFiY2RlZg","partitions":[1,3]}]}`))
}
