package lessons

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/check/referee/recording"
)

// needsRouter reports whether a script has several partitions, a consumer group or transactions.
func needsRouter(steps []step) bool {
	return hasTransactions(steps) || slices.ContainsFunc(steps, func(s step) bool {
		return s.name == "topic" || s.options["--group"] != "" ||
			s.name == "config" && strings.Contains(s.Command, " partitions=")
	})
}

// expectedFacts returns a script's expectations, which our engine must meet, and what it answered
// to the calls of transactional producers.
func expectedFacts(t *testing.T, script string, steps []step) recording.Facts {
	var result struct{ Steps []struct{ Txn *txnResult } }
	must(t, playJSON(script, &result))
	var expected report
	for i, s := range steps {
		if txn := result.Steps[i].Txn; txn != nil && s.name != "send" {
			expected.addTransaction(s, *txn)
		}
		for _, e := range s.expectations() {
			expected.facts.Add(e.key, e.want)
		}
	}
	for _, err := range scenario.Play([]byte(script), scenario.Options{}).Errors() {
		t.Error(err)
	}
	return expected.facts
}

// router plays a script with a player for each partition, and Java consumers. It takes
// unquoted records, which franz-go's partitioner places by their keys.
type router struct {
	t      *testing.T
	kafka  *realkafka.Broker
	prefix string // of its topics' and groups' names in Kafka

	settings map[string]string // of config
	topics   map[string][]*player
	readers  *readers

	producers map[string]*sender
	producer  *sender
	txnConfig txnConfig
	delayed   []func() (code int16) // the requests that wait for deliver

	sent      []partitionBatch // by the last send
	placed    []string         // the partition of each of its records
	lastError string           // empty if the player of a partition has it
}

func (k *servers) startForRouters() {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.groupBroker == nil {
		k.groupBroker = referee.StartBroker(k.t, realkafka.Options{Settings: map[string]string{
			"transaction.abort.timed.out.transaction.cleanup.interval.ms": "100",

			"group.min.session.timeout.ms":     "100",
			"group.initial.rebalance.delay.ms": fmt.Sprint(initialDelay.Milliseconds())}})
		k.consumers = startConsumers(k.t)
	}
}

// route plays a script on a broker that only such scripts use.
func (k *servers) route(t *testing.T, name string, steps []step) recording.Facts {
	k.startForRouters()
	r := &router{t: t, kafka: k.groupBroker, prefix: name + ".", topics: map[string][]*player{},
		producer: newSender(producer{batch.NoProducer, 1}), txnConfig: newTxnConfig(steps)}
	r.producers = map[string]*sender{"app": r.producer}
	r.readers = newReaders(r, k.consumers)
	defer r.readers.stop()
	var config []string
	for ; steps[0].name == "config"; steps = steps[1:] {
		for _, arg := range steps[0].args {
			if !r.readers.configure(arg) && !r.txnConfig.set(t, arg) {
				config = append(config, arg)
			}
		}
	}
	r.settings = r.create("orders", config)
	facts := recording.Facts{{Key: playedBy, Value: byBroker}}
	for _, s := range steps {
		control := &player{t: t, step: s}
		control.step.options = maps.Clone(s.options)
		r.run(control)
		if len(control.step.options) > 0 {
			control.unsupported(control.step.options)
		}
		facts = append(facts, control.facts...)
	}
	return facts
}

// run plays the step of control, which holds the options that are not used up yet.
func (r *router) run(control *player) {
	topicName := control.option("--topic", "orders")
	switch s, topic := control.step, r.topics[topicName]; s.name {
	case "topic":
		if r.topics[s.args[0]] == nil {
			r.create(s.args[0], s.args[1:])
		} else if count, ok := strings.CutPrefix(s.args[1], "partitions="); ok && len(s.args) == 2 {
			r.grow(s.args[0], int32(number(r.t, count)))
		} else {
			control.unsupported("a change of settings")
		}
	case "producer":
		r.startProducer(control)
	case "send":
		r.send(control, r.from(control), topic, parseRecords(control))
	case "resend":
		r.resend(control)
	case "txn":
		r.transact(control, r.from(control))
	case "deliver":
		r.deliver()
	case "fetch":
		p := topic[number(r.t, control.option("--partition", "0"))]
		reading := p.isolated(control.option("--isolation", "") == "read_committed")
		reading.run(s)
		r.lastError = reading.fetched.err
		r.setFetched(reading.fetched.records)
		clear(s.options) // the player has checked them
	case "expect":
		r.expect(control, topic)
	case "show":
		clear(s.options)
	default:
		r.readers.run(control, topicName)
		if s.name == "wait" {
			r.awaitMarkers()
		}
	}
}

func (r *router) expect(control *player, topic []*player) {
	partition, subject := control.option("--partition", ""), r.readers.subject(control)
	for _, e := range control.step.expectations() {
		value := subject.observe(e.name, partition)
		switch {
		case e.name == "partition":
			value = strings.Join(r.placed, ",")
		case e.name == "txn-state":
			value = r.producer.txn.state()
		case e.name == "error" && r.lastError != "":
			value = r.lastError
		case value == nil:
			value = topic[number(r.t, cmp.Or(partition, "0"))].observe(e.name)
		}
		control.facts.Add(e.key, value)
	}
}

// create creates a topic, and returns its settings.
func (r *router) create(name string, args []string) map[string]string {
	settings := map[string]string{"partitions": "1"}
	maps.Copy(settings, r.settings)
	(&player{}).configure(step{args: args}, settings)
	count := int32(number(r.t, settings["partitions"]))
	delete(settings, "partitions")
	r.addPlayers(name, createTopic(r.t, r.kafka, r.prefix+name, count, maps.Clone(settings)), count)
	return settings
}

func (r *router) grow(name string, count int32) {
	first := as[*broker](r.topics[name][0])
	grown := call[*kmsg.CreatePartitionsResponse](first, &kmsg.CreatePartitionsRequest{Version: 1,
		TimeoutMillis: int32(timeout.Milliseconds()),
		Topics:        []kmsg.CreatePartitionsRequestTopic{{Topic: first.topic, Count: count}}})
	must(r.t, kerr.ErrorForCode(grown.Topics[0].ErrorCode))
	r.addPlayers(name, first, count)
}

func (r *router) addPlayers(name string, first *broker, count int32) {
	for i := int32(len(r.topics[name])); i < count; i++ {
		partition := *first
		partition.index = i
		partition.offsets() // waits until the broker leads it
		r.topics[name] = append(r.topics[name], &player{t: r.t, target: &partition, up: true})
	}
}

// setFetched gives the last fetch's records to the players, which answer expectations about it.
func (r *router) setFetched(records []record) {
	for _, players := range r.topics {
		for _, p := range players {
			p.fetched.records = records
		}
	}
}
