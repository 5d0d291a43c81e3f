package lessons

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/check/referee/recording"
)

const (
	lagSetting     = "replica.lag.time.max.ms"
	produceTimeout = 30 * time.Second // as in a script
	timeToSettle   = time.Second      // for acks and ISR changes, which no command waits for
)

// configured returns the value that a script gives to a setting, if any.
func configured(steps []step, name string) (value string) {
	for _, s := range steps {
		for _, arg := range s.args {
			if given, ok := strings.CutPrefix(arg, name+"="); ok && s.name == "config" {
				value = given
			}
		}
	}
	return value
}

func needsCluster(steps []step) bool { return cmp.Or(configured(steps, "replicas"), "1") != "1" }

// A running broker cannot change its lag limit, so there is a cluster for each. They run side by
// side, since the scripts that set one mostly wait.
func TestScriptsGiveTheSameResultsOnACluster(t *testing.T) {
	byLag := map[string][]string{}
	for _, name := range playedScenarios(t) {
		steps, err := parse(readScript(t, scenarioDir, name))
		if must(t, err); needsCluster(steps) {
			lag := cmp.Or(configured(steps, lagSetting), "30000")
			byLag[lag] = append(byLag[lag], name)
		}
	}
	var clusters sync.WaitGroup
	for lag, names := range byLag {
		clusters.Go(func() { compareOnCluster(t, lag, names) })
	}
	clusters.Wait()
}

func compareOnCluster(parent *testing.T, lag string, names []string) {
	var kafka *realkafka.Cluster
	for _, name := range names {
		parent.Run(name, func(t *testing.T) {
			script := readScript(t, scenarioDir, name)
			steps, err := parse(script)
			must(t, err)
			facts := kafkaFacts(t, name, script, func() recording.Facts {
				if kafka == nil {
					kafka = referee.StartCluster(parent, realkafka.ClusterOptions{
						Settings: map[string]string{lagSetting: lag, "replica.fetch.wait.max.ms": "50"}})
				}
				return playOnCluster(t, kafka, name, steps)
			})
			suite.Compare(t, name, facts, expectedFacts(t, script, steps))
		})
	}
}

// replicas plays a script with several brokers. Its followers are held, so that they fetch only
// when the script says so. Kafka's controller makes the elections.
type replicas struct {
	player
	kafka    *realkafka.Cluster
	topic    string
	ids      []int32
	isolated map[int32]bool
	observed recording.Facts // for the expectations; the player's own facts are not compared

	requests  []*produceRequest
	unsettled bool // a follower has fetched, or a request was sent, since the last expect
}

// produceRequest is a batch whose response may still be due.
type produceRequest struct {
	sentBatch
	err      string
	response chan string // the next value of err
}

func playOnCluster(t *testing.T, kafka *realkafka.Cluster, topic string,
	steps []step) recording.Facts {
	r := &replicas{kafka: kafka, topic: topic, isolated: map[int32]bool{},
		t: t, syncs: true, up: true, producers: map[string]*producer{}}
	settings := map[string]string{}
	for ; steps[0].name == "config"; steps = steps[1:] {
		r.configure(steps[0], settings)
	}
	for id := range int32(number(t, settings["replicas"])) {
		r.ids = append(r.ids, id)
	}
	delete(settings, "replicas")
	delete(settings, lagSetting)
	if r.syncs {
		settings["flush.messages"] = "1"
	}
	for _, id := range r.ids { // undo the previous script's faults
		kafka.Heal(id)
		kafka.Release(id)
		must(t, errors.Join(kafka.Start(id), kafka.AwaitServing(id)))
	}
	must(t, kafka.CreateTopic(topic, [][]int32{r.ids}, settings))
	defer r.deleteTopic()
	r.wait(timeToSettle) // until the followers' fetches name the new topic
	r.observed.Add(playedBy, byCluster)
	for _, s := range steps {
		r.step, r.step.options = s, maps.Clone(s.options)
		if r.run(s); len(r.step.options) > 0 {
			r.unsupported(r.step.options)
		}
	}
	return r.observed
}

