package story

import (
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/view/report"
	"kaenlog/engine/trace"
)

func TestASecondAppendOfABatchIsHarm(t *testing.T) {
	f := newFixture(t)
	f.store("tea")
	f.write()
	newAppendNarrator(f.common).written(f.leader())
	f.wantLast("append", harm, "appends tea again, at offset 1")
	f.wantField(row{"copies", "c2"}, "duplicate", "true")
}

func TestARollIsExplainedByTheSegmentBeforeIt(t *testing.T) {
	f := newFixture(t)
	f.store("tea")
	l := f.leader()
	l.Partition.Topic.Settings.SegmentBytes = 60
	f.timeline.receive(&entry{kind: "produce", to: l.broker})
	roll := trace.Rolled{Base: 1}
	before := l.snapshot(roll)
	f.apply("A", roll)
	newSegmentNarrator(f.common).rolled(l, before)
	f.wantLast("roll", outcome, "new segment at offset 1: 70 + ")
}

func TestAPowerCutNamesWhatWasOnlyInThePageCache(t *testing.T) {
	f := newFixture(t)
	f.store("tea")
	f.model.Apply(event.Event{Broker: "A", What: event.PowerCut{}, Logs: emptyLog("A")}, f.logRows)
	newPowerNarrator(f.common, nil).crashed(f.leader().broker, nil)
	f.wantLast("crash", harm, "tea")
	f.wantField(row{"copies", "c1"}, "standing", "lost")
	f.wantField(row{"actors", "broker:A"}, "up", "false")
}

func TestAnElectionNamesWhatTheNewLeaderLacks(t *testing.T) {
	f := newFixture(t)
	f.store("tea")
	elected := event.Elected{Leader: 1, Epoch: 1, ISR: 0b10, Unclean: true}
	f.apply("", elected)
	newClusterNarrator(f.common).elected(f.leader().partition, elected)
	f.wantLast("elect", harm, "from outside the ISR, but it does not have tea")
	f.wantField(row{"partitions", orders}, "leader", "broker:B")
}

func TestOnlyTheLastAttemptOfABatchTimesOut(t *testing.T) {
	f := newFixture(t)
	network := newNetworkNarrator(f.common)
	producers := newProducerNarrator(f.common, newPlacementNarrator(f.common))
	m := f.request("tea")
	m.Fate = event.Dropped
	send := func() *entry {
		f.apply("", m)
		e := network.open(m)
		producers.produce(e, m, m.Body.(event.Produce))
		return e
	}
	first := send()
	second := send()
	producers.timedOut(first)
	f.wantLast("produce", fault, "again, but the network drops the request")
	producers.timedOut(second)
	f.wantLast("timeout", fault, "cannot tell what became of tea")
}

func TestWorkIsRepeatedAfterARestartWithoutACommit(t *testing.T) {
	f := newFixture(t)
	f.store("tea")
	consumers := newConsumerNarrator(f.common, nil, nil)
	tea := f.leader().copiesBetween(0, 1)[0]
	for _, who := range []event.Consumer{cook, {Run: 2, Name: "cook"}} {
		started := event.ConsumerStarted{Consumer: who, Group: "cook", Topic: "orders"}
		f.apply("", started)
		consumers.started(started)
		fetch := event.Fetch{Broker: "A", Partition: orders}
		f.apply("", event.Polled{Consumer: who, Fetch: fetch, Position: 1})
		f.reads.ensure(f.timeline.last(), f.actors.consumer("cook"), tea, true)
		processed := event.Processed{Consumer: who, Count: 1}
		f.apply("", processed)
		consumers.processed(processed)
	}
	f.wantLast("process", harm, "no commit covered that work")
	f.wantField(row{"reads", "k1"}, "processed", "2")
}

func TestASecondProducerOfATransactionalIDFencesTheFirst(t *testing.T) {
	f := newFixture(t)
	network := newNetworkNarrator(f.common)
	transactions := newTransactionNarrator(f.common)
	for epoch, name := range []string{"till", "spare"} {
		from := event.Actor{Role: event.ProducerRole, Name: name}
		m := event.Message{From: from, To: event.Actor{Role: event.CoordinatorRole}}
		network.close(network.open(m), m)
		stored := txn.Description{ID: "shop", State: txn.Empty}
		stored.Producer.Epoch = int16(epoch)
		transactions.changed(txn.Event{Kind: txn.Initialized, Transaction: stored})
	}
	f.wantLast("fence", surprise, "shuts out producer till and its epoch 0")
	f.wantField(row{"transactions", "shop"}, "producer", "producer:spare")
}

func TestTheClockAddsUpAWait(t *testing.T) {
	f := newFixture(t)
	clock := newClockNarrator(f.common)
	clock.tick(45_000)
	clock.tick(60_000)
	f.wantLast("clock", routine, "lasted 1 minute")
}

func TestChangesWithoutASentenceJoinOnlyARecentEntry(t *testing.T) {
	for nowMs, want := range map[int64]string{trafficMs - 1: "setup", trafficMs: "traffic"} {
		f := newFixture(t)
		traffic := newTrafficNarrator(f.common, report.New(f.model, f.words.Language))
		f.timeline.nowMs = nowMs
		f.tables.set(traffic.draft.entry, row{"t", "1"}, "a", 1)
		traffic.flush(false)
		f.wantField(row{"t", "1"}, "a", "1")
		got := f.timeline.last().kind
		if got != want {
			t.Errorf("after %d ms the last entry is %s, want %s", nowMs, got, want)
		}
	}
}
