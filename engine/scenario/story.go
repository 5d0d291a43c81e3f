package scenario

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/story"
	"kaenlog/engine/internal/text/jsonenc"
)

// teller collects what Options.Story and Options.Goal need.
type teller struct {
	*story.Story            // nil without Options.Story; see tell
	commands     []*command // that have run, for replay

	isForPlayground bool // which has its own account of the commands that can run
}

// tell returns the story, which is nil and does nothing without Options.Story.
func (s *Session) tell() *story.Story {
	if s.options.Story && s.teller.Story == nil {
		s.teller.Story = story.New(s.words, s.options.MaxBytes)
	}
	return s.teller.Story
}

// observe gets every event of the cluster.
func (s *Session) observe(e sim.Event) {
	s.step.observe(e)
	s.foresee(e)
	s.watcher.Observe(e)
	s.tell().Observe(e)
}

// tellSetup is called once the cluster has started.
func (s *Session) tellSetup() { s.tell().Begin(s.cluster) }

// tellStep is called after each command, with the error that it ended in. A command that exceeds a
// limit has no step.
func (s *Session) tellStep(c *command, err *Error) {
	if s.options.Story || s.options.Goal != "" {
		s.teller.commands = append(s.teller.commands, c)
	}
	if err == nil || err.Code != CodeLimit {
		s.tell().EndStep()
	}
}

// started returns the session or, if it has had nothing but config, a replay with running brokers.
func (s *Session) started() *Session {
	if s.cluster != nil {
		return s
	}
	again := s.replay(true)
	_ = again.start() // an empty disk in memory cannot fail
	return again
}

func (s *Session) storyJSON() jsonenc.Object {
	var notes jsonenc.List
	for _, n := range s.notes {
		notes = append(notes, jsonenc.Object{"line", n.Line, "column", n.Column, "message", n.Message})
	}
	started := s.started()
	told := started.tell().JSON()
	if !s.teller.isForPlayground {
		told = append(told, "commands", started.commandsJSON())
	}
	return append(told, "notes", notes)
}

// Mermaid returns the messages and local events as a Mermaid sequence diagram, and whether it has
// all of them: the story has a limit. It returns "" unless Options.Story was set.
func (s *Session) Mermaid() (diagram string, complete bool) {
	if !s.options.Story {
		return "", false
	}
	told := s.started().tell()
	return told.Mermaid(), told.Complete()
}
