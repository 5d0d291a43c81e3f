package partition

import (
	"runtime"
	"sync"
	"sync/atomic"

	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
	"kaenlog/engine/trace"
)

// syncer makes appended batches durable with as few fsyncs as possible. Producers that wait at the
// same time share one fsync, which is known as group commit.
//
// The first producer to wait runs the fsync on its own goroutine, for the whole group. Group
// commit calls it the leader, which has nothing to do with a partition's leader. A producer that
// appends after the fsync has begun waits for the next one, and one such producer leads that.
type syncer struct {
	log       *segment.Log
	appending sync.Locker // the partition's lock
	emit      func(trace.Event)
	stop      func(error) // stops the partition

	durable atomic.Int64 // all lower offsets are durable; written under mu

	// waiters recycles waiter values. Each partition has its own pool, because testing/synctest does
	// not let tests share a channel. It is a pointer, because Go keeps a pool alive for a while after
	// its last use, and an embedded pool would keep a closed partition's memory alive too.
	waiters *sync.Pool

	mu              sync.Mutex
	running         bool // there is a leader
	waiting         []*waiter
	served          []*waiter // the waiters of the last fsync; reused to avoid an allocation
	expectedWaiters int       // the producers that were recently active, and may soon wait again
	err             error     // the fsync or the write that failed; it is never cleared
}

// waiter is a producer that waits for an fsync. Each waiter has its own channel and its own result,
// so it does not need the lock again when it wakes.
type waiter struct {
	end   int64 // it waits until all lower offsets are durable
	err   error
	leads bool      // it is the leader, so nobody has to wake it
	woken chan bool // receives true if it must lead the next fsync, and false if its wait is over
}

// idleYields is the number of yields in a row without a new waiter after which the leader syncs.
const idleYields = 256

func newSyncer(log *segment.Log, appending sync.Locker, emit func(trace.Event),
	stop func(error)) *syncer {
	return &syncer{log: log, appending: appending, emit: emit, stop: stop,
		waiters: &sync.Pool{New: func() any { return &waiter{woken: make(chan bool, 1)} }}}
}

// reset records that all offsets below end are durable, as they are after the log is opened.
func (s *syncer) reset(end int64) { s.durable.Store(end) }

// upTo returns the offset below which everything is durable.
func (s *syncer) upTo() int64 { return s.durable.Load() }

// wait returns when all offsets below end are durable.
//
// Errors: that of a failed fsync. Every later call for unsynced offsets gets it too, because
// nobody can know any more whether those bytes are on the disk.
func (s *syncer) wait(end int64) error {
	s.mu.Lock()
	switch {
	case s.durable.Load() >= end:
		s.expectedWaiters++
		s.mu.Unlock()
		return nil
	case s.err != nil:
		defer s.mu.Unlock()
		return s.err
	}
	w := s.waiters.Get().(*waiter)
	defer s.waiters.Put(w)
	w.end, w.err, w.leads = end, nil, !s.running
	s.waiting = append(s.waiting, w)
	if s.running {
		s.mu.Unlock()
		if mustLead := <-w.woken; !mustLead {
			return w.err
		}
		s.mu.Lock()
	}
	s.running = true
	if s.err == nil {
		s.syncForAll(end)
	}
	s.chooseNextLeader()
	s.mu.Unlock()
	return w.err
}

// errBeyond is the error for a wait that could never end, because its offsets are not in the log.
var errBeyond = kerr.New(kerr.KafkaStorageError,
	"cannot sync beyond the log end offset")

// syncForAll runs one fsync for all the producers that are waiting. The caller
// is one of them, and waits for the offsets below end. It has released the
// partition's lock, but holds s.mu, which guards the list of waiting producers.
func (s *syncer) syncForAll(end int64) {
	s.letOthersJoin()

	// Neither lock is held during the fsync, so other producers can append.
	// A batch that comes after the target has to wait for the next fsync.
	s.mu.Unlock()
	target := s.log.Target() // the log end at this moment
	err := target.Sync()     // the fsync
	s.mu.Lock()

	if err == nil && target.End < end {
		err = errBeyond // the caller waits for offsets that are not in the log
	}
	if err != nil {
		s.syncFailed(target, err) // it is never retried
		return
	}
	// The operating system reports a write error only once. So if another write
	// or sync has failed in the meantime, this fsync's success proves nothing.
	if s.err == nil {
		s.wakeSynced(target)
	}
}

// syncFailed stops the partition, and wakes every waiter with the error. The caller holds s.mu.
func (s *syncer) syncFailed(target segment.SyncTarget, err error) {
	if s.err == nil {
		s.err = err
	}
	all := s.waiting
	s.waiting = nil
	s.emit(trace.SyncFailed{File: target.Name, Reason: err.Error()})
	s.mu.Unlock()
	s.stop(err)
	s.mu.Lock()
	wake(all, s.err)
}

// wakeSynced wakes the waiters whose batches the fsync has made durable. The others keep waiting.
func (s *syncer) wakeSynced(target segment.SyncTarget) {
	durable := max(s.durable.Load(), target.End)
	done, late := s.served[:0], s.waiting[:0]
	for _, w := range s.waiting {
		if w.end <= durable {
			done = append(done, w)
		} else {
			late = append(late, w)
		}
	}
	s.served, s.waiting, s.expectedWaiters = done, late, len(done)+len(late)
	// The event comes first, or the trace could show a batch as readable before it is synced.
	s.emit(trace.Synced{File: target.Name, UpTo: target.Size, Shared: len(done)})
	s.durable.Store(durable)
	wake(done, nil)
}

// wake gives the waiters their result. The leader is awake already.
func wake(all []*waiter, err error) {
	for _, w := range all {
		w.err = err
		if !w.leads {
			w.woken <- false
		}
	}
}

// chooseNextLeader wakes the first remaining waiter, if there is one, to run the next fsync.
func (s *syncer) chooseNextLeader() {
	s.running = len(s.waiting) > 0
	if s.running {
		s.waiting[0].leads = true
		s.waiting[0].woken <- true
	}
}

// letOthersJoin delays an fsync briefly, so that more producers can share it. The producers of the
// last fsync will probably send another batch soon. If this fsync began just before they did, they
// would have to wait for two.
//
// It never sleeps, and only yields the processor. A producer that was alone does not even yield,
// because that would cost it a large part of an fsync's time. The caller holds s.mu.
func (s *syncer) letOthersJoin() {
	for idle := 0; idle < idleYields && len(s.waiting) < s.expectedWaiters && s.err == nil; idle++ {
		before := len(s.waiting)
		s.mu.Unlock()
		s.appending.Lock()
		s.appending.Unlock() //lint:ignore SA2001 it only waits for the appends in progress
		runtime.Gosched()
		s.mu.Lock()
		if len(s.waiting) > before {
			idle = 0
		}
	}
}

// fail wakes every waiter with the error of a failed write. Nobody knows where the file ends after
// that, so no unsynced batch may be acknowledged.
func (s *syncer) fail(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err == nil {
		s.err = err
		all := s.waiting
		s.waiting = nil
		wake(all, err)
	}
}
