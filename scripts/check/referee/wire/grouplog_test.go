package wire

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
)

const offsetsTopic = "__consumer_offsets"

// logRecord is a record of __consumer_offsets, as kmsg decodes it.
type logRecord struct {
	key, value  logPart // value is nil in a tombstone
	order       string
	text        string // in place of key and value, for one of consumerRecords
	isTombstone bool
}

type logPart interface {
	ReadFrom([]byte) error
	AppendTo([]byte) []byte
}

// noteRecords notes the group's new records. Kafka's batches depend on timing, and its order of
// tombstones is that of a hash map.
func (g *group) noteRecords(label string) {
	response := g.exchange(fetch(11, offsetsTopic, from(0, g.logOffset))).(*kmsg.FetchResponse)
	var records []logRecord
	for data := response.Topics[0].Partitions[0].RecordBatches; len(data) > 0; {
		b := batch.Batch(data[:must(batch.StoredSize(data, int64(len(data))))])
		data, g.logOffset = data[len(b):], b.LastOffset()+1
		for it := b.Records(); it.Next() && !b.IsControl(); {
			if r, owner := g.decodeRecord(it.Record().Key, it.Record().Value); owner == g.id {
				records = append(records, r)
			}
		}
	}
	if g.awaitsPattern { // Kafka writes the other records for one more epoch
		records = slices.DeleteFunc(records, func(r logRecord) bool {
			return !strings.HasPrefix(r.order, "Regex/") && !strings.HasPrefix(r.order, "Member/")
		})
	}
	if !slices.ContainsFunc(records, func(r logRecord) bool { return !r.isTombstone }) {
		sortBy(records, func(r logRecord) string { return r.order })
	}
	for i, r := range records {
		key := fmt.Sprintf("%s: Log[%d]", label, i)
		if r.text != "" {
			g.facts.Add(key, r.text)
			continue
		}
		if g.describePart(key+".Key", r.key); r.value != nil {
			g.describePart(key+".Value", r.value)
		}
	}
}

func (g *group) decodeRecord(key, value []byte) (r logRecord, owner string) {
	read := func(part logPart, data []byte) logPart {
		if data == nil {
			return nil
		} else if err := part.ReadFrom(data); err != nil || !bytes.Equal(part.AppendTo(nil), data) {
			g.t.Fatalf("invalid %T % x: %v", part, data, err)
		}
		return part
	}
	if key[1] > 2 {
		return g.decodeConsumerRecord(key, value)
	}
	r.isTombstone = value == nil
	if key[1] == 2 {
		k := read(new(kmsg.GroupMetadataKey), key).(*kmsg.GroupMetadataKey)
		r.key, r.value, r.order = k, read(new(kmsg.GroupMetadataValue), value), "group"
		return r, k.Group
	}
	k := read(new(kmsg.OffsetCommitKey), key).(*kmsg.OffsetCommitKey)
	r.order = fmt.Sprint("commit ", k.Topic, " ", k.Partition)
	r.key, r.value = k, read(new(kmsg.OffsetCommitValue), value)
	return r, k.Group
}

func (g *group) describePart(key string, part logPart) {
	switch v := part.(type) {
	case *kmsg.OffsetCommitValue:
		g.recent(&v.CommitTimestamp)
		g.recent(&v.ExpireTimestamp)
	case *kmsg.GroupMetadataValue:
		if g.recent(&v.CurrentStateTimestamp); v.Leader != nil {
			g.rename(v.Leader)
		}
		for i := range v.Members {
			g.rename(&v.Members[i].MemberID)
		}
		sortBy(v.Members, func(m kmsg.GroupMetadataValueMember) string { return m.MemberID })
	}
	line, v := len(g.facts), reflect.ValueOf(part).Elem()
	g.describeStruct(key, ".", v)
	g.facts[line].Value = fmt.Sprint("Version=", v.FieldByName("Version"), " ", g.facts[line].Value)
}

// offsetsTopicRequests treats __consumer_offsets as any other topic.
func offsetsTopicRequests(c *client) {
	c.newGroup("").outsider().commit("")
	c.id(offsetsTopic)
	for _, version := range []int16{0, 1, 13} {
		c.ask(fmt.Sprint("Metadata ", version), metadata(version, offsetsTopic))
	}
	for _, version := range []int16{3, 13} {
		c.ask(fmt.Sprint("Produce ", version), produce(version, offsetsTopic, part{0, plain(1).bytes()}))
	}
	c.askConfigs("its settings", describeConfigs(4, configsOf(kmsg.ConfigResourceTypeTopic,
		offsetsTopic, "cleanup.policy", "compression.type", "segment.bytes")))
	c.ask("DeleteRecords", truncation(2, offsetsTopic, cut{Offset: 0}))
	c.ask("CreateTopics", creation(7, spec(offsetsTopic, 1, 1)))
	c.ask("CreatePartitions", with(growth(3, offsetsTopic, 2), func(r *kmsg.CreatePartitionsRequest) {
		r.ValidateOnly = true
	}))
	c.ask("IncrementalAlterConfigs", with(alterConfigs(1,
		changesTo(kmsg.ConfigResourceTypeTopic, offsetsTopic, "set cleanup.policy=delete")),
		func(r *kmsg.IncrementalAlterConfigsRequest) { r.ValidateOnly = true }))
}