func (r *replicas) deleteTopic() {
	response, err := r.kafka.Request(realkafka.Controller, &kmsg.DeleteTopicsRequest{Version: 4,
		TopicNames: []string{r.topic}, TimeoutMillis: int32(timeout.Milliseconds())})
	must(r.t, err)
	must(r.t, kerr.ErrorForCode(response.(*kmsg.DeleteTopicsResponse).Topics[0].ErrorCode))
}

func (r *replicas) run(s step) {
	switch s.name {
	case "producer":
		r.connect()
		r.startProducer(s.args[0])
	case "send":
		r.shiftMs = time.Now().UnixMilli() - s.NowMs
		r.produce(r.nextBatch())
	case "resend":
		r.produce(r.sent[r.count(len(r.sent))-1])
	case "consumer": // it cannot commit here, so it starts at offset 0
		r.consumer = &consumer{name: s.args[0]}
	case "poll":
		r.connect()
		r.poll(r.consumer)
	case "fetch":
		r.connect()
		r.fetch()
	case "replicate":
		r.replicate()
	case "wait":
		d, err := time.ParseDuration(s.args[0])
		must(r.t, err)
		r.wait(d)
	case "expect":
		r.expect()
	default:
		if len(s.args) != 1 {
			r.unsupported(s.Command)
		}
		r.operate(r.id(s.args[0]))
	}
}

func (r *replicas) id(name string) int32 {
	id := int32(name[0]) - 'A'
	if len(name) != 1 || !slices.Contains(r.ids, id) {
		r.unsupported(r.step.Command)
	}
	return id
}

func brokerName(id int32) string { return string('A' + id) }

// operate runs the commands that name a broker.
func (r *replicas) operate(id int32) {
	switch r.step.name {
	case "isolate":
		r.kafka.Isolate(id)
		r.isolated[id] = true
	case "heal":
		r.kafka.Heal(id)
		r.isolated[id] = false
	case "crash":
		must(r.t, r.kafka.CutPower(id))
		if !r.syncs {
			must(r.t, r.kafka.LoseUnsynced(id, r.topic, 0, 0))
		}
	case "restart":
		must(r.t, errors.Join(r.kafka.Stop(id), r.kafka.Start(id), r.kafka.AwaitServing(id)))
	case "elect":
		if leader := r.partition().Leader; leader != id {
			r.unsupported(r.step.Command + ", since the controller chose " + brokerName(leader) + ",")
		}
	default:
		r.unsupported(r.step.name)
	}
}

// partition returns the controller's view, once that has a running leader.
func (r *replicas) partition() (p *realkafka.Partition) {
	must(r.t, realkafka.Await(func() error {
		m, err := r.kafka.Metadata()
		must(r.t, err)
		if p = m.Topics[r.topic][0]; p.Leader < 0 || !r.kafka.Running(p.Leader) {
			return fmt.Errorf("line %d: no running leader in %+v", r.step.Line, p)
		}
		return nil
	}))
	return p
}

// connect makes a new connection to the leader the target, and waits until it knows that it leads.
func (r *replicas) connect() (b *broker, leader int32) {
	leader = r.partition().Leader
	b = &broker{t: r.t, kafka: &realkafka.Broker{Addr: r.kafka.Addr(leader)}, topic: r.topic}
	b.conn, r.target = b.dial(), b
	b.listOffset(r.topic, asConsumer, earliest)
	return b, leader
}

