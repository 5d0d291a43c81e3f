// The till sends three orders. The kitchen reads them, and then the accounts office reads the
// same orders, because reading removes nothing from a log.
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve
//	go run readers.go
package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

var brokers = cmp.Or(os.Getenv("BOOTSTRAP_SERVERS"), "127.0.0.1:9092")

var orders = []string{"tea", "rice", "soup"}

func run(ctx context.Context) error {
	till, err := connect(ctx, "till")
	if err != nil {
		return err
	}
	defer till.Close()
	for _, order := range orders {
		//lesson:begin readers
		record := kgo.StringRecord(order)
		err = till.ProduceSync(ctx, record).FirstErr()
		//lesson:end readers
		if err != nil {
			return err
		}
	}
	err = read(ctx, "kitchen")
	if err != nil {
		return err
	}
	return read(ctx, "accounts")
}

// read stops after three orders. A real consumer polls for as long as it runs.
func read(ctx context.Context, name string) error {
	consumer, err := connect(ctx, name, kgo.ConsumeTopics("orders"))
	if err != nil {
		return err
	}
	defer consumer.Close()
	count := 0
	//lesson:begin readers
	for count < len(orders) {
		//lesson:mark
		fetches := consumer.PollFetches(ctx)
		if fetches.Err() != nil {
			return fetches.Err()
		}
		for _, record := range fetches.Records() {
			process(name, record)
			count++
		}
	}
	//lesson:end readers
	return nil
}

func process(name string, record *kgo.Record) {
	fmt.Printf("%s reads %s at offset %d\n", name, record.Value, record.Offset)
}

// connect returns a client that has reached a broker. The caller must close the client.
func connect(ctx context.Context, name string, options ...kgo.Opt) (*kgo.Client, error) {
	options = append(options,
		kgo.SeedBrokers(strings.Split(brokers, ",")...),
		kgo.ClientID(name),
		kgo.DefaultProduceTopic("orders"),
		kgo.AllowAutoTopicCreation(),
	)
	client, err := kgo.NewClient(options...)
	if err != nil {
		return nil, err
	}
	err = client.Ping(ctx)
	if err != nil {
		client.Close()
		return nil, err
	}
	return client, nil
}

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	err := run(ctx)
	cancel()
	if err != nil {
		fmt.Fprintf(os.Stderr, "%v\nIs the broker running at %s?\n", err, brokers)
		os.Exit(1)
	}
}
