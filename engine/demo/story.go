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

func newStory(o Options) *teller {
	if !o.Story {
		return &teller{}
	}
	return &teller{Story: story.New(narration.Language{Thai: !o.English}, maxStoryBytes)}
}

// end gives a finished section the events since the last one.
func (e *env) end(s *Section) *Section {
	if e.only == "" || e.only == s.ID {
		e.story.pause()
		e.story.EndStep()
	} else {
		e.story.Skip()
	}
	return s
}

func (e *env) storyJSON() []byte {
	if e.story.Story == nil {
		return nil
	}
	return jsonenc.Append(nil, e.story.JSON())
}

// teller follows one of a demo's clusters at a time. Its Story is nil unless it was asked for.
type teller struct {
	*story.Story
	cluster *step.Cluster
	model   *model.Model // of cluster
}

// pause brings the story up to date.
func (t *teller) pause() {
	if t.cluster != nil {
		t.cluster.Pause()
	}
}

// Skip is that of the story.
func (t *teller) Skip() {
	t.pause()
	t.Story.Skip()
}

// observe applies an event to the model of its cluster. The story only sees the events of the
// cluster that it follows.
func (t *teller) observe(m *model.Model, e event.Event) {
	var follower *story.Story
	if m == t.model {
		follower = t.Story
	}
	follower.Before(e)
	m.Apply(e, follower.LogObserver())
	follower.After(e)
}

// newCluster returns a cluster, and a function that follows it from then on.
func (t *teller) newCluster(cfg sim.Config) (_ *step.Cluster, follow func()) {
	m := model.New()
	if t.Story != nil {
		cfg.Observe = func(e event.Event) { t.observe(m, e) }
	}
	c := step.New(cfg)
	return c, func() {
		t.pause()
		t.cluster = c
		t.model = m
		t.Begin(m)
	}
}
