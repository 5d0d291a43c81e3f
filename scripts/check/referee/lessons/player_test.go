package lessons

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"

	"kaenlog/engine/batch"
	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/check/referee/recording"
)

// target is one partition in Kafka: on a broker, or opened by the log classes.
type target interface {
	dir() string
	offsets() (start, highWatermark, end int64)
	newProducerID() int64
	produce(b []byte, acks int16, sync bool) (code int16, baseOffset int64)
	read(offset int64, maxBytes int32) readResult
	committed(group string) int64
	crash(keep int64)
	restart()
}

// servers starts Kafka's processes when they are first needed. They end with t.
type servers struct {
	t      *testing.T
	broker *realkafka.Broker
	driver *realkafka.LogDriver

	mu          sync.Mutex // guards the start of these two, which routers share
	groupBroker *realkafka.Broker
	consumers   *javaConsumers
}

// needsClasses reports whether a script does something that no request makes a broker do.
func needsClasses(steps []step) bool {
	idempotent := slices.ContainsFunc(steps, func(s step) bool {
		return s.options["--idempotent"] != ""
	})
	return slices.ContainsFunc(steps, func(s step) bool {
		return s.name == "roll" || s.name == "retain" || s.name == "fsync" ||
			s.name == "compact" && s.options["--offsets"] == "" || s.options["--crash-after"] != "" ||
			s.name == "config" && slices.Contains(s.args, "fsync=off") ||
			s.name == "wait" && idempotent // a producer expires by the broker's own clock
	})
}

// play plays a script on Kafka, as the partition topic-0.
func (k *servers) play(t *testing.T, topic string, steps []step) recording.Facts {
	if needsRouter(steps) {
		return k.route(t, topic, steps)
	}
	p := &player{t: t, syncs: true, up: true, producers: map[string]*producer{},
		consumers: map[string]*consumer{}}
	settings := map[string]string{}
	for ; steps[0].name == "config"; steps = steps[1:] {
		p.configure(steps[0], settings)
	}
	if needsClasses(steps) {
		if k.driver == nil {
			driver, err := realkafka.StartLogDriver()
			must(t, err)
			k.t.Cleanup(func() { must(k.t, driver.Close()) })
			k.driver = driver
		}
		p.facts.Add(playedBy, byClasses)
		p.target = openClasses(t, k.driver, topic, settings)
	} else {
		if k.broker == nil {
			k.broker = referee.StartBroker(k.t, realkafka.Options{
				Settings: map[string]string{"log.cleaner.backoff.ms": "100"}})
		}
		p.facts.Add(playedBy, byBroker)
		p.target = createTopic(t, k.broker, topic, 1, settings)
		// The script ends now, so a long wait needs no sleep and no timestamp is in the future.
		p.shiftMs = time.Now().UnixMilli() - steps[len(steps)-1].NowMs
	}
	for _, s := range steps {
		p.run(s)
	}
	p.collectFetch()
	return p.facts
}

// player is the clients of a script. It decides what they send, and Kafka decides the rest.
type player struct {
	report
	t       *testing.T
	target  target
	step    step
	shiftMs int64 // from the script's clock to the records' timestamps
	syncs   bool  // fsync=on
	up      bool

	producers map[string]*producer
	producer  *producer
	sent      []sentBatch
	consumers map[string]*consumer
	consumer  *consumer
	parked    *parkedFetch

	// The latest results.
	produced  produced
	fetched   fetched
	lastError *string
}

type producer struct {
	batch.Producer
	acks int16
}

type sentBatch struct {
	data []byte
	acks int16
}

func (p *player) configure(s step, settings map[string]string) {
	for _, arg := range s.args {
		switch name, value, _ := strings.Cut(arg, "="); name {
		case "fsync":
			p.syncs = value == "on"
		case "snapshots", "fencing": // always on in Kafka
		case "segment.bytes": // whose minimum is 1 MiB
			settings["internal.segment.bytes"] = value
		default:
			settings[name] = value
		}
	}
}

func (p *player) unsupported(what any) {
	p.t.Helper()
	p.t.Fatalf("line %d: cannot play %v on Kafka: extend the player, or list the scenario in "+
		"unconfirmed", p.step.Line, what)
}

// as returns the target if it is of the kind that the command needs.
func as[T target](p *player) T {
	target, ok := p.target.(T)
	if !ok {
		p.unsupported(p.step.Command + " together with the other commands")
	}
	return target
}

// option uses up an option of the command, so that run can tell that none was ignored.
func (p *player) option(name, preset string) string {
	value, ok := p.step.options[name]
	if delete(p.step.options, name); ok {
		return value
	}
	return preset
}

func (p *player) durationOption(name, preset string) time.Duration {
	d, err := time.ParseDuration(p.option(name, preset))
	must(p.t, err)
	return d
}

// count returns the command's optional number.
func (p *player) count(preset int) int {
	if len(p.step.args) == 0 {
		return preset
	}
	return int(number(p.t, p.step.args[0]))
}

func (p *player) run(s step) {
	p.step, p.step.options = s, maps.Clone(s.options)
	switch s.name {
	case "producer":
		p.startProducer(s.args[0])
	case "send", "delete":
		p.transmit(p.nextBatch())
	case "resend":
		p.transmit(p.sent[p.count(len(p.sent))-1])
	case "fetch":
		p.fetch()
	case "consumer", "poll", "process", "commit", "seek":
		p.consume()
	case "expect":
		p.expect()
	case "show":
		if s.args[0] == "offsets" {
			p.add(s, "commits", as[*broker](p).commits())
		}
	default:
		p.operate()
	}
	if len(p.step.options) > 0 {
		p.unsupported(p.step.options)
	}
	if p.up {
		p.addLog(s, p.state())
	}
}

