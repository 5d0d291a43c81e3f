package wire

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
)

// The topic settings that change what an append accepts or stores.

// switchTopic makes a new topic with these NAME=VALUE settings the one that send and read use.
func (c *client) switchTopic(name string, pairs ...string) {
	create := kmsg.CreateTopicsRequestTopic{Topic: name, NumPartitions: 1, ReplicationFactor: 1}
	for _, pair := range pairs {
		name, value, _ := strings.Cut(pair, "=")
		create.Configs = append(create.Configs,
			kmsg.CreateTopicsRequestTopicConfig{Name: name, Value: &value})
	}
	response := c.exchange(&kmsg.CreateTopicsRequest{Version: 4, TimeoutMillis: minuteMs,
		Topics: []kmsg.CreateTopicsRequestTopic{create}}).(*kmsg.CreateTopicsResponse)
	if code := response.Topics[0].ErrorCode; code != 0 {
		c.t.Fatalf("creating %s: error %d", name, code)
	}
	c.topic = name
	c.awaitLeader(name, 0)
}

var (
	brokerTime     = regexp.MustCompile(`now\+\d+`)
	compressedSize = regexp.MustCompile(`Size=\d+( .* Attributes=0x[1-49a-c] )`)
)

// numberAppendTimes replaces the broker's times in the answers by their order of appearance.
func (c *client) numberAppendTimes() {
	numbers := map[string]int{}
	for i, fact := range c.facts {
		c.facts[i].Value = brokerTime.ReplaceAllStringFunc(fact.Value, func(at string) string {
			if numbers[at] == 0 {
				numbers[at] = len(numbers) + 1
			}
			return fmt.Sprintf("(time%d)", numbers[at])
		})
	}
}

// hideCompressedSizes leaves out of the answers what depends on a compressor's choices.
func (c *client) hideCompressedSizes() {
	for i, fact := range c.facts {
		c.facts[i].Value = compressedSize.ReplaceAllString(fact.Value, "Size=(compressed)$1")
	}
}

func logAppendTime(c *client) {
	defer c.numberAppendTimes()
	defer c.hideCompressedSizes()
	send := func(label string, records []byte) {
		time.Sleep(3 * time.Millisecond) // so that each batch gets a time of its own
		c.send(label, records)
	}
	c.switchTopic("log-append-time-a", "message.timestamp.type=LogAppendTime",
		"message.timestamp.before.max.ms=1000")
	send("old records", stamped(pastMs, pastMs+9, pastMs+5).bytes())
	send("far in the future", stamped(pastMs+10_000*dayMs).bytes())
	send("no timestamp", stamped(-1).bytes())
	send("compressed", plain(2).in(gzipCodec).bytes())
	send("idempotent", plain(1).by(7, 0, 0).bytes())
	send("its duplicate", plain(1).by(7, 0, 0).bytes())
	send("out of order", plain(1).by(7, 0, 5).bytes())
	send("stamped by the producer",
		plain(2).edited(func(d *draft) { d.Attributes = logAppendTimeBit }))
	c.ask("version 3", produce(3, c.topic, part{0, plain(1).by(7, 0, 0).bytes()}))
	c.read("what was stored", 0)
	c.find("the producer's time", pastMs+9)
	c.find("an hour ago", c.nowMs-hourMs)
	c.find("in an hour", c.nowMs+hourMs)
	c.ask("the max timestamp", listOffsets(7, c.topic, query{timestampMs: -3}))

	c.switchTopic("log-append-time-b", "message.timestamp.type=LogAppendTime", "compression.type=lz4")
	send("converted", stamped(pastMs, pastMs+9).bytes())
	c.read("what was converted", 0)
}

