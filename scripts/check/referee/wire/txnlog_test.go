package wire

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"reflect"
	"slices"
	"sort"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
)

const stateTopic = "__transaction_state"

type logName struct {
	topic string
	index int32
}

// logs returns the partitions that a step may write to.
func (x *transactions) logs() []logName {
	return []logName{{stateTopic, 0}, {offsetsTopic, 0}, {x.topic, 0}, {x.topic, 1}}
}

// skipLogs leaves what has been written so far unnoted.
func (x *transactions) skipLogs() {
	for _, log := range x.logs() {
		x.next[log] = max(x.offsetAt(log.topic, log.index, -1).Offset, 0)
	}
}

func batchesIn(data []byte) (all []batch.Batch) {
	for len(data) > 0 {
		size := must(batch.StoredSize(data, int64(len(data))))
		all, data = append(all, batch.Batch(data[:size])), data[size:]
	}
	return all
}

// noteWritten notes the new records, and a last stable offset that has changed.
func (x *transactions) noteWritten(label string) {
	req := fetch(11, stateTopic)
	req.Topics = nil
	for _, log := range x.logs() {
		req.Topics = append(req.Topics, fetch(11, log.topic, from(log.index, x.next[log])).Topics...)
	}
	for _, t := range x.exchange(req).(*kmsg.FetchResponse).Topics {
		for _, p := range t.Partitions {
			log, first := logName{t.Topic, p.Partition}, len(x.facts)
			key := fmt.Sprintf("%s: %s-%d", label, t.Topic, p.Partition)
			x.normaliseMarkers(p.RecordBatches)
			for _, b := range batchesIn(p.RecordBatches) {
				x.next[log] = b.LastOffset() + 1
				for it := b.Records(); it.Next(); {
					x.noteRecord(fmt.Sprintf("%s[%d]", key, len(x.facts)-first), log, b, it.Record())
				}
			}
			ends := fmt.Sprintf("LastStable=%d HighWatermark=%d", p.LastStableOffset, p.HighWatermark)
			if t.Topic == x.topic && ends != x.stable[log] {
				x.stable[log] = ends
				x.facts.Add(key, ends)
			}
		}
	}
}

// noteRecord leaves out another transactional id's records in the internal topics, and the
// offsets there, which depend on the other cases.
func (x *transactions) noteRecord(key string, log logName, b batch.Batch, r *batch.Record) {
	if log.topic == stateTopic {
		x.noteState(key, r.Key, r.Value)
		return
	} else if log.topic == offsetsTopic && !slices.Contains(x.ownIDs, b.ProducerID()) {
		return
	}
	text := fmt.Sprintf("Attributes=%#x Producer=%s/%d Count=%d", b.Attributes(),
		x.producerText(b.ProducerID()), b.ProducerEpoch(), b.Count())
	if log.topic == x.topic {
		text += fmt.Sprintf(" Offset=%d Sequence=%d", b.BaseOffset(), b.BaseSequence())
	}
	if b.IsControl() {
		text += fmt.Sprintf(" Size=%d Key=%x Value=%x", b.Size(), r.Key, r.Value)
	}
	x.facts.Add(key, text)
}

func (x *transactions) noteState(key string, keyBytes, valueBytes []byte) {
	var k kmsg.TxnMetadataKey
	var v kmsg.TxnMetadataValue
	if err := k.ReadFrom(keyBytes); err == nil && k.TransactionalID != x.id {
		return
	}
	err := v.ReadFrom(valueBytes)
	if err != nil || !bytes.Equal(k.AppendTo(nil), keyBytes) ||
		!bytes.Equal(v.AppendTo(nil), valueBytes) {
		x.t.Fatalf("invalid record % x, % x in %s: %v", keyBytes, valueBytes, stateTopic, err)
	}
	x.learnProducer(v.NextProducerID)
	x.recent(&v.LastUpdateTimestamp)
	x.recent(&v.StartTimestamp)
	var topics []kmsg.DescribeTransactionsResponseTransactionStateTopic
	for _, t := range v.Topics {
		topics = append(topics, kmsg.DescribeTransactionsResponseTransactionStateTopic(t))
	}
	x.facts.Add(key, fmt.Sprintf("Versions=%d/%d State=%d Producer=%s/%d Timeout=%d Partitions=%s "+
		"Start=%s Update=%s Previous=%s Next=%s/%d Protocol=%d Size=%d", k.Version, v.Version, v.State,
		x.producerText(v.ProducerID), v.ProducerEpoch, v.TimeoutMillis, partitionsText(topics),
		x.timestamp(v.StartTimestamp), x.timestamp(v.LastUpdateTimestamp),
		x.producerText(v.PreviousProducerID), x.producerText(v.NextProducerID), v.NextProducerEpoch,
		v.ClientTransactionVersion, len(valueBytes)))
}

// normaliseMarkers takes the broker's clock and the coordinator's epoch out of the intact markers.
func (x *transactions) normaliseMarkers(data []byte) {
	const crcPos, timesPos, epochFromEnd = 17, 27, 5
	for _, b := range batchesIn(data) {
		if !b.IsControl() || b.CRC() != b.ComputeCRC() {
			continue
		}
		times := [2]int64{b.BaseTimestamp(), b.MaxTimestamp()}
		x.recent(&times[0])
		x.recent(&times[1])
		must(binary.Encode(b[timesPos:], binary.BigEndian, times))
		epoch := b[len(b)-epochFromEnd:]
		binary.BigEndian.PutUint32(epoch, uint32(ownEpoch(int32(binary.BigEndian.Uint32(epoch)))))
		binary.BigEndian.PutUint32(b[crcPos:], b.ComputeCRC())
	}
}

// sortTopics sorts structs with the fields Topic and Partitions. A partition is an index, or a
// struct that starts with one.
func sortTopics[T any](topics []T) {
	field := func(t T, name string) reflect.Value { return reflect.ValueOf(t).FieldByName(name) }
	sortBy(topics, func(t T) string { return field(t, "Topic").String() })
	for _, t := range topics {
		partitions := field(t, "Partitions")
		index := func(i int) int64 {
			if p := partitions.Index(i); p.Kind() == reflect.Struct {
				return p.Field(0).Int()
			}
			return partitions.Index(i).Int()
		}
		sort.SliceStable(partitions.Interface(), func(i, j int) bool { return index(i) < index(j) })
	}
}

// stateTopicRequests treats __transaction_state as any other topic.
func stateTopicRequests(c *client) {
	c.newTransactions("", 2).producer().init("")
	c.id(stateTopic)
	for _, version := range []int16{0, 1, 13} {
		c.ask(fmt.Sprint("Metadata ", version), metadata(version, stateTopic))
	}
	c.ask("Produce", produce(12, stateTopic, part{0, plain(1).bytes()}))
	c.askConfigs("its settings", describeConfigs(4, configsOf(kmsg.ConfigResourceTypeTopic,
		stateTopic, "cleanup.policy", "compression.type", "segment.bytes")))
	c.ask("DeleteRecords", truncation(2, stateTopic, cut{Offset: 0}))
	c.ask("CreateTopics", creation(7, spec(stateTopic, 1, 1)))
	c.ask("CreatePartitions", with(growth(3, stateTopic, 2), func(r *kmsg.CreatePartitionsRequest) {
		r.ValidateOnly = true
	}))
	c.ask("IncrementalAlterConfigs", with(alterConfigs(1,
		changesTo(kmsg.ConfigResourceTypeTopic, stateTopic, "set cleanup.policy=delete")),
		func(r *kmsg.IncrementalAlterConfigsRequest) { r.ValidateOnly = true }))
}
