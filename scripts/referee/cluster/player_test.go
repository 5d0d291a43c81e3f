package cluster

import (
	"cmp"
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/scripts/internal/realkafka"
	"kaenlog/scripts/internal/recording"
	"kaenlog/scripts/referee"
)

const defaultTopic = "orders"

// warmUp loads the classes that the first script would otherwise wait for. Its expect only waits.
const warmUp = `config mode=kafka replicas=3 partitions=3
consumer reader --group readers auto.offset.reset=earliest enable.auto.commit=false
send tea --drop ack
load 100/s
wait 2s
expect processed-count=201 lag=0
`

// servers keeps one cluster running for as long as the scripts' broker settings stay the same.
type servers struct {
	t       *testing.T
	kafka   *realkafka.Cluster
	options string // of kafka; "" if a script has left it in an unknown state
	java    *javaClients
	played  int
}

// play returns Kafka's value for each expectation.
func (s *servers) play(t *testing.T, script *plan) recording.Facts {
	options := fmt.Sprint(script.cluster)
	isShared := s.options == options
	if s.options = ""; !isShared {
		s.start(t, script.cluster)
	}
	facts := s.run(t, script)
	s.options = options
	return facts
}

func (s *servers) start(t *testing.T, o realkafka.ClusterOptions) {
	if s.kafka != nil {
		s.kafka.Close()
		s.java.close()
	}
	s.java, s.kafka = startClients(s.t), referee.StartCluster(s.t, o)
	must(t, s.kafka.CreateTopic("__consumer_offsets", [][]int32{{coordinator}}, nil))
	script, _ := prepare(t, warmUp)
	s.run(t, script)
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
	for name := range m.Topics {
		if name != "__consumer_offsets" {
			old.TopicNames = append(old.TopicNames, name)
		}
	}
	_, err = s.kafka.Request(realkafka.Controller, old)
	must(t, err)
}

func (s *servers) run(t *testing.T, script *plan) recording.Facts {
	s.restore(t)
	s.played++
	p := &player{t: t, plan: script, kafka: s.kafka, java: s.java,
		suffix: fmt.Sprint(".", s.played), firstStamp: time.Now().UnixMilli(),
		producers: map[string]string{}, proxy: newProxy(script.replicas)}
	p.kafka.Intercept(p.proxy.intercept)
	p.createTopic(defaultTopic, script.partitions, nil)
	for _, step := range script.steps {
		commands[step.name].play(p, step)
	}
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
	proxy  *proxy
	suffix string // sets its topics, groups and clients apart from other scripts'
	nowMs  int64  // the script's clock, which stands still while Kafka needs extra time
	facts  recording.Facts

	nodes      [realkafka.Controller + 1]node
	partitions []*partition
	election   string // the result of an elect that no send has followed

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
}

// partition is one of the script's.
type partition struct {
	topic   string // as Kafka knows it
	index   int32
	flushes bool // after each batch
	caches  [brokerCount]pageCache
}

func (p *player) topic(s step) {
	settings := s.settings()
	count := int32(max(number(settings["partitions"]), 1))
	delete(settings, "partitions")
	p.createTopic(s.subject(), count, settings)
}

func (p *player) createTopic(name string, count int32, own map[string]string) {
	settings, replicas := maps.Clone(p.plan.topic), make([][]int32, count)
	maps.Copy(settings, own)
	for i := range count {
		for j := range p.plan.replicas {
			replicas[i] = append(replicas[i], (i+j)%p.plan.replicas)
		}
		p.partitions = append(p.partitions, &partition{topic: name + p.suffix, index: i,
			flushes: settings["flush.messages"] == "1"})
	}
	must(p.t, p.kafka.CreateTopic(name+p.suffix, replicas, settings))
	if p.plan.replicas > 1 {
		// A follower that asked before its leader knew of the topic backs off for a second.
		time.Sleep(1200 * time.Millisecond)
	}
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

// wait lets real time pass, and then as much more as JVMs need to stop and start.
func (p *player) wait(s step) {
	start, fromMs := time.Now(), p.nowMs
	for p.nowMs < s.NowMs {
		p.nowMs++
		time.Sleep(time.Until(start.Add(time.Duration(p.nowMs-fromMs) * time.Millisecond)))
		p.sendLoads()
		if p.plan.disturbs && p.nowMs%writebackCheckMs == 0 {
			p.writeBack()
		}
	}
	if p.awaitNodes() { // give what follows from a start its time, too
		time.Sleep(time.Duration(min(s.NowMs-fromMs, 500)) * time.Millisecond)
	}
}
