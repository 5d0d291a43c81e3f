package realkafka

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// eachSegment visits a replica's .log files in order. A replica without a directory has none.
func (c *Cluster) eachSegment(id int32, topic string, partition int32,
	visit func(file string, base int64, data []byte) error) error {
	dir := filepath.Join(c.logDir(id), fmt.Sprint(topic, "-", partition))
	names, _ := fs.Glob(os.DirFS(dir), "*.log") // the pattern is valid
	for _, name := range names {
		file := filepath.Join(dir, name)
		base, nameErr := strconv.ParseInt(strings.TrimSuffix(name, ".log"), 10, 64)
		data, err := os.ReadFile(file)
		if err = errors.Join(err, nameErr); err == nil {
			err = visit(file, base, data)
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // a running broker may have deleted it
			return err
		}
	}
	return nil
}

// Log reads a replica's records and its log end offset from its files, so its node may be down.
func (c *Cluster) Log(id int32, topic string, partition int32) (
	records []*kgo.Record, end int64, err error) {
	err = c.eachSegment(id, topic, partition, func(_ string, base int64, data []byte) error {
		decoded, next := kgo.ProcessFetchPartition(kgo.ProcessFetchPartitionOpts{Offset: base},
			&kmsg.FetchResponseTopicPartition{RecordBatches: data}, kgo.DefaultDecompressor(), nil)
		records, end = append(records, decoded.Records...), next
		return decoded.Err
	})
	return records, end, err
}

// HighWatermark asks a running leader or follower for its own high watermark.
func (c *Cluster) HighWatermark(id int32, topic string, partition int32) (int64, error) {
	var p kmsg.FetchResponseTopicPartition
	for range 10 { // the end of its files is out of range during an append, or after a truncation
		_, end, err := c.Log(id, topic, partition)
		if err != nil {
			return 0, err
		}
		// From version 11 on, a follower serves consumers too.
		r, err := c.Request(id, &kmsg.FetchRequest{Version: 11, ReplicaID: -1, SessionEpoch: -1,
			Topics: []kmsg.FetchRequestTopic{{Topic: topic, Partitions: []kmsg.FetchRequestTopicPartition{
				{Partition: partition, CurrentLeaderEpoch: -1, FetchOffset: end}}}}})
		if err != nil {
			return 0, err
		}
		p = r.(*kmsg.FetchResponse).Topics[0].Partitions[0]
		if p.ErrorCode != kerr.OffsetOutOfRange.Code {
			break
		}
	}
	return p.HighWatermark, kerr.ErrorForCode(p.ErrorCode)
}

// LoseUnsynced removes what a power cut takes from a replica whose broker has ended: the batches
// from the offset synced on, or from Kafka's checkpointed recovery point if that is higher.
func (c *Cluster) LoseUnsynced(id int32, topic string, partition int32, synced int64) error {
	checkpoint, err := os.ReadFile(filepath.Join(c.logDir(id), "recovery-point-offset-checkpoint"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if _, rest, ok := strings.Cut(string(checkpoint), fmt.Sprintf("\n%s %d ", topic, partition)); ok {
		var recoveryPoint int64
		if _, err := fmt.Sscan(rest, &recoveryPoint); err != nil {
			return err
		}
		synced = max(synced, recoveryPoint)
	}
	// Kafka syncs a segment when it rolls, so only the last one loses anything.
	var last string
	var keep int
	err = c.eachSegment(id, topic, partition, func(file string, _ int64, data []byte) error {
		const posLength, prefix = 8, 12 // a batch starts with its base offset and its length
		last, keep = file, 0
		for keep+prefix <= len(data) && int64(binary.BigEndian.Uint64(data[keep:])) < synced {
			keep = min(len(data), keep+prefix+int(binary.BigEndian.Uint32(data[keep+posLength:])))
		}
		return nil
	})
	if err != nil || last == "" {
		return err
	}
	return os.Truncate(last, int64(keep))
}
