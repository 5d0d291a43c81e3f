package controller

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

type fixture struct {
	*Controller
	p      *meta.Partition
	nowMs  int64
	silent replica.Set
}

func newFixture(t *testing.T, change func(*meta.Settings)) *fixture {
	s := meta.Settings{Replicas: 3, MinISR: 2, BrokerSessionMs: 9000, ELRVersion: 1}
	if change != nil {
		change(&s)
	}
	metadata := meta.NewCluster(s)
	topic, err := metadata.NewTopic("orders", 3, nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	metadata.Add(topic)
	f := &fixture{Controller: New(metadata, func(Change) {}), p: topic.Partitions()[0]}
	f.Activate(0)
	return f
}

func (f *fixture) wait(seconds int) {
	for range seconds {
		f.nowMs += 1000
		for id := range replica.ID(3) {
			if !f.silent.Has(id) {
				f.Heartbeat(id, f.brokers[id].Epoch, false, f.nowMs)
			}
		}
		f.Poll(f.nowMs)
	}
}

func (f *fixture) alter(isr replica.Set) AlterPartition {
	return AlterPartition{f.p, f.p.PartitionEpoch, isr, f.Image().Brokers}
}

// do takes a step such as "fence AB", and returns an election's error or the partition's state.
func (f *fixture) do(step string) string {
	verb, names, _ := strings.Cut(step, " ")
	id, set, code := meta.NoLeader, replica.Set(0), kerr.None
	for _, name := range names {
		id = replica.ID(name - 'A')
		set |= replica.Of(id)
	}
	switch verb {
	case "fence":
		f.silent |= set
		f.wait(11)
	case "stop":
		for f.silent |= set; !f.Heartbeat(id, f.brokers[id].Epoch, true, f.nowMs); {
		}
	case "start", "recover":
		saved := map[string]int64{"start": f.brokers[id].Epoch}[verb]
		f.Register(id, f.brokers[id].Incarnation+1, saved, f.nowMs)
		fallthrough
	case "heal":
		f.silent &^= set
		f.wait(1)
	case "isr":
		f.AlterPartition(f.alter(set))
	case "preferred", "unclean":
		code = f.Elect(f.p, verb == "unclean")
	case "idle":
		f.wait(300)
	}
	if code != kerr.None {
		return code.String()
	}
	short := func(s replica.Set) string { return cmp.Or(strings.Join(s.Names(), ""), "-") }
	leader := "-"
	if f.p.Leader != meta.NoLeader {
		leader = f.p.Leader.String()
	}
	return fmt.Sprintf("%s/%d %s %s", leader, f.p.Epoch, short(f.p.ISR), short(f.p.ELR))
}

// Each step is followed by leader/epoch, ISR and ELR.
func TestElections(t *testing.T) {
	for name, c := range map[string]struct {
		settings func(*meta.Settings)
		steps    string
	}{
		"failover": {nil, `preferred: ELECTION_NOT_NEEDED; unclean: ELECTION_NOT_NEEDED;
			fence A: B/1 BC -; recover A: B/1 BC -; preferred: PREFERRED_LEADER_NOT_AVAILABLE;
			isr ABC: B/1 ABC -; idle: B/1 ABC -; preferred: A/2 ABC -`},
		"automatic rebalance": {func(s *meta.Settings) { s.AutoLeaderRebalance = true },
			`stop A: B/1 BC -; start A: B/1 BC -; isr ABC: B/1 ABC -; idle: A/2 ABC -`},
		"a dead broker is elected in passing": {nil, `fence AB: C/2 C B`},
		"from the ELR": {nil, `isr AB: A/0 AB -; isr A: A/0 A B;
			fence A: B/1 B A; isr BC: B/1 BC -`},
		"last replica standing": {nil, `fence C: A/0 AB -; fence B: A/0 A B; fence A: -/1 - AB;
			recover A: -/1 - B; heal C: -/1 - B; heal B: B/2 B -`},
		"without an ELR": {func(s *meta.Settings) { s.ELRVersion = 0 },
			`fence BC: A/0 A -; fence A: -/1 A -; heal BC: -/1 A -; recover A: A/2 A -`},
		"last known leader": {nil, `fence BC: A/0 A C; fence A: -/1 - AC; recover B: -/1 - AC;
			recover C: -/1 - A; recover A: A/2 A -`},
		"a clean stop stays eligible": {nil, `stop C: A/0 AB -; stop B: A/0 A B; stop A: -/1 - AB;
			start C: -/1 - AB; start B: B/2 B A`},
		"unclean on request": {nil, `fence BC: A/0 A C; fence A: -/1 - AC;
			unclean: ELIGIBLE_LEADERS_NOT_AVAILABLE; heal B: -/1 - AC; unclean: B/2 B -`},
		"unclean by itself": {func(s *meta.Settings) { s.UncleanElection, s.MinISR = true, 1 },
			`isr A: A/0 A -; fence A: B/1 B -`},
	} {
		f := newFixture(t, c.settings)
		for line := range strings.SplitSeq(c.steps, ";") {
			step, want, _ := strings.Cut(strings.TrimSpace(line), ": ")
			if got := f.do(step); got != want {
				t.Errorf("%s: after %s: got %s, want %s", name, step, got, want)
			}
		}
	}
}

func TestTheAssignmentStartsAtThePartitionsIndex(t *testing.T) {
	f := newFixture(t, nil)
	f.p = f.metadata.Partitions()[1]
	if got := f.do("fence B"); got != "C/1 AC -" {
		t.Error(got)
	}
}

func TestRegistrationWaitsForTheOldSession(t *testing.T) {
	f := newFixture(t, nil)
	if _, ok := f.Register(0, 1, 0, 9000); ok || f.NextDeadline() != 10_125 {
		t.Fatalf("accepted: %v; fencing at %d", ok, f.NextDeadline())
	}
	for range 2 { // the second is a retry
		if epoch, _ := f.Register(0, 1, 0, 9001); epoch != 2 || f.do("") != "B/1 BC -" {
			t.Errorf("broker epoch %d, %s", epoch, f.do(""))
		}
	}
	if f.Heartbeat(0, 1, false, 9002); f.Active().Has(0) {
		t.Error("a heartbeat of the old run has unfenced the new one")
	}
}

func TestAlterPartitionRefusesWhatIsOutOfDate(t *testing.T) {
	f := newFixture(t, nil)
	early := f.alter(0b001)
	f.do("fence C")
	oldRun := f.alter(0b111)
	got := [4]Outcome{f.AlterPartition(early), f.AlterPartition(oldRun)}
	f.do("recover C")
	got[2], got[3] = f.AlterPartition(oldRun), f.AlterPartition(f.alter(0b111))
	if want := [4]Outcome{Outdated, Ineligible, Ineligible, Accepted}; got != want {
		t.Errorf("got %v, want %v", got, want)
	}
}
