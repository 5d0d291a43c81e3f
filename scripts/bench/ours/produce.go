package ours

import (
	"errors"
	"fmt"
	"path"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kafkaapi"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
	"kaenlog/scripts/bench/measure"
	"kaenlog/scripts/bench/plain"
)

const topic, dataRoot = "orders", "data"

// Load describes producers that each send a batch, wait for its ack, and send it again.
type Load struct {
	Batch      []byte
	Producers  int
	Partitions int    // producer i writes to partition i modulo this
	Dir        string // the files go below it; "" keeps them in memory, as klog serve does
}

// Produce returns a subject whose operation is one Produce request with acks=1, handled as by klog
// serve but without a socket. A round fails unless every partition has stored all its batches.
func Produce(load Load) measure.Subject {
	return measure.Subject{Name: "produce", Begin: func() (measure.Work, error) {
		if load.Dir == "" {
			fsys, err := vfs.NewMemory()
			if err != nil {
				return measure.Work{}, err
			}
			return load.begin(fsys, func() error { return nil })
		}
		at, remove, err := plain.Dir(load.Dir)
		if err != nil {
			return measure.Work{}, err
		}
		fsys, err := Disk(at)
		if err != nil {
			return measure.Work{End: remove}, err
		}
		return load.begin(fsys, remove)
	}}
}

func (load Load) begin(fsys vfs.FS, remove func() error) (measure.Work, error) {
	broker, err := kafkaapi.Open(kafkaapi.Config{FS: fsys, Dir: dataRoot, NowMs: clock,
		Partitions: int64(load.Partitions)})
	if err != nil {
		return measure.Work{End: remove}, err
	}
	conns, requests := make([]kafkaapi.Conn, load.Producers), make([][]byte, load.Producers)
	for i := range requests {
		requests[i] = produceRequest(i%load.Partitions, load.Batch)
	}
	sent := 0
	_, err = broker.Handle(&conns[0], payload(&kmsg.MetadataRequest{Version: 8,
		Topics: []kmsg.MetadataRequestTopic{{Topic: new(topic)}}, AllowAutoTopicCreation: true}))
	return measure.Work{
		Do: func(n int) error {
			sent += n
			return plain.Together(load.Producers, n, func(i int) error {
				_, err := broker.Handle(&conns[i], requests[i])
				return err
			})
		},
		End: func() error { return errors.Join(broker.Close(), load.check(fsys, sent), remove()) },
	}, err
}

func produceRequest(partition int, batch []byte) []byte {
	data := []kmsg.ProduceRequestTopicPartition{{Partition: int32(partition), Records: batch}}
	return payload(&kmsg.ProduceRequest{Version: 8, Acks: 1, TimeoutMillis: 30_000,
		Topics: []kmsg.ProduceRequestTopic{{Topic: topic, Partitions: data}}})
}

// payload returns a request's frame without its length.
func payload(r kmsg.Request) []byte {
	return kmsg.NewRequestFormatter().AppendRequest(nil, r, 1)[4:]
}

// check compares each partition's size with its share of the batches that were sent. It stands in
// for decoding the responses, which would add a client's work to the broker's time.
func (load Load) check(fsys vfs.FS, sent int) error {
	want := int64(sent / load.Partitions * len(load.Batch))
	for i := range load.Partitions {
		files, err := fsys.ReadDir(path.Join(dataRoot, topic+"-"+strconv.Itoa(i)))
		if err != nil {
			return err
		}
		var size int64
		for _, f := range files {
			if strings.HasSuffix(f.Name, segment.LogSuffix) {
				size += f.Size
			}
		}
		if size != want {
			return fmt.Errorf("partition %d holds %d bytes, want %d", i, size, want)
		}
	}
	return nil
}
