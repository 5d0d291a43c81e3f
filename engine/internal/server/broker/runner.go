package broker

import (
	"math"
	"sync"
	"sync/atomic"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/kerr"
)

// ErrNotCoordinator is what a client gets when the coordinator cannot read or write its log. The
// client looks for the coordinator again, and retries.
var ErrNotCoordinator = kerr.New(kerr.NotCoordinator, "the coordinator's log is not available")

// machine is a coordinator's state machine.
type machine interface {
	// take returns the output so far, and forgets it.
	take() output

	// abandon refuses the requests that wait in it, and returns them.
	abandon() []group.Reply

	NextDeadline() (ms int64, ok bool)
}

// output is what some calls of a machine ask of the broker, in this order.
type output struct {
	records []record
	tell    func() // passes the events to the driver; nil if there is nothing to tell
	replies []group.Reply
}

// runner runs a machine on the log of an internal topic.
//
// Errors: any call may get ErrNotCoordinator. The runner then forgets all that is not in its log,
// as a restart does.
// Durability: no answer depends on a record that is less durable than an acknowledged Produce.
// Concurrency: it may be called from many goroutines. It holds no lock during a sync, so calls
// share them.
// Source: CoordinatorRuntime, 4.1.0.
type runner struct {
	broker *Broker
	log    stateLog
	load   func() (machine, error) // from the log
	stuck  string                  // what cannot be done without the log, for a warning

	nextMs atomic.Int64 // the next deadline, so that most Polls need no lock

	mu      sync.Mutex
	machine machine       // nil after an error, until the next call loads it
	told    chan struct{} // closed once the latest events have been observed; nil before any
}

// start loads the machine for the first time.
func (r *runner) start() (err error) {
	r.nextMs.Store(math.MaxInt64)
	if r.machine, err = r.load(); err == nil {
		r.noteDeadline()
	}
	return err
}

// run makes one call of the machine, and carries out its output. It returns the offset after the
// last record that it has written.
func (r *runner) run(call func(m machine, nowMs int64)) (_ int64, err error) {
	r.mu.Lock()
	if r.machine == nil {
		if r.machine, err = r.load(); err != nil {
			r.noteDeadline() // none, until a request tries again
			r.mu.Unlock()
			return -1, r.report(err)
		}
	}
	m, nowMs := r.machine, r.broker.cfg.NowMs()
	call(m, nowMs)
	out := m.take()
	written, err := r.log.append(out.records, nowMs)
	if err != nil {
		out.replies = append(out.replies, r.unload(m)...)
	}
	r.noteDeadline()
	unsettled, tell := r.log.unsettled(), r.takeTurn(out.tell)
	r.mu.Unlock()

	if err == nil {
		if err = unsettled.settle(); err != nil {
			r.mu.Lock()
			out.replies = append(out.replies, r.unload(m)...)
			r.mu.Unlock()
		}
	}
	tell(err == nil)
	err = r.report(err)
	for _, reply := range out.replies {
		reply.Deliver(err)
	}
	if err == nil {
		r.broker.compactRolled(written.rolled)
	}
	return written.end, err
}

// takeTurn returns a function that tells the driver of events, if they have come true. It first
// waits for those of earlier calls, which may share its sync and return from it later.
func (r *runner) takeTurn(tell func()) func(happened bool) {
	if tell == nil {
		return func(bool) {}
	}
	earlier, told := r.told, make(chan struct{})
	r.told = told
	return func(happened bool) {
		defer close(told)
		if earlier != nil {
			<-earlier
		}
		if happened {
			tell()
		}
	}
}

// unload drops a machine that is ahead of the log, and returns the requests that wait in it.
func (r *runner) unload(m machine) []group.Reply {
	if r.machine != m { // another request has met the same error
		return nil
	}
	r.machine = nil
	return m.abandon()
}

// report warns of an error of the log, and returns the one for the client.
func (r *runner) report(err error) error {
	if err == nil {
		return nil
	}
	if !IsDeleted(err) { // the broker is stopping
		r.broker.warn("%s: %v; %s until that is fixed", r.log[0].Topic.Name, err, r.stuck)
	}
	return ErrNotCoordinator.WithCause(err)
}

// NextDeadline returns a time before which Poll has nothing to do, or false if it never has.
func (r *runner) NextDeadline() (ms int64, ok bool) {
	ms = r.nextMs.Load()
	return ms, ms != math.MaxInt64
}

func (r *runner) isDue() bool { return r.nextMs.Load() <= r.broker.cfg.NowMs() }

// noteDeadline publishes the next deadline, and wakes the driver's timer if it has come closer.
func (r *runner) noteDeadline() {
	ms := int64(math.MaxInt64)
	if r.machine != nil {
		ms, _ = r.machine.NextDeadline()
	}
	if ms < r.nextMs.Swap(ms) {
		r.broker.coordinatorTimer.wake()
	}
}
