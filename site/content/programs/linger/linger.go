// Sending an order only puts it in a batch in the till's memory. This till lets a batch wait
// for 30 seconds, far longer than a real till would. A flush sends the batch at once, and a
// callback then reports the result of each order.
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve
//	go run linger.go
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
	//lesson:begin linger
	till, err := connect(ctx, "till",
		//lesson:mark
		kgo.ProducerLinger(30*time.Second),
	)
	//lesson:end linger
	if err != nil {
		return err
	}
	defer till.Close() // does not flush: any order that is still waiting fails
	//lesson:begin linger
	for _, order := range orders {
		record := kgo.StringRecord(order)
		till.Produce(ctx, record, report)
	}
	//lesson:end linger
	fmt.Println("till has handed three orders to the client")
	time.Sleep(time.Second)
	fmt.Println("till flushes, one second later")
	//lesson:begin linger
	return till.Flush(ctx)
	//lesson:end linger
}

// report is called on one of the client's goroutines, so it must be quick.
// Flush returns no error for an order that fails: the error arrives here.
func report(record *kgo.Record, err error) {
	if err != nil {
		fmt.Fprintf(os.Stderr, "callback: %s fails with %v\n", record.Value, err)
		return
	}
	fmt.Printf("callback: %s is acknowledged at offset %d\n", record.Value, record.Offset)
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
