package brokers

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
)

// ResponseBytes is the default fetch.max.bytes of the Java client and of franz-go.
const ResponseBytes = 50 << 20

// CountBytes fetches the first count records of partition 0, and returns the size of their batches.
// It sends one request at a time, each for up to partitionBytes, and looks only at batch headers,
// so that the broker is the limit.
func (t *Topic) CountBytes(ctx context.Context, count int, partitionBytes int32) (int64, error) {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", t.Addr)
	if err != nil {
		return 0, err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	conn.SetDeadline(time.Now().Add(stallTimeout))

	position := kmsg.NewFetchRequestTopicPartition()
	position.PartitionMaxBytes = partitionBytes
	req := kmsg.NewPtrFetchRequest()
	req.Version, req.ReplicaID, req.MaxBytes = 11, -1, ResponseBytes
	req.Topics = []kmsg.FetchRequestTopic{
		{Topic: t.Name, Partitions: []kmsg.FetchRequestTopicPartition{position}}}
	c := counter{in: bufio.NewReaderSize(conn, 256<<10)}
	for formatter := kmsg.NewRequestFormatter(); c.next < int64(count); {
		req.Topics[0].Partitions[0].FetchOffset = c.next
		if _, err = conn.Write(formatter.AppendRequest(nil, req, 0)); err == nil {
			err = c.response(len(t.Name))
		}
		if err != nil {
			return 0, fmt.Errorf("fetching offset %d: %w", c.next, err)
		}
	}
	return c.bytes, nil
}

// counter adds up the whole batches of Fetch responses.
type counter struct {
	in          *bufio.Reader
	next, bytes int64
}

// response consumes a response of version 11 with one partition and no aborted transactions.
func (c *counter) response(topicLength int) error {
	codePos, recordsPos := 32+topicLength, 70+topicLength
	head, err := c.in.Peek(recordsPos)
	if err != nil {
		return err
	}
	if code := int16(binary.BigEndian.Uint16(head[codePos:])); code != 0 {
		return fmt.Errorf("error code %d", code)
	}
	left, before := 4+int(binary.BigEndian.Uint32(head))-recordsPos, c.next
	c.in.Discard(recordsPos)
	for left > 0 && err == nil {
		size := left // of a batch that is cut off
		if head, err = c.in.Peek(min(left, batch.HeaderSize)); len(head) == batch.HeaderSize {
			if b := batch.Batch(head); b.Size() >= batch.HeaderSize && b.Size() <= int64(left) {
				size, c.next, c.bytes = int(b.Size()), b.LastOffset()+1, c.bytes+b.Size()
			}
		}
		if left -= size; err == nil {
			_, err = c.in.Discard(size)
		}
	}
	if err == nil && c.next == before {
		err = errors.New("the response has no batch")
	}
	return err
}
