package wire

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// with returns value after edit has changed it.
func with[T any](value T, edit func(T)) T {
	edit(value)
	return value
}

func metadata(version int16, topics ...string) *kmsg.MetadataRequest {
	req := &kmsg.MetadataRequest{Version: version, AllowAutoTopicCreation: true}
	for _, topic := range topics {
		req.Topics = append(req.Topics, kmsg.MetadataRequestTopic{Topic: &topic})
	}
	return req
}

// part is the records for one partition.
type part struct {
	index   int32
	records []byte
}

func produce(version int16, topic string, parts ...part) *kmsg.ProduceRequest {
	t := kmsg.ProduceRequestTopic{Topic: topic}
	for _, p := range parts {
		t.Partitions = append(t.Partitions,
			kmsg.ProduceRequestTopicPartition{Partition: p.index, Records: p.records})
	}
	return &kmsg.ProduceRequest{Version: version, Acks: -1, TimeoutMillis: minuteMs,
		Topics: []kmsg.ProduceRequestTopic{t}}
}

type position = kmsg.FetchRequestTopicPartition

func from(index int32, offset int64) position { return upTo(index, offset, unlimited) }

func upTo(index int32, offset int64, maxBytes int32) position {
	p := kmsg.NewFetchRequestTopicPartition()
	p.Partition, p.FetchOffset, p.PartitionMaxBytes = index, offset, maxBytes
	return p
}

// fetch is a consumer's request that does not wait.
func fetch(version int16, topic string, positions ...position) *kmsg.FetchRequest {
	req := kmsg.NewPtrFetchRequest()
	req.Version, req.ReplicaID, req.MaxBytes = version, -1, unlimited
	req.Topics = []kmsg.FetchRequestTopic{{Topic: topic, Partitions: positions}}
	return req
}

type query struct {
	index       int32
	timestampMs int64
	epoch       *int32
}

func listOffsets(version int16, topic string, queries ...query) *kmsg.ListOffsetsRequest {
	t := kmsg.ListOffsetsRequestTopic{Topic: topic}
	for _, q := range queries {
		p := kmsg.NewListOffsetsRequestTopicPartition()
		if p.Partition, p.Timestamp = q.index, q.timestampMs; q.epoch != nil {
			p.CurrentLeaderEpoch = *q.epoch
		}
		t.Partitions = append(t.Partitions, p)
	}
	return &kmsg.ListOffsetsRequest{Version: version, ReplicaID: -1,
		Topics: []kmsg.ListOffsetsRequestTopic{t}}
}

// draft is a batch that kmsg encodes, so that its bytes owe nothing to the engine.
type draft struct {
	kmsg.RecordBatch
	records []kmsg.Record
	codec   int16
	pack    func(records []byte) []byte // nil for the codec's usual form
}

// stamped returns a batch with a record for each timestamp.
func stamped(timestampsMs ...int64) *draft {
	d := &draft{PartitionLeaderEpoch: -1, Magic: 2,
		LastOffsetDelta: int32(len(timestampsMs) - 1), NumRecords: int32(len(timestampsMs)),
		FirstTimestamp: timestampsMs[0], MaxTimestamp: slices.Max(timestampsMs),
		ProducerID: -1, ProducerEpoch: -1, FirstSequence: -1}
	for i, ms := range timestampsMs {
		d.records = append(d.records, kmsg.Record{TimestampDelta64: ms - timestampsMs[0],
			OffsetDelta: int32(i), Key: fmt.Append(nil, "k", i), Value: []byte("v")})
	}
	return d
}

// plain returns a batch of 61 bytes and 10 for each record.
func plain(count int) *draft { return stamped(slices.Repeat([]int64{pastMs}, count)...) }

func (d *draft) by(id int64, epoch int16, sequence int32) *draft {
	d.ProducerID, d.ProducerEpoch, d.FirstSequence = id, epoch, sequence
	return d
}

func (d *draft) in(codec int16) *draft {
	d.codec = codec
	return d
}

// edited returns the batch's bytes after a change.
func (d *draft) edited(edit func(*draft)) []byte { return with(d, edit).bytes() }

func (d *draft) bytes() []byte {
	b := d.RecordBatch
	for _, r := range d.records {
		body := r.AppendTo(nil)[1:] // without its length of 0
		b.Records = append(binary.AppendVarint(b.Records, int64(len(body))), body...)
	}
	if b.Attributes |= d.codec; d.pack != nil {
		b.Records = d.pack(b.Records)
	} else if d.codec != 0 {
		b.Records = packers[d.codec](b.Records)
	}
	b.Length = int32(49 + len(b.Records))
	data := b.AppendTo(nil)
	binary.BigEndian.PutUint32(data[17:], crc32.Checksum(data[21:], crc32.MakeTable(crc32.Castagnoli)))
	return data
}

// sized returns a batch of size bytes, with one record.
func sized(size int) []byte {
	d := plain(1)
	d.records[0].Value = make([]byte, size)
	d.records[0].Value = make([]byte, 2*size-len(d.bytes()))
	for len(d.bytes()) < size {
		d.records[0].Value = append(d.records[0].Value, 0)
	}
	return d.bytes()
}

// overwrite returns a copy of data with a big-endian value at pos.
func overwrite(data []byte, pos int, value any) []byte {
	data = slices.Clone(data)
	must(binary.Encode(data[pos:], binary.BigEndian, value))
	return data
}
