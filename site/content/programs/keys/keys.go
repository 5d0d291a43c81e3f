// The till sends each order with its table as the key. Orders with the same key go to the same
// partition, so they stay in order.
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve --partitions 3
//	go run keys.go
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

var orders = []struct{ table, dish string }{
	{"table1", "tea"},
	{"table2", "rice"},
	{"table1", "soup"},
}

func run(ctx context.Context) error {
	till, err := connect(ctx, "till")
	if err != nil {
		return err
	}
	defer till.Close()
	for _, order := range orders {
		//lesson:begin keys
		record := &kgo.Record{
			Topic: "orders",
			//lesson:mark
			Key:   []byte(order.table),
			Value: []byte(order.dish),
		}
		err = till.ProduceSync(ctx, record).FirstErr()
		if err != nil {
			return err
		}
		partition := record.Partition
		//lesson:end keys
		fmt.Printf("%s orders %s: partition %d, offset %d\n",
			order.table, order.dish, partition, record.Offset)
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
