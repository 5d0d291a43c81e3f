package search

import "kaenlog/engine/tool/audit/internal/settings"

// Most pairs of faults cannot cause a given problem, or only where another pair does too, and the
// search skips those. TestPruningChangesNoVerdict compares the rest with all pairs. Nothing is
// skipped at three faults, where that comparison would take hours.
const prunedFaults = 2

// maxBackoffMs is Java's retry.backoff.max.ms, which a few retries reach.
const maxBackoffMs = 1000

// focus returns the problem whose histories are played for this one, or "" for all histories.
func (p Problem) focus(faults int) Problem {
	switch {
	case faults != prunedFaults:
		return ""
	case p == Reordered:
		return Duplicated
	}
	return p
}

// filter returns a function that reports whether a history is played for a focus.
func (s *setup) filter(focus Problem) func(history) bool {
	switch {
	case focus == Lost && s.losesOnlyWithoutPower():
		return history.destroysCopies
	case focus == Duplicated:
		return history.retriesTwice
	case focus == Skipped && s.Values[settings.Reset] == "latest": // a shorter log may cause a reset
		return func(h history) bool { return h.movesConsumer() || h.destroysCopies() }
	case focus == Skipped:
		return history.movesConsumer
	case focus == Repeated:
		return func(h history) bool {
			return h.movesConsumer() || h.cutsPower() && h.count(kind.isOfRequest) == 0
		}
	case focus == Failed && s.outwaitsTwoFaults():
		return history.stallsTwice
	case focus == Failed:
		return func(h history) bool { return !h.isFresh } // see excusesFailures
	}
	return func(history) bool { return true }
}

// losesOnlyWithoutPower reports whether every leader has had each acknowledged record, and a sync
// does not depend on how many records a history sends.
func (s *setup) losesOnlyWithoutPower() bool {
	const moreThanAnyHistory = 100
	flush := s.number(settings.FlushMessages)
	return s.Values[settings.Acks] == "all" && s.Values[settings.Unclean] == "false" &&
		(flush == 1 || flush >= moreThanAnyHistory)
}

// outwaitsTwoFaults reports whether the producer still retries when the slowest timer has run out
// twice. If not, a failure depends on the exact timing of a pair.
func (s *setup) outwaitsTwoFaults() bool {
	requestMs := s.number(settings.RequestTimeout)
	stallMs := 2 * max(requestMs, s.number(settings.BrokerSession), s.number(settings.LagTime)*3/2)
	return s.number(settings.DeliveryTimeout) >= stallMs+requestMs &&
		s.number(settings.Retries)*maxBackoffMs >= stallMs &&
		s.number(settings.RetryBackoff) <= maxBackoffMs
}

func (h history) both(is func(fault) bool) bool { return is(h.faults[0]) && is(h.faults[1]) }

func (h history) cutsPower() bool {
	return h.faults[0].kind == cutPower || h.faults[1].kind == cutPower
}

// destroysCopies selects a power cut and another broker's fault. One that interrupts a response
// would only add a record that is not acknowledged.
func (h history) destroysCopies() bool {
	return h.cutsPower() && h.both(func(f fault) bool { return f.kind.isOfBroker() && !f.interrupts })
}

// retriesTwice selects faults that each hit a batch in flight, in quick succession.
func (h history) retriesTwice() bool {
	return !h.isReversed && !h.faults[0].lasts &&
		h.both(func(f fault) bool { return f.kind.isOfRequest() || f.interrupts })
}

// movesConsumer selects the faults that send a consumer back to its commit, and those of the leader
// that can shorten the log under it.
func (h history) movesConsumer() bool {
	return !h.isReversed && h.both(func(f fault) bool {
		shortensLog := f.kind == cutPower && !f.interrupts || f.kind == isolate && f.lasts
		return f.kind.isOfConsumer() || shortensLog && !f.hitsFollower
	})
}

// stallsTwice selects the longest delays: a broker goes silent, and only a timer reveals it.
func (h history) stallsTwice() bool {
	return !h.isReversed && h.both(func(f fault) bool {
		return f.lasts && !f.interrupts && f.kind != killBroker && f.kind != stopBroker
	})
}
