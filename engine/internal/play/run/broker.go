package run

import (
	"kaenlog/engine/internal/view/model"
)

func (s *runner) fsync(c *command, l *model.Log) *Error {
	if l.Active().Unsynced() == 0 {
		return nil
	}
	return s.failure(c, s.replica(l).Sync())
}

func (s *runner) roll(c *command, l *model.Log) *Error { return s.failure(c, s.replica(l).Roll()) }

func (s *runner) lookup(c *command, l *model.Log) *Error {
	found, err := s.replica(l).Lookup(c.Get("OFFSET").N)
	if s.last.lookup = nil; err == nil { // the broker's error is a result
		s.last.lookup = &found
	}
	return nil
}

func (s *runner) wait(c *command) *Error {
	return s.failure(c, s.mode.advance(c.Get("DURATION").N))
}

func (s *runner) crashBroker(c *command) *Error {
	return s.failure(c, s.replica(s.target()).Crash(c.Get("--keep").N))
}

func (s *runner) canTear(c *command, r *model.Log) *Error {
	switch size, n := r.Active().Size, c.Get("BYTES").N; {
	case r.Up || n <= size:
		return s.needDown(c, r)
	case size == 0:
		return s.impossibleAt(c, r, errEmptySegment)
	default:
		return s.impossibleAt(c, r, errTear, n, size)
	}
}

func (s *runner) tear(c *command, l *model.Log) *Error {
	return s.failure(c, s.replica(l).Damage(l.Active().Size-c.Get("BYTES").N, nil))
}

func (s *runner) canFlip(c *command, r *model.Log) *Error {
	switch size, pos := r.Active().Size, c.Get("POSITION").N; {
	case r.Up || pos < size:
		return s.needDown(c, r)
	case size == 0:
		return s.impossibleAt(c, r, errEmptySegment)
	default:
		return s.impossibleAt(c, r, errFlip, pos, size-1)
	}
}

func (s *runner) flip(c *command, l *model.Log) *Error {
	r, pos := s.replica(l), c.Get("POSITION").N
	data, err := r.ReadFile(l.Active().Name())
	if err != nil {
		return s.failure(c, err)
	}
	s.cluster.Spend(s.out.Flipping(data, pos))
	data[pos] ^= 1
	return s.failure(c, r.DamageByte(data, pos))
}
