package cli

import (
	"cmp"
	"encoding/binary"
	"encoding/hex"
	"slices"
	"strconv"
	"unicode/utf8"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/text/jsonenc"
)

// Record implements inspect.Visitor.
func (r *report) Record(b batch.Batch, rec *batch.Record) {
	offset := b.OffsetOf(rec)
	if !r.filter.hasBatch(offset, offset, b.ProducerID()) || !r.filter.hasKey(rec.Key) {
		return
	}
	if r.filter.matches++; !r.records {
		return
	}
	if r.filter.heldPos >= 0 {
		r.batch(r.filter.heldPos, b, nil)
		r.filter.heldPos = -1
	}
	r.told(&recordShape, "", offset, b.TimestampOf(rec), int64(rec.HeaderCount))
	r.bytes("key", rec.Key)
	r.bytes("value", rec.Value)
	if rec.HeaderCount > 0 {
		r.headers(rec)
	}
	if b.IsControl() {
		r.marker(rec)
	} else if commit, ok := kafkafmt.ParseOffsetCommit(rec.Key, rec.Value); ok {
		r.offsetCommit(&commit)
	} else if group, ok := kafkafmt.ParseGroupMetadata(rec.Key, rec.Value); ok {
		r.groupMetadata(&group)
	} else if part, ok := kafkafmt.ParseConsumerGroupRecord(rec.Key, rec.Value); ok {
		r.consumerGroup(&part)
	} else if txn, ok := kafkafmt.ParseTransaction(rec.Key, rec.Value); ok {
		r.transactionMetadata(&txn)
	}
	r.shut()
}

// marker adds a control record's type. The value of one that ends a transaction is an int16
// version and the coordinator's epoch.
func (r *report) marker(rec *batch.Record) {
	kind := markerOf(rec.Key)
	r.field("marker", "  marker ", kind)
	if (kind == kafkafmt.Commit || kind == kafkafmt.Abort) && len(rec.Value) >= 6 {
		r.number("coordinatorEpoch", ", coordinator epoch ",
			int64(int32(binary.BigEndian.Uint32(rec.Value[2:]))))
	}
}

func markerOf(key []byte) string { return cmp.Or(kafkafmt.ControlType(key), "of another type") }

func (r *report) headers(rec *batch.Record) {
	r.open("headerList", '[')
	for key, value := range rec.AllHeaders() {
		r.open("", '{')
		r.labelledBytes("key", "  header ", key)
		r.labelledBytes("value", "=", value)
		r.close('}')
		r.flushIfFull()
	}
	r.close(']')
}

func (r *report) offsetCommit(c *kafkafmt.OffsetCommit) {
	r.open("offsetCommit", '{')
	r.field("group", "  commit: group ", c.Group)
	r.field("topic", ", topic ", c.Topic)
	r.number("partition", ", partition ", c.Partition)
	if r.mark("deleted", c.Deleted); !c.Deleted {
		r.number("offset", ", offset ", c.Offset)
		r.number("leaderEpoch", ", leader epoch ", c.LeaderEpoch)
		r.number("timestamp", ", timestamp ", c.Timestamp)
		if r.json || c.Metadata != "" {
			r.field("metadata", ", metadata ", c.Metadata)
		}
	}
	r.close('}')
}

// optionalField adds a field that the text leaves out if it is empty.
func (r *report) optionalField(key, text, value string) {
	if r.json || value != "" {
		r.field(key, text, value)
	}
}

