package scenario

import (
	"errors"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/segment"
)

func (s *Session) fsync(c *command) *Error {
	s.step.otherwise = func() {
		if len(s.step.targets) == 1 {
			s.printAt(s.target(), "disk", nothingToSync)
		} else {
			s.print("disk", nothingToSync)
		}
	}
	for _, r := range s.step.targets {
		if unsynced := r.Active().Unsynced(); unsynced > 0 {
			s.printAt(r, "disk", synced, unsynced)
			if err := r.Sync(); err != nil {
				return s.failure(c, err)
			}
		}
	}
	return nil
}

func (s *Session) roll(c *command, r *sim.Replica) *Error {
	if r.Active().Size == 0 {
		s.printAt(r, "disk", emptySegment)
	}
	err := r.Roll()
	s.printRoll(r)
	return s.failure(c, err)
}

func (s *Session) wait(c *command) *Error {
	err := s.cluster.Wait(c.Get("DURATION").N)
	s.print("clock", clock, s.cluster.NowMs())
	return s.failure(c, err)
}

func (s *Session) crash(c *command) *Error {
	n, keep := s.target().Node, c.Get("--keep").N
	unsynced, kept := n.Unsynced(keep)
	if err := n.Crash(keep); err != nil {
		return s.failure(c, err)
	}
	s.printCrash(n, unsynced, kept)
	return nil
}

func (s *Session) printCrash(n *sim.Node, unsynced, kept int64) {
	s.emit(n, nil, event{"crashed", "lostBytes", unsynced - kept, "keptBytes", kept})
	switch {
	case unsynced == 0:
		s.printOn(n, "power", crashLosesNothing)
	case kept == 0:
		s.printOn(n, "power", crashLoses, unsynced)
	default:
		s.printOn(n, "power", crashKeeps, kept, unsynced)
	}
}

func (s *Session) canTear(c *command, r *sim.Replica) *Error {
	switch size, n := r.Active().Size, c.Get("BYTES").N; {
	case r.Up() || n <= size:
		return s.needDown(c, r)
	case size == 0:
		return s.impossibleAt(c, r, errEmptySegment)
	default:
		return s.impossibleAt(c, r, errTear, n, size)
	}
}

func (s *Session) tear(c *command, r *sim.Replica) *Error {
	active := r.Active()
	size := active.Size - c.Get("BYTES").N
	if err := r.Damage(size, nil); err != nil {
		return s.failure(c, err)
	}
	s.emit(r.Node, r.Partition, event{"torn", "file", active.Name(), "from", active.Size, "to", size})
	s.printAt(r, "disk", torn, active.Name(), active.Size, size)
	return nil
}

func (s *Session) canFlip(c *command, r *sim.Replica) *Error {
	switch size, pos := r.Active().Size, c.Get("POSITION").N; {
	case r.Up() || pos < size:
		return s.needDown(c, r)
	case size == 0:
		return s.impossibleAt(c, r, errEmptySegment)
	default:
		return s.impossibleAt(c, r, errFlip, pos, size-1)
	}
}

func (s *Session) flip(c *command, r *sim.Replica) *Error {
	name, pos := r.Active().Name(), c.Get("POSITION").N
	data, err := r.ReadFile(name)
	if err != nil {
		return s.failure(c, err)
	}
	field, walked := fieldAt(data, int(pos))
	s.cluster.Spend(walked)
	data[pos] ^= 1
	s.emit(r.Node, r.Partition, event{"flipped", "file", name, "pos", pos, "field", field,
		"from", int64(data[pos] ^ 1), "to", int64(data[pos])})
	s.printAt(r, "disk", flipped, pos, field, hexText([]byte{data[pos] ^ 1}), hexText(data[pos:pos+1]))
	return s.failure(c, r.Damage(pos, data[pos:]))
}

func (s *Session) restart(c *command) *Error {
	if c.Broker().Text == syntax.Coordinator {
		return s.failure(c, s.restartCoordinator())
	}
	n := s.target().Node
	if n.Up() {
		if err := s.stop(n); err != nil {
			return s.failure(c, err)
		}
	}
	started := len(s.step.events)
	if err := n.Start(); err != nil {
		return s.failure(c, err)
	}
	for _, r := range n.Replicas() {
		if err := s.recoverLog(r, started, !c.Has("--no-truncate")); err != nil {
			return s.failure(c, err)
		}
	}
	s.step.explained = len(s.step.events)
	s.watcher.Restarted(n)
	return s.failure(c, s.cluster.Rejoin(n))
}

func (s *Session) stop(n *sim.Node) error {
	if unsynced, _ := n.Unsynced(0); unsynced > 0 {
		s.printOn(n, "broker", stopsAndSyncs, unsynced)
	} else {
		s.printOn(n, "broker", stops)
	}
	if err := n.Stop(); err != nil {
		return err
	}
	for _, r := range n.Replicas() {
		s.printProducerState(r, 0)
	}
	s.emit(n, nil, event{"stopped"})
	s.step.explained = len(s.step.events)
	if err := s.cluster.Settle(); err != nil {
		return err
	}
	s.printEffects() // its waiting requests are lost
	return nil
}

// recoverLog truncates a damaged tail if asked to, and reports how the log was opened: the step's
// events from index started on.
func (s *Session) recoverLog(r *sim.Replica, started int, truncate bool) error {
	log := r.Log()
	s.printSwapRecovery(r)
	s.printNewStart(r, started)
	if tail := log.TornBytes(); tail > 0 && !truncate {
		s.printAt(r, "recovery", leavesTail, tail, r.Active().Size-tail)
	} else if tail > 0 {
		report, err := log.TruncateTail()
		if err != nil {
			return err
		}
		s.printAt(r, "recovery", truncates, report.Kept, s.say(damage(report.Reason)), report.Dropped)
	}
	s.printAt(r, "broker", starts, log.LogEnd(), len(r.Segments()))
	s.printProducerState(r, started)
	for _, id := range log.ProducerIDs() {
		s.printAt(r, "window", rebuilt, id, window(r, id))
	}
	return nil
}

// damage says what is wrong with a stored batch.
func damage(err error) message {
	switch {
	case errors.Is(err, batch.ErrOldMagic): // its cause is a CRC of the old format
	case errors.Is(err, batch.ErrTorn):
		return isIncomplete
	case errors.Is(err, batch.ErrCRC):
		return failsCRC
	case errors.Is(err, segment.ErrOffsetOrder):
		return isOutOfOrder
	}
	return hasBadHeader
}
