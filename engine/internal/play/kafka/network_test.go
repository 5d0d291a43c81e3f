package kafka

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// seeker is a client that only stays connected to a partition's leader.
type seeker struct {
	*network
	t               *testing.T
	p               *meta.Partition
	a, b            *Broker
	told            []string
	messages, turns int
}

func newSeeker(t *testing.T, latencyMs, backoffMs int64) *seeker {
	settings, s := meta.Defaults(meta.KafkaScenario), &seeker{t: t}
	settings.Replicas, settings.NetworkLatencyMs, settings.AutoLeaderRebalance = 3, latencyMs, false
	c := New(sim.Config{Settings: settings, Observe: func(e event.Event) {
		switch e := e.What.(type) {
		case event.LeaderLearned:
			s.told = append(s.told, fmt.Sprintf("%s says %s/%d", e.From, e.Leader, e.Epoch))
		case event.Disconnected:
			s.told = append(s.told, e.Broker+[]string{"", " reset", " late", " refused", " silent"}[e.Why])
		case event.Message:
			s.messages++
		}
	}})
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	s.p, s.a, s.b = c.Leader().Partition, c.Brokers()[0], c.Brokers()[1]
	s.network = newNetwork(c, event.Actor{Name: "till"}, networkSettings{30_000, 2, backoffMs},
		func() error {
			if s.turns++; s.leader(s.p).Broker != nil {
				s.ready(s.leader(s.p).Broker)
			}
			return nil
		})
	return s
}

func (s *seeker) sees(err error, waitMs int64, want string) {
	s.t.Helper()
	err = errors.Join(err, s.cluster.Wait(waitMs))
	if got := strings.Join(s.told, ", "); got != want || err != nil {
		s.t.Fatalf("got %q and %v, want %q", got, err, want)
	}
	s.told = nil
}

func TestAClientAsksAgainUntilAKilledLeaderIsReplaced(t *testing.T) {
	s := newSeeker(t, 1, 100)
	s.sees(nil, 4, "A says A/0")
	s.sees(s.a.Kill(), 7000, "A reset")
	s.sees(nil, 4500, "B says B/1")
	messages, turns := s.messages, s.turns
	if s.sees(nil, 3_600_000, ""); s.messages > messages || s.turns > turns+30 {
		t.Errorf("an idle hour took %d messages and %d turns", s.messages-messages, s.turns-turns)
	}
}

func TestATimeoutFailsAllRequestsAndAnotherBrokerIsAsked(t *testing.T) {
	s := newSeeker(t, 1, 100)
	s.sees(nil, 1000, "A says A/0")
	s.sees(s.a.Crash(0), 0, "")
	for i := 0; s.ready(s.a); i++ {
		s.send(s.a, &NewInitProducerID().Call, func(why event.Break) {
			s.told = append(s.told, fmt.Sprint(i, why == event.RequestTimeout))
		})
		s.sees(nil, 1000, "")
	}
	s.sees(nil, 27_999, "")
	s.sees(nil, 5, "A late, 0 true, 1 true, B says B/1")
}

func TestAConnectionToASilentMachineTimesOut(t *testing.T) {
	s := newSeeker(t, 1, 100)
	s.sees(s.a.Crash(0), 10_000, "B says A/0")
	s.sees(nil, 10, "A silent")
	s.sees(nil, 21_000, "B says B/1")
}

func TestAStaleBrokerCannotTakeTheEpochBack(t *testing.T) {
	s := newSeeker(t, 1, 100)
	s.sees(nil, 1000, "A says A/0")
	s.a.CutOff()
	s.sees(nil, 400_000, "") // it asks only the broker to which it is connected
	s.hint(s.p, Leader{Broker: s.b, Epoch: 1}, s.b)
	s.refresh()
	if s.sees(nil, 1000, "B says B/1"); s.leader(s.p).Broker != s.b {
		t.Errorf("got %+v", s.leader(s.p))
	}
}

func TestNewPartitionsAreFoundWhenTheMetadataExpires(t *testing.T) {
	s := newSeeker(t, 1, 100)
	s.sees(nil, 1000, "A says A/0")
	s.sees(s.cluster.AddPartitions(s.p.Topic, 2), 299_000, "")
	s.sees(nil, 10, "A says B/0")
}

func TestAClientFindsABrokerThatItsMetadataDoesNotList(t *testing.T) {
	s := newSeeker(t, 1, 100)
	s.sees(errors.Join(s.b.Shutdown(), s.cluster.Brokers()[2].Shutdown()), 1000, "A says A/0")
	s.sees(s.a.Kill(), 20_000, "A reset, B refused, C refused")
	s.sees(s.b.Restart(false), 5000, "B says /1")
	s.sees(s.a.Restart(false), 5000, "B says A/2")
}

func TestRetriesLetTimePassAndEndWithTheClient(t *testing.T) {
	s := newSeeker(t, 0, 0)
	rule, _ := fault.Parse("Metadata,error=UNKNOWN_TOPIC_OR_PARTITION", fault.Simulated)
	s.cluster.AddFault(rule)
	s.sees(nil, 10_000, "")
	if code := s.topicError(sim.Topic); code != kerr.UnknownTopicOrPartition || s.turns > 50 {
		t.Errorf("got %s after %d turns", code, s.turns)
	}
	s.close()
	s.turns = 0
	if s.sees(s.a.Kill(), 400_000, ""); s.turns > 0 {
		t.Errorf("a closed client had %d turns", s.turns)
	}
}
