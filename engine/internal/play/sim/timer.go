package sim

import (
	"cmp"
	"container/heap"
)

// Turn orders the timers that are due at the same time.
type Turn int

// The turns. A request times out last, since a broker may still answer at its deadline.
const (
	BrokersTurn Turn = iota
	GroupsTurn
	TimeoutsTurn
)

// Timer calls a function when a wait reaches its time. Timers with the same time and turn fire in
// the order in which they were set.
type Timer struct {
	queue  *timerQueue
	fire   func() error
	turn   Turn
	atMs   int64
	serial int
	index  int // in the queue, or -1
}

// NewTimer returns a timer that is not set. An error of fire ends the wait.
func (c *Cluster) NewTimer(turn Turn, fire func() error) *Timer {
	return &Timer{queue: &c.timers, fire: fire, turn: turn, index: -1}
}

// Set has the timer fire once, at this time instead of any other.
func (t *Timer) Set(atMs int64) {
	t.Stop()
	t.queue.serial++
	t.atMs, t.serial = atMs, t.queue.serial
	heap.Push(t.queue, t)
}

// Stop keeps the timer from firing.
func (t *Timer) Stop() {
	if t.index >= 0 {
		heap.Remove(t.queue, t.index)
	}
}

// timerQueue implements heap.Interface.
type timerQueue struct {
	timers []*Timer
	serial int
}

func (q *timerQueue) Len() int { return len(q.timers) }

func (q *timerQueue) Less(i, j int) bool {
	a, b := q.timers[i], q.timers[j]
	return cmp.Or(cmp.Compare(a.atMs, b.atMs), int(a.turn-b.turn), a.serial-b.serial) < 0
}

func (q *timerQueue) Swap(i, j int) {
	q.timers[i], q.timers[j] = q.timers[j], q.timers[i]
	q.timers[i].index, q.timers[j].index = i, j
}

func (q *timerQueue) Push(x any) {
	t := x.(*Timer)
	t.index, q.timers = len(q.timers), append(q.timers, t)
}

func (q *timerQueue) Pop() any {
	t := q.timers[len(q.timers)-1]
	t.index, q.timers = -1, q.timers[:len(q.timers)-1]
	return t
}
