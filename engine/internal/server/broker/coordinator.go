package broker

import (
	"math"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
)

// OffsetsTopic holds the committed offsets.
const OffsetsTopic = "__consumer_offsets"

// offsetsSegmentBytes is small, so that compaction keeps the log short.
const offsetsSegmentBytes = 16 << 10

// Coordinator stores the consumers' committed offsets as records in a compacted log.
//
// Concurrency: one goroutine at a time.
// Source: OffsetMetadataManager.commitOffset and replay, 4.1.0.
//
// Differs from Kafka: it is a broker of its own that never fails, and it reads the log for every
// lookup where Kafka keeps the latest offsets in memory.
type Coordinator struct {
	broker  *Broker
	offsets *Partition
}

// Commit is a record of the coordinator's log.
type Commit struct {
	LogOffset int64
	kafkafmt.OffsetCommit
}

// NewCoordinator returns a coordinator whose log is in the root of fsys.
func NewCoordinator(fsys vfs.FS, nowMs func() int64) (*Coordinator, error) {
	cluster := meta.NewCluster(meta.Settings{SegmentBytes: offsetsSegmentBytes, Compacts: true})
	t, err := cluster.NewTopic(OffsetsTopic, 1, nil, 0)
	if err != nil {
		return nil, err
	}
	cluster.Add(t)
	b := New(Config{Metadata: cluster, FS: fsys, NowMs: nowMs})
	if err := b.Start(); err != nil {
		return nil, err
	}
	return &Coordinator{b, b.Partitions()[0]}, nil
}

// Size returns the bytes of the log.
func (c *Coordinator) Size() int64 { return c.offsets.Log.Size() }

// Commit appends a group's offset in a partition, and returns the offset of that record. It
// compacts the log whenever a segment is full.
func (c *Coordinator) Commit(group string, p *meta.Partition, offset int64) (int64, error) {
	now, topic, index := c.broker.cfg.NowMs(), p.Topic.Name, int64(p.Index)
	//lesson:begin commit-record
	key, value := kafkafmt.OffsetCommit{
		Group: group, Topic: topic, Partition: index, // the key
		Offset: offset, LeaderEpoch: -1, Timestamp: now, // the value
	}.Encode()
	b, err := batch.Append(nil, batch.NoProducer,
		[]batch.NewRecord{{Timestamp: now, Key: key, Value: value}})
	//lesson:end commit-record
	if err != nil {
		return 0, err
	}
	segments := len(c.offsets.Log.Segments())
	req := &request.Produce{Acks: partition.AcksLeader,
		Entries: []request.Entry{{Partition: c.offsets.ID(), Records: b}}}
	c.broker.Produce(req, func() {}) // acks=1 does not wait
	e := req.Entries[0]
	if e.Err == nil && len(c.offsets.Log.Segments()) > segments {
		_, e.Err = c.offsets.Compact()
	}
	return e.Base, e.Err
}

// Compact starts a new segment, and compacts all the commits so far.
func (c *Coordinator) Compact() (partition.CompactionReport, error) {
	if err := c.offsets.Roll(); err != nil {
		return partition.CompactionReport{}, err
	}
	return c.offsets.Compact()
}

// Commits returns the records of the log, oldest first.
func (c *Coordinator) Commits() (all []Commit, err error) {
	log := c.offsets.Log
	data, err := log.Fetch(nil, log.Start(), math.MaxInt, true)
	for rest := batch.Batch(data); len(rest) > 0; rest = rest[rest.Size():] {
		b := rest[:rest.Size()]
		for it := b.Records(); it.Next(); {
			commit, _ := kafkafmt.ParseOffsetCommit(it.Record().Key, it.Record().Value)
			all = append(all, Commit{b.OffsetOf(it.Record()), commit})
		}
	}
	return all, err
}

// Committed returns a group's latest commit in a partition, or -1 if it has none.
func (c *Coordinator) Committed(group string, p *meta.Partition) (int64, error) {
	topic, index := p.Topic.Name, int64(p.Index)
	//lesson:begin latest-commit
	offset := int64(-1) // no commit
	commits, err := c.Commits()
	for _, commit := range commits {
		if commit.Group == group && commit.Topic == topic &&
			commit.Partition == index {
			offset = commit.Offset // a later record replaces it
		}
	}
	return offset, err
	//lesson:end latest-commit
}
