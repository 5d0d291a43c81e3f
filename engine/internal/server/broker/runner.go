package broker

import (
	"errors"
	"math"
	"sync"
	"sync/atomic"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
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
// as a restart does, and Poll loads the log again after a pause.
// Durability: no answer depends on a record that is less durable than an acknowledged Produce.
// Concurrency: it may be called from many goroutines. It holds no lock during a sync, so calls
// share them.
// Source: CoordinatorRuntime, 4.1.0.
type runner struct {
	broker *Broker
	log    stateLog
	load   func() (machine, error) // from the log
	stuck  string                  // what cannot be done without the log, for a warning

	nextMs   atomic.Int64 // the next deadline, so that most Polls need no lock
	resumeMs atomic.Int64 // after an error, no deadline is earlier than this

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
			r.pause(err)
			r.mu.Unlock()
			for _, p := range r.log {
				_ = p.checkRead(err)
			}
			return -1, r.report(err)
		}
	}
	m, nowMs := r.machine, r.broker.cfg.NowMs()
	call(m, nowMs)
	out := m.take()
	written, err := r.log.append(out.records, nowMs)
	if err != nil {
		out.replies = append(out.replies, r.unload(m, err)...)
	} else if len(out.records) > 0 {
		r.resumeMs.Store(0)
	}
	r.noteDeadline()
	unsettled, tell := r.log.unsettled(), r.takeTurn(out.tell)
	r.mu.Unlock()

	if err == nil {
		if err = unsettled.settle(); err != nil {
			r.mu.Lock()
			out.replies = append(out.replies, r.unload(m, err)...)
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
func (r *runner) unload(m machine, cause error) []group.Reply {
	if r.machine != m { // another request has met the same error
		return nil
	}
	r.machine = nil
	r.pause(cause)
	return m.abandon()
}

// stoppedRetryMs is the pause after an error that has stopped a partition of the log. Each try
// reads the whole log, and can only help the other partitions.
const stoppedRetryMs = 60_000

// pause postpones the next Poll. A deadline whose record cannot be written would stay due.
func (r *runner) pause(cause error) {
	waitMs := int64(txn.RetryMs)
	if errors.Is(cause, partition.ErrStopped) {
		waitMs = stoppedRetryMs
	}
	r.resumeMs.Store(r.broker.cfg.NowMs() + waitMs)
	r.noteDeadline()
}

// report warns of an error of the log, and returns the one for the client.
func (r *runner) report(err error) error {
	if err == nil {
		return nil
	}
	if !IsDeleted(err) { // the broker is stopping
		until := "that is fixed"
		if errors.Is(err, partition.ErrStopped) || errors.Is(err, segment.ErrWrite) {
			until += " and the broker is restarted"
		}
		r.broker.warn("%s: %s; %s until %s", r.log[0].Topic.Name, err, r.stuck, until)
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
	ms := r.resumeMs.Load()
	if r.machine != nil {
		due, _ := r.machine.NextDeadline()
		ms = max(ms, due)
	}
	if ms < r.nextMs.Swap(ms) {
		r.broker.coordinatorTimer.wake()
	}
}
