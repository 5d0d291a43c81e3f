package run

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/scripts/check/testtier"
)

var (
	classicAssignor = regexp.MustCompile(` partition.assignment.strategy=\S+`)
	classicAPI      = regexp.MustCompile(`\b(JoinGroup|SyncGroup|Heartbeat|LeaveGroup)\b`)
	classicClaim    = regexp.MustCompile(
		`.*([Gg]eneration|[ (]session\.timeout\.ms|initial\.rebalance|the rebalance|JoinGroup).*`)
)

// withConsumerProtocol moves all members of a history to that protocol.
func (w *faultWriter) withConsumerProtocol(h faultHistory) faultHistory {
	for _, lines := range [][]string{h.setup, h.faults} {
		for i, line := range lines {
			line = classicAssignor.ReplaceAllString(line, "")
			line = classicAPI.ReplaceAllString(line, "ConsumerGroupHeartbeat")
			line = strings.Replace(line, " session.", " group.consumer.session.", 1)
			if strings.HasPrefix(line, "consumer ") && strings.Contains(line, "--group") {
				line += " group.protocol=consumer" + w.sometimes("group.remote.assignor=range")
			}
			lines[i] = line
		}
	}
	return h
}

// churn returns a history in which members come, go and stall. They commit only finished work.
func (w *faultWriter) churn() faultHistory {
	w.sessionMs = 4000
	h := faultHistory{setup: []string{
		"config mode=kafka replicas=3 partitions=4 auto.offset.reset=earliest " +
			"session.timeout.ms=12000 max.poll.interval.ms=9000",
		"consumer dan --group cooks", "load 1/s"}}
	for range 14 {
		name := w.one("ann", "bob", "cat")
		rule := "fault " + w.one("Heartbeat", "Heartbeat", "OffsetCommit") + "," +
			w.one("drop-request", "drop-response", "delay=4s") + "," + w.one("once", "times=3")
		h.add(w.one(w.member(name, "cooks"), w.member(name, "cooks"), w.member(name, "cooks"), rule,
			"kill "+name, "restart coordinator", "restart C", "topic orders partitions=6",
			"rate "+name+" 0", "freeze "+name+";"+w.wait()+";thaw "+name), w.wait())
	}
	h.add("rate cooks 50/s")
	return w.withConsumerProtocol(h)
}

// recoversWithOneOwner adds to groupsRecover that nobody takes a partition which another member of
// the group still has.
func recoversWithOneOwner(s *trial, h faultHistory) error {
	var overlap error
	s.AddObserver(func(e event.Event) {
		taken, ok := e.What.(event.MemberEvent)
		if !ok || taken.Kind != event.Taken {
			return
		}
		owners := map[string]string{}
		for _, l := range s.model.Run(taken.Member).Group.Listed {
			if l.Member.State == event.Unjoined {
				continue // it knows that it has lost them
			}
			for _, p := range l.Member.Owned {
				if owners[p] != "" {
					overlap = fmt.Errorf("%s and %s own %s", owners[p], l.Member.Name, p)
				}
				owners[p] = l.Member.Name
			}
		}
	})
	err := groupsRecover(s, h)
	return cmp.Or(overlap, err)
}

func TestConsumerProtocolRecoversWithOneOwner(t *testing.T) {
	testtier.Require(t, testtier.CI)
	property(recoversWithOneOwner).check(t, 60, (*faultWriter).churn)
}

func TestConsumerProtocolSurvivesBrokerFaults(t *testing.T) {
	testtier.Require(t, testtier.CI)
	property(recoversWithOneOwner).check(t, 40, func(w *faultWriter) faultHistory {
		h := w.hosted(3)
		h.setup = append(h.setup, "consumer eve --group cooks") // a restart can end a static member
		return w.withConsumerProtocol(h)
	})
}

func (w *faultWriter) anyConsumerProtocol() faultHistory {
	if w.IntN(2) == 0 {
		return w.churn()
	}
	return w.withConsumerProtocol(w.recklessWithGroups())
}

func TestConsumerProtocolMatchesTheModelAfterEachLine(t *testing.T) {
	testtier.Require(t, testtier.CI)
	property(modelMatchesAfterEachLine).check(t, 30, func(w *faultWriter) faultHistory {
		h := w.anyConsumerProtocol()
		w.insert(&h, "consumer classic --group cooks")
		return h
	})
}

func TestConsumerProtocolIsTheSameWhenWatched(t *testing.T) {
	testtier.Require(t, testtier.CI)
	property(isTheSameWhenWatched).check(t, 10, (*faultWriter).anyConsumerProtocol)
}

func TestConsumerProtocolIsToldWithoutClassicTerms(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for seed := range 8 {
		h := newFaultWriter(seed).anyConsumerProtocol()
		h.add("show groups", "show offsets", "describe groups", "logs ann", "logs bob")
		s := &trial{Session: New(Options{Story: true})}
		if err := s.play(h); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		storyOf(t, s.Session)
		if line := classicClaim.FindString(s.Text()); line != "" {
			t.Errorf("seed %d: %s", seed, line)
		}
	}
}

// moveClaims add to headlineClaims what the consumer protocol's headlines claim.
var moveClaims = []headlineClaim{
	claim(`The group “(\w+)” is moving (\d+) partition`, func(w *witness, words []string) bool {
		awaited := 0
		for _, row := range w.state.Where("assignments", "group", words[0]) {
			if row["standing"] == "moving" {
				awaited++
			}
		}
		return awaited == toInt(words[1])
	}),
	claim(`consumer (\w+) waits for P(\d)`, func(w *witness, words []string) bool {
		return w.state["assignments"]["consumer:"+words[0]+"/orders-"+words[1]]["standing"] == "moving"
	}),
	claim(`waits for P(\d)(?: from consumer (\w+)|, which is free)`,
		func(w *witness, words []string) bool {
			for _, row := range w.state.Where("assignments", "partition", "orders-"+words[0]) {
				isOwner := row["group"] == "cooks" && row["standing"] == "owned"
				if isOwner && row["actor"] != "consumer:"+words[1] {
					return false
				}
			}
			return true
		}),
	claim(`until (group.consumer.)?session.timeout.ms`, func(w *witness, words []string) bool {
		return (words[0] != "") == (w.state["groups"]["cooks"]["protocol"] == "consumer")
	}),
}

func TestConsumerProtocolHeadlinesFollowFromWhatHappened(t *testing.T) {
	testtier.Require(t, testtier.CI)
	seen := map[string]bool{}
	for seed := range 24 {
		w := newFaultWriter(seed)
		history := w.churn()
		if seed%2 == 0 {
			history = w.withConsumerProtocol(w.withIncidents(w.busyShop()))
		}
		if err := checkHeadlines(t, history, seen); err != nil {
			t.Errorf("seed %d: %v\n%s", seed, err,
				strings.Join(append(history.setup, history.faults...), "; "))
		}
	}
	for _, c := range moveClaims {
		if !seen[c.pattern.String()] {
			t.Errorf("no history has a headline that matches %s", c.pattern)
		}
	}
}
