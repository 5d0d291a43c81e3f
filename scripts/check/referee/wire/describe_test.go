package wire

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
	"kaenlog/scripts/check/referee/recording"
)

// A recording has a line for each struct of a response, such as
//
//	label: Topics[0].Partitions[0] = Partition=0 ErrorCode=0 BaseOffset=3
//
// compare splits these into their fields. A null array, and a struct or an id that is unset, are
// left out.

const outcomeField = "Outcome"

// describe notes every field of a response.
func (c *client) describe(label string, response kmsg.Response) {
	normaliseAdmin(c, response)
	switch r := response.(type) {
	case *kmsg.ProduceResponse: // Kafka's order is that of a hash map
		slices.SortFunc(r.Topics, func(a, b kmsg.ProduceResponseTopic) int {
			return cmp.Compare(a.Topic+c.idText(a.TopicID), b.Topic+c.idText(b.TopicID))
		})
		for _, t := range r.Topics {
			slices.SortFunc(t.Partitions, func(a, b kmsg.ProduceResponseTopicPartition) int {
				return cmp.Compare(a.Partition, b.Partition)
			})
		}
	case *kmsg.ListOffsetsResponse: // here too
		slices.SortFunc(r.Topics, func(a, b kmsg.ListOffsetsResponseTopic) int {
			return cmp.Compare(a.Topic, b.Topic)
		})
		for _, t := range r.Topics {
			slices.SortFunc(t.Partitions, func(a, b kmsg.ListOffsetsResponseTopicPartition) int {
				return cmp.Compare(a.Partition, b.Partition)
			})
		}
	case *kmsg.ApiVersionsResponse: // the other features are of what only Kafka has
		const name = "transaction.version"
		r.SupportedFeatures = slices.DeleteFunc(r.SupportedFeatures,
			func(f kmsg.ApiVersionsResponseSupportedFeature) bool { return f.Name != name })
		r.FinalizedFeatures = slices.DeleteFunc(r.FinalizedFeatures,
			func(f kmsg.ApiVersionsResponseFinalizedFeature) bool { return f.Name != name })
	case *kmsg.FindCoordinatorResponse:
		if r.Version >= 4 {
			r.NodeID = -1 // it is not on the wire
		}
	case *kmsg.MetadataResponse: // here too, and Kafka also has the topics of the other cases
		r.Topics = slices.DeleteFunc(r.Topics, func(t kmsg.MetadataResponseTopic) bool {
			return strings.HasPrefix(label, "all topics") && !strings.HasPrefix(*t.Topic, c.topic)
		})
		slices.SortFunc(r.Topics, func(a, b kmsg.MetadataResponseTopic) int {
			return cmp.Compare(*cmp.Or(a.Topic, new("")), *cmp.Or(b.Topic, new("")))
		})
		for _, t := range r.Topics {
			slices.SortFunc(t.Partitions, func(a, b kmsg.MetadataResponseTopicPartition) int {
				return cmp.Compare(a.Partition, b.Partition)
			})
		}
	}
	c.describeStruct(label, ": ", reflect.ValueOf(response).Elem())
}

func (c *client) describeStruct(key, separator string, v reflect.Value) {
	line := len(c.facts)
	c.facts.Add(key, "")
	var fields []string
	for i := range v.NumField() {
		name, field := v.Type().Field(i).Name, v.Field(i)
		switch value := field.Interface().(type) {
		case []kmsg.ApiVersionsResponseApiKey:
			for _, api := range value {
				fields = append(fields, fmt.Sprintf("%s.%s=%d-%d", name, kmsg.NameForKey(api.ApiKey),
					api.MinVersion, api.MaxVersion))
			}
			continue
		case []byte:
			if name != "RecordBatches" {
				fields = append(fields, name+"="+short(value))
			} else if value != nil {
				count, rest := c.describeBatches(key+separator+name, value)
				fields = append(fields, fmt.Sprint(name, "=", count), fmt.Sprint("PartialBatchBytes=", rest))
			}
			continue
		}
		switch kind := field.Kind(); {
		case name == "Version" || isUnset(field):
		case kind == reflect.Pointer && field.Elem().Kind() == reflect.Struct:
			fields = append(fields, name+"=present")
			c.describeStruct(key+separator+name, ".", field.Elem())
		case kind == reflect.Struct:
			c.describeStruct(key+separator+name, ".", field)
		case kind == reflect.Slice && field.Type().Elem().Kind() == reflect.Struct:
			fields = append(fields, fmt.Sprint(name, "=", field.Len()))
			for j := range field.Len() {
				c.describeStruct(fmt.Sprintf("%s%s%s[%d]", key, separator, name, j), ".", field.Index(j))
			}
		default:
			fields = append(fields, name+"="+c.text(name, field))
		}
	}
	c.facts[line].Value = strings.Join(fields, " ")
}

func isUnset(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Slice, reflect.Array:
		return v.IsZero()
	case reflect.Struct:
		unset := reflect.New(v.Type())
		if s, ok := unset.Interface().(interface{ Default() }); ok {
			s.Default()
		}
		return reflect.DeepEqual(v.Interface(), unset.Elem().Interface())
	}
	return false
}

