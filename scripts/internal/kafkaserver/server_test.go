package kafkaserver

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/kafkaapi"
	"kaenlog/engine/vfs"
	"kaenlog/engine/wire"
)

const timeout = 30 * time.Second // only a failing test waits this long

type fixture struct {
	*Server
	t    *testing.T
	addr string
	stop func() // returns when Serve has

	logMu sync.Mutex
	log   string
}

func start(t *testing.T, cfg kafkaapi.Config, edit func(*Limits)) *fixture {
	cfg.FS, _ = vfs.NewMemory()
	cfg.NowMs = func() int64 { return time.Now().UnixMilli() }
	broker, err := kafkaapi.Open(cfg)
	listener, errListen := net.Listen("tcp", "127.0.0.1:0")
	if err := errors.Join(err, errListen); err != nil {
		t.Fatal(err)
	}
	create := &kmsg.CreateTopicsRequest{Version: 4, TimeoutMillis: 1000,
		Topics: []kmsg.CreateTopicsRequestTopic{
			{Topic: "t", NumPartitions: 1, ReplicationFactor: 1}}}
	if _, err := broker.Handle(&kafkaapi.Conn{}, frame(0, create)[4:]); err != nil {
		t.Fatal(err)
	}
	f := &fixture{t: t, addr: listener.Addr().String(), Server: &Server{Broker: broker,
		Limits: Limits{Connections: 100, FrameBytes: 8 << 20, BufferedBytes: 64 << 20, IdleMs: 600_000}}}
	f.Warn = func(line string) {
		f.logMu.Lock()
		defer f.logMu.Unlock()
		f.log += line + "\n"
	}
	if edit != nil {
		edit(&f.Limits)
	}
	ctx, cancel := context.WithCancel(context.Background())
	var serving sync.WaitGroup
	serving.Go(func() { f.Serve(ctx, listener) })
	f.stop = func() { cancel(); serving.Wait() }
	t.Cleanup(f.stop)
	return f
}

// until waits for the server to reach a state.
func (f *fixture) until(what string, reached func() bool) {
	f.t.Helper()
	for begin := time.Now(); ; time.Sleep(time.Millisecond) {
		f.mu.Lock()
		f.logMu.Lock()
		ok, log := reached(), f.log
		f.logMu.Unlock()
		f.mu.Unlock()
		if ok {
			return
		} else if time.Since(begin) > timeout {
			f.t.Fatalf("timed out waiting for %s; the log is:\n%s", what, log)
		}
	}
}

func (f *fixture) wantWarning(text string) {
	f.t.Helper()
	f.until(text, func() bool { return strings.Contains(f.log, text) })
}

type client struct {
	net.Conn
	t *testing.T
}

func (f *fixture) dial(frames ...[]byte) client {
	conn, err := net.Dial("tcp", f.addr)
	if err != nil {
		f.t.Fatal(err)
	}
	f.t.Cleanup(func() { conn.Close() })
	conn.SetDeadline(time.Now().Add(timeout))
	for _, frame := range frames {
		conn.Write(frame)
	}
	return client{conn, f.t}
}

// want reads the response with this correlation id, and returns its body.
func (c client) want(id int32) []byte {
	c.t.Helper()
	payload, err := wire.ReadFrame(c)
	if err != nil || int32(binary.BigEndian.Uint32(payload)) != id {
		c.t.Fatalf("waiting for response %d: %.8x, %v", id, payload, err)
	}
	return payload[4:]
}

func (c client) wantClosed() {
	c.t.Helper()
	if rest, err := io.ReadAll(c); len(rest) > 0 || errors.Is(err, os.ErrDeadlineExceeded) {
		c.t.Fatalf("not closed: %d bytes, %v", len(rest), err)
	}
	c.Close()
}

func frame(id int32, req kmsg.Request) []byte {
	return kmsg.NewRequestFormatter().AppendRequest(nil, req, id)
}

func produce(id int32, acks int16, size int) []byte {
	b, _ := batch.Append(nil, batch.NoProducer, []batch.NewRecord{{Value: make([]byte, size)}})
	return frame(id, &kmsg.ProduceRequest{Version: 8, Acks: acks, Topics: []kmsg.ProduceRequestTopic{
		{Topic: "t", Partitions: []kmsg.ProduceRequestTopicPartition{{Records: b}}}}})
}

func fetch(id int32, offset int64, maxWaitMs int32) []byte {
	return frame(id, &kmsg.FetchRequest{Version: 4, MaxWaitMillis: maxWaitMs, MinBytes: 1,
		ReplicaID: -1,
		MaxBytes:  1 << 30, Topics: []kmsg.FetchRequestTopic{{Topic: "t",
			Partitions: []kmsg.FetchRequestTopicPartition{{FetchOffset: offset, PartitionMaxBytes: 1 << 30}},
		}}})
}

// park returns a connection whose fetch with id 2 waits at offset 1 of an empty broker.
func (f *fixture) park() client {
	c, request := f.dial(produce(1, 1, 1)), fetch(2, 1, 600_000)
	c.want(1)
	c.Write(request)
	f.until("the fetch", func() bool { return f.buffered == int64(len(request)) })
	return c
}

func TestPipelinedAndFragmentedRequestsAreAnsweredInOrder(t *testing.T) {
	f := start(t, kafkaapi.Config{}, nil)
	c := f.dial(produce(1, 0, 1), fetch(2, 1, 20), produce(3, 1, 100_000))
	for _, b := range produce(4, 1, 1) {
		c.Write([]byte{b})
	}
	for id := range int32(3) {
		c.want(id + 2)
	}
}