// produce returns when the leader has appended the batch, or has answered.
func (r *replicas) produce(sent sentBatch) {
	if sent.acks == 0 {
		r.unsupported("acks=0")
	}
	b, leader := r.connect()
	monitor, _ := r.connect() // a connection is mute while its request waits
	before := r.logEnd(leader)
	req := &produceRequest{sent, pending, make(chan string, 1)}
	r.requests, r.lastError, r.unsettled = append(r.requests, req), &req.err, true
	go func() {
		result := lost
		if response, err := realkafka.Exchange(b.conn, b.produceRequest(sent)); err == nil {
			result = errorName(response.(*kmsg.ProduceResponse).Topics[0].Partitions[0].ErrorCode)
		}
		req.response <- result
	}()
	must(r.t, realkafka.Await(func() error {
		if len(req.response) > 0 ||
			sent.acks == -1 && monitor.listOffset(r.topic, asDebugging, latest) > before {
			return nil
		}
		return fmt.Errorf("line %d: the batch was neither appended nor answered", r.step.Line)
	}))
}

// replicate lets the named follower fetch once, or all of them until nothing changes.
func (r *replicas) replicate() {
	_, leader := r.connect()
	if r.unsettled = true; len(r.step.args) > 0 {
		must(r.t, r.kafka.FetchOnce(r.id(r.step.args[0]), leader))
		return
	}
	for changed := true; changed; {
		changed = false
		for _, id := range r.ids {
			if id == leader || r.isolated[id] || r.isolated[leader] || !r.kafka.Running(id) {
				continue
			}
			state := func() [3]int64 {
				return [3]int64{r.logEnd(id), r.highWatermark(id), r.highWatermark(leader)}
			}
			before := state()
			must(r.t, r.kafka.FetchOnce(id, leader))
			changed = changed || state() != before
		}
	}
}

// wait lets the followers fetch freely, in real time.
func (r *replicas) wait(d time.Duration) {
	for _, id := range r.ids {
		r.kafka.Release(id)
	}
	time.Sleep(d)
	for _, id := range r.ids {
		must(r.t, r.kafka.Hold(id))
	}
}

func (r *replicas) log(id int32) (records []record) {
	stored, _, err := r.kafka.Log(id, r.topic, 0)
	must(r.t, err)
	for _, one := range stored {
		records = append(records, record{one.Offset, textOf(one.Key), textOf(one.Value)})
	}
	return records
}

func (r *replicas) logEnd(id int32) int64 {
	_, end, err := r.kafka.Log(id, r.topic, 0)
	must(r.t, err)
	return end
}

func (r *replicas) highWatermark(id int32) int64 {
	offset, err := r.kafka.HighWatermark(id, r.topic, 0)
	must(r.t, err)
	return offset
}

func (r *replicas) expect() {
	if r.unsettled && r.parked == nil {
		time.Sleep(timeToSettle)
	}
	r.unsettled = false
	r.collectFetch()
	for _, req := range r.requests {
		if len(req.response) > 0 {
			req.err = <-req.response
		}
	}
	on := r.id(r.option("--on", brokerName(r.partition().Leader)))
	for _, e := range r.step.expectations() {
		r.observed.Add(e.key, r.observeOn(on, e.name))
	}
}

func (r *replicas) observeOn(id int32, name string) any {
	switch name {
	case "log":
		return r.spell("values", r.log(id))
	case "log-end":
		return r.logEnd(id)
	case "high-watermark":
		return r.highWatermark(id)
	case "isr":
		var names []string
		for _, member := range r.partition().ISR {
			names = append(names, brokerName(member))
		}
		return strings.Join(names, ",")
	case "acknowledged-lost":
		return r.spell("values", r.acknowledgedLost(r.log(id)))
	case "error", "keys", "values", "offsets":
		return r.observe(name)
	}
	r.unsupported("expect " + name)
	return nil
}

// acknowledgedLost lists the acknowledged records whose values are not in the log.
func (r *replicas) acknowledgedLost(log []record) (missing []record) {
	stored := map[string]bool{}
	for _, one := range log {
		stored[quote(one.Value)] = true
	}
	for _, req := range r.requests {
		decoded, _ := readResult{data: req.data}.decode(0)
		must(r.t, decoded.Err)
		for _, one := range decoded.Records {
			if value := textOf(one.Value); req.err == "NONE" && !stored[quote(value)] {
				missing = append(missing, record{Value: value})
			}
		}
	}
	return missing
}
