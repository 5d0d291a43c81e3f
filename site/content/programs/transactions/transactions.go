// The till writes each order and its bill in one transaction. It aborts the tea and commits
// the rice. A read_uncommitted consumer gets both orders, and a read_committed consumer gets
// only the rice.
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve
//	go run transactions.go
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

// Any error ends this program. The coordinator aborts an open transaction when it times out,
// or when the till next starts. A till that carries on must abort first.
func run(ctx context.Context) error {
	//lesson:begin transactions
	till, err := connect(ctx, "till",
		kgo.TransactionalID("till-1"))
	//lesson:end transactions
	if err != nil {
		return err
	}
	defer till.Close()
	err = sell(ctx, till, "tea", kgo.TryAbort)
	if err != nil {
		return err
	}
	fmt.Println("till has aborted tea and its bill")
	err = sell(ctx, till, "rice", kgo.TryCommit)
	if err != nil {
		return err
	}
	fmt.Println("till has committed rice and its bill")
	err = readLog(ctx, "read_uncommitted", kgo.ReadUncommitted())
	if err != nil {
		return err
	}
	return readLog(ctx, "read_committed", kgo.ReadCommitted())
}

func sell(ctx context.Context, till *kgo.Client, dish string,
	commitOrAbort kgo.TransactionEndTry) error {
	order := &kgo.Record{Topic: "orders", Value: []byte(dish)}
	bill := &kgo.Record{Topic: "bills", Value: []byte("bill for " + dish)}
	//lesson:begin transactions
	err := till.BeginTransaction()
	if err != nil {
		return err
	}
	results := till.ProduceSync(ctx, order, bill)
	if results.FirstErr() != nil {
		return results.FirstErr()
	}
	//lesson:mark
	return till.EndTransaction(ctx, commitOrAbort)
	//lesson:end transactions
}

// readLog reads the orders up to the rice, which is the last order.
func readLog(ctx context.Context, label string, level kgo.IsolationLevel) error {
	//lesson:begin transactions
	//lesson:mark
	isolation := kgo.FetchIsolationLevel(level)
	//lesson:end transactions
	kitchen, err := connect(ctx, "kitchen", kgo.ConsumeTopics("orders"), isolation)
	if err != nil {
		return err
	}
	defer kitchen.Close()
	for {
		fetches := kitchen.PollFetches(ctx)
		if fetches.Err() != nil {
			return fetches.Err()
		}
		for _, record := range fetches.Records() {
			fmt.Printf("%s gets %s at offset %d\n", label, record.Value, record.Offset)
			if string(record.Value) == "rice" {
				return nil
			}
		}
	}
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
