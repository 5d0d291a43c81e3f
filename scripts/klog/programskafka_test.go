//go:build linux || darwin

package main

import (
	"os"
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/check/referee/realkafka"
)

// The site says of each program without a fault rule that it prints the same on the reader's own
// Kafka. As the site tells the reader to do, this creates the topic before each run and deletes it
// afterwards.
func TestLessonProgramsRunOnKafka(t *testing.T) {
	if os.Getenv("REAL_KAFKA") == "" {
		t.Skip("run: go run ./scripts/ci kafka -only java,start,on-kafka")
	}
	kafkasDefault := map[string]string{"group.initial.rebalance.delay.ms": "3000"}
	broker, err := realkafka.Start(realkafka.Options{Dir: t.TempDir(), Settings: kafkasDefault})
	if err != nil {
		t.Fatal(err)
	}
	defer broker.Kill()
	admin, err := kgo.NewClient(kgo.SeedBrokers(broker.Addr))
	if err != nil {
		t.Fatal(err)
	}
	defer admin.Close()

	for _, id := range []string{"java", "python", "go"} {
		language := loadLessonPrograms(t, id)
		dir := setUpReaderFolder(t, language)
		for name, p := range language.byName {
			if !p.program.RunsOnKafka() {
				continue
			}
			t.Run(id+"/"+name, func(t *testing.T) {
				createOrders(t, admin, p.program.KafkaPartitions())
				defer deleteOrders(t, admin)
				stdout, stderr := runAsReader(t, dir, p.Run, "BOOTSTRAP_SERVERS="+broker.Addr)
				if stdout != p.Output {
					t.Errorf("on Kafka it printed:\n%s%s\nbut its output file has:\n%s",
						stdout, stderr, p.Output)
				}
			})
		}
	}
}

func createOrders(t *testing.T, admin *kgo.Client, partitions int) {
	request := kmsg.NewPtrCreateTopicsRequest()
	request.Topics = []kmsg.CreateTopicsRequestTopic{
		{Topic: "orders", NumPartitions: int32(partitions), ReplicationFactor: 1}}
	response, err := request.RequestWith(t.Context(), admin)
	if err == nil {
		err = kerr.ErrorForCode(response.Topics[0].ErrorCode)
	}
	if err != nil {
		t.Fatalf("creating the topic: %v", err)
	}
}

func deleteOrders(t *testing.T, admin *kgo.Client) {
	request := kmsg.NewPtrDeleteTopicsRequest()
	request.Topics = []kmsg.DeleteTopicsRequestTopic{{Topic: new("orders")}}
	response, err := request.RequestWith(t.Context(), admin)
	if err == nil {
		err = kerr.ErrorForCode(response.Topics[0].ErrorCode)
	}
	if err != nil {
		t.Errorf("deleting the topic: %v", err)
	}
}
