package lessons

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"kaenlog/engine/batch"
	"kaenlog/engine/scenario"
	"kaenlog/scripts/internal/realkafka"
	"kaenlog/scripts/internal/recording"
	"kaenlog/scripts/referee"
)

func TestScriptsWithPartitionsMeetTheirExpectationsOnKafkaToo(t *testing.T) {
	var kafka *realkafka.Broker
	if referee.Live() {
		kafka = referee.StartBroker(t, realkafka.Options{})
	}
	for _, name := range names(t, "testdata/partitions", ".klog") {
		t.Run(name, func(t *testing.T) {
			script := readScript(t, "testdata/partitions", name)
			steps, err := parse(script)
			must(t, err)
			facts := referee.Answers(t, "partitions/"+name, script, func() recording.Facts {
				r := &router{t: t, kafka: kafka, prefix: name + ".", topics: map[string][]*player{},
					producer: producer{batch.NoProducer, 1}}
				return r.play(steps)
			})
			var expected recording.Facts
			for _, s := range steps {
				for _, e := range s.expectations() {
					expected.Add(e.key, e.want)
				}
			}
			suite.Compare(t, name, facts, expected)
			for _, err := range scenario.Play([]byte(script), scenario.Options{}).Errors() {
				t.Error(err)
			}
		})
	}
}

// router plays a script with a player for each partition. It takes one producer at a time, and
// unquoted KEY=VALUE records, which franz-go's partitioner places. The script begins with config.
type router struct {
	t      *testing.T
	kafka  *realkafka.Broker
	prefix string // of its topics' names in Kafka

	settings map[string]string // of config
	topics   map[string][]*player
	producer producer // as it starts in each partition

	reached []*player // by the last send
	placed  []string  // the partition of each of its records
}

func (r *router) play(steps []step) (facts recording.Facts) {
	for _, s := range steps {
		control := &player{t: r.t, step: s}
		control.step.options = maps.Clone(s.options)
		topic := r.topics[control.option("--topic", "orders")]
		switch s.name {
		case "config":
			r.settings = r.create("orders", s.args)
		case "topic":
			r.create(s.args[0], s.args[1:])
		case "producer":
			control.target, control.producers = topic[0].target, map[string]*producer{}
			control.startProducer(s.args[0])
			r.producer = *control.producer
			for _, players := range r.topics {
				for _, p := range players {
					p.producer = new(r.producer)
				}
			}
		case "send":
			r.send(control.step, topic)
			continue // its players check its options
		case "resend":
			for _, p := range r.reached {
				p.run(s)
			}
			continue
		case "expect":
			p := topic[number(r.t, control.option("--partition", "0"))]
			for _, e := range s.expectations() {
				if e.name == "partition" {
					facts.Add(e.key, strings.Join(r.placed, ","))
				} else {
					facts.Add(e.key, p.observe(e.name))
				}
			}
		default:
			control.unsupported(s.name)
		}
		if len(control.step.options) > 0 {
			control.unsupported(control.step.options)
		}
	}
	return facts
}

// create creates a topic, and returns its settings.
func (r *router) create(name string, args []string) map[string]string {
	settings := map[string]string{"partitions": "1"}
	maps.Copy(settings, r.settings)
	(&player{}).configure(step{args: args}, settings)
	count := int32(number(r.t, settings["partitions"]))
	delete(settings, "partitions")
	first := createTopic(r.t, r.kafka, r.prefix+name, count, maps.Clone(settings))
	for i := range count {
		partition := *first
		partition.index = i
		r.topics[name] = append(r.topics[name], &player{t: r.t, target: &partition, up: true,
			producer: new(r.producer)})
	}
	return settings
}

func (r *router) send(s step, topic []*player) {
	records := make([][]record, len(topic))
	r.reached, r.placed = nil, nil
	for _, arg := range s.args {
		key, value, keyed := strings.Cut(arg, "=")
		if !keyed || strings.Contains(arg, `"`) {
			r.t.Fatalf("line %d: cannot place %s", s.Line, arg)
		}
		i := kgo.StickyKeyPartitioner(nil).ForTopic("").
			Partition(&kgo.Record{Key: []byte(key)}, len(topic))
		records[i] = append(records[i], record{Key: &key, Value: &value})
		r.placed = append(r.placed, fmt.Sprint(i))
	}
	for i, p := range topic {
		if s.Request.Records = records[i]; records[i] != nil {
			p.shiftMs = time.Now().UnixMilli() - s.NowMs
			p.run(s)
			r.reached = append(r.reached, p)
		}
	}
}
