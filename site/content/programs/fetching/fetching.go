// The kitchen fetches one small order twice. With min bytes 1, the broker answers at once.
// With min bytes 1000, the broker holds the fetch until max wait, 5 seconds, is up.
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve
//	go run fetching.go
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

const maxWait = 5 * time.Second

func run(ctx context.Context) error {
	till, err := connect(ctx, "till")
	if err != nil {
		return err
	}
	defer till.Close()
	err = till.ProduceSync(ctx, kgo.StringRecord("tea")).FirstErr()
	if err != nil {
		return err
	}
	err = fetch(ctx, 1)
	if err != nil {
		return err
	}
	return fetch(ctx, 1000)
}

func fetch(ctx context.Context, minBytes int32) error {
	start := time.Now() // the client begins to fetch as soon as it exists
	//lesson:begin fetching
	kitchen, err := connect(ctx, "kitchen",
		kgo.ConsumeTopics("orders"),
		//lesson:mark
		kgo.FetchMinBytes(minBytes),
		kgo.FetchMaxWait(maxWait),
	)
	if err != nil {
		return err
	}
	defer kitchen.Close()
	fetches := kitchen.PollFetches(ctx)
	//lesson:end fetching
	if fetches.Err() != nil {
		return fetches.Err()
	}
	when := "after"
	if time.Since(start) < maxWait {
		when = "before"
	}
	for _, record := range fetches.Records() {
		fmt.Printf("min bytes %d: kitchen gets %s %s max wait is up\n", minBytes, record.Value, when)
	}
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
