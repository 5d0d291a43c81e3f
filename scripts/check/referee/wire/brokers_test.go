package wire

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"net"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kafkaapi"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
	frames "kaenlog/engine/wire"
	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/internal/kafkaserver"
)

// Most records are stamped from pastMs on. Our broker's clock starts a year later, and Kafka's is
// the real one, so a script that needs the present uses client.nowMs.
const (
	pastMs    = 1_700_000_000_000
	ourNowMs  = pastMs + 365*dayMs
	minuteMs  = 60_000
	hourMs    = 60 * minuteMs
	dayMs     = 24 * hourMs
	unlimited = math.MaxInt32
)

// settings are those of a case's topics. Zero values mean the defaults of klog serve.
type settings struct {
	partitions                               int32
	compact                                  bool
	segmentBytes, segmentMs, maxMessageBytes int64
	retentionMs, timestampAfterMaxMs         int64
}

// nodeID is the node.id of both sides.
const nodeID int32 = 1

// broker is what a script can do to either side, apart from sending requests.
type broker interface {
	addr() string
	dial() net.Conn
	create(c *client, topic string)
	clean() // starts retention and compaction, unless they run by themselves
	restart()
	settle(c *client) // waits until the group requests so far have had their effects
}

// ourBroker is what klog serve runs, in memory.
type ourBroker struct {
	t        *testing.T
	cfg      kafkaapi.Config
	broker   *kafkaapi.Broker
	listen   func() net.Listener
	listener net.Listener
	stop     func()
}

func startOurs(t *testing.T, s settings, listen func() net.Listener) *ourBroker {
	started := time.Now()
	b := &ourBroker{t: t, listen: listen, cfg: kafkaapi.Config{FS: must(vfs.NewMemory()),
		NowMs:      func() int64 { return ourNowMs + time.Since(started).Milliseconds() },
		Partitions: int64(s.partitions), SegmentBytes: s.segmentBytes, SegmentMs: s.segmentMs,
		MaxMessageBytes: s.maxMessageBytes, TimestampAfterMaxMs: s.timestampAfterMaxMs}}
	if s.compact {
		b.cfg.Compaction = &partition.Compaction{DeleteRetentionMs: dayMs}
	}
	if s.retentionMs > 0 {
		b.cfg.Retention = &partition.Retention{Ms: s.retentionMs, Bytes: -1}
	}
	if err := b.cfg.Set("node.id", fmt.Sprint(nodeID)); err != nil {
		t.Fatal(err)
	}
	b.start()
	t.Cleanup(func() { b.stop() })
	return b
}

func (b *ourBroker) start() {
	b.broker = must(kafkaapi.Open(b.cfg))
	listener := b.listen()
	server := &kafkaserver.Server{Broker: b.broker, Warn: func(string) {},
		Limits: kafkaserver.Limits{Connections: 1024, FrameBytes: frames.MaxFrameBytes,
			BufferedBytes: 128 << 20, IdleMs: 10 * minuteMs}}
	ctx, cancel := context.WithCancel(context.Background())
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		server.Serve(ctx, listener)
	}()
	b.listener, b.stop = listener, func() {
		cancel()
		<-stopped
		if err := b.broker.Close(); err != nil {
			b.t.Error(err)
		}
	}
}

func (b *ourBroker) addr() string                   { return b.listener.Addr().String() }
func (b *ourBroker) create(c *client, topic string) { c.exchange(metadata(8, topic)) }
func (b *ourBroker) clean()                         { b.broker.Clean() }

func (b *ourBroker) settle(*client) { synctest.Wait() }

func (b *ourBroker) dial() net.Conn {
	if pipes, ok := b.listener.(*pipeListener); ok {
		return pipes.dial()
	}
	return must(net.Dial("tcp", b.addr()))
}

func (b *ourBroker) restart() {
	b.stop()
	b.start()
}

// kafka is shared by the cases, which run one after the other. It is nil unless they are live.
var kafka *realkafka.Broker

func startKafka(t *testing.T) {
	kafka = referee.StartBroker(t, realkafka.Options{Settings: map[string]string{
		"broker.session.timeout.ms":                "20000", // or a late heartbeat raises epochs
		"log.retention.ms":                         "-1",
		"log.roll.ms":                              fmt.Sprint(int64(math.MaxInt64)),
		"log.initial.task.delay.ms":                "0",
		"log.retention.check.interval.ms":          "200",
		"log.cleaner.backoff.ms":                   "200",
		"log.cleaner.dedupe.buffer.size":           "4000000",
		"producer.id.expiration.check.interval.ms": fmt.Sprint(dayMs),
		"offsets.retention.check.interval.ms":      fmt.Sprint(dayMs),
		"group.coordinator.rebalance.protocols":    "classic,consumer",
		"group.consumer.migration.policy":          "disabled",
		"group.consumer.min.session.timeout.ms":    fmt.Sprint(shortMs),
		"group.consumer.session.timeout.ms":        fmt.Sprint(longMs),
		"group.consumer.max.session.timeout.ms":    fmt.Sprint(longMs),
		"num.network.threads":                      "1", // see settle
		"num.io.threads":                           "1",

		"transaction.abort.timed.out.transaction.cleanup.interval.ms": "200",
		"add.partitions.to.txn.retry.backoff.max.ms":                  "20000",
	}})
}

// kafkaBroker is Kafka as one case sees it.
type kafkaBroker struct {
	t *testing.T
	*realkafka.Broker
	settings
}

func (b kafkaBroker) addr() string { return b.Addr }
func (b kafkaBroker) clean()       {}

func (b kafkaBroker) dial() net.Conn { return must(net.Dial("tcp", b.Addr)) }

// settle relies on Kafka having one thread of each kind, and on DeleteGroups being answered only
// when the coordinator's earlier records are committed. The first of these requests may overtake
// one on another connection, the second follows it, and the third follows the answers to it.
func (b kafkaBroker) settle(c *client) {
	for range 3 {
		c.exchange(&kmsg.DeleteGroupsRequest{Groups: []string{"missing"}})
	}
}

func (b kafkaBroker) create(c *client, topic string) {
	create := kmsg.CreateTopicsRequestTopic{Topic: topic, NumPartitions: cmp.Or(b.partitions, 1),
		ReplicationFactor: 1}
	set := func(name, value string) {
		create.Configs = append(create.Configs,
			kmsg.CreateTopicsRequestTopicConfig{Name: name, Value: &value})
	}
	for name, value := range map[string]int64{"internal.segment.bytes": b.segmentBytes,
		"segment.ms": b.segmentMs, "max.message.bytes": b.maxMessageBytes,
		"retention.ms": b.retentionMs, "message.timestamp.after.max.ms": b.timestampAfterMaxMs} {
		if value != 0 {
			set(name, strconv.FormatInt(value, 10))
		}
	}
	if b.compact {
		set("cleanup.policy", "compact")
	}
	response := c.exchange(&kmsg.CreateTopicsRequest{Version: 4, TimeoutMillis: minuteMs,
		Topics: []kmsg.CreateTopicsRequestTopic{create}}).(*kmsg.CreateTopicsResponse)
	if r := response.Topics[0]; r.ErrorCode != 0 {
		b.t.Fatalf("creating %s: error %d", topic, r.ErrorCode)
	}
	for index := range create.NumPartitions {
		c.awaitLeader(topic, index)
	}
}

func (b kafkaBroker) restart() {
	if err := cmp.Or(b.Stop(), b.Restart()); err != nil {
		b.t.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
