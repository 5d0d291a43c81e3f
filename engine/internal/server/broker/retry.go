package broker

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"sync/atomic"

	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/storage/oserr"
)

// retries holds the work in a data root that a transient error has interrupted, and that no client
// will ask for again. Its zero value is ready.
type retries struct {
	tasks map[string]func() error // by name; guarded by Broker.admin
	dueMs atomic.Int64            // 0 without tasks
}

// untilDone runs a task, and has the timer repeat it for as long as its error is transient. It
// replaces a waiting task of the same name. b.admin is held, also for each repetition.
func (b *Broker) untilDone(name string, task func() error) {
	r := &b.retries
	if delete(r.tasks, name); !oserr.Transient(task()) {
		return
	}
	if r.tasks == nil {
		r.tasks = map[string]func() error{}
	}
	if r.tasks[name] = task; r.dueMs.CompareAndSwap(0, b.cfg.NowMs()+txn.RetryMs) {
		b.coordinatorTimer.wake()
	}
}

// retryNow repeats a task if it is waiting.
func (b *Broker) retryNow(name string) {
	if task, waits := b.retries.tasks[name]; waits {
		b.untilDone(name, task)
	}
}

// pollRetries repeats the tasks if they are due. It returns when they are next, or math.MaxInt64.
func (b *Broker) pollRetries() (nextMs int64) {
	r := &b.retries
	if ms := r.dueMs.Load(); ms != 0 && ms <= b.cfg.NowMs() {
		b.admin.Lock()
		defer b.admin.Unlock()
		tasks := r.tasks
		r.tasks = nil
		r.dueMs.Store(0)
		for _, name := range slices.Sorted(maps.Keys(tasks)) {
			b.untilDone(name, tasks[name])
		}
	}
	return cmp.Or(r.dueMs.Load(), math.MaxInt64)
}

// cancelRetries leaves the tasks to the next start.
func (b *Broker) cancelRetries() {
	b.admin.Lock()
	defer b.admin.Unlock()
	b.retries.tasks = nil
}

func (b *Broker) syncDir(dir string) error { return oserr.FromSync(b.cfg.FS.SyncDir(dir)) }

// syncRemovals makes the removals in a directory durable, as soon as it can.
func (b *Broker) syncRemovals(dir string) {
	b.untilDone("sync "+dir, func() error { return b.syncDir(dir) })
}
