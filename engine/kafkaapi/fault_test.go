package kafkaapi

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
)

// startWithRules returns a broker, and the delays that its connection was asked for.
func startWithRules(t *testing.T, cfg Config, rules ...string) (*fixture, *[]int64) {
	t.Helper()
	for _, rule := range rules {
		if err := cfg.AddFault(rule); err != nil {
			t.Fatal(err)
		}
	}
	f, delays := start(t, cfg), new([]int64)
	f.conn.Wait = func(_ <-chan struct{}, ms int64) bool {
		*delays = append(*delays, ms)
		return false
	}
	return f, delays
}

func (f *fixture) addFault(rule string) (lift func()) {
	f.t.Helper()
	lift, err := f.AddFault(rule)
	if err != nil {
		f.t.Fatal(err)
	}
	return lift
}

func unnumbered() []byte {
	b, _ := batch.Append(nil, batch.NoProducer, []batch.NewRecord{{Timestamp: logtest.Time}})
	return b
}

// outcome produces to a topic, and returns the offset, the error's name or "dropped".
func (f *fixture) outcome(topic string) string {
	f.create(topic)
	frame, err := f.Handle(&f.conn, payload(produceRequest(topic, unnumbered())))
	if errors.Is(err, ErrDropped) {
		return "dropped"
	}
	response := &kmsg.ProduceResponse{Version: 8}
	if err != nil || response.ReadFrom(responseBody(response, frame)) != nil {
		return fmt.Sprintf("frame % x, %v", frame, err)
	}
	p := response.Topics[0].Partitions[0]
	if p.ErrorCode != 0 {
		return fmt.Sprint("error", p.ErrorCode)
	}
	return fmt.Sprint(p.BaseOffset)
}

func TestEachRuleCountsTheRequestsThatMatchIt(t *testing.T) {
	for _, c := range []struct {
		rules, topics, want string
		delays              []int64
	}{
		{"Produce,error=6", "aa", "error6 error6", nil},
		{"Produce,error=6,once", "aaa", "error6 0 1", nil},
		{"Produce,error=6,every=3", "aaaaaa", "0 1 error6 2 3 error6", nil},
		{"Produce,topic=b,error=6,every=2", "ababab", "0 0 1 error6 2 1", nil},
		{"Fetch,drop-request Metadata,error=5", "a", "0", nil},
		{"Produce,error=6,every=2 Produce,error=7,every=3", "aaaaaa",
			"0 error6 error7 error6 1 error6", nil},
		{"Produce,error=6,once Produce,drop-request,once", "aa", "dropped 0", nil},
		{"Produce,drop-response,once Produce,drop-request,once", "aa", "dropped 0", nil},
		{"Produce,drop-response,once Produce,error=6,once", "aa", "dropped 0", nil},
		{"Produce,delay=1s,once Produce,delay=2s", "aa", "0 1", []int64{1000, 2000, 2000}},
		{"Produce,drop-request,once Produce,delay=1s,once", "aa", "dropped 0", []int64{1000}},
	} {
		f, delays := startWithRules(t, Config{}, strings.Fields(c.rules)...)
		var got []string
		for _, topic := range c.topics {
			got = append(got, f.outcome(string(topic)))
		}
		if strings.Join(got, " ") != c.want || !slices.Equal(*delays, c.delays) {
			t.Errorf("%s: got %v and delays %v, want %s and %v", c.rules, got, *delays, c.want, c.delays)
		}
	}
}

func TestADelayComesAfterTheAppend(t *testing.T) {
	f, _ := startWithRules(t, Config{}, "Produce,delay=1s")
	end := int64(-1)
	f.conn.Wait = func(<-chan struct{}, int64) bool {
		end = f.fetch(fetchRequest("a", 0)).HighWatermark
		return false
	}
	if got := f.outcome("a"); got != "0" || end != 1 {
		t.Errorf("got %s; during the delay the high watermark was %d", got, end)
	}
	if f.conn.Wait = nil; f.outcome("a") != "1" {
		t.Error("a connection that cannot wait got no response")
	}
}

