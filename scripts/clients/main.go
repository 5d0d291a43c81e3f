// Command clients drives Go client libraries for the tests in scripts/klog. It is a module of its
// own, so that the main one does not require these libraries.
//
//	clients franz-go|sarama|kafka-go ADDRESS GROUP TOPIC
//	clients transactions ADDRESS
//
// transactions.go describes the second form. The first runs the library's usual group consumer.
// Every client's driver behaves alike. It keeps the library's default settings, but starts at the
// earliest offset, and prints each record's value on a line. When standard input ends, it closes
// the consumer and exits with status 0. The other drivers are kcat.sh and kafka_python.py here,
// site/tests/clients/kafkajs.js and scripts/internal/realkafka/java/GroupConsumer.java.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"os"

	"github.com/IBM/sarama"
	"github.com/segmentio/kafka-go"
	"github.com/twmb/franz-go/pkg/kgo"
)

var drivers = map[string]func(ctx context.Context, addr, group, topic string) error{
	"franz-go": runFranzGo, "sarama": runSarama, "kafka-go": runKafkaGo}

func main() {
	if len(os.Args) == 3 && os.Args[1] == "transactions" {
		if err := runTransactions(os.Args[2]); err != nil {
			log.Fatal(err)
		}
		return
	}
	if len(os.Args) != 5 || drivers[os.Args[1]] == nil {
		log.Fatal("usage: clients franz-go|sarama|kafka-go ADDRESS GROUP TOPIC\n" +
			"       clients transactions ADDRESS")
	}
	ctx, stop := context.WithCancel(context.Background())
	go func() {
		defer stop()
		io.Copy(io.Discard, os.Stdin)
	}()
	if err := drivers[os.Args[1]](ctx, os.Args[2], os.Args[3], os.Args[4]); err != nil {
		log.Fatal(err)
	}
}

func runFranzGo(ctx context.Context, addr, group, topic string) error {
	client, err := kgo.NewClient(kgo.SeedBrokers(addr), kgo.ConsumerGroup(group),
		kgo.ConsumeTopics(topic))
	if err != nil {
		return err
	}
	defer client.Close()
	for {
		fetches := client.PollFetches(ctx)
		fetches.EachRecord(func(r *kgo.Record) { fmt.Printf("%s\n", r.Value) })
		if ctx.Err() != nil {
			return client.CommitUncommittedOffsets(context.Background())
		} else if err := fetches.Err(); err != nil {
			return err
		}
	}
}

func runSarama(ctx context.Context, addr, group, topic string) error {
	config := sarama.NewConfig()
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	consumer, err := sarama.NewConsumerGroup([]string{addr}, group, config)
	if err != nil {
		return err
	}
	for err == nil && ctx.Err() == nil { // Consume returns at each rebalance
		err = consumer.Consume(ctx, []string{topic}, saramaHandler{})
	}
	return errors.Join(err, consumer.Close())
}

type saramaHandler struct{}

func (saramaHandler) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (saramaHandler) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (saramaHandler) ConsumeClaim(s sarama.ConsumerGroupSession,
	c sarama.ConsumerGroupClaim) error {
	for message := range c.Messages() {
		fmt.Printf("%s\n", message.Value)
		s.MarkMessage(message, "")
	}
	return nil
}

func runKafkaGo(ctx context.Context, addr, group, topic string) error {
	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: []string{addr}, GroupID: group,
		Topic: topic})
	for {
		message, err := reader.ReadMessage(ctx) // it also commits
		if ctx.Err() != nil {
			return reader.Close()
		} else if err != nil {
			return err
		}
		fmt.Printf("%s\n", message.Value)
	}
}
