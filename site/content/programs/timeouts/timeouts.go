// After the first order, the broker holds back each ack for a minute. The till gives up on the
// rice and reports a timeout, although the rice is in the log.
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve --fault Produce,delay=1m,after=1
//	go run timeouts.go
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

func run(ctx context.Context) error {
	// Each attempt gets the sum of the first two timeouts. Without the last option, the client
	// keeps retrying an order that may have been written, even after the delivery timeout.
	//lesson:begin timeouts
	till, err := connect(ctx, "till",
		kgo.ProduceRequestTimeout(time.Second),
		kgo.RequestTimeoutOverhead(2*time.Second),
		//lesson:mark
		kgo.RecordDeliveryTimeout(5*time.Second),
		kgo.AllowIdempotentProduceCancellation(),
	)
	//lesson:end timeouts
	if err != nil {
		return err
	}
	defer till.Close()
	for _, order := range []string{"tea", "rice"} {
		//lesson:begin timeouts
		record := kgo.StringRecord(order)
		err = till.ProduceSync(ctx, record).FirstErr()
		if err != nil {
			fmt.Println(order, "fails with", err)
			continue
		}
		//lesson:end timeouts
		fmt.Println(order, "is acknowledged at offset", record.Offset)
	}
	return readLog(ctx)
}

// readLog polls once, which is enough for a log of a few records. A real consumer polls in a loop.
func readLog(ctx context.Context) error {
	kitchen, err := connect(ctx, "kitchen", kgo.ConsumeTopics("orders"))
	if err != nil {
		return err
	}
	defer kitchen.Close()
	fetches := kitchen.PollFetches(ctx)
	for _, record := range fetches.Records() {
		fmt.Printf("kitchen reads %s at offset %d\n", record.Value, record.Offset)
	}
	return fetches.Err()
}

// connect returns a client that has reached a broker. The caller must close the client.
func connect(ctx context.Context, name string, options ...kgo.Opt) (*kgo.Client, error) {
	options = append(options,
		kgo.SeedBrokers(strings.Split(brokers, ",")...),
		kgo.ClientID(name),
		kgo.DefaultProduceTopic("orders"),
		kgo.AllowAutoTopicCreation(),
		kgo.MetadataMinAge(100*time.Millisecond), // only for this demo: retry sooner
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
