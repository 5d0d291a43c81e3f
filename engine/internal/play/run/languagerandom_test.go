package run

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"runtime/debug"
	"strings"
	"testing"

	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/syntax"
	"kaenlog/scripts/check/testtier"
)

func (w *scriptWriter) anyKafkaConfig() string {
	return w.config() + " mode=kafka" + w.sometimes("network.latency.ms=0", "network.latency.ms=80") +
		w.sometimes("unclean.leader.election.enable=true", "eligible.leader.replicas.version=0") +
		w.sometimes("log.retention.check.interval.ms=5s") + w.sometimes("flush.messages=3") +
		w.sometimes("auto.offset.reset=earliest") + w.sometimes("group.initial.rebalance.delay.ms=0") +
		w.sometimes("partition.assignment.strategy=cooperative-sticky", "max.message.bytes=80") +
		w.one("", " offsets.topic.replication.factor="+w.one("1", "2", "3")) +
		w.sometimes("offsets.retention.minutes=1")
}

// anyOperatorLine returns a line that repairs the cluster, or starts an incident.
func (w *scriptWriter) anyOperatorLine(broker, consumer, at string) string {
	durability := w.one("min.insync.replicas=1", "min.insync.replicas=3", "flush.messages=1",
		"flush.messages=9", "unclean.leader.election.enable=true")
	storage := w.one("retention.ms=1s", "retention.bytes=1", "segment.bytes=100", "segment.ms=1",
		"cleanup.policy=compact", "cleanup.policy=delete", "max.message.bytes=70",
		"segment.index.bytes=24 index.interval.bytes=1")
	return w.one(
		"topic orders "+w.one(durability, storage),
		"topic __consumer_offsets "+durability,
		"topic orders-dlt",
		"elect --topic __consumer_offsets "+w.one("--preferred", "--unclean"),
		"slow "+broker+" "+w.one("0", "300ms", "5s", "40s"),
		"kill "+w.one("p", "q", "app", "k-dlt"),
		"reset "+w.one("g", "g", consumer)+" "+w.one("earliest", "latest", "2")+at,
		"consumer "+consumer+" --fail-on "+w.one("tea", "2", "null")+
			w.one("", " --on-error skip", " --on-error dead-letter")+
			w.one("", " --group g", " --group g partition.assignment.strategy=roundrobin,range"))
}

// anyKafkaLine returns any of the commands that Kafka mode takes, whether or not it can run.
func (w *scriptWriter) anyKafkaLine(s *Session) string {
	broker, consumer := w.one(s.names("process")[:len(s.model.Brokers)]...), w.one("k", "m")
	p := s.model.Partitions[w.IntN(len(s.model.Partitions))]
	at := w.sometimes(fmt.Sprint("--topic ", p.Topic.Name, " --partition ", p.Index))
	on, offset := at+w.sometimes("--on "+broker), fmt.Sprint(w.IntN(6))
	send := w.one("send tea", "send a=1 b=2 c=3", "delete a") + w.fault() + at
	wait := "wait " + w.one("0", "1ms", "3ms", "10ms", "200ms", "1s", "4s", "12s", "50s")
	operator := w.anyOperatorLine(broker, consumer, at)
	return w.one(send, send, wait, wait, wait, wait, wait, wait, operator, operator, operator,
		"producer "+w.one("p", "q")+w.sometimes("acks=0", "--acks 1", "enable.idempotence=false")+
			w.sometimes("retries=1", "linger.ms=0", "batch.size=0", "retry.backoff.ms=0 retries=9")+
			w.sometimes("buffer.memory=20kB max.block.ms=1s",
				"request.timeout.ms=1s delivery.timeout.ms=3s"),
		"load "+w.one("0", "0", "1/s --keys 2", "1/s --topic bills"),
		"consumer "+consumer+w.one("", " --group g", " --group g"+w.sometimes("--instance i",
			"max.poll.interval.ms=2s", "session.timeout.ms=6s"))+w.sometimes("--rate 1/s", "--topic bills")+
			w.sometimes("--commit before", "enable.auto.commit=false", "--isolation read_committed")+
			w.sometimes("auto.offset.reset=none", "auto.offset.reset=earliest", "max.poll.records=1"),
		w.one("leave", "kill", "freeze", "thaw",
			"seek "+w.one(offset, "earliest", "latest")+at+" --from")+" "+consumer,
		w.one("rate "+consumer+" "+w.one("0", "9/s"), "restart coordinator", "fault off"),
		"fault "+fault.Simulated[w.IntN(len(fault.Simulated))].Name+",times=2,"+
			w.one("drop-request", "drop-response", "delay=2s", fmt.Sprint("error=", 1+w.IntN(90))),
		w.one("stop", "kill", "crash", "crash --keep 40", "isolate", "isolate --controller")+
			w.one("", " "+broker),
		"restart "+broker, "restart "+broker+w.sometimes("--blank"),
		w.one("heal", "heal "+broker, "crash controller", "restart controller", "restart controller"),
		w.one("elect --preferred", "elect --unclean", "fsync "+broker, "roll "+broker)+at,
		w.one("tear 9", "flip 70", "flip 7", "flip 15", "lookup "+offset)+on,
		"fetch "+w.one(offset, "earliest", "latest")+at+w.sometimes("--max-wait 2s", "--from "+consumer),
		w.one("topic bills"+w.sometimes("unclean.leader.election.enable=true"),
			"topic orders partitions=4"),
		"show "+w.one("log", "producers", "files", "index", "batch 0", "replicas", "consumers", "offsets",
			"partitions", "groups", "transactions")+on,
		"expect "+w.one(syntax.ExpectationNames()...)+"=0"+at)
}

// A command either runs or is refused beforehand, and the echo is a script with the same output.
func TestAnyCommandOfKafkaModeRunsOrIsRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	scripts := uint64(400)
	if !testtier.Includes(testtier.Full) {
		scripts = 24
	}
	for seed := range scripts {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			w := &scriptWriter{Rand: rand.New(rand.NewPCG(seed, 1))}
			o := Options{JSON: true, Story: true, Thai: seed%2 == 1}
			script := w.anyKafkaConfig() + "\nwait 0\n"
			defer func() {
				if r := recover(); r != nil {
					t.Errorf("panic: %v after\n%s\n%s", r, script, debug.Stack())
				}
			}()
			s := Play([]byte(script), o)
			for range 60 {
				line := w.anyKafkaLine(s)
				c, err := s.Parser.Fork().Line(line)
				if err != nil && !strings.HasPrefix(line, "expect") {
					t.Fatalf("%s: %s", line, err.Message)
				} else if err != nil || s.WhyNot(line) != "" {
					continue
				}
				script += strings.Join(c.Echo, " ") + "\n"
				if _, err := s.RunLine(line); err != nil && strings.HasPrefix(line, "show batch") {
					break // only reading the file tells that it has none
				} else if err != nil {
					t.Fatalf("%s after\n%s", err.Message, script)
				}
			}
			if !json.Valid(s.JSON()) || Play([]byte(script), o).Text() != s.Text() {
				t.Errorf("the JSON is invalid, or the echo plays differently:\n%s", script)
			}
			s.Mermaid()
			if _, err := s.Files(); err != nil {
				t.Errorf("no files: %v after\n%s", err, script)
			}
		})
	}
}
