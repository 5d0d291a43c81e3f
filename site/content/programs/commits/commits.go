// The kitchen polls, cooks, and then commits its offset. The first time, it crashes before the
// commit, so the restarted kitchen cooks two orders again.
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve
//	go run commits.go
package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

var brokers = cmp.Or(os.Getenv("BOOTSTRAP_SERVERS"), "127.0.0.1:9092")

var orders = []string{"tea", "rice", "soup"}

// errCrash stands in for a crash of the kitchen's program.
var errCrash = errors.New("crash")

func run(ctx context.Context) error {
	till, err := connect(ctx, "till")
	if err != nil {
		return err
	}
	defer till.Close()
	for _, order := range orders {
		err = till.ProduceSync(ctx, kgo.StringRecord(order)).FirstErr()
		if err != nil {
			return err
		}
	}
	err = runKitchen(ctx, "soup")
	if !errors.Is(err, errCrash) {
		return err
	}
	fmt.Println("kitchen crashes")
	return runKitchen(ctx, "")
}

// runKitchen cooks three orders, unless the kitchen gets the order crashAt.
func runKitchen(ctx context.Context, crashAt string) error {
	fmt.Println("kitchen starts")
	//lesson:begin commits
	noAutoCommit := kgo.DisableAutoCommit()
	//lesson:end commits
	kitchen, err := connect(ctx, "kitchen",
		kgo.ConsumeTopics("orders"),
		kgo.ConsumerGroup("kitchen"),
		noAutoCommit,
	)
	if err != nil {
		return err
	}
	defer kitchen.Close()
	cooked := 0
	for cooked < len(orders) {
		//lesson:begin commits
		fetches := kitchen.PollFetches(ctx)
		if fetches.Err() != nil {
			return fetches.Err()
		}
		for _, record := range fetches.Records() {
			err = cook(record, crashAt)
			if err != nil {
				return err
			}
		}
		//lesson:mark
		err = kitchen.CommitUncommittedOffsets(ctx)
		//lesson:end commits
		if err != nil {
			return err
		}
		cooked += fetches.NumRecords()
	}
	for _, committed := range kitchen.CommittedOffsets()["orders"] {
		fmt.Println("kitchen has committed offset", committed.Offset)
	}
	return nil
}

func cook(record *kgo.Record, crashAt string) error {
	if string(record.Value) == crashAt {
		return errCrash
	}
	fmt.Printf("kitchen cooks %s at offset %d\n", record.Value, record.Offset)
	return nil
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
