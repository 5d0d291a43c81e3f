package broker

import (
	"errors"
	"path"

	"kaenlog/engine/internal/text/repairhint"
	"kaenlog/engine/segment"
)

// A start after a clean stop does not read the active segment, so a damaged batch can stay in it.
// A start after a kill would stop at that batch. So once a read has met damage, the broker leaves
// that segment: recovery reads only the last one.

// damagedFile returns the segment's log in which err has found a damaged batch, or "".
func damagedFile(err error) string {
	e, ok := segment.Damage(err)
	if !ok || path.Ext(e.File) != segment.LogSuffix || errors.Is(err, segment.ErrOldFormat) {
		return ""
	}
	return e.File
}

// IsDamage reports whether a read has met a damaged batch. The broker has warned of it then.
func IsDamage(err error) bool { return damagedFile(err) != "" }

// repairOf names a salvage, since a cut would also lose the intact batches after the damage.
func repairOf(file string) string {
	return "to keep every intact batch, stop the broker and run " + repairhint.Salvage(path.Dir(file))
}

// withRepair adds the repair to an error that is about a damaged batch.
func withRepair(err error) error {
	if IsDamage(err) {
		return damageError{err}
	}
	return err
}

type damageError struct{ cause error }

func (e damageError) Unwrap() error { return e.cause }
func (e damageError) Error() string {
	return e.cause.Error() + "; " + repairOf(damagedFile(e.cause))
}

// checkRead acts on the outcome of a read in a data root, and returns it.
func (p *Partition) checkRead(err error) error {
	if err == nil || p.broker.root == nil || !IsDamage(err) {
		return err
	}
	file := damagedFile(err)
	p.broker.warn("reading the log: %s; klog verify lists all damage; %s", err, repairOf(file))
	if active, _ := p.Log.ActiveFile(); active == file {
		p.damaged.Store(&file)
		_ = p.rollPastDamage() // every append and Clean tries again
	}
	return err
}

// rollPastDamage starts a new segment if the active one is known to be damaged. Nothing may be
// appended after an error.
func (p *Partition) rollPastDamage() error {
	damaged := p.damaged.Load()
	if damaged == nil {
		return nil
	}
	if active, _ := p.Log.ActiveFile(); active != *damaged {
		return nil
	}
	defer p.withdrawLost() // by the sync of the roll
	return p.Roll()
}
