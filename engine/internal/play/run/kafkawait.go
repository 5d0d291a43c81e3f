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
	later := s.ahead.later[c.Line]
	// The loads count for one second less, because loadIn rounds each of several waits down.
	laterLoadedMs := max(later.undisturbedMs-1000, 0)
	err = s.needTime(c, ms+later.totalMs, ms+laterLoadedMs)
	if err != nil {
		err.Message = s.say(errWithLaterWaits, err.Message)
	}
	return err
}

// needTime refuses a command if totalMs more would exceed the limit on time, or if the current
// loads would exceed the limit on records in loadedMs.
func (s *kafkaMode) needTime(c *command, totalMs, loadedMs int64) *Error {
	elapsedMs := s.cluster.NowMs() - sim.StartMs
	if elapsedMs+totalMs > maxDays*option.Day {
		return s.overLimit(c, errDays, maxDays)
	}
	return s.needRoom(c, s.loadIn(loadedMs))
}

// waitWithinLimit runs a wait. It gives up early if the heartbeats and empty fetches of the
// remaining time would exceed the limit on operations.
func (s *kafkaMode) waitWithinLimit(c *command) *Error {
	cluster := s.cluster
	meter := &waitMeter{
		mode:    s,
		endMs:   cluster.NowMs() + c.Get("DURATION").N,
		laterMs: s.ahead.later[c.Line].undisturbedMs,
	}
	meter.startPeriod()

	var timer *sim.Timer
	timer = cluster.NewTimer(sim.TimeoutsTurn, func() error {
		meter.endPeriod()
		meter.startPeriod()
		s.onLongWait()
		timer.Set(cluster.NowMs() + quietMs)
		return nil
	})
	timer.Set(cluster.NowMs() + quietMs)
	defer timer.Stop()

	err := s.wait(c)
	meter.startEvents++ // the end of a wait is an event, but does not count as activity
	meter.endPeriod()
	return err
}

// waitMeter measures a wait in periods of quietMs. A period without events shows how many
// operations the idle cluster costs.
type waitMeter struct {
	mode    *kafkaMode
	endMs   int64 // when the wait ends
	laterMs int64 // how much longer the script waits before it next changes the cluster

	// The clock and the counters at the start of the current period.
	startMs         int64
	startEvents     int
	startOperations int64
}

func (m *waitMeter) startPeriod() {
	m.startMs = m.mode.cluster.NowMs()
	m.startEvents = m.mode.events
	m.startOperations = m.mode.cluster.Operations()
}

// endPeriod records the period's cost, and abandons the run if the remaining time cannot fit.
func (m *waitMeter) endPeriod() {
	s := m.mode
	nowMs := s.cluster.NowMs()
	periodCost := s.cluster.Operations() - m.startOperations
	isIdle := s.events == m.startEvents
	s.ahead.addPeriod(nowMs-m.startMs, periodCost, isIdle)

	leftMs := m.endMs - nowMs
	periodsLeft := leftMs / quietMs
	isTooLong := isIdle && periodsLeft*periodCost > s.operationsLeft()
	if isTooLong || s.cannotIdleFor(leftMs+m.laterMs) {
		s.cluster.Abandon()
	}
}

func (s *kafkaMode) operationsLeft() int64 {
	return s.config.MaxOperations - s.cluster.Operations()
}

// looksAhead reports whether the script's later waits count yet: see lookAheadShare.
func (s *kafkaMode) looksAhead() bool {
	return s.cluster.Operations() > s.config.MaxOperations/lookAheadShare
}

// cannotIdleFor reports whether the cluster has come to rest, and would exceed the limit on
// operations if it stayed idle for ms more.
func (s *kafkaMode) cannotIdleFor(ms int64) bool {
	isAtRest := s.ahead.idleMs > max(quietMs, s.ahead.longestTimeoutMs)
	if !s.looksAhead() || !isAtRest {
		return false
	}
	// Not all of the measured cost counts, because it may include an extra run of a periodic task.
	const countedShare = 0.9
	costPerMs := countedShare * float64(s.ahead.idleOperations) / float64(s.ahead.idleMs)
	return costPerMs*float64(ms) > float64(s.operationsLeft())
}
