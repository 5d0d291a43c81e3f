// Package delay is the queue of requests that a broker cannot answer yet, which Kafka calls the
// purgatory. A request waits for a change to one of its keys, or for its deadline.
//
// The queue has no goroutine or clock. Wake only records a change, so it is safe in the middle of
// other work. Poll then checks the requests concerned.
//
// Source: DelayedOperationPurgatory and DelayedActionQueue, 4.1.0.
package delay

import (
	"cmp"
	"container/heap"
	"slices"
	"sync"
	"sync/atomic"
)

// Request is a request that may have to wait.
type Request struct {
	Keys       []*Key
	DeadlineMs int64

	// Try reports whether the request is complete. It is completed in any case once it has expired.
	// Calls of Try do not overlap.
	Try func(expired bool) bool

	// Done is called once the request is complete, outside all of the queue's locks.
	Done func()
}

// Key stands for something that requests wait for. Its zero value is ready for use in one Queue.
type Key struct {
	count   atomic.Int64 // of waiting
	waiting map[*entry]struct{}
	woken   bool
}

// Queue holds waiting requests. Its zero value is an empty queue.
//
// Concurrency: all methods may be called from many goroutines.
type Queue struct {
	count atomic.Int64 // of byDeadline, so that an idle queue needs no lock

	mu         sync.Mutex // also guards the keys
	byDeadline deadlines
	woken      []*Key
	added      int64
}

type entry struct {
	Request
	order int64
	index int // in byDeadline

	mu    sync.Mutex // held during Try
	ended bool
}

// Add completes a request at once if it can, and otherwise keeps it for Poll. Once cancel has
// returned, Try is not called again, and Done only if the request was complete already.
func (q *Queue) Add(r Request, nowMs int64) (cancel func()) {
	if expired := nowMs >= r.DeadlineMs; r.Try(expired) || expired {
		r.Done()
		return func() {}
	}
	e := &entry{Request: r}
	q.insert(e)
	if q.endIf(e, func() bool { return e.Try(false) }) { // a change may have come before insert
		e.Done()
	}
	return func() { q.endIf(e, func() bool { return true }) }
}

// Wake makes the next Poll check the requests that wait for a key.
func (q *Queue) Wake(k *Key) {
	if k.count.Load() == 0 {
		return
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	if !k.woken {
		k.woken, q.woken = true, append(q.woken, k)
	}
}

// Poll checks the requests that were woken or have expired, and completes those that it can, oldest
// first. It calls no Done before the last Try.
func (q *Queue) Poll(nowMs int64) {
	if q.count.Load() == 0 {
		return
	}
	complete := slices.DeleteFunc(q.due(nowMs), func(e *entry) bool {
		expired := nowMs >= e.DeadlineMs
		return !q.endIf(e, func() bool { return e.Try(expired) || expired })
	})
	for _, e := range complete {
		e.Done()
	}
}

// NextDeadline returns the earliest deadline, or false if no request waits.
func (q *Queue) NextDeadline() (ms int64, ok bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.byDeadline) == 0 {
		return 0, false
	}
	return q.byDeadline[0].DeadlineMs, true
}

// due returns the requests that Poll has to check.
func (q *Queue) due(nowMs int64) []*entry {
	q.mu.Lock()
	due := q.byDeadline.appendExpired(nil, 0, nowMs)
	for _, k := range q.woken {
		k.woken = false
		for e := range k.waiting {
			due = append(due, e)
		}
	}
	q.woken = q.woken[:0]
	q.mu.Unlock()
	slices.SortFunc(due, func(a, b *entry) int { return cmp.Compare(a.order, b.order) })
	return slices.Compact(due)
}

func (q *Queue) insert(e *entry) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.added++
	e.order = q.added
	heap.Push(&q.byDeadline, e)
	q.count.Add(1)
	for _, k := range e.Keys {
		if k.waiting == nil {
			k.waiting = map[*entry]struct{}{}
		}
		k.waiting[e] = struct{}{}
		k.count.Store(int64(len(k.waiting)))
	}
}

// endIf removes a request that is still waiting if over returns true, and reports whether it did.
func (q *Queue) endIf(e *entry, over func() bool) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.ended || !over() {
		return false
	}
	e.ended = true
	q.mu.Lock()
	defer q.mu.Unlock()
	heap.Remove(&q.byDeadline, e.index)
	q.count.Add(-1)
	for _, k := range e.Keys {
		delete(k.waiting, e)
		k.count.Store(int64(len(k.waiting)))
	}
	return true
}

// deadlines implements heap.Interface.
type deadlines []*entry

func (d deadlines) Len() int           { return len(d) }
func (d deadlines) Less(i, j int) bool { return d[i].DeadlineMs < d[j].DeadlineMs }

func (d deadlines) Swap(i, j int) {
	d[i], d[j] = d[j], d[i]
	d[i].index, d[j].index = i, j
}

func (d *deadlines) Push(e any) {
	e.(*entry).index = len(*d)
	*d = append(*d, e.(*entry))
}

func (d *deadlines) Pop() any {
	last := len(*d) - 1
	e := (*d)[last]
	(*d)[last], *d = nil, (*d)[:last]
	return e
}

// appendExpired appends the expired entries of the subtree at index i.
func (d deadlines) appendExpired(dst []*entry, i int, nowMs int64) []*entry {
	if i >= len(d) || d[i].DeadlineMs > nowMs {
		return dst
	}
	return d.appendExpired(d.appendExpired(append(dst, d[i]), 2*i+1, nowMs), 2*i+2, nowMs)
}
