// Two kitchens join the consumer group "cooks", and the group divides three partitions between
// them. In a real shop, each kitchen would be a separate process.
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve --partitions 3
//	go run groups.go
package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

var brokers = cmp.Or(os.Getenv("BOOTSTRAP_SERVERS"), "127.0.0.1:9092")

// A kitchen is one member of the group. This client joins and rebalances in the background.
// To get the orders of its partitions, a real kitchen would also call PollFetches in a loop.
type kitchen struct {
	name     string
	client   *kgo.Client
	assigned chan []int32 // the result of each rebalance
}

func run(ctx context.Context) error {
	first, err := openKitchen(ctx, "kitchen-1")
	if err != nil {
		return err
	}
	defer first.client.Close()
	err = showOwners(ctx, first)
	if err != nil {
		return err
	}
	second, err := openKitchen(ctx, "kitchen-2")
	if err != nil {
		return err
	}
	defer second.client.Close()
	return showOwners(ctx, first, second)
}

func openKitchen(ctx context.Context, name string) (kitchen, error) {
	fmt.Println(name, "opens")
	// A callback must not block, so this channel has room for all the rebalances of this demo.
	assigned := make(chan []int32, 10)
	// The range balancer divides the partitions as Java's consumer does by default.
	//lesson:begin groups
	onAssigned := func(_ context.Context,
		_ *kgo.Client, topics map[string][]int32) {
		assigned <- slices.Clone(topics["orders"])
	}
	client, err := connect(ctx, name,
		//lesson:mark
		kgo.ConsumerGroup("cooks"),
		kgo.ConsumeTopics("orders"),
		kgo.Balancers(kgo.RangeBalancer()),
		kgo.OnPartitionsAssigned(onAssigned),
	)
	//lesson:end groups
	return kitchen{name, client, assigned}, err
}

// showOwners waits until the rebalance has finished for every kitchen, and prints the result.
func showOwners(ctx context.Context, kitchens ...kitchen) error {
	for _, member := range kitchens {
		select {
		case partitions := <-member.assigned:
			slices.Sort(partitions)
			fmt.Print(member.name, " owns")
			for _, partition := range partitions {
				fmt.Printf(" P%d", partition)
			}
			fmt.Println()
		case <-ctx.Done():
			return ctx.Err()
		}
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
