package realkafka

import (
	"context"
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Settle returns when the broker has applied all that its controller has acknowledged, such as a
// new topic or a changed setting. Kafka answers those requests before that.
func (b *Broker) Settle() error {
	client, err := kgo.NewClient(kgo.SeedBrokers(b.Addr))
	if err != nil {
		return err
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	// The broker takes changes in order, and shows each batch of them before it acts on it. So the
	// second marker shows only after it has acted on all before the first.
	for range 2 {
		b.markers++
		if err := awaitMarker(ctx, client.SeedBrokers()[0], float64(b.markers)); err != nil {
			return fmt.Errorf("waiting for Kafka to apply its metadata: %w", err)
		}
	}
	return nil
}

// awaitMarker sets the quota of a client that does not exist, and waits until the broker shows it.
func awaitMarker(ctx context.Context, broker kmsg.Requestor, marker float64) error {
	alter := kmsg.AlterClientQuotasRequest{Entries: []kmsg.AlterClientQuotasRequestEntry{{
		Entity: []kmsg.AlterClientQuotasRequestEntryEntity{{Type: "client-id", Name: new("marker")}},
		Ops:    []kmsg.AlterClientQuotasRequestEntryOp{{Key: "producer_byte_rate", Value: marker}}}}}
	altered, err := alter.RequestWith(ctx, broker)
	if err != nil {
		return err
	}
	if err := kerr.ErrorForCode(altered.Entries[0].ErrorCode); err != nil {
		return err
	}
	for ; ; time.Sleep(2 * time.Millisecond) {
		shown, err := new(kmsg.DescribeClientQuotasRequest).RequestWith(ctx, broker)
		if err != nil || len(shown.Entries) > 0 && shown.Entries[0].Values[0].Value == marker {
			return err
		}
	}
}
