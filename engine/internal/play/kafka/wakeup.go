package kafka

import "math"

// never is a time that does not come.
const never = math.MaxInt64

// wakeup finds the time of a client's next turn. A turn resets it, checks each of its deadlines
// through it, and then sets the client's timer to atMs.
type wakeup struct {
	cluster *Cluster
	atMs    int64 // the earliest time that has been scheduled since the reset, or never
}

func (w *wakeup) reset() { w.atMs = never }

// schedule asks for a turn at a time, if that is in the future.
func (w *wakeup) schedule(atMs int64) {
	if atMs > w.cluster.NowMs() {
		w.atMs = min(w.atMs, atMs)
	}
}

// dueOrSchedule reports whether a time has come. If it has not, it asks for a turn at that time.
func (w *wakeup) dueOrSchedule(atMs int64) bool {
	w.schedule(atMs)
	return atMs <= w.cluster.NowMs()
}
