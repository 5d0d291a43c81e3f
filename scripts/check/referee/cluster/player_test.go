package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/check/referee/recording"
)

const defaultTopic = "orders"

// reactionTime covers what Java needs to act on a timer. Our clients need no time.
const reactionTime = 500 * time.Millisecond

// warmUp loads the classes that the first script would otherwise wait for.
const warmUp = `config mode=kafka replicas=3 partitions=3
consumer reader --group readers auto.offset.reset=earliest enable.auto.commit=false
send tea --drop ack
load 100/s
wait 2s
`

// servers keeps one cluster running for as long as the scripts' broker settings stay the same.
type servers struct {
	t       *testing.T
	kafka   *realkafka.Cluster
	options string // of kafka; "" if a script has left it in an unknown state
	java    *javaClients
	played  int
	isCold  bool // a broker may have a new JVM since the last warm-up
}

// parallelClusters is how many clusters two cores can run without delaying them.
const parallelClusters = 4

// runOnClusters runs a subtest for each script, in order, on the first of count clusters that is
// free. A cluster starts only when a subtest plays on it.
func runOnClusters(t *testing.T, count int, scripts []script,
	test func(*testing.T, script, *servers)) {
	queue := make(chan script)
	var workers sync.WaitGroup
	for range count {
		workers.Go(func() {
			kafka := &servers{t: t}
			defer kafka.close()
			for s := range queue {
				t.Run(s.name, func(t *testing.T) { test(t, s, kafka) })
			}
		})
	}
	for _, s := range scripts {
		queue <- s
	}
	close(queue)
	workers.Wait()
}

// play returns Kafka's value for each expectation.
func (s *servers) play(t *testing.T, script *plan) recording.Facts {
	options := fmt.Sprint(script.cluster)
	isShared := s.options == options
	if s.options = ""; !isShared {
		s.start(t, script.cluster)
	}
	if !isShared || s.isCold {
		s.warmUp(t)
	}
	facts := s.run(t, script)
	s.isCold = s.isCold || script.disturbs
	// Kafka 4.1.0's controller keeps a cleared ELR in its index by broker. Once the topic is deleted,
	// that broker cannot register after a crash, so the next script needs a new cluster.
	if !script.clearsELR {
		s.options = options
	}
	return facts
}

func (s *servers) close() {
	if s.kafka != nil {
		s.kafka.Close()
		s.java.close()
	}
}

func (s *servers) start(t *testing.T, o realkafka.ClusterOptions) {
	s.close()
	s.java, s.kafka = startClients(s.t), referee.StartCluster(s.t, o)
}

func (s *servers) warmUp(t *testing.T) {
	script, _ := prepare(t, warmUp)
	script.isWarmUp = true
	s.run(t, script)
	s.isCold = false
}

// restore undoes the previous script's faults, and deletes its topics.
func (s *servers) restore(t *testing.T) {
	for id := range realkafka.Controller + 1 {
		s.kafka.Heal(id)
		must(t, s.kafka.Start(id))
	}
	must(t, s.kafka.AwaitServing(realkafka.Controller))
	for id := range brokerCount {
		must(t, s.kafka.AwaitServing(id))
		// A new process refuses its first producer, while it asks the controller for ids.
		must(t, realkafka.Await(func() error {
			r, err := s.kafka.Request(id, kmsg.NewPtrInitProducerIDRequest())
			if err != nil {
				return err
			}
			return kerr.ErrorForCode(r.(*kmsg.InitProducerIDResponse).ErrorCode)
		}))
	}
	m, err := s.kafka.Metadata()
	must(t, err)
	old := kmsg.NewPtrDeleteTopicsRequest()
	old.Version = 4
	old.TopicNames = slices.Collect(maps.Keys(m.Topics))
	_, err = s.kafka.Request(realkafka.Controller, old)
	must(t, err)
	for id := range brokerCount {
		must(t, realkafka.Await(func() error { return s.checkOffsetsDeleted(id) }))
	}
}

// checkOffsetsDeleted returns an error while a broker still knows the old offsets topic.
func (s *servers) checkOffsetsDeleted(id int32) error {
	_, err := s.kafka.HighWatermark(id, offsetsTopic, 0)
	if errors.Is(err, kerr.UnknownTopicOrPartition) {
		return nil
	}
	return cmp.Or(err, errors.New("the offsets topic still exists"))
}

