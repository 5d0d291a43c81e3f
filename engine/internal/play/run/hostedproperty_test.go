package run

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
	"kaenlog/scripts/check/testtier"
)

// hosted returns a survivable history whose groups live on the brokers. Their members commit only
// finished work, and some start, die or freeze between the brokers' faults.
func (w *faultWriter) hosted(offsetsReplicas int) faultHistory {
	cluster := fmt.Sprint(" offsets.topic.replication.factor=", offsetsReplicas) +
		" auto.offset.reset=earliest" + w.sometimes("session.timeout.ms=6000") +
		w.sometimes("partition.assignment.strategy=cooperative-sticky")
	h := w.survivable(cluster, "")
	h.setup = append(h.setup, w.member("ann", "cooks"), w.member("bob", "cooks"),
		w.member("cat", "bills"), w.records(), w.wait())
	for range w.IntN(4) {
		name := w.one("ann", "bob", "dan")
		restart := w.member(name, "cooks")
		w.insert(&h, w.one(restart,
			"kill "+name+";"+w.wait()+";"+restart,
			"freeze "+name+";"+w.wait()+";thaw "+name))
	}
	return h
}

func (w *faultWriter) member(name, group string) string {
	return "consumer " + name + " --group " + group + w.one("", " --commit after") +
		w.sometimes("--rate 2/s max.poll.records=3") + w.sometimes("--instance "+name)
}

// recklessWithGroups adds to a reckless history whatever can happen to a hosted group.
func (w *faultWriter) recklessWithGroups() faultHistory {
	h := w.reckless()
	h.setup[0] += " offsets.topic.replication.factor=" + w.one("1", "2", "3", "3") +
		w.sometimes("offsets.retention.minutes=1")
	h.setup = append(h.setup, "topic orders-dlt", w.member("ann", "cooks"), w.wait())
	for range 8 {
		name := w.one("ann", "bob")
		api := w.one("FindCoordinator", "JoinGroup", "SyncGroup", "Heartbeat", "OffsetCommit",
			"OffsetFetch", "LeaveGroup")
		action := w.one("drop-request", "drop-response", "delay=4s", "error=NOT_COORDINATOR")
		failing := fmt.Sprintf(" --fail-on v%d --on-error %s", 1+w.IntN(9),
			w.one("retry", "skip", "dead-letter"))
		w.insert(&h, w.one(
			w.member(name, "cooks")+w.one("", failing),
			w.member(name, "cooks")+" partition.assignment.strategy=cooperative-sticky",
			w.one("leave ", "kill ", "freeze ", "thaw ")+name,
			"leave ann;leave bob;leave kitchen;reset cooks "+w.one("earliest", "latest", "2"),
			"fault "+api+","+action+","+w.one("once", "times=3"),
			"slow "+w.broker()+w.one(" 300ms", " 6s"))+";"+w.wait())
	}
	return h
}

// groupsRecover checks that each group ends stable, with its running members, and has processed and
// committed all that the brokers' files have. That includes a record from after the faults.
func groupsRecover(s *trial, h faultHistory) error {
	if err := s.play(h); err != nil {
		return err
	}
	for _, line := range []string{"wait 60s", "send last", "wait 15s"} {
		if err := s.run(line); err != nil {
			return err
		}
	}
	for _, g := range s.model.Groups {
		if err := s.checkRecovered(g); err != nil {
			return err
		}
	}
	return s.compareModel()
}

func (s *trial) checkRecovered(g *model.Group) error {
	isProcessed := map[string]bool{}
	for _, r := range g.Processed {
		isProcessed[string(r.Value)] = true
	}
	for _, p := range s.model.Partitions {
		values, err := s.storedValues(p)
		if err != nil {
			return err
		}
		for _, value := range values {
			if !isProcessed[value] {
				return fmt.Errorf("%s has not processed %s", g.Name, value)
			}
		}
	}
	var running []string
	for _, c := range g.Consumers {
		if !c.Ended() {
			running = append(running, c.Name)
		}
	}
	slices.Sort(running)
	return s.run("expect --group " + g.Name + " group-state=Stable lag=0 skipped= members=" +
		strings.Join(running, ","))
}

func TestHostedGroupsRecoverAndSkipNothing(t *testing.T) {
	property(groupsRecover).check(t, 4, func(w *faultWriter) faultHistory { return w.hosted(3) })
}

func TestHostedGroupsRecoverAndSkipNothingInMoreHistories(t *testing.T) {
	testtier.Require(t, testtier.CI)
	property(groupsRecover).check(t, 200, func(w *faultWriter) faultHistory { return w.hosted(3) })
}

var errCommitLost = errors.New("an acknowledged commit is lost")

// keepsCommits checks that each new coordinator loads the commits that cat has had acknowledged. It
// is the only member of bills, so they never go back.
func keepsCommits(s *trial, h faultHistory) error {
	acknowledged := map[string]int64{}
	var loss error
	s.AddObserver(func(e event.Event) {
		switch what := e.What.(type) {
		case event.Committed:
			if what.Consumer.Name == "cat" && what.Err == kerr.None {
				for i, p := range what.Partitions {
					acknowledged[p] = what.Offsets[i]
				}
			}
		case event.CoordinatorLoaded:
			for name, offset := range acknowledged {
				p := s.partition(s.model.Partition(name))
				if committedOffset(s.Session, "bills", p) < offset {
					loss = errCommitLost
				}
			}
		}
	})
	if err := s.play(h); err != nil {
		return err
	}
	return loss
}

func TestThreeOffsetsReplicasKeepAcknowledgedCommits(t *testing.T) {
	testtier.Require(t, testtier.CI)
	property(keepsCommits).check(t, 100, func(w *faultWriter) faultHistory { return w.hosted(3) })
}

func TestOneOffsetsReplicaCanLoseAcknowledgedCommits(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for seed := range 200 {
		_, err := property(keepsCommits).try(newFaultWriter(seed).hosted(1))
		if err == errCommitLost {
			return
		}
	}
	t.Error("no history loses a commit")
}

func TestTheModelMatchesHostedGroupsAfterEachLine(t *testing.T) {
	testtier.Require(t, testtier.CI)
	property(modelMatchesAfterEachLine).check(t, 40, (*faultWriter).recklessWithGroups)
}

func TestHostedGroupsAreTheSameWhenWatchedWithTheirWaitsSplit(t *testing.T) {
	testtier.Require(t, testtier.CI)
	property(isTheSameWhenWatched).check(t, 15, (*faultWriter).recklessWithGroups)
}
