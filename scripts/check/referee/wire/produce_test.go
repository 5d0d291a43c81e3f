package wire

import (
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// The bits of a batch's attributes, after those of its codec.
const (
	logAppendTimeBit = 8 << iota
	transactionalBit
	controlBit
	deleteHorizonBit
)

func produceRequests(c *client) {
	type request = kmsg.ProduceRequest
	one, two, corrupt := plain(1).bytes(), plain(2).bytes(), overwrite(plain(1).bytes(), 17, int32(0))
	for version := int16(3); version <= 13; version++ {
		c.ask(fmt.Sprint("version ", version), produce(version, c.topic, part{0, two}))
		c.ask(fmt.Sprint("an error in version ", version), produce(version, c.topic, part{0, corrupt}))
	}
	for _, acks := range []int16{1, 0, 2, -2} {
		set := func(r *request) { r.Acks = acks }
		c.ask(fmt.Sprint("acks ", acks), with(produce(8, c.topic, part{0, one}), set))
		c.ask(fmt.Sprint("corrupt, acks ", acks),
			with(produce(8, c.topic, part{0, corrupt}, part{1, one}), set))
		c.ask(fmt.Sprint("no batch, acks ", acks), with(produce(8, c.topic, part{0, []byte{}}), set))
		c.ask(fmt.Sprint("unknown partition, acks ", acks), with(produce(8, c.topic, part{2, one}), set))
	}
	c.ask("timeout 0", with(produce(8, c.topic, part{0, one}), func(r *request) {
		r.TimeoutMillis = 0
	}))
	c.ask("partition -1", produce(8, c.topic, part{-1, one}))
	c.ask("no batch for an unknown partition", produce(8, c.topic, part{2, []byte{}}))
	c.ask("no partitions", produce(8, c.topic))
	c.ask("no topics", with(produce(8, c.topic), func(r *request) { r.Topics = nil }))

	other := c.newTopic("other")
	c.ask("a partition twice", produce(8, other, part{0, one}, part{1, one}, part{0, two}))
	c.ask("corrupt, then valid", produce(8, other, part{0, corrupt}, part{0, one}))
	c.ask("valid, then corrupt", produce(8, other, part{0, one}, part{0, corrupt}))
	c.ask("a topic twice", with(produce(8, other, part{1, one}), func(r *request) {
		r.Topics = slices.Concat(r.Topics, produce(8, c.topic, part{1, one}).Topics,
			produce(8, other, part{0, one}).Topics)
	}))
	c.ask("a transactional id with a plain batch", with(produce(8, other, part{0, one}),
		func(r *request) { r.TransactionID = new("x") }))
	c.ask("a transactional batch without an id", produce(8, other, part{0, one}, part{2, one},
		part{1, plain(1).by(1, 0, 0).edited(func(d *draft) { d.Attributes = transactionalBit })}))
	c.ask("a bad length beside a valid batch",
		produce(8, other, part{0, one}, part{1, overwrite(one, 8, int32(3))}))
	c.ask("what was stored", fetch(11, other, from(0, 0), from(1, 0)))
	refused := c.newTopic("refused")
	c.ask("no batch, then valid", produce(8, refused, part{0, []byte{}}, part{0, one}))
	c.ask("valid, then no batch", produce(8, refused, part{0, one}, part{0, []byte{}}))
	c.ask("the log end after those", listOffsets(5, refused, query{0, -1, nil}))
	produceByID(c, other)
	c.ask("the log ends", listOffsets(5, c.topic, query{0, -1, nil}, query{1, -1, nil}))
}

func produceByID(c *client, other string) {
	type request = kmsg.ProduceRequest
	one := plain(1).bytes()
	for _, acks := range []int16{-1, 0, 2} {
		c.ask(fmt.Sprint("an unknown id, acks ", acks),
			with(produce(13, "missing", part{0, one}, part{7, []byte{}}),
				func(r *request) { r.Acks = acks }))
	}
	c.ask("the zero id", produce(13, "", part{0, one}))
	c.ask("an unknown partition by id", produce(13, c.topic, part{2, one}, part{1, one}))
	c.ask("several ids", with(produce(13, other, part{1, one}), func(r *request) {
		r.Topics = slices.Concat(r.Topics, produce(13, "missing", part{0, one}).Topics,
			produce(13, c.topic, part{1, one}).Topics, produce(13, other, part{0, one}).Topics)
	}))
	c.ask("a transactional batch for an unknown id", produce(13, "missing",
		part{0, plain(1).by(1, 0, 0).edited(func(d *draft) { d.Attributes = transactionalBit })}))
}

func recordSets(c *client) {
	one := plain(1).bytes()
	null := produce(8, c.topic, part{0, nil})
	c.askFrame("null records", null, encode(null, requestID), 3*time.Second)
	for _, size := range []int{0, 11, 12, 16, 17, 60, 70} {
		c.send(fmt.Sprint("cut at ", size), one[:size])
		c.send(fmt.Sprint("a second batch cut at ", size), slices.Concat(one, one[:size]))
	}
	c.send("two batches", slices.Concat(one, one))
	for _, size := range []int{5, 12, 16, 17, 100} {
		c.send(fmt.Sprint(size, " zeros"), make([]byte, size))
		c.send(fmt.Sprint(size, " zeros after the batch"), slices.Concat(one, make([]byte, size)))
	}
	for _, magic := range []int8{0, 1, 3, -1} {
		changed := overwrite(one, 16, magic)
		c.send(fmt.Sprint("magic ", magic), changed)
		c.send(fmt.Sprint("cut, with magic ", magic), changed[:30])
		c.send(fmt.Sprint("a second batch with magic ", magic), slices.Concat(one, changed))
		c.send(fmt.Sprint("a cut second batch with magic ", magic), slices.Concat(one, changed[:30]))
	}
	for _, length := range []int32{-1, 13, 14, 48, 49, 58, 60, math.MaxInt32} {
		c.send(fmt.Sprint("length ", length), overwrite(one, 8, length))
	}
	c.send("a whole batch of length 48", overwrite(one, 8, int32(48))[:60])
	c.read("what was stored", 0)
}

func malformedRecords(c *client) {
	edits := []struct {
		label string
		edit  func(*draft)
	}{
		{"base offset 1", func(d *draft) { d.FirstOffset = 1 }},
		{"leader epoch 9", func(d *draft) { d.PartitionLeaderEpoch = 9 }},
		{"last offset delta -1", func(d *draft) { d.LastOffsetDelta = -1 }},
		{"last offset delta 5", func(d *draft) { d.LastOffsetDelta = 5 }},
		{"no records", func(d *draft) { d.records, d.NumRecords, d.LastOffsetDelta = nil, 0, -1 }},
		{"a missing record", func(d *draft) { d.records = d.records[:1] }},
		{"an extra record", func(d *draft) { d.NumRecords, d.LastOffsetDelta = 1, 0 }},
		{"the control bit", func(d *draft) { d.Attributes = controlBit }},
		{"a transaction marker", func(d *draft) { d.Attributes = controlBit | transactionalBit }},
		{"the delete horizon bit", func(d *draft) { d.Attributes = deleteHorizonBit }},
		{"unused attributes", func(d *draft) { d.Attributes, d.records[0].Attributes = 0x180, 1 }},
		{"a producer without a sequence", func(d *draft) { d.by(1, 0, -1) }},
		{"a sequence without a producer", func(d *draft) { d.by(-5, 3, 7) }},
		{"null and empty", func(d *draft) {
			d.records[0].Key, d.records[0].Value = nil, []byte{}
			d.records[1].Key, d.records[1].Value = []byte{}, nil
		}},
		{"headers", func(d *draft) {
			d.records[0].Headers = []kmsg.Header{{Key: "a", Value: []byte("b")}, {Key: ""}}
		}},
		{"a record cut short", repack(func(b []byte) []byte { return b[:len(b)-1] })},
		{"a byte after the records", repack(func(b []byte) []byte { return append(b, 0) })},
		{"a key past its record", repack(func(b []byte) []byte { return overwrite(b, 4, int8(100)) })},
		{"a negative header count", repack(func(b []byte) []byte { return overwrite(b, 9, int8(1)) })},
		{"an endless record length", repack(func(b []byte) []byte { return overwrite(b, 0, int64(-1)) })},
		{"offset deltas 0,0", func(d *draft) { d.records[1].OffsetDelta = 0 }},
		{"offset deltas 500,1", func(d *draft) { d.records[0].OffsetDelta = 500 }},
	}
	for _, e := range edits {
		c.send(e.label, plain(2).edited(e.edit))
	}
	c.read("what was stored", 0)
	c.topic = c.newTopic("gzip")
	for _, e := range edits {
		c.send("gzip, "+e.label, plain(2).in(gzipCodec).edited(e.edit))
	}
	c.read("gzip, what was stored", 0)
}

// repack changes the encoded records, before any compression.
func repack(change func([]byte) []byte) func(*draft) {
	return func(d *draft) {
		d.pack = func(records []byte) []byte { return packers[d.codec](change(records)) }
	}
}

func timestamps(c *client) {
	for codec := range int16(len(packers)) {
		for _, claimed := range []int64{-1, pastMs, math.MaxInt64} {
			c.send(fmt.Sprint("codec ", codec, ", max timestamp ", claimed),
				stamped(pastMs, pastMs+10, pastMs+5).in(codec).edited(func(d *draft) {
					d.MaxTimestamp = claimed
				}))
		}
		c.send(fmt.Sprint("codec ", codec, ", two hours ahead"),
			stamped(c.nowMs, c.nowMs+2*hourMs, c.nowMs, c.nowMs+3*hourMs).in(codec).bytes())
	}
	c.find("a search finds the corrected batch", pastMs+7)
	c.send("unused attributes", plain(1).edited(func(d *draft) {
		d.Attributes, d.MaxTimestamp = 0x180|deleteHorizonBit, -1
	}))
	for _, ms := range []int64{-1, -5, 0, math.MinInt64, math.MaxInt64} {
		c.send(fmt.Sprint("stamped ", ms), stamped(ms).bytes())
	}
	c.send("59 minutes ahead", stamped(c.nowMs+59*minuteMs).bytes())
	c.send("65 minutes ahead", stamped(c.nowMs+65*minuteMs).bytes())
	c.send("microseconds", stamped(c.nowMs*1000).bytes())
	c.send("ahead, but not in the header", stamped(c.nowMs, c.nowMs+dayMs).edited(func(d *draft) {
		d.MaxTimestamp = c.nowMs
	}))
	c.send("ahead, and a missing record", stamped(c.nowMs+dayMs, c.nowMs).edited(func(d *draft) {
		d.records = d.records[:1]
	}))
	for i, ms := range []int64{pastMs + 50, -1, c.nowMs + dayMs} {
		c.send(fmt.Sprint("log append time ", i), plain(2).edited(func(d *draft) {
			d.Attributes, d.MaxTimestamp = logAppendTimeBit, ms
		}))
	}
	unset := stamped(pastMs+20).by(1, 0, 0).edited(func(d *draft) { d.MaxTimestamp = -1 })
	c.send("idempotent", unset)
	c.send("its duplicate has the corrected time", unset)
	c.send("a duplicate that is ahead", stamped(c.nowMs+dayMs).by(1, 0, 0).bytes())
	c.read("what was stored", 0)
}

func raisedTimestampLimit(c *client) {
	c.send("9 days ahead", stamped(c.nowMs+9*dayMs).bytes())
	c.send("11 days ahead", stamped(c.nowMs+11*dayMs).bytes())
}

// batchSizes needs a segment of 200 bytes and batches of up to 300.
func batchSizes(c *client) {
	for _, size := range []int{200, 201, 300, 301} {
		c.send(fmt.Sprint(size, " bytes"), sized(size))
		c.send(fmt.Sprint(size, " corrupt bytes"), overwrite(sized(size), 17, int32(0)))
	}
	c.send("too large, with base offset 1", overwrite(sized(301), 0, int64(1)))
	c.send("too large only with the bytes after it", append(sized(200), sized(200)[:150]...))
	c.send("too large only when decompressed", zstdZeros(100_000))
}

func defaultSizes(c *client) {
	const limit = 1048588
	c.send("one byte over the limit", sized(limit+1))
	for i := range 5 {
		c.send(fmt.Sprint("at the limit ", i), sized(limit))
	}
	c.read("over 4 MiB", 0)
	c.send("17 MiB when decompressed", zstdZeros(17<<20))
}

func idempotence(c *client) {
	send := func(label string, count int, id int64, epoch int16, sequence int32) {
		d := plain(count).by(id, epoch, sequence)
		d.FirstTimestamp += int64(len(c.labels)) // a duplicate is answered with its original's
		d.MaxTimestamp = d.FirstTimestamp
		c.send(label, d.bytes())
	}
	for i := range int32(6) {
		send(fmt.Sprint("batch ", i), 2, 1, 0, 2*i)
	}
	for i := range int32(6) {
		send(fmt.Sprint("batch ", i, " again"), 2, 1, 0, 2*i)
	}
	send("half of a batch", 1, 1, 0, 10)
	send("two batches merged", 4, 1, 0, 8)
	send("an overlap", 2, 1, 0, 11)
	send("a gap", 1, 1, 0, 13)
	send("the next after these", 1, 1, 0, 12)
	send("a new epoch that does not start at 0", 1, 1, 1, 13)
	send("a new epoch", 1, 1, 2, 0)
	send("the old epoch", 1, 1, 0, 13)
	send("a duplicate from the old epoch", 1, 1, 0, 12)
	send("a skipped epoch", 1, 1, 1, 0)
	send("the old epoch's sequence in the new one", 1, 1, 2, 12)
	send("the last epoch", 1, 1, math.MaxInt16, 0)
	send("a new producer at any sequence", 1, 2, 5, 77)
	send("the sequence before its first", 1, 2, 5, 76)
	send("up to the last sequence", 2, 3, 0, math.MaxInt32-1)
	send("after the last sequence", 1, 3, 0, 0)
	send("across the last sequence", 3, 4, 0, math.MaxInt32-1)
	send("across the last sequence again", 3, 4, 0, math.MaxInt32-1)
	send("after wrapping", 1, 4, 0, 1)
	c.ask("each partition has its own window", produce(8, c.topic,
		part{0, plain(1).by(2, 5, 0).bytes()}, part{1, plain(1).by(2, 0, 0).bytes()}))
	c.send("a corrupt duplicate", overwrite(plain(1).by(2, 5, 77).bytes(), 17, int32(0)))
	c.send("a compressed duplicate", plain(1).by(2, 5, 77).in(gzipCodec).bytes())
	for _, sequence := range []int32{77, 99} {
		c.ask(fmt.Sprint("acks 0, sequence ", sequence),
			with(produce(8, c.topic, part{0, plain(1).by(2, 5, sequence).bytes()}),
				func(r *kmsg.ProduceRequest) { r.Acks = 0 }))
	}
	c.read("what was stored", 0)
	send("epoch -1", 1, 5, -1, 3)
	send("epoch -1 again", 1, 5, -1, 3)
	send("a gap in epoch -1", 1, 5, -1, 9)
	send("epoch -2", 1, 6, -2, 0)
}

func compactedTopic(c *client) {
	keyless := func(d *draft) { d.records[0].Key, d.records[2].Key = nil, nil }
	for codec := range int16(len(packers)) {
		c.send(fmt.Sprint("no key, codec ", codec), plain(3).in(codec).edited(keyless))
	}
	c.ask("no key, version 7", produce(7, c.topic, part{0, plain(3).edited(keyless)}))
	c.send("no key, and another record ahead",
		stamped(c.nowMs, c.nowMs+dayMs, c.nowMs).edited(keyless))
	c.send("no key on the record that is ahead",
		stamped(c.nowMs+dayMs, c.nowMs, c.nowMs).edited(keyless))
	c.send("an empty key", plain(1).edited(func(d *draft) { d.records[0].Key = []byte{} }))
	c.send("all superseded", stamped(pastMs+1, pastMs+2).bytes())
	c.send("partly superseded", stamped(pastMs+3, pastMs+4, pastMs+5).bytes())
	c.send("the last batch of a producer", stamped(pastMs+6).by(1, 0, 0).bytes())
	c.send("the latest values", stamped(pastMs+7, pastMs+8).bytes())
	c.send("a new segment", stamped(pastMs+dayMs).bytes())
	c.broker.clean()
	c.await("compaction", func() bool { return c.offsetAt(c.topic, 0, pastMs+1).Offset != 1 })
	for offset := range int64(11) {
		c.ask(fmt.Sprint("the first batch from offset ", offset), fetch(11, c.topic, upTo(0, offset, 1)))
	}
	c.find("a removed record's time", pastMs+3)
	c.find("the log start", -2)
	c.send("a duplicate of the emptied batch", stamped(pastMs+6).by(1, 0, 0).bytes())
}

func afterRetention(c *client) {
	c.send("old", stamped(c.nowMs-2*dayMs, c.nowMs-2*dayMs).bytes())
	c.await("retention", func() bool {
		c.broker.clean()
		return c.offsetAt(c.topic, 0, -2).Offset == 2
	})
	c.find("the start of the emptied log", -2)
	c.send("new", stamped(c.nowMs).by(1, 1, 0).edited(func(d *draft) { d.MaxTimestamp = 0 }))
	c.broker.clean()
	c.send("a duplicate", stamped(c.nowMs).by(1, 1, 0).bytes())
	c.send("a gap", plain(1).by(1, 1, 5).bytes())
	c.send("an old epoch", plain(1).by(1, 0, 0).bytes())
	c.send("invalid records", plain(1).edited(func(d *draft) { d.records = nil }))
	c.send("ahead", stamped(c.nowMs+dayMs).bytes())
	c.send("corrupt", overwrite(plain(1).bytes(), 17, int32(0)))
	c.read("below the log start", 1)
	c.read("at the log start", 2)
	c.find("the log start", -2)
	c.find("a deleted record's time", c.nowMs-2*dayMs)
}

func afterRestart(c *client) {
	numbered := func(sequence int32) []byte { return stamped(c.nowMs).by(1, 0, sequence).bytes() }
	c.send("first", numbered(0))
	c.send("second", numbered(1))
	c.disconnect()
	c.broker.restart()
	c.awaitLeader(c.topic, 0)
	c.send("the second again", numbered(1))
	c.send("the first again", numbered(0))
	c.send("a gap", numbered(3))
	c.send("third", numbered(2))
	c.find("the log start", -2)
	c.find("the log end", -1)
	c.find("the first record", 0)
	c.read("what was stored", 0)
}
