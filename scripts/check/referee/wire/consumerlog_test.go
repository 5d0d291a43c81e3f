package wire

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kbin"
)

// consumerRecords are the consumer protocol's records in __consumer_offsets, by their key's type.
// kmsg has none of them. One decoder, which is not the engine's, reads both Kafka's bytes and ours.
var consumerRecords = map[int16]struct{ name, fields string }{
	3: {"Group", "Epoch:int32"},
	4: {"PartitionMetadata", ""}, // Kafka 4.1 writes only its tombstone
	5: {"Member", "InstanceID:string RackID:string ClientID:string ClientHost:string " +
		"Topics:strings Regex:string RebalanceTimeoutMs:int32 Assignor:string"},
	6: {"TargetEpoch", "Epoch:int32"},
	7: {"Target", "Partitions:partitions"},
	8: {"Current", "Epoch:int32 PreviousEpoch:int32 State:int8 Assigned:partitions " +
		"Revoking:partitions"},
	16: {"Regex", "Topics:strings MetadataVersion:varying Timestamp:varying"},
}

// decodeConsumerRecord is decodeRecord for one of consumerRecords. Every byte must have a field.
func (g *group) decodeConsumerRecord(key, value []byte) (r logRecord, owner string) {
	k, v := kbin.Reader{Src: key}, kbin.Reader{Src: value}
	schema := consumerRecords[k.Int16()]
	owner = k.String()
	r.order = schema.name
	if len(k.Src) > 0 {
		r.order += "/" + url.QueryEscape(k.String())
	}
	r.text, r.isTombstone = "Key="+r.order, value == nil
	if value != nil {
		r.text += fmt.Sprint(" Version=", v.Int16())
		for field := range strings.FieldsSeq(schema.fields + " Tags:tags") {
			name, kind, _ := strings.Cut(field, ":")
			r.text += " " + name + "=" + g.readField(&v, kind)
		}
	}
	if schema.name == "" || !k.Ok() || !v.Ok() || len(k.Src)+len(v.Src) > 0 {
		g.t.Fatalf("invalid record with key % x and value % x", key, value)
	}
	return r, owner
}

// readField returns a field's text. It sorts lists, and shows only the number and size of a tag.
func (g *group) readField(r *kbin.Reader, kind string) string {
	var items []string
	switch kind {
	case "int8":
		return fmt.Sprint(r.Int8())
	case "int32":
		return fmt.Sprint(r.Int32())
	case "varying":
		r.Int64()
		return "(int64)"
	case "string":
		if text := r.CompactNullableString(); text != nil {
			return url.QueryEscape(*text)
		}
		return "null"
	case "strings", "int32s":
		for range r.CompactArrayLen() {
			items = append(items, g.readField(r, strings.TrimSuffix(kind, "s")))
		}
	case "partitions":
		for range r.CompactArrayLen() {
			topic := g.idText(r.Uuid()) + g.readField(r, "int32s")
			items = append(items, topic+strings.TrimPrefix(g.readField(r, "tags"), "[]"))
		}
	case "tags":
		for range r.Uvarint() {
			tag := r.Uvarint()
			items = append(items, fmt.Sprint(tag, "/", len(r.Span(int(r.Uvarint())))))
		}
	}
	slices.Sort(items)
	return "[" + strings.Join(items, ",") + "]"
}
