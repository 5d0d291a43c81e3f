package run

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/internal/view/model"
)

// canWait refuses a wait that would exceed the limit on time or on records.
func (s *kafkaMode) canWait(c *command, _ *model.Log) *Error {
	ms := c.Get("DURATION").N
	err := s.needTime(c, ms, ms)
	if err != nil || !s.looksAhead() {
		return err
	}
	later := s.ahead.later[c]
	// A second less, because loadIn rounds each of several waits down.
	err = s.needTime(c, ms+later.totalMs, ms+max(later.undisturbedMs-1000, 0))
	if err != nil {
		err.Message = s.say(errWithLaterWaits, err.Message)
	}
	return err
}

// needTime refuses to let totalMs pass, with the present loads running for loadedMs.
func (s *kafkaMode) needTime(c *command, totalMs, loadedMs int64) *Error {
	if s.cluster.NowMs()-sim.StartMs+totalMs > maxDays*option.Day {
		return s.overLimit(c, errDays, maxDays)
	}
	return s.needRoom(c, s.loadIn(loadedMs))
}

// waitWithinLimit gives up early if the heartbeats and empty fetches of the remaining time would
// exceed the limit on operations. A period without events tells what they cost.
func (s *kafkaMode) waitWithinLimit(c *command) *Error {
	cluster := s.cluster
	endMs := cluster.NowMs() + c.Get("DURATION").N
	startMs, events, spent := cluster.NowMs(), s.events, cluster.Operations()
	endPeriod := func() {
		ms, operations := cluster.NowMs()-startMs, cluster.Operations()-spent
		isIdle := s.events == events
		s.ahead.addPeriod(ms, operations, isIdle)
		leftMs := endMs - cluster.NowMs()
		waitIsTooLong := isIdle && cluster.Operations()+leftMs/quietMs*operations > s.config.MaxOperations
		if waitIsTooLong || s.cannotIdleFor(leftMs+s.ahead.later[c].undisturbedMs) {
			cluster.Abandon()
		}
		startMs, events, spent = cluster.NowMs(), s.events, cluster.Operations()
	}
	var check *sim.Timer
	check = cluster.NewTimer(sim.TimeoutsTurn, func() error {
		endPeriod()
		check.Set(cluster.NowMs() + quietMs)
		return nil
	})
	check.Set(cluster.NowMs() + quietMs)
	defer check.Stop()
	err := s.wait(c)
	events++ // the end of a wait is an event, but no activity
	endPeriod()
	return err
}

func (s *kafkaMode) looksAhead() bool {
	return s.cluster.Operations() > s.config.MaxOperations/lookAheadShare
}

// cannotIdleFor reports whether the cluster has come to rest, and would exceed the limit on
// operations in some more time. It counts nine tenths of the measured cost, to allow for the
// periodic tasks that the measured period has had once too often.
func (s *kafkaMode) cannotIdleFor(ms int64) bool {
	f := &s.ahead
	if !s.looksAhead() || f.idleMs <= max(quietMs, f.longestTimeoutMs) {
		return false
	}
	perMs := 0.9 * float64(f.idleOperations) / float64(f.idleMs)
	return perMs*float64(ms) > float64(s.config.MaxOperations-s.cluster.Operations())
}
