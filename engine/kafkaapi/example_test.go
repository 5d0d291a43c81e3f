package kafkaapi_test

import (
	"fmt"
	"log"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/kafkaapi"
	"kaenlog/engine/vfs"
)

// A broker in memory drops its second ack. The producer retries, and gets the original's offset.
func Example() {
	const nowMs = 1700000000000
	fsys, err := vfs.NewMemory()
	if err != nil {
		log.Fatal(err)
	}
	broker, err := kafkaapi.Open(kafkaapi.Config{FS: fsys, Dir: "data", DropAck: 2,
		NowMs: func() int64 { return nowMs }})
	if err != nil {
		log.Fatal(err)
	}
	defer broker.Close()

	conn := &kafkaapi.Conn{Host: "localhost", Port: 9092}
	// Handle takes a frame without its 4-byte size, and returns a whole one.
	send := func(request kmsg.Request) ([]byte, error) {
		return broker.Handle(conn, kmsg.NewRequestFormatter().AppendRequest(nil, request, 1)[4:])
	}
	_, err = send(&kmsg.CreateTopicsRequest{Version: 4, TimeoutMillis: 1000,
		Topics: []kmsg.CreateTopicsRequestTopic{
			{Topic: "orders", NumPartitions: 1, ReplicationFactor: 1}}})
	if err != nil {
		log.Fatal(err)
	}

	for _, sequence := range []int32{0, 1, 1} {
		records, err := batch.Append(nil, batch.Producer{ID: 7, BaseSequence: sequence},
			[]batch.NewRecord{{Timestamp: nowMs, Value: []byte("tea")}})
		if err != nil {
			log.Fatal(err)
		}
		request := &kmsg.ProduceRequest{Version: 8, Acks: -1, Topics: []kmsg.ProduceRequestTopic{
			{Topic: "orders", Partitions: []kmsg.ProduceRequestTopicPartition{{Records: records}}}}}

		frame, err := send(request)
		if err != nil {
			fmt.Printf("sequence %d: %v\n", sequence, err) // a server closes the connection here
			continue
		}
		response := kmsg.ProduceResponse{Version: 8}
		if err := response.ReadFrom(frame[8:]); err != nil { // after the size and the correlation id
			log.Fatal(err)
		}
		p := response.Topics[0].Partitions[0]
		fmt.Printf("sequence %d: error code %d, offset %d\n", sequence, p.ErrorCode, p.BaseOffset)
	}
	// Output:
	// sequence 0: error code 0, offset 0
	// sequence 1: dropped on purpose
	// sequence 1: error code 0, offset 1
}