func TestAnInjectedErrorClosesAConnectionWithoutAcks(t *testing.T) {
	f, _ := startWithRules(t, Config{}, "Produce,error=6")
	req := produceRequest("a", unnumbered())
	req.Acks = 0
	if frame, err := f.Handle(&f.conn, payload(req)); frame != nil || !isInjected(err) {
		t.Errorf("frame % x, %v", frame, err)
	}
}

func TestLiftingARuleLeavesItsTwin(t *testing.T) {
	f := start(t, Config{})
	first, second := f.addFault("Produce,error=6"), f.addFault("Produce,error=6")
	first()
	first()
	before := f.outcome("a")
	second()
	if after := f.outcome("a"); before != "error6" || after != "0" {
		t.Errorf("got %s with one rule left, and %s with none", before, after)
	}
}

func TestCopiesOfAConfigKeepTheirOwnRules(t *testing.T) {
	var a Config
	for range 3 { // leaves spare capacity
		a.AddFault("Fetch,drop-request")
	}
	b := a
	if err := errors.Join(a.AddFault("Produce,error=6"), b.AddFault("Produce,error=7")); err != nil {
		t.Fatal(err)
	}
	if got := start(t, a).outcome("a"); got != "error6" {
		t.Error(got)
	}
}

func TestRulesAreSetAndLiftedBesideRequests(t *testing.T) {
	f := start(t, Config{})
	f.create("a")
	f.Broker.cfg.Narrate = nil // the fixture's is for one goroutine
	f.addFault("Produce,error=6,every=4")
	var failed atomic.Int64
	var running sync.WaitGroup
	for range 4 {
		running.Go(func() {
			for range 25 {
				lift, _ := f.AddFault("Produce,delay=1ms")
				if f.outcome("a") == "error6" {
					failed.Add(1)
				}
				lift()
			}
		})
	}
	if running.Wait(); failed.Load() != 25 {
		t.Errorf("%d of 100 requests failed, want 25", failed.Load())
	}
}

func TestEachHitIsNarrated(t *testing.T) {
	for thai, want := range map[bool]string{
		false: `fault     till sends Metadata for a → fails with LEADER_NOT_AVAILABLE
fault     till sends Metadata → the response is delayed by 1500 ms
fault     till sends Metadata → the response is dropped
fault     till sends Metadata → the request is dropped
`,
		true: `fault     till ส่ง Metadata ของ topic a → ตอบ error LEADER_NOT_AVAILABLE
fault     till ส่ง Metadata → หน่วง response ไว้ 1500 ms
fault     till ส่ง Metadata → ทิ้ง response
fault     till ส่ง Metadata → ทิ้ง request
`} {
		f, _ := startWithRules(t, Config{Thai: thai}, "Metadata,topic=a,error=5",
			"Metadata,topic=a,error=6", "Metadata,delay=1.5s,once", "Metadata,drop-response",
			"Metadata,drop-request,every=2")
		for range 2 {
			f.Handle(&f.conn, payload(&kmsg.MetadataRequest{
				Topics: []kmsg.MetadataRequestTopic{{Topic: new("a")}}}))
		}
		if got := f.narration.String(); got != want {
			t.Errorf("got\n%swant\n%s", got, want)
		}
	}
}

func TestARuleChoosesRequestsByCountAndClient(t *testing.T) {
	for when, want := range map[string]string{
		"times=2":                 "xx......",
		"after=3":                 "...xxxxx",
		"once,after=3":            "...x....",
		"after=1,every=2,times=2": "..x.x...",
		"client=till,after=0":     "xxxxxxxx",
		"client=Till":             "........",
	} {
		f, _ := startWithRules(t, Config{}, "Produce,drop-request,"+when)
		got := []byte("........")
		for i := range got {
			if f.outcome("t") == "dropped" {
				got[i] = 'x'
			}
		}
		if string(got) != want {
			t.Errorf("%s: got %s, want %s", when, got, want)
		}
	}
}
