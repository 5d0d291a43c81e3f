package kafkaapi

import (
	"encoding/binary"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/kerr"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

// fixture is a broker on a simulated disk, with a clock that stands still.
type fixture struct {
	*Broker
	t     testing.TB
	disk  *crashfs.FS
	cfg   Config
	conn  Conn
	nowMs int64

	narration, warnings strings.Builder
}

func start(t testing.TB, cfg Config) *fixture {
	f := &fixture{t: t, cfg: cfg, nowMs: logtest.Time, conn: Conn{Host: "here", Port: 1}}
	f.cfg.Dir, f.cfg.NowMs = "data", func() int64 { return f.nowMs }
	f.cfg.Narrate = func(line string) { f.narration.WriteString(line + "\n") }
	f.cfg.Warn = func(line string) { f.warnings.WriteString(line + "\n") }
	f.boot(crashfs.New())
	return f
}

func (f *fixture) boot(disk *crashfs.FS) {
	f.t.Helper()
	f.disk, f.cfg.FS = disk, vfs.FromHackpad(disk, vfs.Options{Durable: true})
	var err error
	if f.Broker, err = Open(f.cfg); err != nil {
		f.t.Fatal(err)
	}
}

// crash cuts the power and starts the broker again.
func (f *fixture) crash() { f.boot(f.disk.Crash(nil)) }

func payload(req kmsg.Request) []byte {
	return kmsg.NewRequestFormatter(kmsg.FormatterClientID("till")).AppendRequest(nil, req, 7)[4:]
}

func ask[R kmsg.Response](f *fixture, req kmsg.Request) R {
	f.t.Helper()
	frame, err := f.Handle(&f.conn, payload(req))
	if err != nil || int(binary.BigEndian.Uint32(frame)) != len(frame)-4 ||
		binary.BigEndian.Uint32(frame[4:]) != 7 {
		f.t.Fatalf("frame % x, %v", frame, err)
	}
	response := req.ResponseKind()
	if err := response.ReadFrom(responseBody(response, frame)); err != nil {
		f.t.Fatal(err)
	}
	return response.(R)
}

// responseBody returns what follows the header of a response frame.
func responseBody(response kmsg.Response, frame []byte) []byte {
	if response.IsFlexible() && response.Key() != kmsg.ApiVersions.Int16() {
		return frame[9:]
	}
	return frame[8:]
}

func produceRequest(topic string, records []byte) *kmsg.ProduceRequest {
	return &kmsg.ProduceRequest{Version: 8, Acks: -1, Topics: []kmsg.ProduceRequestTopic{{Topic: topic,
		Partitions: []kmsg.ProduceRequestTopicPartition{{Records: records}}}}}
}

// create creates the topics that are missing. It sends no request, so no fault rule counts it.
func (f *fixture) create(topics ...string) {
	f.t.Helper()
	for _, name := range topics {
		if f.core.Metadata().Topic(name) != nil {
			continue
		}
		_, err := f.core.CreateTopic(name, f.core.Metadata().Settings.Partitions, nil, false)
		if err != nil {
			f.t.Fatal(err)
		}
	}
}

// produce sends a batch to a topic, which it creates first if it is missing.
func (f *fixture) produce(topic string, records []byte) kmsg.ProduceResponseTopicPartition {
	f.t.Helper()
	f.create(topic)
	return f.send(topic, records)
}

func (f *fixture) send(topic string, records []byte) kmsg.ProduceResponseTopicPartition {
	f.t.Helper()
	return ask[*kmsg.ProduceResponse](f, produceRequest(topic, records)).Topics[0].Partitions[0]
}

func fetchRequest(topic string, offset int64) *kmsg.FetchRequest {
	return &kmsg.FetchRequest{Version: 11, ReplicaID: -1, SessionEpoch: -1, MaxBytes: 1 << 30,
		MinBytes: 1, Topics: []kmsg.FetchRequestTopic{{Topic: topic,
			Partitions: []kmsg.FetchRequestTopicPartition{
				{FetchOffset: offset, CurrentLeaderEpoch: -1, PartitionMaxBytes: 1 << 30}}}}}
}

func (f *fixture) fetch(req *kmsg.FetchRequest) kmsg.FetchResponseTopicPartition {
	f.t.Helper()
	return ask[*kmsg.FetchResponse](f, req).Topics[0].Partitions[0]
}

// stored returns all batches of a topic's first partition. One fetch covers only one segment.
func (f *fixture) stored(topic string) (all []byte) {
	f.t.Helper()
	for offset := int64(0); ; {
		records := batch.Batch(f.fetch(fetchRequest(topic, offset)).RecordBatches)
		if len(records) == 0 {
			return all
		}
		for all = append(all, records...); len(records) > 0; records = records[records.Size():] {
			offset = records.LastOffset() + 1
		}
	}
}

func (f *fixture) describe(topic string) kmsg.MetadataResponseTopic {
	f.t.Helper()
	return ask[*kmsg.MetadataResponse](f, &kmsg.MetadataRequest{Version: 8,
		Topics: []kmsg.MetadataRequestTopic{{Topic: &topic}}}).Topics[0]
}

// autoCreate sends a Metadata request that allows creation. If that reports an unknown topic, it
// asks again, as a client does.
func (f *fixture) autoCreate(topic string) kmsg.MetadataResponseTopic {
	f.t.Helper()
	r := ask[*kmsg.MetadataResponse](f, &kmsg.MetadataRequest{Version: 8,
		AllowAutoTopicCreation: true, Topics: []kmsg.MetadataRequestTopic{{Topic: &topic}}}).Topics[0]
	if r.ErrorCode == int16(kerr.UnknownTopicOrPartition) {
		return f.describe(topic)
	}
	return r
}

// numbered returns a 69-byte batch with one record from producer 5.
func numbered(epoch int16, seq int32) []byte {
	b, _ := batch.Append(nil, batch.Producer{ID: 5, Epoch: epoch, BaseSequence: seq},
		[]batch.NewRecord{{Timestamp: logtest.Time, Value: []byte("v")}})
	return b
}

func (f *fixture) wantWarning(text string) {
	f.t.Helper()
	if !strings.Contains(f.warnings.String(), text) {
		f.t.Errorf("no warning with %q in:\n%s", text, &f.warnings)
	}
}
