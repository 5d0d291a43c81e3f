package kafkaapi

import (
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kerr"
)

// Kafka's answers to these APIs are compared in scripts/check/referee/wire.

// adminRequests create, grow, truncate and delete the topic orders.
func adminRequests() (*kmsg.CreateTopicsRequest, *kmsg.CreatePartitionsRequest,
	*kmsg.DeleteRecordsRequest, *kmsg.DeleteTopicsRequest) {
	return &kmsg.CreateTopicsRequest{Version: 7, TimeoutMillis: 1,
			Topics: []kmsg.CreateTopicsRequestTopic{{Topic: "orders", NumPartitions: 1,
				ReplicationFactor: -1, Configs: []kmsg.CreateTopicsRequestTopicConfig{
					{Name: "segment.ms", Value: new("5")}}}}},
		&kmsg.CreatePartitionsRequest{Version: 3, TimeoutMillis: 1,
			Topics: []kmsg.CreatePartitionsRequestTopic{{Topic: "orders", Count: 3}}},
		&kmsg.DeleteRecordsRequest{Version: 2, Topics: []kmsg.DeleteRecordsRequestTopic{{Topic: "orders",
			Partitions: []kmsg.DeleteRecordsRequestTopicPartition{{Offset: -1}}}}},
		&kmsg.DeleteTopicsRequest{Version: 5, TimeoutMillis: 1, TopicNames: []string{"orders"}}
}

func TestEachChangeToATopicIsNarratedOnce(t *testing.T) {
	for thai, want := range map[bool]string{
		false: `orders    till creates the topic with 1 partition, segment.ms=5
orders    till grows the topic to 3 partitions
orders-0  till deletes records; the log starts at offset 1
orders    till deletes the topic and its records
`, true: `orders    till สร้าง topic ใหม่ มี 1 partition, segment.ms=5
orders    till เพิ่มจำนวน partition เป็น 3
orders-0  till ลบ record ตอนนี้ log เริ่มที่ offset 1
orders    till ลบ topic นี้พร้อม record ทั้งหมด
`} {
		f := start(t, Config{Thai: thai})
		create, grow, truncate, remove := adminRequests()
		// Validated, done, and then refused.
		for _, create.ValidateOnly = range []bool{true, false, false} {
			ask[kmsg.Response](f, create)
		}
		for _, grow.ValidateOnly = range []bool{true, false, false} {
			ask[kmsg.Response](f, grow)
		}
		got := f.changes()
		f.produce("orders", numbered(0, 0))
		f.narration.Reset()
		for _, req := range []kmsg.Request{truncate, remove, truncate, remove} {
			ask[kmsg.Response](f, req)
		}
		if got += f.changes(); got != want {
			t.Errorf("got\n%swant\n%s", got, want)
		}
	}
}

func TestARefusedTopicSaysWhatToDo(t *testing.T) {
	type request = kmsg.CreateTopicsRequest
	for want, edit := range map[string]func(*request){
		"use 1 or -1":          func(r *request) { r.Topics[0].ReplicationFactor = 3 },
		"raise max.partitions": func(r *request) { r.Topics[0].NumPartitions = 1001 },
		"set a longer one":     func(r *request) { r.TimeoutMillis = 0 },
		"more than once":       func(r *request) { r.Topics = append(r.Topics, r.Topics[0]) },
		"no.such.setting":      func(r *request) { r.Topics[0].Configs[0].Name = "no.such.setting" },
	} {
		f := start(t, Config{})
		create, _, _, _ := adminRequests()
		edit(create)
		topics := ask[*kmsg.CreateTopicsResponse](f, create).Topics
		if len(topics) != 1 || topics[0].ErrorCode == 0 || len(f.core.Metadata().Topics()) > 0 {
			t.Errorf("%s: %+v", want, topics)
		} else if got := *topics[0].ErrorMessage; !strings.Contains(got, want) {
			t.Errorf("%q lacks %q", got, want)
		}
	}
}

func TestTheIDOfANewTopicDeletesItAfterACrash(t *testing.T) {
	f := start(t, Config{})
	create, _, _, _ := adminRequests()
	id := ask[*kmsg.CreateTopicsResponse](f, create).Topics[0].TopicID
	remove := &kmsg.DeleteTopicsRequest{Version: 6, TimeoutMillis: 1,
		Topics: []kmsg.DeleteTopicsRequestTopic{{TopicID: id}}}
	for _, want := range []kerr.Code{kerr.None, kerr.UnknownTopicID} {
		f.crash()
		if got := ask[*kmsg.DeleteTopicsResponse](f, remove).Topics[0]; got.ErrorCode != int16(want) {
			t.Errorf("got %+v, want %v", got, want)
		}
	}
}

func TestARecordErrorNamesTheRuleOfItsTopic(t *testing.T) {
	for setting, want := range map[[2]string]string{
		{"cleanup.policy", "compact"}:            "needs a key",
		{"message.timestamp.before.max.ms", "5"}: "has a timestamp",
	} {
		f := start(t, Config{})
		create, _, _, _ := adminRequests()
		create.Topics[0].Configs[0].Name, create.Topics[0].Configs[0].Value = setting[0], &setting[1]
		ask[kmsg.Response](f, create)
		f.nowMs += 6
		refused := f.produce("orders", numbered(0, 0)).ErrorRecords
		if len(refused) != 1 || !strings.Contains(*refused[0].ErrorMessage, want) {
			t.Errorf("%s: %+v lacks %q", setting[0], refused, want)
		}
	}
}
