package search

import (
	"iter"
	"slices"

	"kaenlog/engine/tool/audit/internal/settings"
)

// The space of the search. site/docs/audit.md lists its faults. Their timing varies too:
//
//   - A fault of a request hits either of the next two Produce requests. The network is slow, so
//     two batches are in flight together.
//   - A broker fails between writes. A leader also loses power, or is killed, while a response is
//     on its way.
//   - After a broker fails, a history continues a second later, or waits until the ISR has shrunk.
//     If it waits, the brokers return in the order in which they failed, or in the reverse order.
//   - A consumer fails between polls, or halfway through the records of a poll.
//   - A fault during a write also hits the producer's first batch. A consumer's fault also comes
//     before its group's first commit, unless the consumer commits as soon as it gets a partition.

type kind int

const (
	dropResponse kind = iota
	dropRequest
	refuseRequest

	cutPower
	killBroker
	stopBroker
	cutOff  // from the brokers and the controller
	isolate // from the brokers only

	killConsumer
	pauseConsumer
)

func (k kind) isOfRequest() bool  { return k <= refuseRequest }
func (k kind) isOfConsumer() bool { return k >= killConsumer }
func (k kind) isOfBroker() bool   { return !k.isOfRequest() && !k.isOfConsumer() }

type fault struct {
	kind kind

	nth          int  // of the Produce requests that two sends lead to, counted from 0
	hitsFollower bool // the next in line, instead of the leader
	lasts        bool // until the cluster has reacted; else the next thing happens a second later
	interrupts   bool // a leader's response, or a consumer's work
}

// history is a list of faults that overlap. One that has ended and settled before the next would
// leave the cluster as it was.
type history struct {
	faults     []fault
	isFresh    bool // no record has been acknowledged or committed before
	isReversed bool // the last broker to fail is the first to return
	consumer   int  // of setup.consumers
}

func (h history) count(is func(kind) bool) (n int) {
	for _, f := range h.faults {
		if is(f.kind) {
			n++
		}
	}
	return n
}

// histories yields those with n faults for a focus, each with its index. Fresh ones come last, so
// that a finding is only fresh if it has to be. Each history overwrites the faults of the last.
func (s *setup) histories(n int, focus Problem) iter.Seq2[int, history] {
	return func(yield func(int, history) bool) {
		if s.scope == ofOutage {
			yield(0, history{faults: slices.Repeat([]fault{{kind: stopBroker}}, n)})
			return
		}
		index := -1
		isPlayed := s.filter(focus)
		number := func(h history) bool {
			if !isPlayed(h) || s.scope == ofConsumer && h.isFresh && h.count(kind.isOfConsumer) == 0 {
				return true
			}
			index++
			return yield(index, h)
		}
		for _, isFresh := range []bool{false, true} {
			if !s.extend(history{isFresh: isFresh}, n, number) {
				return
			}
		}
	}
}

func (s *setup) extend(h history, n int, yield func(history) bool) bool {
	if len(h.faults) < n {
		longer := h
		longer.faults = append(slices.Clip(h.faults), fault{})
		for _, f := range s.nextFaults(h) {
			longer.faults[len(h.faults)] = f
			if !s.extend(longer, n, yield) {
				return false
			}
		}
		return true
	}
	consumers := 1
	if h.count(kind.isOfConsumer) > 0 {
		consumers = len(s.consumers)
	}
	orderMatters := h.count(kind.isOfBroker) > 1 &&
		slices.ContainsFunc(h.faults, func(f fault) bool { return f.lasts })
	for h.consumer = range consumers {
		reversed := h
		reversed.isReversed = true
		if !yield(h) || orderMatters && !yield(reversed) {
			return false
		}
	}
	return true
}

// nextFaults returns those that can follow a history's.
func (s *setup) nextFaults(h history) (next []fault) {
	isFirst := len(h.faults) == 0
	var last fault
	if !isFirst {
		last = h.faults[len(h.faults)-1]
	}
	from := 0
	if !isFirst && last.kind.isOfRequest() {
		from = last.nth + 1
	}
	for nth := from; nth < from+2; nth++ {
		for k := dropResponse; k.isOfRequest(); k++ {
			if k != dropResponse || s.Values[settings.Acks] != "0" {
				next = append(next, fault{kind: k, nth: nth})
			}
		}
	}
	if !h.isFresh || h.count(kind.isOfRequest) == len(h.faults) {
		next = append(next, s.brokerFaults(h)...)
	}
	if s.scope == ofConsumer && (!h.isFresh || isFirst && !s.CommitsOnAssignment) {
		for _, interrupts := range []bool{true, false} {
			next = append(next, fault{kind: killConsumer, interrupts: interrupts},
				fault{kind: pauseConsumer, interrupts: interrupts})
		}
	}
	return next
}

func (s *setup) brokerFaults(h history) (all []fault) {
	hasFollowers := s.number(settings.Replicas) > 1
	for k := cutPower; k.isOfBroker(); k++ {
		if k == isolate && !hasFollowers {
			continue
		}
		for _, lasts := range []bool{false, true} {
			if !h.isFresh {
				all = append(all, fault{kind: k, lasts: lasts})
			}
			// A killed follower stands for one that is stopped or cut off: it keeps what it has.
			if !h.isFresh && hasFollowers && k != stopBroker && k != cutOff {
				all = append(all, fault{kind: k, lasts: lasts, hitsFollower: true})
			}
			if k <= killBroker { // any other leader still answers
				all = append(all, fault{kind: k, lasts: lasts, interrupts: true})
			}
		}
	}
	return all
}
