package kafka

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// leaderClient is a client that only stays connected to a partition's leader.
type leaderClient struct {
	*network
	t               *testing.T
	p               *meta.Partition
	a, b            *Broker
	seen            []string
	messages, turns int
}

func newLeaderClient(t *testing.T, latencyMs, backoffMs int64) *leaderClient {
	c := &leaderClient{t: t}
	settings := meta.Defaults(meta.KafkaScenario)
	settings.Replicas = 3
	settings.NetworkLatencyMs = latencyMs
	settings.AutoLeaderRebalance = false
	cluster := startCluster(t, sim.Config{Settings: settings, Observe: c.observe})
	c.p = cluster.Leader().Partition
	c.a = cluster.brokers[0]
	c.b = cluster.brokers[1]
	c.network = newNetwork(cluster, event.Actor{Name: "till"}, networkSettings{
		requestTimeoutMs: 30_000,
		maxInFlight:      2,
		retryBackoffMs:   backoffMs,
	}, c.runTurn)
	return c
}

func (c *leaderClient) runTurn() error {
	c.turns++
	leader := c.metadata.findLeader(c.p)
	if leader.broker != nil {
		c.readyOrConnect(leader.broker)
	}
	return nil
}

var breakNames = map[event.Break]string{
	event.Reset:          "reset",
	event.RequestTimeout: "late",
	event.ConnectRefused: "refused",
	event.ConnectTimeout: "silent",
}

func (c *leaderClient) observe(e event.Event) {
	switch e := e.What.(type) {
	case event.LeaderLearned:
		c.seen = append(c.seen, fmt.Sprintf("%s says %s/%d", e.From, e.Leader, e.Epoch))
	case event.Disconnected:
		c.seen = append(c.seen, e.Broker+" "+breakNames[e.Why])
	case event.Message:
		c.messages++
	}
}

// expectAfter waits, and checks the new leaders and the disconnections since the last check.
func (c *leaderClient) expectAfter(waitMs int64, want string) {
	c.t.Helper()
	must(c.t, c.cluster.Wait(waitMs))
	got := strings.Join(c.seen, ", ")
	if got != want {
		c.t.Fatalf("got %q, want %q", got, want)
	}
	c.seen = nil
}

func TestAClientAsksAgainUntilAKilledLeaderIsReplaced(t *testing.T) {
	c := newLeaderClient(t, 1, 100)
	c.expectAfter(4, "A says A/0")
	must(t, c.a.Kill())
	c.expectAfter(7000, "A reset")
	c.expectAfter(4500, "B says B/1")
	messages := c.messages
	turns := c.turns
	c.expectAfter(3_600_000, "")
	if c.messages > messages || c.turns > turns+30 {
		t.Errorf("an idle hour took %d messages and %d turns", c.messages-messages, c.turns-turns)
	}
}

func TestATimeoutFailsAllRequestsAndAnotherBrokerIsAsked(t *testing.T) {
	c := newLeaderClient(t, 1, 100)
	c.expectAfter(1000, "A says A/0")
	must(t, c.a.Crash(0))
	c.expectAfter(0, "")
	for i := 0; c.readyOrConnect(c.a); i++ {
		c.send(c.a, &newInitProducerIDCall().call, func(why event.Break) {
			c.seen = append(c.seen, fmt.Sprint(i, why == event.RequestTimeout))
		})
		c.expectAfter(1000, "")
	}
	c.expectAfter(27_999, "")
	c.expectAfter(5, "A late, 0 true, 1 true, B says B/1")
}

func TestAConnectionToASilentMachineTimesOut(t *testing.T) {
	c := newLeaderClient(t, 1, 100)
	must(t, c.a.Crash(0))
	c.expectAfter(10_000, "B says A/0")
	c.expectAfter(10, "A silent")
	c.expectAfter(21_000, "B says B/1")
}

func TestAStaleBrokerCannotTakeTheEpochBack(t *testing.T) {
	c := newLeaderClient(t, 1, 100)
	c.expectAfter(1000, "A says A/0")
	c.a.CutOff()
	c.expectAfter(400_000, "") // it asks only the broker to which it is connected
	c.metadata.applyHint(c.p, leaderAndEpoch{broker: c.b, epoch: 1}, c.b)
	c.metadata.requestUpdate()
	c.expectAfter(1000, "B says B/1")
	leader := c.metadata.findLeader(c.p)
	if leader.broker != c.b {
		t.Errorf("got %+v", leader)
	}
}

func TestNewPartitionsAreFoundWhenTheMetadataExpires(t *testing.T) {
	c := newLeaderClient(t, 1, 100)
	c.expectAfter(1000, "A says A/0")
	must(t, c.cluster.AddPartitions(c.p.Topic, 2))
	c.expectAfter(299_000, "")
	c.expectAfter(10, "A says B/0")
}

func TestAClientFindsABrokerThatItsMetadataDoesNotList(t *testing.T) {
	c := newLeaderClient(t, 1, 100)
	must(t, c.b.Shutdown())
	must(t, c.cluster.Brokers()[2].Shutdown())
	c.expectAfter(1000, "A says A/0")
	must(t, c.a.Kill())
	c.expectAfter(20_000, "A reset, B refused, C refused")
	must(t, c.b.Restart(false))
	c.expectAfter(5000, "B says /1")
	must(t, c.a.Restart(false))
	c.expectAfter(5000, "B says A/2")
}

func TestRetriesLetTimePassAndEndWithTheClient(t *testing.T) {
	c := newLeaderClient(t, 0, 0)
	addFault(t, c.cluster, "Metadata,error=UNKNOWN_TOPIC_OR_PARTITION")
	c.expectAfter(10_000, "")
	code := c.metadata.topicError(sim.Topic)
	if code != kerr.UnknownTopicOrPartition || c.turns > 50 {
		t.Errorf("got %s after %d turns", code, c.turns)
	}
	c.close()
	c.turns = 0
	must(t, c.a.Kill())
	c.expectAfter(400_000, "")
	if c.turns > 0 {
		t.Errorf("a closed client had %d turns", c.turns)
	}
}
