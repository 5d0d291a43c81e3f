package evidence

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

// Level is how serious a Line is.
type Level string

// The levels.
const (
	Info  Level = "INFO"
	Warn  Level = "WARN"
	Error Level = "ERROR"
)

// Line is one line of a client's log.
type Line struct {
	Client event.Actor
	TimeMs int64
	Level  Level
	Error  string // Kafka's name of an error code or an exception, or ""
	Text   string // it does not repeat Error

	IsApplication bool // the application writes it, and not the client library
}

// periodMs is how often a client sums up its routine work and its repeated lines.
const periodMs = 10_000

// Logs writes the logs of all clients in Kafka mode. It uses only the events that happen inside a
// client, and the responses that reach it. The lines do not depend on when Advance is called.
//
// The kinds of warnings and errors are tested against recorded logs of Java 4.1.0's clients, in
// scripts/check/referee. The levels of errors that are in no recording follow Java's source.
//
// Differs from Kafka: a failed FindCoordinator request is an INFO line, which Java logs only at
// DEBUG. Only the first of several refused connections in a row is logged, while Java warns of
// each. Java also warns of an error in a Metadata, Fetch or ListOffsets response, and of a long
// time without a coordinator.
//
// Concurrency: one goroutine at a time.
type Logs struct {
	model *model.Model
	words narration.Language
	write func(Line)

	producers map[string]*producerLog
	consumers map[string]*consumerLog // the latest run of each name

	nowMs       int64
	periodEndMs int64
	due         []*logger // those that have something to sum up at the end of the period

	// Some lines cover a burst of consecutive events, such as one for each partition of a poll.
	burst      burst
	onBurstEnd func() // writes that line; may be nil
}

// burst is the same for consecutive events that share a line.
type burst struct {
	kind   string
	client event.Actor
	topic  *model.Topic
}

// NewLogs returns logs that pass each line to write, in the order of time. Observe must get each
// event after the model, from before the first client starts.
func NewLogs(m *model.Model, words narration.Language, write func(Line)) *Logs {
	return &Logs{
		model:       m,
		words:       words,
		write:       write,
		producers:   map[string]*producerLog{},
		consumers:   map[string]*consumerLog{},
		nowMs:       m.NowMs,
		periodEndMs: m.NowMs + periodMs,
	}
}

// Advance writes the lines that are due by nowMs. None is due more than 10 s after the last event.
func (l *Logs) Advance(nowMs int64) {
	if nowMs <= l.nowMs {
		return
	}
	l.endBurst()
	if nowMs >= l.periodEndMs {
		l.nowMs = l.periodEndMs
		for _, client := range l.due {
			client.endPeriod()
		}
		l.due = l.due[:0]
		intoPeriodMs := (nowMs - l.periodEndMs) % periodMs
		l.periodEndMs = nowMs - intoPeriodMs + periodMs
	}
	l.nowMs = nowMs
}

// Observe takes the next event.
func (l *Logs) Observe(e event.Event) {
	l.Advance(e.TimeMs)
	next := l.burstOf(e)
	if next != l.burst {
		l.endBurst()
		l.burst = next
	}
	switch what := e.What.(type) {
	case event.LeaderLearned:
		l.loggerOf(what.Client).leaderLearned(l.model.Partition(e.Partition), what)
	case event.Disconnected:
		l.loggerOf(what.Client).disconnected(what)
	case event.StillDisconnected:
		l.loggerOf(what.Client).disconnected(what.Disconnected)
	default:
		l.observeProducer(e)
		l.observeConsumer(e)
	}
}

func (l *Logs) burstOf(e event.Event) burst {
	switch what := e.What.(type) {
	case event.Polled:
		return burst{kind: "poll", client: consumerActor(what.Consumer)}
	case event.Positioned:
		return burst{kind: string(what.Origin), client: consumerActor(what.Consumer)}
	case event.LeaderLearned:
		return burst{kind: "metadata", client: what.Client, topic: l.model.Partition(e.Partition).Topic}
	}
	return burst{}
}

func (l *Logs) endBurst() {
	if l.onBurstEnd != nil {
		l.onBurstEnd()
		l.onBurstEnd = nil
	}
}

func (l *Logs) loggerOf(client event.Actor) *logger {
	if client.Role == event.ProducerRole {
		return l.producers[client.Name].logger
	}
	return l.consumers[client.Name].logger
}

func consumerActor(c event.Consumer) event.Actor {
	return event.Actor{Role: event.ConsumerRole, Name: c.Name}
}

// MaxTailLines is how many lines a Tail keeps.
const MaxTailLines = 1000

// Tail keeps the newest lines of a log.
type Tail struct {
	Lines   []Line
	Dropped int // the number of older lines
}

// Add appends a line.
func (t *Tail) Add(line Line) {
	if len(t.Lines) == MaxTailLines {
		t.Lines = t.Lines[1:]
		t.Dropped++
	}
	t.Lines = append(t.Lines, line)
}
