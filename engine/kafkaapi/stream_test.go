package kafkaapi

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
)

func (f *fixture) topicID(name string) [16]byte { return f.core.Metadata().Topic(name).ID }

// fillLarge produces batches of about 100 kB, and returns their size.
func (f *fixture) fillLarge(topic string, count int) int {
	b := logtest.Batch(0, batch.NewRecord{Timestamp: logtest.Time, Value: make([]byte, 1e5)})
	for range count {
		f.produce(topic, b)
	}
	return len(b)
}

func fetchTopics(topics ...string) *kmsg.FetchRequest {
	req := fetchRequest(topics[0], 0)
	for _, topic := range topics[1:] {
		req.Topics = append(req.Topics, fetchRequest(topic, 0).Topics...)
	}
	return req
}

// streamed returns the response to a fetch, and calls between after each write.
func (f *fixture) streamed(req *kmsg.FetchRequest, between func()) (*kmsg.FetchResponse, error) {
	var frame []byte
	err := f.Stream(&f.conn, payload(req), func(pieces [][]byte) error {
		written := slices.Concat(pieces...)
		if len(written) > broker.PieceBytes+101_000 {
			f.t.Errorf("%d bytes in one write", len(written))
		}
		frame = append(frame, written...)
		between()
		return nil
	})
	if err != nil {
		return nil, err
	}
	response := &kmsg.FetchResponse{Version: req.Version}
	return response, response.ReadFrom(frame[8:])
}

// wholeBatches counts the batches that a client would accept, and fails if one is damaged.
func wholeBatches(t *testing.T, records []byte) (count int) {
	t.Helper()
	for ; len(records) >= batch.HeaderSize; count++ {
		size, err := batch.StoredSize(records, int64(len(records)))
		if errors.Is(err, batch.ErrTorn) {
			break
		}
		if err = errors.Join(err, batch.CheckStored(records[:size])); err != nil {
			t.Fatalf("batch %d: %v", count, err)
		}
		records = records[size:]
	}
	return count
}

// damagingFS changes one byte of a file whenever it is read.
type damagingFS struct {
	vfs.FS
	name string
	pos  int64
}

type damagedFile struct {
	vfs.File
	fs *damagingFS
}

func (d *damagingFS) Create(name string) (vfs.File, error) {
	return d.open(name, d.FS.Create)
}

func (d *damagingFS) Open(name string) (vfs.File, error) { return d.open(name, d.FS.Open) }

func (d *damagingFS) open(name string, open func(string) (vfs.File, error)) (vfs.File, error) {
	f, err := open(name)
	if name == d.name {
		f = damagedFile{f, d}
	}
	return f, err
}

func (f damagedFile) ReadAt(p []byte, pos int64) (int, error) {
	n, err := f.File.ReadAt(p, pos)
	if i := f.fs.pos - pos; i >= 0 && i < int64(n) {
		p[i] = 0xEE
	}
	return n, err
}

func TestADamagedBatchIsNeverSentAndIsReportedWhenItComesFirst(t *testing.T) {
	f := start(t, Config{})
	memory, _ := vfs.NewMemory()
	disk := &damagingFS{FS: memory, name: "data/t-0/00000000000000000000.log", pos: -1}
	f.cfg.FS = disk
	f.Broker, _ = Open(f.cfg)
	size := f.fillLarge("t", 8)
	f.fillLarge("first", 4)
	for _, damaged := range []int{0, 1, 3, 6} {
		for _, pos := range []int{0, 8, 16, 500} { // offset, length, magic, value
			for _, topics := range [][]string{{"t"}, {"first", "t"}} {
				disk.pos = int64(damaged*size + pos)
				req := fetchTopics(topics...)
				req.Topics[len(topics)-1].Partitions[0].PartitionMaxBytes = int32(6*size + 1000)
				response, err := f.streamed(req, func() {})
				if err != nil {
					t.Fatal(err)
				}
				r := response.Topics[len(topics)-1].Partitions[0]
				if got := wholeBatches(t, r.RecordBatches); got != damaged ||
					bytes.Count(r.RecordBatches[damaged*size:], []byte{0xEE}) > 0 ||
					(r.ErrorCode == int16(kerr.CorruptMessage)) != (damaged == 0) {
					t.Errorf("byte %d of batch %d, %q: %d batches, error %d", pos, damaged, topics, got,
						r.ErrorCode)
				}
			}
			f.warnings.Reset()
			if r := f.fetch(fetchRequest("t", int64(damaged))); r.ErrorCode == 0 {
				t.Errorf("byte %d of batch %d is not reported", pos, damaged)
			}
			f.wantWarning("klog verify")
		}
	}
}

