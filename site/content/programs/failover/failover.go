// While a partition changes its leader, the client retries by itself, and the till sees only a
// slow ack. klog serve is a single broker, so a fault rule stands in for the election: the
// broker answers the rice three times with "I am not the leader".
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve --fault Produce,error=NOT_LEADER_OR_FOLLOWER,after=1,times=3
//	go run failover.go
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
	// The timeout must be longer than a change of leader takes, and so must the deadline of ctx.
	//lesson:begin failover
	till, err := connect(ctx, "till",
		//lesson:mark
		kgo.RecordDeliveryTimeout(2*time.Minute),
	)
	//lesson:end failover
	if err != nil {
		return err
	}
	defer till.Close()
	for _, order := range []string{"tea", "rice", "soup"} {
		//lesson:begin failover
		record := kgo.StringRecord(order)
		err = till.ProduceSync(ctx, record).FirstErr()
		if err != nil {
			fmt.Println(order, "fails with", err)
			continue
		}
		//lesson:end failover
		fmt.Println(order, "is acknowledged at offset", record.Offset)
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
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Minute)
	err := run(ctx)
	cancel()
	if err != nil {
		fmt.Fprintf(os.Stderr, "%v\nIs the broker running at %s?\n", err, brokers)
		os.Exit(1)
	}
}
