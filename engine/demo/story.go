package demo

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/story"
)

// maxStoryBytes is more than the largest options need: 10,000 records, sent five times.
const maxStoryBytes = 64 << 20

// StoryFlag returns the option that adds the story to the JSON of a demo or a scenario.
func StoryFlag() Flag {
	return Flag{Name: "story", JSON: "story", Kind: KindBool, Default: "false",
		Help: "add messages, state changes and narration to the JSON"}
}

// narrator builds a run's story, which a page draws. It is an interface so that the linker can
// leave the story and the model out of a program that calls only DoInMemory.
type narrator interface {
	// newCluster returns a cluster, and a function that makes the story follow it from then on.
	newCluster(cfg sim.Config) (_ *step.Cluster, follow func())

	// nameBatches sets what the story calls the next batches. It uses the words of the output.
	nameBatches(as naming, number int)

	// skip leaves out the events so far, and keeps only the state that they have led to.
	skip()

	// endSection assigns the events since the last section to the section that has just ended.
	endSection()

	json() []byte
}

// naming is the way in which a section's output refers to a batch.
type naming int

const (
	bySequences   naming = iota // "seq 7..9"
	byRow                       // "batch 2"
	byAcks                      // "acks=-1"
	asNext                      // the batch after the recovery
	asSameRecords               // the batch that a new producer id repeats
)

func narratorFor(o Options) narrator {
	if !o.Story {
		return noNarrator{}
	}
	return &storyNarrator{story: story.New(narration.Language{Thai: !o.English}, maxStoryBytes)}
}

// noNarrator is the narrator of a run without a story.
type noNarrator struct{}

func (noNarrator) newCluster(cfg sim.Config) (*step.Cluster, func()) {
	return step.New(cfg), func() {}
}
func (noNarrator) nameBatches(naming, int) {}
func (noNarrator) skip()                   {}
func (noNarrator) endSection()             {}
func (noNarrator) json() []byte            { return nil }

// storyNarrator follows one of a demo's clusters at a time.
type storyNarrator struct {
	story   *story.Story
	cluster *step.Cluster
	model   *model.Model // of cluster
}

func (n *storyNarrator) newCluster(cfg sim.Config) (*step.Cluster, func()) {
	m := model.New()
	cfg.Observe = func(e event.Event) { n.observe(m, e) }
	c := step.New(cfg)
	return c, func() {
		n.catchUp()
		n.cluster = c
		n.model = m
		n.story.Begin(m)
	}
}

// observe applies an event to the model of its cluster. The story only sees the events of the
// cluster that it follows.
func (n *storyNarrator) observe(m *model.Model, e event.Event) {
	var follower *story.Story
	if m == n.model {
		follower = n.story
	}
	follower.Before(e)
	m.Apply(e, follower.LogObserver())
	follower.After(e)
}

// catchUp makes the cluster emit the events that bring the story up to date.
func (n *storyNarrator) catchUp() {
	if n.cluster != nil {
		n.cluster.Pause()
	}
}

func (n *storyNarrator) nameBatches(as naming, number int) {
	inBoth := func(text string) narration.Message { return narration.Message{text, text} }
	var name story.BatchName
	switch as {
	case byRow:
		name.InSentence = inBoth("batch " + decimal(int64(number)))
		name.InPicture = name.InSentence
	case byAcks:
		name.InSentence = narration.Message{"the batch", "batch"}
		name.InPicture = inBoth("acks=" + decimal(int64(number)))
	case asNext:
		name.InSentence = narration.Message{"the next batch", "batch หลัง recovery"}
		name.InPicture = narration.Message{"next", "ตัวถัดไป"}
	case asSameRecords:
		name.InSentence = narration.Message{"the same records", "record เดิมทั้ง batch"}
	}
	n.story.NameBatches(name)
}

func (n *storyNarrator) skip() {
	n.catchUp()
	n.story.Skip()
}

func (n *storyNarrator) endSection() {
	n.catchUp()
	n.story.EndSection()
}

func (n *storyNarrator) json() []byte { return jsonenc.Append(nil, n.story.JSON()) }
