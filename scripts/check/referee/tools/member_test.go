package tools

import (
	"context"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// memberOptions are the words that may follow "join GROUP TOPIC".
var memberOptions = map[string]kgo.Opt{
	"consumer-protocol": kgo.ServerSideBalancer(),
	"uniform":           kgo.Balancers(kgo.StickyBalancer()),
	"static":            kgo.InstanceID("one"),
}

// startMember returns a consumer once its group has assigned it partitions. It commits nothing.
// The arguments are those of "join".
func startMember(t *testing.T, addr string, args []string) *kgo.Client {
	group, topic := args[0], args[1]
	assigned := make(chan struct{}, 1)
	options := []kgo.Opt{kgo.SeedBrokers(addr), kgo.ConsumerGroup(group),
		kgo.ConsumeTopics(topic), kgo.Balancers(kgo.RangeBalancer()), kgo.DisableAutoCommit(),
		kgo.OnPartitionsAssigned(func(_ context.Context, _ *kgo.Client, added map[string][]int32) {
			if len(added) == 0 {
				return
			}
			select {
			case assigned <- struct{}{}:
			default:
			}
		})}
	for _, word := range args[2:] {
		if memberOptions[word] == nil {
			t.Fatalf("join does not know %q", word)
		}
		options = append(options, memberOptions[word])
	}
	client, err := kgo.NewClient(options...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	select {
	case <-assigned:
	case <-time.After(time.Minute):
		t.Fatalf("the member of %s at %s has no assignment", group, addr)
	}
	return client
}
