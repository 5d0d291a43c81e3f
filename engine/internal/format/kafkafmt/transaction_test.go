package kafkafmt

import (
	"bytes"
	"reflect"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func TestATransactionRecordAgreesWithKmsg(t *testing.T) {
	ours := Transaction{ID: "till", ProducerID: 7, ProducerEpoch: 3, TimeoutMs: 60_000, State: 2,
		Partitions: []TopicPartitions{{"orders", []int32{0, 2}}, {"bills", []int32{1}}},
		UpdatedMs:  20, StartMs: 10, PreviousProducerID: 6, NextProducerID: 8, ClientVersion: 2}
	theirKey := kmsg.TxnMetadataKey{TransactionalID: "till"}
	theirs := kmsg.NewTxnMetadataValue()
	theirs.Version, theirs.ProducerID, theirs.ProducerEpoch, theirs.TimeoutMillis = 1, 7, 3, 60_000
	theirs.State, theirs.LastUpdateTimestamp, theirs.StartTimestamp = 2, 20, 10
	theirs.PreviousProducerID, theirs.NextProducerID, theirs.ClientTransactionVersion = 6, 8, 2
	theirs.Topics = []kmsg.TxnMetadataValueTopic{{Topic: "orders", Partitions: []int32{0, 2}},
		{Topic: "bills", Partitions: []int32{1}}}
	key, value := ours.Encode()
	if !bytes.Equal(key, theirKey.AppendTo(nil)) || !bytes.Equal(value, theirs.AppendTo(nil)) {
		t.Errorf("% x, % x; want % x", key, value, theirs.AppendTo(nil))
	}
	if got, ok := ParseTransaction(key, value); !ok || !reflect.DeepEqual(got, ours) {
		t.Errorf("version 1: %+v", got)
	}
	for n := range value {
		if _, ok := ParseTransaction(key, value[:n]); ok {
			t.Errorf("the first %d bytes pass", n)
		}
	}
	theirs.Version, ours.PreviousProducerID, ours.NextProducerID, ours.ClientVersion = 0, -1, -1, 0
	if got, ok := ParseTransaction(key, theirs.AppendTo(nil)); !ok || !reflect.DeepEqual(got, ours) {
		t.Errorf("version 0: %+v", got)
	}
	if got, ok := ParseTransaction(key, nil); !ok || !got.Deleted || got.ID != "till" {
		t.Errorf("a tombstone: %+v", got)
	}
}