// operate runs the commands that act on the broker's clock, power and files.
func (p *player) operate() {
	switch s := p.step; s.name {
	case "wait":
		if c, ok := p.target.(*classes); ok {
			c.setTime(s.NowMs)
		}
		if p.parked != nil && s.NowMs >= p.parked.deadlineMs {
			p.awaitFetch(nil)
		}
	case "fsync":
		must(p.t, as[*classes](p).log.Flush())
	case "roll":
		must(p.t, as[*classes](p).log.Roll())
	case "retain":
		_, err := as[*classes](p).log.Retain()
		must(p.t, err)
	case "compact":
		if p.option("--offsets", "") != "" {
			as[*broker](p).compactCommits()
		} else if after := p.option("--crash-after", ""); after != "" {
			as[*classes](p).compactAndCrash(after)
			p.up = false
		} else {
			as[*classes](p).compact()
		}
	case "crash":
		p.crash()
	case "restart":
		p.target.restart()
		p.up = true
	case "tear", "flip":
		file := lastSegment(p.t, p.target.dir())
		data, err := os.ReadFile(file)
		must(p.t, err)
		if s.name == "tear" {
			data = data[:len(data)-p.count(0)]
		} else {
			data[p.count(0)] ^= 1
		}
		must(p.t, os.WriteFile(file, data, 0o644))
	default:
		p.unsupported(s.name)
	}
}

func (p *player) crash() {
	p.target.crash(number(p.t, p.option("--keep", "0")))
	p.up = false
}

func lastSegment(t *testing.T, dir string) string {
	return filepath.Join(dir, slices.Max(names(t, dir, ".log"))+".log")
}

func (p *player) state() (l logState) {
	if !p.up {
		p.unsupported(p.step.Command + " while the broker is down")
	}
	l.start, l.highWatermark, l.end = p.target.offsets()
	l.segments = map[int64]int64{}
	for _, base := range names(p.t, p.target.dir(), ".log") {
		info, err := os.Stat(filepath.Join(p.target.dir(), base+".log"))
		must(p.t, err)
		l.segments[number(p.t, base)] = info.Size()
	}
	return l
}

func (p *player) acks(preset int16) int16 {
	text := p.option("--acks", strconv.Itoa(int(preset)))
	return int16(number(p.t, strings.Replace(text, "all", "-1", 1)))
}

func (p *player) startProducer(name string) {
	started := &producer{batch.NoProducer, 1}
	if p.option("--idempotent", "") != "" {
		started = &producer{batch.Producer{ID: p.target.newProducerID()}, -1}
	}
	started.acks = p.acks(started.acks)
	p.producer, p.producers[name] = started, started
}

// nextBatch encodes the records of a send, and keeps the batch for resend.
func (p *player) nextBatch() sentBatch {
	if p.producer == nil {
		p.producer = &producer{batch.NoProducer, 1}
		p.producers["app"] = p.producer
	}
	from := p.producer
	if name := p.option("--from", ""); name != "" {
		from = p.producers[name]
	}
	if epoch := p.option("--epoch", ""); epoch != "" {
		if int16(number(p.t, epoch)) <= from.Epoch {
			p.unsupported("an --epoch that does not rise")
		}
		from.Epoch, from.BaseSequence = int16(number(p.t, epoch)), 0
	}
	var records []batch.NewRecord
	spacing := p.durationOption("--spacing", "0").Milliseconds()
	for i, r := range p.step.Request.Records {
		earlier := int64(len(p.step.Request.Records)-1-i) * spacing
		records = append(records, batch.NewRecord{Key: bytesOf(r.Key), Value: bytesOf(r.Value),
			Timestamp: p.step.NowMs + p.shiftMs - earlier})
	}
	data, err := batch.Append(nil, from.Producer, records)
	must(p.t, err)
	if from.ID != batch.NoProducerID {
		from.BaseSequence += int32(len(records))
	}
	p.sent = append(p.sent, sentBatch{data, p.acks(from.acks)})
	return p.sent[len(p.sent)-1]
}

func bytesOf(text *string) []byte {
	if text == nil {
		return nil
	}
	return []byte(*text)
}

// transmit sends a batch. A dropped ack changes nothing in Kafka, and expect sees its result.
func (p *player) transmit(b sentBatch) {
	r, stage := produced{lost, "NONE", -1}, p.option("--crash-after", "")
	if !slices.Contains([]string{"", "page-cache", "sync", "publish", "answer"}, stage) {
		p.unsupported("a crash after " + stage)
	}
	if p.option("--drop", "") != "request" && p.up {
		before := p.state().end
		code, base := p.target.produce(b.data, b.acks, p.syncs && stage != "page-cache")
		r.err, r.baseOffset = errorName(code), base
		switch { // no response says whether a batch was a duplicate
		case p.state().end > before:
			r.verdict = "APPEND"
		case code == 0:
			r.verdict = "DUPLICATE"
		case code == kerr.OutOfOrderSequenceNumber.Code, code == kerr.InvalidProducerEpoch.Code:
			r.verdict = r.err
		}
		if b.acks == 0 {
			r.err, r.baseOffset = noResponse, -1
		}
	}
	if stage != "" {
		p.crash()
	}
	if stage != "" && stage != "answer" {
		r.err, r.baseOffset = lost, -1
	}
	p.produced, p.lastError = r, &p.produced.err
	p.addProduced(p.step, r)
}

func errorName(code int16) string {
	if code == 0 {
		return "NONE"
	}
	return kerr.TypedErrorForCode(code).Message
}