func (s *servers) run(t *testing.T, script *plan) recording.Facts {
	s.restore(t)
	s.played++
	t.Logf("its clients end in .%d, and log to %s", s.played, s.java.logFile)
	p := &player{t: t, plan: script, kafka: s.kafka, java: s.java,
		suffix: fmt.Sprint(".", s.played), firstStamp: time.Now().UnixMilli(),
		producers: map[string]string{}, warnings: map[string]int{}, proxy: newProxy(script.replicas)}
	p.kafka.Intercept(p.proxy.intercept)
	p.createOffsetsTopic()
	p.createTopic(defaultTopic+p.suffix, script.partitions, nil)
	for _, step := range script.steps {
		commands[step.name].play(p, step)
	}
	if script.isWarmUp {
		must(t, realkafka.Await(p.checkAllProcessed))
	}
	p.recordWarnings()
	p.call(command{Op: "end"})
	for id := range p.nodes {
		p.awaitStop(int32(id))
	}
	return p.facts
}

// player plays one script.
type player struct {
	t      *testing.T
	plan   *plan
	kafka  *realkafka.Cluster
	java   *javaClients
	tools  *realkafka.Tools // nil until a step needs them
	proxy  *proxy
	suffix string    // sets its topics, groups and clients apart from other scripts'
	nowMs  int64     // the script's clock
	zero   time.Time // the real time from which nowMs counts
	facts  recording.Facts

	nodes       [realkafka.Controller + 1]node
	partitions  []*partition
	offsets     *partition // the groups' log; nil if there are too few brokers for it
	adminResult string     // the result of an elect or a reset that no send has followed

	clients    int
	producers  map[string]string // the latest client id of each name
	current    string            // the producer that was started last
	records    []*record
	firstStamp int64
	lastSend   []*record
	loads      []*load
	loaded     int
	consumers  []*consumer // every run of each
	processed  []work
	warnings   map[string]int // how often the clients have logged each, by the key of its fact
}

func (p *player) checkAllProcessed() error {
	p.call(command{Op: "events"})
	if len(p.processed) < len(p.records) {
		return fmt.Errorf("%d of %d records are processed", len(p.processed), len(p.records))
	}
	return nil
}

// topicOf returns Kafka's name for the topic of a step.
func (p *player) topicOf(s step) string {
	return cmp.Or(s.options["--topic"], defaultTopic) + p.suffix
}

func (p *player) partitionsOf(topic string) (all []*partition) {
	for _, one := range p.partitions {
		if one.topic == topic {
			all = append(all, one)
		}
	}
	return all
}

// target returns the partition of a step that is about one.
func (p *player) target(s step) *partition {
	return p.partitionsOf(p.topicOf(s))[number(s.options["--partition"])]
}

// selected returns the partitions of a step that is about all, unless it names some.
func (p *player) selected(s step) []*partition {
	switch {
	case s.has("--partition"):
		return []*partition{p.target(s)}
	case s.has("--topic"):
		return p.partitionsOf(p.topicOf(s))
	}
	return p.partitions
}

// wait lets real time pass. The script's clock stands still while JVMs stop and start, and during
// other steps. In real time, it catches up instead, and stands still only for a slow start.
func (p *player) wait(s step) {
	fromMs := p.nowMs
	if fromMs == 0 || !p.plan.inRealTime {
		p.zero = time.Now().Add(-time.Duration(fromMs) * time.Millisecond)
	}
	for p.nowMs < s.NowMs {
		p.nowMs++
		time.Sleep(time.Until(p.zero.Add(time.Duration(p.nowMs) * time.Millisecond)))
		p.sendLoads()
		if !p.plan.onlyAsks {
			p.pauseForStarts()
		}
		if p.plan.cutsPower && p.nowMs%writebackCheckMs == 0 {
			p.writeBack()
		}
	}
	if p.plan.onlyAsks || p.plan.inRealTime { // its consumers would work on in the extra time
		return
	}
	p.awaitStops()
	if p.plan.endsAtOnce && s.NowMs == p.plan.steps[len(p.plan.steps)-1].NowMs {
		time.Sleep(reactionTime)
	}
}
