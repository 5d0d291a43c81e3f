// Package story turns events into what a picture needs: one ordered list of entries, each with a
// sentence and with the changes that it makes to a set of tables. Scenarios and demos share it.
// README.md and site/docs/json.md describe the format, and call the entries events.
//
// The facts come from the model, which the story only reads. Time and size grow with what the
// events change, and not with the size of the logs.
//
// The types form four layers. Each type lists what it uses in its fields.
//
//   - timeline holds the entries, tables encodes their changes, and wording builds phrases.
//   - The types named ...Rows each keep some tables up to date. common.go lists those that both
//     modes use.
//   - The types named ...Narrator each write the entries of one subject, and dispatcher passes each
//     event to one of them.
//   - stepMode narrates every event. kafkaMode takes its sentences from package report, and sums up
//     the routine. operatorMode has no sentences. Story.Begin chooses between them.
package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

// Story is the story of one run. For each event, the driver calls Before, applies the event to the
// model with LogObserver, and calls After. A nil *Story ignores those calls, as well as Begin, Skip
// and the end of a step, so that a driver acts the same with or without a story.
//
// Concurrency: one goroutine at a time.
type Story struct {
	// ForOperator limits a story in Kafka mode to what an operator could see. Set it before Begin.
	ForOperator bool

	output
	cluster *common // nil until Begin
	mode    mode    // nil until Begin

	// HasEvidence adds the tables of package evidence in Kafka mode. Set it before Begin.
	HasEvidence bool
	evidence    *evidenceRows // the mode's; may be nil

	// isFollowing is decided once for each event, so that an event that reaches the size limit
	// is still finished.
	isFollowing bool
}

// mode is what differs between the stories of step mode and Kafka mode.
type mode interface {
	// begin adds the mode's own rows to the entry that sets up the cluster.
	begin(setup *entry)
	// before and after are called around the model's Apply.
	before(event.Event)
	after(event.Event)
	// endPart adds the last entries and changes of a step, or of a part of one.
	endPart(Part)
	// revise may change the entries that remain of the step, just before they are encoded.
	revise(step []*entry)
	// timePrefix returns the text that goes before a label in a sequence diagram.
	timePrefix(timeMs int64) string
}

// New returns an empty story whose JSON may take about maxBytes.
func New(words narration.Language, maxBytes int64) *Story {
	return &Story{output: newOutput(words, maxBytes)}
}

// hasRoom reports whether there is a story, and it is below its size limit.
func (s *Story) hasRoom() bool { return s != nil && s.Complete() }

// Begin starts to follow the model of a cluster whose brokers have started with empty logs. It
// removes the rows of an earlier cluster.
func (s *Story) Begin(m *model.Model) {
	if !s.hasRoom() {
		return
	}
	if s.cluster != nil {
		s.cluster.logs.settle()
	}
	s.cluster = newCommon(s.output, m)
	if s.ForOperator || s.HasEvidence && m.Settings.KafkaMode {
		s.evidence = newEvidenceRows(s.cluster)
	}
	switch {
	case s.ForOperator:
		s.mode = newOperatorMode(s.cluster, s.evidence)
	case m.Settings.KafkaMode:
		s.mode = newKafkaMode(s.cluster, s.evidence)
	default:
		s.mode = newStepMode(s.cluster)
	}
	setup := s.cluster.addSetup()
	s.mode.begin(setup)
	s.Skip()
}

// Before reads the model before the driver applies an event to it.
func (s *Story) Before(e event.Event) {
	if s == nil {
		return
	}
	s.isFollowing = s.hasRoom() && s.cluster != nil
	if s.isFollowing {
		s.mode.before(e)
	}
}

// LogObserver returns the observer to pass to the model between Before and After. It may be nil.
func (s *Story) LogObserver() model.LogObserver {
	if s == nil || !s.isFollowing || s.ForOperator {
		return nil
	}
	return s.cluster.logRows
}

// After describes an event that the driver has applied to the model.
func (s *Story) After(e event.Event) {
	if s != nil && s.isFollowing {
		s.mode.after(e)
	}
}

// CountFetch takes an event.FollowerFetched, in place of Before and After.
func (s *Story) CountFetch(e event.Event) {
	if s.hasRoom() && s.evidence != nil && s.evidence.metrics.CountsFetchesAt(e.TimeMs) {
		s.mode.before(e)
		s.evidence.metrics.Observe(e)
	}
}

// Skip leaves out the entries since Begin, and keeps only the state that they have led to. No step
// may have ended since Begin.
func (s *Story) Skip() {
	if !s.hasRoom() || s.cluster == nil {
		return
	}
	s.cluster.logs.settle()
	setup := s.timeline.mergeIntoSetup()
	l := s.actors.broker(0).logs[0]
	if len(l.Batches) > 0 {
		setup.text = s.words.say(
			"The demo moves on to another log, with {0} {1} in {2:segment}.",
			"ต่อจากนี้ demo ใช้ log อีกอันหนึ่ง ซึ่งมี {0} batch ใน {2} segment",
			len(l.Batches), plural(len(l.Batches), "batch", "batches"), len(l.Segments))
	}
}

// EndStep ends a step of a script. A step may come before Begin.
func (s *Story) EndStep() { s.EndPart(Part{}) }

// Part is a piece of a step in Kafka mode. The zero value is a whole step.
type Part struct {
	Continues bool // its entries belong to the last step
	IsOpen    bool // it belongs to a wait that may go on, so it has no summary and no key entry
}

// EndPart is EndStep for a part of a step.
func (s *Story) EndPart(part Part) {
	if !s.hasRoom() {
		return
	}
	var step []*entry
	if s.cluster != nil {
		s.mode.endPart(part)
		step = s.timeline.numberEntries()
		s.mode.revise(step)
	}
	s.timeline.endPart(part, step)
}

// LastPart returns the entries of the step or the part that has ended last.
func (s *Story) LastPart() jsonenc.Array { return s.timeline.lastPart() }

// Count returns the number of entries in the steps that have ended.
func (s *Story) Count() int { return len(s.timeline.ended) }

// Size returns the size in bytes of the JSON of the steps that have ended, less that of the
// evidence so far.
func (s *Story) Size() int { return len(s.timeline.steps) - s.tables.evidenceBytes }

// Complete reports whether every step was within the size limit.
func (s *Story) Complete() bool { return !s.timeline.limit.isReached }

// JSON returns the fields of the story: setup, steps and complete. A step that has not ended is
// left out.
func (s *Story) JSON() jsonenc.Object { return s.timeline.json() }
