// Package story turns events into what a picture needs: one ordered list of messages and local
// events, each with a sentence and with the changes that it makes to a set of tables. Scenarios and
// demos share it. site/docs/step-json.md describes the format.
//
// The facts are the model's. The types here add names and row ids, and remember what a row showed
// last. Time and size grow with what the events change, and not with the size of the logs.
package story

import (
	"slices"
	"strconv"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
)

// Story is the story of one run. A nil *Story does nothing, so that a driver can call it whether or
// not it was asked for.
//
// Concurrency: one goroutine at a time.
type Story struct {
	words    narration.Language
	maxBytes int64
	full     bool // it has reached maxBytes, and takes no more

	setup, steps jsonenc.Array
	lastPartPos  int      // where the events of the last Part begin in steps
	told         []*entry // of the steps that have ended
	cast         []*actor // of all clusters
	serials      map[string]int

	pending      []*entry // of the current step
	pendingBytes int
	weighed      int // how many of pending weigh has seen
	begun        int // the index in pending of the last Begin

	isNumbered bool // see NumberRecords
	nextNumber int64

	lookups, shownLookups []row // of the current step, and of the last one with events

	world
}

// world is what has been reported about the current cluster.
type world struct {
	model      *model.Model
	kafka      *kafkaMode // nil in step mode
	nowMs      int64
	rows       []row // that were made
	actors     map[event.Actor]*actor
	partitions map[string]*partition

	sent     map[*model.Batch][]*record
	batchIDs map[*model.Stored]string
	copies   map[model.Copy]*recordCopy
	attempts map[*record]*entry // the last request with the batch that begins with this record
	requests map[int]*entry     // by the ID of the event.Message
	busy     []*actor           // that are handling a message
	touched  []*log             // since the last settle

	waitedMs   int64  // in the current step
	unanswered *entry // the last produce request, while its producer waits for the answer

	// Of the event that is being told.
	current     event.Event
	before      snapshot
	changedLogs []*log
	isFollowing bool
	target      *entry // gets the changes that the model reports

	isPartitioning bool                // the producer has chosen the partitions of its last records
	homes          map[keyIn]*record   // the last of each key
	placements     map[keyIn]placement // where each key went last, whether or not it arrived
	queued         []event.Record      // until they are sent

	groups []*consumerGroup

	shown map[row][]any // the fields of the rows that show keeps up to date

	showsLastStable bool
	transactions    map[string]*transaction
	answered        *actor // the producer that got the last response, until it has acted on it
}

// New returns an empty story whose JSON may take about maxBytes.
func New(words narration.Language, maxBytes int64) *Story {
	return &Story{words: words, maxBytes: maxBytes, serials: map[string]int{}}
}

func (s *Story) isOff() bool { return s == nil || s.full || s.model == nil }

// Begin starts to follow the model of a cluster whose brokers have started with empty logs. The
// state of an earlier cluster is removed.
func (s *Story) Begin(m *model.Model) {
	if s == nil || s.full {
		return
	}
	s.settle()
	old := s.rows
	s.world = world{model: m, nowMs: m.NowMs, actors: map[event.Actor]*actor{},
		partitions: map[string]*partition{}, sent: map[*model.Batch][]*record{},
		attempts: map[*record]*entry{}, requests: map[int]*entry{}, homes: map[keyIn]*record{},
		batchIDs: map[*model.Stored]string{}, copies: map[model.Copy]*recordCopy{},
		placements: map[keyIn]placement{},
		shown:      map[row][]any{}, transactions: map[string]*transaction{}}
	s.begun = len(s.pending)
	e := s.tell("setup", nil)
	e.label = s.say("new log", "log ใหม่")
	e.text = s.say("The demo moves on to another log.", "ต่อจากนี้ demo ใช้ log อีกอันหนึ่ง")
	for _, r := range old {
		s.remove(e, r)
	}
	for _, setting := range m.Settings.InEffect(m.Settings.ScenarioDriver()) {
		s.add(e, row{"settings", setting.Name}, "value", setting.Text)
	}
	for _, n := range m.Brokers {
		s.actor(e, event.Actor{Role: event.BrokerRole, Name: n.Name})
	}
	for _, p := range m.Partitions {
		s.addPartition(e, p)
	}
	s.target = e
	for _, l := range s.touched {
		logRows{s}.SegmentAdded(l.Log, l.Active())
	}
	if m.Settings.KafkaMode {
		s.beginKafka(e)
	}
	s.Skip()
}

// Skip leaves out the events since Begin, and keeps only the state that they have led to. No step
// may have ended since Begin.
func (s *Story) Skip() {
	if s.isOff() {
		return
	}
	s.settle()
	setup := s.pending[s.begun]
	for _, e := range s.pending[s.begun+1:] {
		if len(e.changes) > 0 {
			setup.changes = append(append(setup.changes, ','), e.changes...)
		}
	}
	s.pending = s.pending[:s.begun+1]
	if l := s.broker(0).logs[0]; len(l.Batches) > 0 {
		setup.text = s.say("The demo moves on to another log, with {0} {1} in {2:segment}.",
			"ต่อจากนี้ demo ใช้ log อีกอันหนึ่ง ซึ่งมี {0} batch ใน {2} segment",
			len(l.Batches), plural(len(l.Batches), "batch", "batches"), len(l.Segments))
	}
}

