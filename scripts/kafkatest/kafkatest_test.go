package kafkatest_test

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kafkaapi"
	"kaenlog/scripts/kafkatest"
)

func TestTheManualShowsTheExample(t *testing.T) {
	example, err := os.ReadFile("example_test.go")
	if err != nil {
		t.Fatal(err)
	}
	_, afterPackage, _ := strings.Cut(string(example), "\n")
	page, err := os.ReadFile("../../site/docs/serve.md")
	if !strings.Contains(string(page), "```go\npackage orders_test\n"+afterPackage+"```\n") {
		t.Errorf("copy example_test.go to site/docs/serve.md, as package orders_test (%v)", err)
	}
}

func newClient(t *testing.T, addr string, opts ...kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(append(opts, kgo.SeedBrokers(addr), kgo.DefaultProduceTopic("t"),
		kgo.RetryBackoffFn(func(int) time.Duration { return time.Millisecond }),
		kgo.AllowAutoTopicCreation(), kgo.MetadataMinAge(10*time.Millisecond))...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return client
}

// The delays below last a day, so a test that waits for one never ends.

func TestADelayMakesAClientTimeOutAndSendADuplicate(t *testing.T) {
	t.Parallel()
	broker, addr := kafkatest.Start(t, kafkaapi.Config{})
	if _, err := broker.AddFault("Produce,delay=1d,once"); err != nil {
		t.Fatal(err)
	}
	client := newClient(t, addr, kgo.DisableIdempotentWrite(),
		kgo.ProduceRequestTimeout(100*time.Millisecond), kgo.RequestTimeoutOverhead(100*time.Millisecond))
	record, err := client.ProduceSync(t.Context(), kgo.StringRecord("tea")).First()
	if err != nil || record.Offset == 0 {
		t.Errorf("the retry got offset %d and %v; want it after the first attempt", record.Offset, err)
	}
}

func TestADelayHoldsOnlyItsConnectionAndEndsWhenTheBrokerStops(t *testing.T) {
	t.Parallel()
	answered := make(chan error, 1)
	var held *kgo.Client
	t.Run("broker", func(inner *testing.T) {
		hit := make(chan struct{})
		cfg := kafkaapi.Config{Narrate: func(line string) {
			if strings.HasPrefix(line, "fault") {
				close(hit)
			}
		}}
		if err := cfg.AddFault("InitProducerId,delay=1d,once"); err != nil {
			inner.Fatal(err)
		}
		_, addr := kafkatest.Start(inner, cfg)
		held = newClient(t, addr, kgo.RequestTimeoutOverhead(15*time.Minute))
		go func() {
			_, err := held.SeedBrokers()[0].Request(t.Context(), kmsg.NewPtrInitProducerIDRequest())
			answered <- err
			held.Close() // or the broker would wait for that
		}()
		<-hit
		results := newClient(inner, addr).ProduceSync(inner.Context(), kgo.StringRecord("tea"))
		if err := results.FirstErr(); err != nil || len(answered) > 0 {
			inner.Errorf("another client got %v; %d delayed responses arrived", err, len(answered))
		}
	})
	if held != nil {
		if err := <-answered; err != nil {
			t.Errorf("the stop did not send the delayed response: %v", err)
		}
	}
}
