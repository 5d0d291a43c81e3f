// With acks=all, a leader refuses orders while fewer replicas are in sync than the topic's
// min.insync.replicas. klog serve is a single broker, so a fault rule stands in for the
// missing followers: the rule refuses every order after the first.
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve --fault Produce,error=NOT_ENOUGH_REPLICAS,after=1
//	go run replicas.go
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
	// AllISRAcks is acks=all.
	//lesson:begin replicas
	till, err := connect(ctx, "till",
		//lesson:mark
		kgo.RequiredAcks(kgo.AllISRAcks()),
	)
	//lesson:end replicas
	if err != nil {
		return err
	}
	defer till.Close()
	for _, order := range []string{"tea", "soup"} {
		//lesson:begin replicas
		record := kgo.StringRecord(order)
		err = till.ProduceSync(ctx, record).FirstErr()
		if err != nil {
			fmt.Println(order, "fails with", err)
			continue
		}
		//lesson:end replicas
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
		// Only for this demo: give up after three retries. A real till keeps the default,
		// so that its orders wait for a follower to come back.
		kgo.RecordRetries(3),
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
