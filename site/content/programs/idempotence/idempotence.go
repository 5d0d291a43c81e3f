// The broker drops every second ack: first the ack for the rice, and then the ack for the
// soup. The client retries both orders by itself. The idempotent till's rice is stored once,
// and the other till's soup is stored twice.
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve --fault Produce,drop-response,every=2
//	go run idempotence.go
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
	err := runTill(ctx, "on", "tea", "rice")
	if err != nil {
		return err
	}
	err = runTill(ctx, "off", "soup")
	if err != nil {
		return err
	}
	return readLog(ctx)
}

func runTill(ctx context.Context, idempotence string, orders ...string) error {
	options := []kgo.Opt{
		// Retry even if a connection closes during its first request.
		kgo.AlwaysRetryEOF(),
		kgo.MetadataMinAge(100 * time.Millisecond), // only for this demo: retry sooner
	}
	//lesson:begin idempotence
	if idempotence == "off" {
		options = append(options,
			//lesson:mark
			kgo.DisableIdempotentWrite())
	}
	till, err := connect(ctx, "till", options...)
	//lesson:end idempotence
	if err != nil {
		return err
	}
	defer till.Close()
	for _, order := range orders {
		//lesson:begin idempotence
		record := kgo.StringRecord(order)
		err = till.ProduceSync(ctx, record).FirstErr()
		//lesson:end idempotence
		if err != nil {
			return err
		}
		fmt.Printf("idempotence %s: %s is acknowledged at offset %d\n",
			idempotence, order, record.Offset)
	}
	return nil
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
