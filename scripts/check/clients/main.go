// Command clients drives Go client libraries for the tests in scripts/klog. It is a module of its
// own, so that the main one does not require these libraries.
//
//	clients franz-go|sarama|kafka-go ADDRESS GROUP TOPIC [NAME=VALUE ...]
//	clients transactions ADDRESS
//
// transactions.go describes the second form. The first runs the library's usual group consumer.
// Every client's driver behaves alike. It keeps the library's default settings, but starts at the
// earliest offset, and prints each record's value on a line. When standard input ends, it closes
// the consumer and exits with status 0. The other drivers are kcat.sh, kafka_python.py and
// confluent_group.py here, site/tests/clients/kafkajs.js and
// scripts/check/referee/realkafka/java/GroupConsumer.java.
//
// The drivers of franz-go, confluent-kafka and Java also take settings by Java's names, and read a
// TOPIC that starts with ^ as a regex. With enable.auto.commit=false, the last two commit after
// each poll, and print "committed PARTITION@OFFSET ..." or "failed".
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"strings"

	"github.com/IBM/sarama"
	"github.com/segmentio/kafka-go"
	"github.com/twmb/franz-go/pkg/kgo"
)

const usage = `usage: clients franz-go ADDRESS GROUP TOPIC [NAME=VALUE ...]
       clients sarama|kafka-go ADDRESS GROUP TOPIC
       clients transactions ADDRESS`

func main() {
	if len(os.Args) == 3 && os.Args[1] == "transactions" {
		if err := runTransactions(os.Args[2]); err != nil {
			log.Fatal(err)
		}
		return
	}
	if len(os.Args) < 5 {
		log.Fatal(usage)
	}
	ctx, stop := context.WithCancel(context.Background())
	go func() {
		defer stop()
		io.Copy(io.Discard, os.Stdin)
	}()
	if err := runConsumer(ctx, os.Args[1:]); err != nil {
		log.Fatal(err)
	}
}

func runConsumer(ctx context.Context, args []string) error {
	client, addr, group, topic, settings := args[0], args[1], args[2], args[3], args[4:]
	switch {
	case client == "franz-go":
		return runFranzGo(ctx, addr, group, topic, settings)
	case client == "sarama" && len(settings) == 0:
		return runSarama(ctx, addr, group, topic)
	case client == "kafka-go" && len(settings) == 0:
		return runKafkaGo(ctx, addr, group, topic)
	}
	return errors.New(usage)
}

// franzGoOptions translates Java's settings. The last value of a setting counts.
func franzGoOptions(settings []string) (options []kgo.Opt, _ error) {
	isServerSide := false
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		switch {
		case name == "client.id":
			options = append(options, kgo.ClientID(value))
		case name == "group.instance.id":
			options = append(options, kgo.InstanceID(value))
		case name == "group.protocol":
			isServerSide = value == "consumer"
		case setting == "group.remote.assignor=uniform":
			options = append(options, kgo.Balancers(kgo.StickyBalancer()))
		case setting == "group.remote.assignor=range":
			options = append(options, kgo.Balancers(kgo.RangeBalancer()))
		default:
			return nil, fmt.Errorf("the driver of franz-go does not know %s", setting)
		}
	}
	if isServerSide {
		options = append(options, kgo.ServerSideBalancer())
	}
	return options, nil
}

func runFranzGo(ctx context.Context, addr, group, topic string, settings []string) error {
	options, err := franzGoOptions(settings)
	if err != nil {
		return err
	}
	if strings.HasPrefix(topic, "^") {
		options = append(options, kgo.ConsumeRegex())
	}
	client, err := kgo.NewClient(append(options, kgo.SeedBrokers(addr), kgo.ConsumerGroup(group),
		kgo.ConsumeTopics(topic))...)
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