func oldTimestamps(c *client) {
	c.switchTopic("old-timestamps-a", fmt.Sprint("message.timestamp.before.max.ms=", dayMs))
	recent, old := c.nowMs-23*hourMs, c.nowMs-25*hourMs
	c.send("within the limit", stamped(recent).bytes())
	c.send("beyond it", stamped(old).bytes())
	c.send("some too old, one too new", stamped(recent, old, c.nowMs+2*hourMs, old).bytes())
	c.send("compressed", stamped(recent, old).in(snappyCodec).bytes())
	c.send("no timestamp", stamped(-1).bytes())
	c.send("a negative one", stamped(-2).bytes())
	c.read("what was stored", 0)
}

func compressionType(c *client) {
	defer c.hideCompressedSizes()
	for _, target := range []string{"producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"} {
		c.switchTopic("compression-type-"+target, "compression.type="+target)
		for codec := range int16(5) {
			d := stamped(pastMs, pastMs+9, pastMs-5).by(7, 0, 3*int32(codec)).in(codec)
			d.MaxTimestamp, d.records[1].Headers = 0, []kmsg.Header{{Key: "h", Value: []byte("x")}}
			c.send(fmt.Sprint(target, " from codec ", codec), d.bytes())
		}
		c.read(target+", what was stored", 0)
	}
	c.ask("zstd, Produce 3", produce(3, c.topic, part{0, plain(1).bytes()}))
	c.ask("zstd, Produce 6 in zstd", produce(6, c.topic, part{0, plain(1).in(zstdCodec).bytes()}))
	c.send("zstd, a duplicate", plain(3).by(7, 0, 0).bytes())
	gap := func(d *draft) { d.records[1].OffsetDelta = 2 }
	c.send("zstd, offset deltas 0,2", plain(2).edited(gap))
	c.send("zstd, offset deltas 0,2 in gzip", plain(2).in(gzipCodec).edited(gap))
	for _, version := range []int16{4, 9, 10} {
		c.ask(fmt.Sprint("zstd, Fetch ", version), fetch(version, c.topic, from(0, 15)))
	}
	c.find("zstd, by time", pastMs+1)
}

// noise returns bytes that no codec can shorten.
func noise(size int) []byte {
	data := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	return data
}

func convertedSize(c *client) {
	c.switchTopic("converted-size-a", "compression.type=uncompressed", "max.message.bytes=1000")
	c.send("fits when decompressed", zstdZeros(928))
	c.send("a byte more", zstdZeros(929))
	c.read("what was stored", 0)

	c.switchTopic("converted-size-b", "compression.type=gzip", "max.message.bytes=1000")
	c.send("too large as sent", sized(1001))
	c.send("larger when compressed",
		plain(1).edited(func(d *draft) { d.records[0].Value = noise(928) }))
	c.send("smaller when compressed", zstdZeros(50_000))
	c.find("the log end", -1)
}

// ourCodecs has the broker decompress what our encoder writes, in several blocks of each codec.
func ourCodecs(c *client) {
	defer c.hideCompressedSizes()
	var encoder codec.Encoder
	for target := int16(gzipCodec); target <= zstdCodec; target++ {
		large := plain(3).in(target)
		large.records[0].Value = noise(70_000)
		large.records[1].Value = bytes.Repeat([]byte("tea, rice and soup; "), 10_000)
		for _, d := range []*draft{plain(1).in(target), large} {
			d.pack = func(records []byte) []byte {
				return must(encoder.Append(batch.Codec(target), nil, records))
			}
			c.exchange(produce(8, c.topic, part{0, d.bytes()})) // its bytes depend on the library
		}
	}
	c.read("what was stored", 0)
}

// durabilitySettings shows that none of them changes an answer on one node.
func durabilitySettings(c *client) {
	for i, setting := range []string{"min.insync.replicas=3", "flush.messages=99", "flush.ms=99000"} {
		c.switchTopic(fmt.Sprint("durability-", i), setting)
		c.send(setting+", acks=all", plain(1).bytes())
		c.ask(setting+", acks=1", with(produce(8, c.topic, part{0, plain(1).bytes()}),
			func(r *kmsg.ProduceRequest) { r.Acks = 1 }))
		c.read(setting+", what is readable", 0)
	}
}
