package search

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/tool/audit/internal/settings"
)

// A slow network holds a response for holdMs, and a second batch leaves after spacingMs. Both are
// on top of linger.ms.
const (
	holdMs    = 600
	spacingMs = 200
)

// marginMs follows a timer, so that a script also holds on a real cluster, where that may be late.
const marginMs = 2 * second

// commands has the line that causes each kind of fault, where % is the broker.
var commands = map[kind]string{
	dropResponse:  "fault Produce,drop-response",
	dropRequest:   "fault Produce,drop-request",
	refuseRequest: "fault Produce,error=NOT_ENOUGH_REPLICAS",
	cutPower:      "crash %", killBroker: "kill %", stopBroker: "stop %",
	cutOff: "isolate % --controller", isolate: "isolate %",
	killConsumer: "kill " + consumerName, pauseConsumer: "freeze " + consumerName,
}

// play runs a history to its end.
func (s *setup) play(h history) *trial {
	t := s.newTrial()
	t.start(h)
	switch {
	case t.err != nil:
	case s.scope == ofOutage:
		t.playOutage(len(h.faults))
	default:
		t.playFaults(h)
	}
	return t
}

func (t *trial) playFaults(h history) {
	t.excusesFailures = h.isFresh
	for i, f := range h.faults {
		rest := h.faults[i+1:]
		switch {
		case f.kind.isOfBroker():
			t.hitBroker(f, i > 0 && h.faults[i-1].kind.isOfRequest())
		case f.kind.isOfConsumer():
			t.hitConsumer(f, t.consumers[h.consumer])
		default:
			t.addRule(f)
			if len(rest) == 0 || !rest[0].kind.isOfRequest() {
				t.sendTwoSlowly()
			}
		}
	}
	if len(h.faults) == 0 {
		t.sendTwoSlowly()
	}
	t.repair(h.isReversed)
	t.waitUntil(t.isSettled)
	t.send(1)
	t.waitUntil(t.isSettled)
}

func (t *trial) start(h history) {
	hasConsumer := t.scope == ofConsumer
	t.do(t.config)
	t.do(t.producer)
	if hasConsumer {
		// auto.offset.reset=none throws without a commit, so only a restarted consumer gets it.
		t.do(strings.Replace(t.consumers[h.consumer], "reset=none", "reset=earliest", 1))
	}
	t.poll(min(second, t.number(settings.CommitInterval)/2), t.isConsumed) // before any auto-commit
	if !h.isFresh {
		t.do("send " + t.nextValues(1))
		t.waitUntil(func() bool {
			return t.isSettled() && (!hasConsumer || t.model.Group(groupName).TotalLag() == 0)
		})
		if hasConsumer {
			t.wait(marginMs)
		}
	}
}

func (t *trial) addRule(f fault) {
	rule := commands[f.kind]
	if f.kind == refuseRequest && t.Values[settings.Acks] != "all" {
		rule = "fault Produce,error=CORRUPT_MESSAGE" // only acks=all can lack replicas
	}
	if f.nth > 0 {
		rule += ",after=" + strconv.Itoa(f.nth)
	}
	t.do(rule + ",once")
}

// roundedLingerMs keeps a script's times round. The margins cover the remainder.
func (t *trial) roundedLingerMs() int64 { return t.number(settings.Linger) / 100 * 100 }

// sendSlowly leaves a batch at the leader whose response is yet to come.
func (t *trial) sendSlowly() {
	lingerMs := t.roundedLingerMs()
	t.take(step{isOptional: true,
		line: "fault Produce,delay=" + narration.Duration(lingerMs+holdMs) + ",once"})
	t.send(1)
	t.wait(lingerMs + spacingMs)
}

func (t *trial) sendTwoSlowly() {
	t.sendSlowly()
	t.send(1)
}

// victim returns the replica that a fault hits, or nil if none is left for it.
func (t *trial) victim(f fault) *model.Log {
	p := t.partition()
	for _, l := range p.Replicas {
		canFail := l.Up && !l.Stopping && (!l.Isolated || l == p.Leader)
		if (l == p.Leader) != f.hitsFollower && canFail {
			return l
		}
	}
	return nil
}

func (t *trial) hitBroker(f fault, followsRequest bool) {
	if followsRequest { // the first response has come, and a retry has not
		t.wait(holdMs - spacingMs + t.number(settings.Linger) + t.number(settings.RetryBackoff)/2)
	}
	if f.interrupts {
		t.sendSlowly()
	}
	l := t.victim(f)
	if l == nil {
		t.targets = append(t.targets, "")
		return
	}
	t.targets = append(t.targets, l.Name)
	t.do(strings.Replace(commands[f.kind], "%", l.Name, 1))
	t.send(1)
	if !f.lasts {
		t.wait(second)
		return
	}
	p := t.partition()
	t.waitUntil(func() bool {
		return l.Fenced || f.kind == isolate && (!p.ISR.Has(l.ID) || p.ISR.Len() == 1 || p.Leaderless)
	})
	t.wait(marginMs)
	t.sendIfPossible()
	if p.Leaderless || t.Values[settings.Acks] == "all" && p.ISR.Len() < p.MinISR() {
		t.excusesFailures = true
	}
}

// sendIfPossible sends a record, and waits for it unless the partition takes no writes.
func (t *trial) sendIfPossible() {
	p := t.partition()
	t.send(1)
	t.waitUntil(func() bool { return t.isAnswered() || p.Leaderless || p.ISR.Len() < p.MinISR() })
}

// repair brings the brokers back one by one.
func (t *trial) repair(isReversed bool) {
	names := slices.Clone(t.targets)
	if isReversed {
		slices.Reverse(names)
	}
	var last *model.Broker
	for _, name := range names {
		b := t.model.Broker(name)
		if b == nil || b.Reachable() && !b.Stopping {
			continue
		}
		if last != nil && b.Fenced {
			t.waitUntil(func() bool { return !last.Fenced })
			t.sendIfPossible()
			if t.lastRecord().Failed() { // the next repair has waited for that
				t.excusesFailures = true
			}
		}
		last = b
		if b.Isolated {
			t.do("heal " + name)
		}
		if !b.Up || b.Stopping {
			t.do("restart " + name)
		}
	}
}

func (t *trial) hitConsumer(f fault, replacement string) {
	c := t.model.Consumer("")
	if c.Ended() {
		return
	}
	if f.interrupts { // the first of two records is done
		t.do("rate " + consumerName + " 1/s")
		t.send(2)
		t.wait(t.roundedLingerMs() + 1500)
	}
	if c.Ended() {
		return
	}
	t.do(commands[f.kind])
	t.send(1)
	t.wait(second)
	if f.kind == killConsumer {
		t.do(replacement)
	} else {
		t.waitUntil(func() bool { return !c.Group.Lists(c.Run) })
		t.do("thaw " + consumerName)
		t.take(step{line: "rate " + consumerName + " 100/s", isOptional: true}) // to stay slow is a fault
	}
	t.waitUntil(func() bool { return c.Ended() || c.Group.Owners[t.partition().Name] == c.Run })
}