func TestAnAppendEndsALongPoll(t *testing.T) {
	f := start(t, kafkaapi.Config{}, nil)
	consumer := f.park()
	f.dial(produce(1, 1, 1000)).want(1)
	if size := len(consumer.want(2)); size < 1000 {
		t.Errorf("%d bytes", size)
	}
	consumer.Write(fetch(3, 0, 0))
	consumer.want(3)
}

func TestADroppedAckDoesNotTakeEarlierOnesWithIt(t *testing.T) {
	f := start(t, kafkaapi.Config{DropAck: 2}, nil)
	c := f.dial(produce(1, 1, 1), produce(2, 1, 1), produce(3, 1, 900_000))
	c.want(1)
	c.wantClosed()
	if size := len(f.dial(fetch(1, 1, 0)).want(1)); size < 69 || size > 1000 || f.log != "" {
		t.Errorf("%d bytes from offset 1; the log is %q", size, f.log)
	}
}

func TestABadConnectionIsClosedAndDisturbsNoOther(t *testing.T) {
	f := start(t, kafkaapi.Config{}, nil)
	stalled := f.dial(produce(1, 1, 1)[:20])
	for input, want := range map[string]string{
		"GET / HTTP/1.1\r\n\r\n": "TLS or HTTP",
		"\xff\xff\xff\xff":       "socket.request.max.bytes",
		"\x00\x80\x00\x01":       "more than 8388608 bytes",
		"\x00\x00\x00\x00":       "invalid request header",
	} {
		f.dial([]byte(input)).wantClosed()
		f.wantWarning(want)
	}
	f.dial(produce(1, 1, 1)).want(1)
	stalled.Write(produce(1, 1, 1)[20:])
	stalled.want(1)
}

func TestAClientThatLeavesALongPollFreesItsPlace(t *testing.T) {
	f := start(t, kafkaapi.Config{}, func(l *Limits) { l.Connections = 1 })
	consumer := f.park()
	f.dial().wantClosed()
	f.wantWarning("max.connections")
	consumer.Close()
	f.until("no connection", func() bool { return len(f.conns) == 0 })
	f.dial(produce(1, 1, 1)).want(1)
}

func TestIdleAndStalledConnectionsAreClosed(t *testing.T) {
	f := start(t, kafkaapi.Config{}, func(l *Limits) { l.IdleMs = 50 })
	f.dial().wantClosed()
	f.dial(produce(1, 1, 1)[:20]).wantClosed()
}

func TestOnlyReceivedBytesCountAndTheLargestHolderIsClosed(t *testing.T) {
	f := start(t, kafkaapi.Config{}, func(l *Limits) { l.BufferedBytes = 1 << 20 })
	announce := binary.BigEndian.AppendUint32(nil, 8<<20)
	f.dial(announce)
	hog := f.dial(announce, make([]byte, 900_000))
	f.until("the bytes", func() bool { return f.buffered == 900_008 })
	f.dial(produce(1, 1, 400_000)).want(1)
	hog.wantClosed()
	f.wantWarning("queued.max.request.bytes")
	f.until("the release", func() bool { return f.buffered == 4 })
}

func TestAConsumerThatDoesNotReadBlocksNobody(t *testing.T) {
	f := start(t, kafkaapi.Config{}, nil)
	producer := f.dial(produce(0, 1, 1e6))
	producer.want(0)
	for range 8 { // more than the broker has workspaces
		slow := f.dial()
		for range 30 {
			slow.Write(fetch(1, 0, 0))
		}
		defer slow.Close()
	}
	f.until("full socket buffers", func() bool { return f.buffered > 8e6 })
	producer.Write(append(produce(1, 1, 1), fetch(2, 0, 0)...))
	producer.want(1)
	producer.want(2)
}

func TestLargeResponsesToManyConsumersFitInASmallBuffer(t *testing.T) {
	const batches, consumers = 40, 6
	f := start(t, kafkaapi.Config{}, func(l *Limits) { l.BufferedBytes = 4 << 20 })
	producer, request := f.dial(), produce(0, 1, 200_000)
	for range batches {
		producer.Write(request)
		producer.want(0)
	}
	want, err := f.Broker.Handle(&kafkaapi.Conn{}, fetch(1, 0, 0)[wire.LenPrefix:])
	if len(want) < batches*200_000 {
		t.Fatalf("%d bytes, %v", len(want), err)
	}
	var all []client
	for range consumers {
		all = append(all, f.dial(fetch(1, 0, 0)))
	}
	got := make([]byte, len(want))
	for _, c := range all { // the others wait with full socket buffers
		if _, err := io.ReadFull(c, got); err != nil || !bytes.Equal(got, want) {
			t.Fatalf("the response differs from Handle's: %v", err)
		}
	}
}

func TestStoppingAnswersALongPollAndClosesEveryConnection(t *testing.T) {
	f := start(t, kafkaapi.Config{}, nil)
	consumer, idle := f.park(), f.dial(frame(1, &kmsg.ApiVersionsRequest{}))
	idle.want(1)
	f.stop()
	consumer.want(2)
	consumer.wantClosed()
	idle.wantClosed()
	if f.log != "" {
		t.Errorf("the log is %q", f.log)
	}
}
