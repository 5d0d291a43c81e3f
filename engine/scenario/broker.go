package scenario

import (
	"errors"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/segment"
)

func (s *Session) fsync(c *command) *Error {
	log, unsynced := s.node().Log(), s.node().Active().Unsynced()
	if log == nil {
		return s.failure(c, sim.ErrDown)
	}
	if unsynced == 0 {
		s.print("disk", nothingToSync)
		return nil
	}
	s.print("disk", synced, unsynced)
	return s.failure(c, s.node().Sync())
}

func (s *Session) roll(c *command) *Error {
	log := s.node().Log()
	switch {
	case log == nil:
		return s.failure(c, sim.ErrDown)
	case log.TornBytes() > 0:
		return s.impossible(c, errTorn, c.Name())
	case s.node().Active().Size == 0:
		s.print("disk", emptySegment)
	}
	err := s.node().Roll()
	s.printRoll()
	return s.failure(c, err)
}

func (s *Session) wait(c *command) *Error {
	err := s.cluster.Wait(c.Get("DURATION").N)
	s.print("clock", clock, s.cluster.NowMs())
	return s.failure(c, err)
}

func (s *Session) crash(c *command) *Error {
	unsynced, kept := s.node().Unsynced(c.Get("--keep").N)
	if err := s.node().Crash(c.Get("--keep").N); err != nil {
		return s.failure(c, err)
	}
	s.printCrash(unsynced, kept)
	return nil
}

func (s *Session) printCrash(unsynced, kept int64) {
	s.emit(event{"crashed", "lostBytes", unsynced - kept, "keptBytes", kept})
	switch {
	case unsynced == 0:
		s.print("power", crashLosesNothing)
	case kept == 0:
		s.print("power", crashLoses, unsynced)
	default:
		s.print("power", crashKeeps, kept, unsynced)
	}
}

func (s *Session) tear(c *command) *Error {
	active, n := s.node().Active(), c.Get("BYTES").N
	switch {
	case s.node().Up() || n <= active.Size:
	case active.Size == 0:
		return s.impossible(c, errEmptySegment)
	default:
		return s.impossible(c, errTear, n, active.Size)
	}
	if err := s.node().Damage(active.Size-n, nil); err != nil {
		return s.failure(c, err)
	}
	s.emit(event{"torn", "file", active.Name(), "from", active.Size, "to", active.Size - n})
	s.print("disk", torn, active.Name(), active.Size, active.Size-n)
	return nil
}

func (s *Session) flip(c *command) *Error {
	active, pos := s.node().Active(), c.Get("POSITION").N
	switch {
	case s.node().Up():
		return s.failure(c, sim.ErrUp)
	case active.Size == 0:
		return s.impossible(c, errEmptySegment)
	case pos >= active.Size:
		return s.impossible(c, errFlip, pos, active.Size-1)
	}
	data, err := s.node().ReadFile(active.Name())
	if err != nil {
		return s.failure(c, err)
	}
	field := fieldAt(data, int(pos))
	data[pos] ^= 1
	s.emit(event{"flipped", "file", active.Name(), "pos", pos, "field", field,
		"from", int64(data[pos] ^ 1), "to", int64(data[pos])})
	s.print("disk", flipped, pos, field, hexText([]byte{data[pos] ^ 1}), hexText(data[pos:pos+1]))
	return s.failure(c, s.node().Damage(pos, data[pos:]))
}

func (s *Session) restart(c *command) *Error {
	node := s.node()
	if node.Up() {
		if unsynced := s.node().Active().Unsynced(); unsynced > 0 {
			s.print("broker", stopsAndSyncs, unsynced)
		} else {
			s.print("broker", stops)
		}
		if err := node.Stop(); err != nil {
			return s.failure(c, err)
		}
		s.printProducerState(0)
		s.emit(event{"stopped"})
		s.step.explained = len(s.step.events)
		if err := s.cluster.Settle(); err != nil {
			return s.failure(c, err)
		}
		s.printEffects() // its waiting requests are lost
	}
	started := len(s.step.events)
	if err := node.Start(); err != nil {
		return s.failure(c, err)
	}
	log := node.Log()
	s.printSwapRecovery()
	s.printNewStart(started)
	if tail := log.TornBytes(); tail > 0 && c.Has("--no-truncate") {
		s.print("recovery", leavesTail, tail, node.Active().Size-tail)
	} else if tail > 0 {
		report, err := log.TruncateTail()
		if err != nil {
			return s.failure(c, err)
		}
		s.print("recovery", truncates, report.Kept, s.say(damage(report.Reason)), report.Dropped)
	}
	s.print("broker", starts, log.LogEnd(), len(node.Segments()))
	s.printProducerState(started)
	for _, id := range log.ProducerIDs() {
		s.print("window", rebuilt, id, s.window(id))
	}
	s.step.explained = len(s.step.events)
	return s.failure(c, s.cluster.Rejoin(node.Node))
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