func (r *report) groupMetadata(g *kafkafmt.GroupMetadata) {
	r.open("groupMetadata", '{')
	r.field("group", "  group: ", g.Group)
	if r.mark("deleted", g.Deleted); !g.Deleted {
		r.number("generation", ", generation ", int64(g.Generation))
		r.optionalField("protocolType", ", protocol type ", g.ProtocolType)
		r.optionalField("protocol", ", protocol ", g.Protocol)
		r.optionalField("leader", ", leader ", g.Leader)
		r.number("timestamp", ", timestamp ", g.Timestamp)
		r.open("members", '[')
		for _, m := range g.Members {
			r.open("", '{')
			r.field("id", "  member ", m.ID)
			r.optionalField("instanceId", ", instance ", m.InstanceID)
			r.optionalField("clientId", ", client ", m.ClientID)
			r.optionalField("clientHost", ", host ", m.ClientHost)
			r.number("sessionTimeoutMs", "", int64(m.SessionTimeoutMs))
			r.number("rebalanceTimeoutMs", "", int64(m.RebalanceTimeoutMs))
			if assigned, ok := kafkafmt.ParseAssignment(m.Assignment); ok && g.ProtocolType == "consumer" {
				r.topicPartitions("assignment", assigned)
			}
			r.close('}')
			r.flushIfFull()
		}
		r.close(']')
	}
	r.close('}')
}

func (r *report) transactionMetadata(t *kafkafmt.Transaction) {
	unless := func(usual int64, key, text string, n int64) {
		if r.json || n != usual {
			r.number(key, text, n)
		}
	}
	r.open("transactionMetadata", '{')
	r.field("transactionalId", "  transaction: ", t.ID)
	if r.mark("deleted", t.Deleted); !t.Deleted {
		r.field("state", ", state ", kafkafmt.TransactionStates[t.State])
		r.number("producerId", ", producer ", t.ProducerID)
		r.number("producerEpoch", " epoch ", int64(t.ProducerEpoch))
		unless(-1, "previousProducerId", ", previous producer ", t.PreviousProducerID)
		unless(-1, "nextProducerId", ", next producer ", t.NextProducerID)
		unless(0, "transactionVersion", ", version ", int64(t.ClientVersion))
		r.number("timeoutMs", ", timeout ms ", int64(t.TimeoutMs))
		unless(-1, "startTimestamp", ", started ", t.StartMs)
		r.number("timestamp", ", timestamp ", t.UpdatedMs)
		r.topicPartitions("topics", t.Partitions)
	}
	r.close('}')
}

func (r *report) topicPartitions(key string, topics []kafkafmt.TopicPartitions) {
	r.open(key, '[')
	for _, t := range topics {
		r.open("", '{')
		r.field("topic", ", topic ", t.Topic)
		r.partitionIndexes(t.Partitions)
		r.close('}')
	}
	r.close(']')
}

func (r *report) partitionIndexes(indexes []int32) {
	r.open("partitions", '[')
	for i, index := range indexes {
		if !r.json {
			r.say(" ")
		} else if i > 0 {
			r.say(",")
		}
		r.buf = strconv.AppendInt(r.buf, int64(index), 10)
	}
	r.close(']')
}

func (r *report) bytes(key string, b []byte) { r.labelledBytes(key, "  "+key+" ", b) }

// labelledBytes adds null, quoted text or hex. In JSON, hex goes under the key with "Hex" added.
func (r *report) labelledBytes(key, label string, b []byte) {
	isBinary := !isText(b)
	switch {
	case !r.json:
		r.say(label)
	case isBinary:
		r.key(key + "Hex")
	default:
		r.key(key)
	}
	switch {
	case b == nil:
		r.say("null")
	case !isBinary:
		r.text(b)
	case r.json:
		r.say(`"`)
		r.hex(b)
		r.say(`"`)
	default:
		r.say("0x")
		r.hex(b)
	}
}

// isText reports whether b is UTF-8 whose only ASCII control characters are tabs and line endings.
func isText(b []byte) bool {
	for _, c := range b {
		isControl := c < ' ' || c == 0x7f
		if isControl && c != '\t' && c != '\n' && c != '\r' {
			return false
		}
	}
	return utf8.Valid(b)
}

// text adds valid UTF-8 as a JSON string, in either format.
func (r *report) text(b []byte) {
	r.say(`"`)
	for len(b) > 0 {
		c, size := utf8.DecodeRune(b)
		r.buf, b = jsonenc.AppendRune(r.buf, c), b[size:]
		r.flushIfFull()
	}
	r.say(`"`)
}

func (r *report) hex(b []byte) {
	for chunk := range slices.Chunk(b, flushBytes) {
		r.buf = hex.AppendEncode(r.buf, chunk)
		r.flushIfFull()
	}
}