// EndStep ends a step of a script, or a section of a demo. A step may come before Begin.
func (s *Story) EndStep() { s.EndPart(Part{}) }

// Part is a piece of a step in Kafka mode. The zero value is a whole step.
type Part struct {
	Continues bool // its events belong to the last step
	IsOpen    bool // it is of a wait that may go on, so it has no summary and no key event
}

// EndPart is EndStep for a part of a step.
func (s *Story) EndPart(part Part) {
	if s == nil || s.full {
		return
	}
	if part.IsOpen {
		s.endTraffic()
		s.kafka.total = report.Traffic{}
	} else if s.kafka != nil {
		s.endKafkaStep()
	} else if s.model != nil {
		s.tick(s.model.NowMs)
		s.settle()
		s.showGroups(s.lastKept())
		s.showProducer(s.lastKept(), s.answered)
		s.rest()
	}
	s.takeSetup()
	var events jsonenc.Array
	told := s.told
	for _, e := range s.pending {
		if e.idle == nil || !e.idle() {
			if len(told) == len(s.told) {
				s.endLookups(e)
			}
			told = append(told, e)
			e.id = len(told)
		}
	}
	s.endWait(told[len(s.told):])
	if !part.IsOpen {
		chooseKey(told[len(s.told):])
	}
	for _, e := range told[len(s.told):] {
		if e.weight == usual {
			e.weight = e.usualWeight()
		}
		events.Add(e.json())
		e.changes, e.idle = nil, nil
	}
	if s.full = s.full || int64(len(s.setup)+len(s.steps)+len(events)) > s.maxBytes; !s.full {
		s.addPart(part, events)
		s.told = told
	}
	s.pending, s.pendingBytes, s.weighed = nil, 0, 0
}

func (s *Story) addPart(part Part, events jsonenc.Array) {
	if part.Continues {
		open := s.steps[:len(s.steps)-len("]")]
		if len(events) > 0 && open[len(open)-1] != '[' {
			open = append(open, ',')
		}
		s.steps = append(append(open, events...), ']')
	} else {
		s.steps.Add(events)
	}
	s.lastPartPos = len(s.steps) - len("]") - len(events)
}

// LastPart returns the events of the step or the part that has ended last.
func (s *Story) LastPart() jsonenc.Array { return s.steps[s.lastPartPos : len(s.steps)-len("]")] }

// Count returns the number of events in the steps that have ended.
func (s *Story) Count() int { return len(s.told) }

// Size returns the bytes of their JSON.
func (s *Story) Size() int { return len(s.steps) }

// takeSetup makes the first cluster's setup the state before the first step.
func (s *Story) takeSetup() {
	if s.setup == nil && len(s.pending) > 0 && !s.full {
		s.setup, s.pending = s.pending[0].changes, s.pending[1:]
	}
}

// Complete reports whether every step was within the limit.
func (s *Story) Complete() bool { return !s.full }

// JSON returns the fields of the story: setup, steps and complete. A step that has not ended is
// left out.
func (s *Story) JSON() jsonenc.Object {
	s.takeSetup()
	return jsonenc.Object{"setup", s.setup, "steps", s.steps, "complete", !s.full}
}

// tell adds an event to the step. It was caused by the message that its actor is handling, if any.
func (s *Story) tell(kind string, at *actor) *entry {
	e := &entry{timeMs: s.nowMs, kind: kind, from: at, weight: usual}
	if at != nil {
		e.cause = at.handling
	}
	s.pending = append(s.pending, e)
	return e
}

// last returns the step's last event, or nil.
func (s *Story) last() *entry {
	if len(s.pending) == 0 {
		return nil
	}
	return s.pending[len(s.pending)-1]
}

// rest notes that what happens next is not caused by any message so far.
func (s *Story) rest() {
	for _, a := range s.busy {
		a.handling = nil
	}
	s.busy = s.busy[:0]
}

// weigh applies the limit during a wait, and frees the events that will be left out.
func (s *Story) weigh() {
	const leastEventBytes = 150 // the names of its fields, and their shortest values
	from := min(s.weighed, len(s.pending))
	kept := slices.DeleteFunc(s.pending[from:],
		func(e *entry) bool { return e.idle != nil && e.idle() })
	s.weighed = from + len(kept)
	s.pending = s.pending[:s.weighed]
	s.spend(leastEventBytes * len(kept))
}

func (s *Story) newID(prefix string) string {
	s.serials[prefix]++
	return prefix + strconv.Itoa(s.serials[prefix])
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
