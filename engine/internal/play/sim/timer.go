package sim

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

	isPooled bool // nobody holds it, so it can be reused once it has fired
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
	t.queue.add(t)
}

// Stop keeps the timer from firing.
func (t *Timer) Stop() {
	if t.isSet() {
		t.queue.remove(t)
	}
}

// IsSetTo reports whether the timer is going to fire at this time.
func (t *Timer) IsSetTo(atMs int64) bool { return t.isSet() && t.atMs == atMs }

func (t *Timer) isSet() bool { return t.index >= 0 }

func (t *Timer) isBefore(other *Timer) bool {
	switch {
	case t.atMs != other.atMs:
		return t.atMs < other.atMs
	case t.turn != other.turn:
		return t.turn < other.turn
	}
	return t.serial < other.serial
}

// timerQueue is a binary heap. With container/heap, whose calls go through an interface, it takes a
// tenth of an idle cluster's time.
type timerQueue struct {
	timers []*Timer
	serial int
	pool   []*Timer // reused to avoid an allocation for each message
}

// once calls a function at a time, in the brokers' turn.
func (q *timerQueue) once(atMs int64, fire func() error) {
	if len(q.pool) == 0 {
		q.pool = append(q.pool, &Timer{queue: q, turn: BrokersTurn, index: -1, isPooled: true})
	}
	t := q.pool[len(q.pool)-1]
	q.pool = q.pool[:len(q.pool)-1]
	t.fire = fire
	t.Set(atMs)
}

func (q *timerQueue) hasDue(untilMs int64) bool {
	return len(q.timers) > 0 && q.timers[0].atMs <= untilMs
}

// pop removes the first timer.
func (q *timerQueue) pop() (atMs int64, fire func() error) {
	t := q.timers[0]
	q.remove(t)
	fire = t.fire
	if t.isPooled {
		t.fire = nil
		q.pool = append(q.pool, t)
	}
	return t.atMs, fire
}

func (q *timerQueue) add(t *Timer) {
	q.timers = append(q.timers, t)
	q.siftUp(t, len(q.timers)-1)
}

// remove moves the timer's gap down to a leaf, and fills it with the last timer.
func (q *timerQueue) remove(t *Timer) {
	last := q.timers[len(q.timers)-1]
	q.timers = q.timers[:len(q.timers)-1]
	gap := t.index
	t.index = -1
	if t == last {
		return
	}
	for child := 2*gap + 1; child < len(q.timers); child = 2*gap + 1 {
		if child+1 < len(q.timers) && q.timers[child+1].isBefore(q.timers[child]) {
			child++
		}
		q.timers[gap] = q.timers[child]
		q.timers[gap].index = gap
		gap = child
	}
	q.siftUp(last, gap)
}

// siftUp puts a timer into a gap, or as far above it as it belongs.
func (q *timerQueue) siftUp(t *Timer, gap int) {
	for gap > 0 && t.isBefore(q.timers[(gap-1)/2]) {
		parent := (gap - 1) / 2
		q.timers[gap] = q.timers[parent]
		q.timers[gap].index = gap
		gap = parent
	}
	q.timers[gap] = t
	t.index = gap
}
