// Package repair gives a broker the repair of klog recover, for the logs of a data root. A driver
// passes it in, so the broker and the simulator do not depend on that tool.
package repair

import (
	"errors"

	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/tool/inspect"
)

// Tail implements broker.Config.Repair with inspect.Repair.
func Tail(req broker.RepairRequest) (broker.RepairReport, error) {
	r, err := inspect.Repair(&inspect.Target{FS: req.FS, Name: req.Dir, Label: req.Label},
		inspect.RepairOptions{Force: req.Force, CutIntactBatches: req.CutIntactBatches})
	refused := errors.Is(err, inspect.ErrNotALog) && !r.KRaft
	misnamed := r.Behind.Batches > 0 && r.Behind.Pos == 0 // its first batch is intact
	return broker.RepairReport{
		Dropped: r.Dropped, Good: r.Good, NextOffset: r.NextOffset, Cut: r.Cut,
		BadStart: refused && !misnamed && r.Kept == 0, Misnamed: refused && misnamed,
	}, err
}
