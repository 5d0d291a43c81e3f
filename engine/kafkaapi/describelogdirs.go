package kafkaapi

import (
	"cmp"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// describeLogDirs reports the sizes of the partitions that exist. Null topics ask for all.
//
// Source: ReplicaManager.describeLogDirs, 4.1.0.
// Differs from Kafka: the size of the volume and its free space are unknown.
func (b *Broker) describeLogDirs(c call, req *kmsg.DescribeLogDirsRequest) ([]byte, error) {
	wanted, err := map[partitionKey]bool{}, c.injected("")
	for _, t := range req.Topics {
		err = cmp.Or(err, c.injected(t.Topic)) // only the directory has an error code
		for _, index := range t.Partitions {
			wanted[partitionKey{t.Topic, index}] = true
		}
	}
	dir := kmsg.DescribeLogDirsResponseDir{ErrorCode: int16(wireCode(err)),
		Dir: cmp.Or(b.cfg.DirLabel, b.cfg.Dir, "memory"), TotalBytes: -1, UsableBytes: -1}
	for _, t := range b.core.Metadata().Topics() {
		topic := kmsg.DescribeLogDirsResponseDirTopic{Topic: t.Name}
		for _, m := range t.Partitions() {
			p := b.core.Partition(m.ID())
			if p != nil && (req.Topics == nil || wanted[partitionKey{t.Name, m.Index}]) {
				topic.Partitions = append(topic.Partitions,
					kmsg.DescribeLogDirsResponseDirTopicPartition{Partition: m.Index, Size: p.Log.Size()})
			}
		}
		if err == nil && len(topic.Partitions) > 0 {
			dir.Topics = append(dir.Topics, topic)
		}
	}
	return c.frame(&kmsg.DescribeLogDirsResponse{Dirs: []kmsg.DescribeLogDirsResponseDir{dir}}, 0), nil
}