func TestRetentionDoesNotWaitForASlowConsumer(t *testing.T) {
	for _, topics := range [][]string{{"a"}, {"a", "b"}} {
		f := start(t, Config{Retention: &partition.Retention{Ms: 1000, Bytes: -1}})
		size := f.fillLarge("a", 6)
		f.fillLarge("b", 1)
		f.nowMs += 2000
		response, err := f.streamed(fetchTopics(topics...), func() { f.Clean() })
		if len(topics) == 2 { // none of b's batches is left to send
			if !errors.Is(err, io.ErrUnexpectedEOF) {
				t.Errorf("the error is %v", err)
			}
		} else if err != nil {
			t.Error(err)
		} else if records := response.Topics[0].Partitions[0].RecordBatches; len(records) != 6*size ||
			wholeBatches(t, records) != 3 {
			t.Errorf("%d bytes, %d batches", len(records), wholeBatches(t, records))
		}
		if f.warnings.Len() > 0 {
			t.Error(f.warnings.String())
		}
	}
}

func TestAResponseIsWhatKmsgWouldEncode(t *testing.T) {
	f := start(t, Config{})
	f.produce("t", numbered(0, 0))
	for version := int16(4); version <= 18; version++ {
		for _, replica := range []int32{-1, 2} {
			req := fetchTopics("t", "unknown")
			req.Version, req.ReplicaID, req.ReplicaState.ID = version, replica, replica
			req.Topics[0].TopicID = f.topicID("t")
			req.Topics[0].Partitions[0].FetchOffset = int64(version % 2 * 5) // diverges from version 12
			frame, _ := f.Handle(&f.conn, payload(req))
			if want := ask[*kmsg.FetchResponse](f, req).AppendTo(nil); !bytes.HasSuffix(frame, want) ||
				len(frame) > len(want)+9 {
				t.Errorf("version %d:\n% x, want\n% x", version, frame, want)
			}
		}
	}
}

func TestAFetchWhoseTopicIsDeletedEndsWithoutAWarning(t *testing.T) {
	f := start(t, Config{})
	remove := func() {
		if topic := f.core.Metadata().Topic("t"); topic != nil {
			if err := f.core.DeleteTopic(topic.ID); err != nil {
				t.Error(err)
			}
		}
	}
	f.fillLarge("t", 6)
	if response, err := f.streamed(fetchTopics("t"), remove); err != nil ||
		wholeBatches(t, response.Topics[0].Partitions[0].RecordBatches) != 3 {
		t.Errorf("while it is sent: %v", err)
	}
	f.fillLarge("t", 1)
	f.conn.Wait = func(<-chan struct{}, int64) bool { remove(); return true }
	req := fetchRequest("t", 1)
	req.MaxWaitMillis = 500
	if r := f.fetch(req); r.ErrorCode != int16(kerr.UnknownTopicOrPartition) || f.warnings.Len() > 0 {
		t.Errorf("while it waits: error %d, warnings %q", r.ErrorCode, &f.warnings)
	}
}

func TestAnInjectedErrorIsAnsweredAtOnceAndNamesTheLeader(t *testing.T) {
	f := start(t, Config{})
	f.produce("t", numbered(0, 0))
	f.produce("u", numbered(0, 0))
	f.conn.Wait = func(<-chan struct{}, int64) bool { t.Error("the fetch waits"); return false }
	if _, err := f.AddFault("Fetch,topic=t,error=NOT_LEADER_OR_FOLLOWER"); err != nil {
		t.Fatal(err)
	}
	req := fetchTopics("t", "u")
	req.Version, req.MaxWaitMillis, req.MinBytes = 18, 500, 1000
	req.ReplicaState.Default()
	req.Topics[0].TopicID, req.Topics[1].TopicID = f.topicID("t"), f.topicID("u")
	r := ask[*kmsg.FetchResponse](f, req)
	served, refused := r.Topics[0].Partitions[0], r.Topics[1].Partitions[0]
	if len(served.RecordBatches) != 69 || refused.ErrorCode != int16(kerr.NotLeaderOrFollower) ||
		refused.CurrentLeader.LeaderID != 0 || len(r.Brokers) != 1 || r.Brokers[0].Host != "here" {
		t.Errorf("%+v", r)
	}
}
