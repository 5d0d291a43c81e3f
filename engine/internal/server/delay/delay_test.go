package delay

import (
	"slices"
	"sync"
	"sync/atomic"
	"testing"
)

// fixture records the requests that were checked and completed, by name.
type fixture struct {
	Queue
	ready       map[string]bool
	tried, done []string
}

func (f *fixture) add(name string, deadlineMs int64, keys ...*Key) (cancel func()) {
	return f.Add(Request{Keys: keys, DeadlineMs: deadlineMs,
		Try: func(bool) bool {
			f.tried = append(f.tried, name)
			return f.ready[name]
		},
		Done: func() { f.done = append(f.done, name) }}, 0)
}

func (f *fixture) poll(t *testing.T, nowMs int64, tried, done []string) {
	t.Helper()
	f.tried, f.done = nil, nil
	if f.Poll(nowMs); !slices.Equal(f.tried, tried) || !slices.Equal(f.done, done) {
		t.Errorf("at %d: checked %v and completed %v, want %v and %v", nowMs, f.tried, f.done, tried,
			done)
	}
}

func TestARequestThatNeedNotWaitIsNeverQueued(t *testing.T) {
	f := &fixture{ready: map[string]bool{"ready": true}}
	f.add("ready", 10)
	f.add("expired", 0)
	if _, waits := f.NextDeadline(); waits || !slices.Equal(f.done, []string{"ready", "expired"}) {
		t.Errorf("completed %v, waiting: %t", f.done, waits)
	}
}

func TestPollChecksOnlyWhatWasWokenOnceAndOldestFirst(t *testing.T) {
	f := &fixture{ready: map[string]bool{}}
	var a, b, c Key
	f.add("first", 30, &b)
	f.add("second", 20, &a, &b, &b)
	f.add("other", 10, &c)
	f.ready["second"], f.ready["other"] = true, true
	f.poll(t, 1, nil, nil)
	f.Wake(&a)
	f.Wake(&b)
	f.poll(t, 1, []string{"first", "second"}, []string{"second"})
	f.Wake(&a)
	f.poll(t, 1, nil, nil)
}

func TestRequestsExpireAtTheirDeadlinesUnlessCancelled(t *testing.T) {
	f := &fixture{}
	var k Key
	f.add("a", 30, &k)
	f.add("b", 20)
	cancel := f.add("cancelled", 10, &k)
	f.add("c", 40)
	cancel()
	if next, _ := f.NextDeadline(); next != 20 {
		t.Errorf("the next deadline is %d", next)
	}
	f.poll(t, 19, nil, nil)
	f.poll(t, 30, []string{"a", "b"}, []string{"a", "b"})
	f.poll(t, 40, []string{"c"}, []string{"c"})
	if _, waits := f.NextDeadline(); waits || len(k.waiting) > 0 {
		t.Error("a request is left")
	}
}

func TestDoneMayUseTheQueue(t *testing.T) {
	f := &fixture{}
	f.Add(Request{DeadlineMs: 1, Try: func(bool) bool { return false },
		Done: func() { f.add("next", 5) }}, 0)
	f.Poll(1)
	f.poll(t, 5, []string{"next"}, []string{"next"})
}

func TestNoChangeIsMissedAndNoRequestCompletesTwice(t *testing.T) {
	const requests = 500
	var q Queue
	var k Key
	var level, completions atomic.Int64
	var wg sync.WaitGroup
	for want := range int64(requests) {
		wg.Go(func() {
			q.Add(Request{Keys: []*Key{&k}, DeadlineMs: 1, Done: func() { completions.Add(1) },
				Try: func(bool) bool { return level.Load() > want }}, 0)
		})
		wg.Go(func() {
			level.Add(1)
			q.Wake(&k)
			q.Poll(0)
		})
	}
	if wg.Wait(); completions.Load() != requests {
		t.Errorf("%d of %d requests completed", completions.Load(), requests)
	}
}
