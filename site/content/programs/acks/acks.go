// The broker refuses every order, as if the till had no permission to write. With acks=1 and
// acks=all the till gets the error. With acks=0 the till never finds out.
//
// Start a fresh broker, and then run this program in another terminal:
//
//	klog serve --fault Produce,error=TOPIC_AUTHORIZATION_FAILED
//	go run acks.go
package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
)

var brokers = cmp.Or(os.Getenv("BOOTSTRAP_SERVERS"), "127.0.0.1:9092")

func run(ctx context.Context) error {
	err := send(ctx, "tea", "0")
	if err != nil {
		return err
	}
	err = send(ctx, "rice", "1")
	if err != nil {
		return err
	}
	return send(ctx, "soup", "all")
}

func send(ctx context.Context, order, acks string) error {
	// This client accepts acks=0 and acks=1 only with idempotence off.
	//lesson:begin acks
	acksByName := map[string]kgo.Acks{
		"0":   kgo.NoAck(),
		"1":   kgo.LeaderAck(),
		"all": kgo.AllISRAcks(),
	}
	options := []kgo.Opt{
		//lesson:mark
		kgo.RequiredAcks(acksByName[acks]),
	}
	if acks != "all" {
		options = append(options,
			kgo.DisableIdempotentWrite())
	}
	//lesson:end acks
	till, err := connect(ctx, "till", options...)
	if err != nil {
		return err
	}
	defer till.Close()
	err = till.ProduceSync(ctx, kgo.StringRecord(order)).FirstErr()
	var refusal *kerr.Error
	switch {
	case err == nil:
		fmt.Printf("acks=%s: %s gets no error\n", acks, order)
	case errors.As(err, &refusal):
		fmt.Printf("acks=%s: %s fails with %s\n", acks, order, refusal.Message)
	default:
		return err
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
