package sim

import (
	"math"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
)

// OffsetsDir is the partition that holds committed offsets.
const OffsetsDir = "__consumer_offsets-0"

// offsetsSegmentBytes is small, so that compaction keeps the log short.
const offsetsSegmentBytes = 16 << 10

// Coordinator stores the consumers' committed offsets as records in a compacted log.
//
// Source: OffsetMetadataManager.commitOffset and replay, 4.1.0.
//
// Differs from Kafka: it is a broker of its own that never fails, and it reads the log for every
// lookup where Kafka keeps the latest offsets in memory.
type Coordinator struct {
	cluster *Cluster
	log     *partition.Partition
}

// Commit is a record of the coordinator's log.
type Commit struct {
	LogOffset int64
	kafkafmt.OffsetCommit
}

// NewCoordinator returns a coordinator with an empty log.
func (c *Cluster) NewCoordinator() (*Coordinator, error) {
	fsys, err := vfs.NewMemory()
	if err != nil {
		return nil, err
	}
	cfg := partition.Config{NowMs: c.NowMs, RequireKeys: true}
	cfg.SegmentBytes = offsetsSegmentBytes
	log, err := partition.Open(fsys, OffsetsDir, cfg)
	return &Coordinator{c, log}, err
}

// Commit appends a group's offset, and returns the offset of that record. It compacts the log
// whenever a segment is full.
func (c *Coordinator) Commit(group string, offset int64) (int64, error) {
	now := c.cluster.NowMs()
	//lesson:begin commit-record
	key, value := kafkafmt.OffsetCommit{
		Group: group, Topic: Topic, Partition: 0, // the key
		Offset: offset, LeaderEpoch: -1, Timestamp: now, // the value
	}.Encode()
	b, err := batch.Append(nil, batch.NoProducer,
		[]batch.NewRecord{{Timestamp: now, Key: key, Value: value}})
	//lesson:end commit-record
	if err != nil {
		return 0, err
	}
	segments := len(c.log.Segments())
	r := c.log.Produce(b, partition.AcksLeader)
	if r.Err == nil && len(c.log.Segments()) > segments {
		_, r.Err = c.log.Compact(partition.Compaction{})
	}
	return r.Base, r.Err
}

// Compact starts a new segment, and compacts all the commits so far.
func (c *Coordinator) Compact() (partition.CompactionReport, error) {
	if err := c.log.Roll(); err != nil {
		return partition.CompactionReport{}, err
	}
	report, err := c.log.Compact(partition.Compaction{})
	c.cluster.work += 3 * report.BytesBefore
	return report, err
}

// Commits returns the records of the log, oldest first.
func (c *Coordinator) Commits() (all []Commit, err error) {
	data, err := c.log.Fetch(nil, c.log.Start(), math.MaxInt, true)
	for _, b := range c.cluster.split(data) {
		for it := b.Records(); it.Next(); {
			commit, _ := kafkafmt.ParseOffsetCommit(it.Record().Key, it.Record().Value)
			all = append(all, Commit{b.OffsetOf(it.Record()), commit})
		}
	}
	c.cluster.work += 24 * int64(len(data)) // decoding costs far more than reading
	return all, err
}

// Committed returns a group's latest commit, or -1 if it has none.
func (c *Coordinator) Committed(group string) (int64, error) {
	//lesson:begin latest-commit
	offset := int64(-1) // no commit
	commits, err := c.Commits()
	for _, commit := range commits {
		if commit.Group == group {
			offset = commit.Offset // a later record replaces it
		}
	}
	return offset, err
	//lesson:end latest-commit
}
