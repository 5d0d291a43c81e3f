package kafkatest_test

import (
	"errors"
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/engine/kafkaapi"
	"kaenlog/scripts/kafkatest"
)

func TestProducerRecoversFromARefusal(t *testing.T) {
	broker, addr := kafkatest.Start(t, kafkaapi.Config{})
	client, err := kgo.NewClient(kgo.SeedBrokers(addr), kgo.DefaultProduceTopic("orders"),
		kgo.AllowAutoTopicCreation())
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()

	lift, err := broker.AddFault("Produce,topic=orders,error=TOPIC_AUTHORIZATION_FAILED")
	if err != nil {
		t.Fatal(err)
	}
	err = client.ProduceSync(t.Context(), kgo.StringRecord("tea")).FirstErr()
	if !errors.Is(err, kerr.TopicAuthorizationFailed) {
		t.Fatalf("with the rule: got %v, want TOPIC_AUTHORIZATION_FAILED", err)
	}

	lift()
	record, err := client.ProduceSync(t.Context(), kgo.StringRecord("rice")).First()
	if err != nil || record.Offset != 0 {
		t.Fatalf("without the rule: got offset %d and %v, want offset 0", record.Offset, err)
	}
}
