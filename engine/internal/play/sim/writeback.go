package sim

import (
	"errors"

	"kaenlog/engine/trace"
)

// scheduleWriteback starts the operating system's timer when a clean segment becomes dirty: see
// Config.WritebackMs.
func (r *Replica) scheduleWriteback() {
	delayMs := r.cluster.cfg.WritebackMs
	if delayMs > 0 && !r.writeback.isSet() {
		r.writeback.Set(r.cluster.nowMs + delayMs)
	}
}

// writeBack syncs the active segment. The operating system does so even if the broker has died.
func (r *Replica) writeBack() error {
	if r.Up() {
		return r.Sync()
	}
	f, err := r.openLastSegment()
	if err != nil {
		return err
	}
	active := r.Active()
	r.Emit(trace.Synced{File: active.Name(), UpTo: active.Size})
	return errors.Join(f.Sync(), f.Close())
}