// text prints a field without spaces, and without what differs from run to run.
func (c *client) text(name string, v reflect.Value) string {
	switch v.Kind() {
	case reflect.Pointer:
		if v.IsNil() {
			return "null"
		}
		return c.text(name, v.Elem())
	case reflect.Slice:
		var items []string
		for i := range v.Len() {
			items = append(items, c.text(name, v.Index(i)))
		}
		return "[" + strings.Join(items, ",") + "]"
	case reflect.Array:
		return c.idText(v.Interface().([16]byte))
	case reflect.String:
		if (name == "ErrorMessage" || name == "ClusterID") && v.Len() > 0 {
			return "(text)"
		}
		if name == "Metadata" && v.Len() > 0 {
			return short([]byte(v.String()))
		}
		return url.QueryEscape(v.String())
	}
	text := fmt.Sprint(v.Interface())
	switch name {
	case "NodeID", "ControllerID", "Leader", "LeaderID", "Replicas", "ISR":
		if v.Int() == int64(nodeID) {
			return "(self)"
		}
	case "Port":
		if strings.HasSuffix(c.broker.addr(), ":"+text) {
			return "(self)"
		}
	case "ProducerID", "FinalizedFeaturesEpoch":
		if name == "ProducerID" && c.producers != nil {
			return c.producerText(v.Int())
		} else if v.Int() >= 0 {
			return "(id)"
		}
	case "SessionID":
		if v.Int() != 0 {
			return "(id)"
		}
	case "Timestamp", "LogAppendTime", "CommitTimestamp", "ExpireTimestamp",
		"CurrentStateTimestamp", "StartTimestamp", "LastTimestamp":
		return c.timestamp(v.Int())
	}
	return strings.ReplaceAll(text, " ", ",")
}

func (c *client) timestamp(ms int64) string {
	for name, origin := range map[string]int64{"past": pastMs, "now": c.nowMs} {
		if ms > origin-30*dayMs && ms < origin+30*dayMs {
			return fmt.Sprintf("%s%+d", name, ms-origin)
		}
	}
	return strconv.FormatInt(ms, 10)
}

var decoder codec.Decoder

// describeBatches notes each whole batch, and returns their number and the size of what follows.
func (c *client) describeBatches(key string, data []byte) (count, rest int) {
	for ; ; count++ {
		size, err := batch.StoredSize(data, int64(len(data)))
		if err != nil {
			return count, len(data)
		}
		b := batch.Batch(data[:size])
		data = data[size:]
		var records []string
		it, err := decoder.Records(b)
		for err == nil && it.Next() {
			r := it.Record()
			records = append(records, fmt.Sprintf("%d@%s:%s:%s:%s", b.OffsetOf(r),
				c.timestamp(b.TimestampOf(r)), short(r.Key), short(r.Value), short(r.RawHeaders)))
		}
		if err != nil || it.Err() != nil {
			records = append(records, "undecodable")
		}
		c.facts.Add(fmt.Sprintf("%s[%d]", key, count), fmt.Sprintf("Offsets=%d..%d Size=%d Epoch=%d "+
			"ValidCRC=%t Attributes=%#x Times=%s..%s Producer=%s/%d/%d Count=%d Records=%s",
			b.BaseOffset(), b.LastOffset(), size, b.LeaderEpoch(), b.CRC() == b.ComputeCRC(),
			b.Attributes(), c.timestamp(b.BaseTimestamp()), c.timestamp(b.MaxTimestamp()),
			c.producerText(b.ProducerID()), b.ProducerEpoch(), b.BaseSequence(), b.Count(),
			strings.Join(records, ",")))
	}
}

func short(data []byte) string {
	switch {
	case data == nil:
		return "-"
	case len(data) > 12:
		return fmt.Sprintf("(%d/%08x)", len(data), crc32.ChecksumIEEE(data))
	}
	return url.QueryEscape(string(data))
}

// compare compares two sides field by field. If only one has answered a request, that is the one
// difference.
func compare(t *testing.T, name string, kafka, ours recording.Facts) {
	t.Helper()
	suite.Compare(t, name, split(kafka, ours), split(ours, kafka))
}

func split(lines, other recording.Facts) (fields recording.Facts) {
	noAnswer := map[string]bool{}
	for _, line := range other {
		if strings.HasPrefix(line.Value, outcomeField+"=") {
			noAnswer[line.Key] = true
		}
	}
	for _, line := range lines {
		label, _, nested := strings.Cut(line.Key, ": ")
		prefix := line.Key + "."
		if !nested {
			prefix = label + ": "
		}
		if noAnswer[label] && !strings.HasPrefix(line.Value, outcomeField+"=") {
			if !nested {
				fields.Add(prefix+outcomeField, answered)
			}
			continue
		}
		for field := range strings.FieldsSeq(line.Value) {
			name, value, _ := strings.Cut(field, "=")
			fields.Add(prefix+name, value)
		}
	}
	return fields
}
