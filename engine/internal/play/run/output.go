package run

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/model"
)

// Model returns the state after the commands so far.
func (s *Session) Model() *model.Model { return s.model }

// Options returns those that the session runs with.
func (s *Session) Options() Options { return s.options }

// Text returns the transcript of a session that is watched.
func (s *Session) Text() string { return s.out.Text() }

// Steps returns the steps of the JSON, for a session that is watched.
func (s *Session) Steps() jsonenc.Array { return s.out.Steps() }

// Exit returns the exit status: 0, 1 if something went wrong in the run, or 2 if nothing ran.
func (s *Session) Exit() int {
	if s.rejected {
		return 2
	}
	return min(len(s.Errors), 1)
}

// Complete returns the words that could replace the last, unfinished word of a line.
func (s *Session) Complete(line string) []string {
	return syntax.Names(s.names).Complete(s.Parser.Mode(), line)
}

// JSON returns the result of a session that is watched, with more fields: names and values in turn.
func (s *Session) JSON(more ...any) []byte {
	var errs jsonenc.List
	for _, e := range s.Errors {
		errs = append(errs, jsonenc.Object{"line", e.Line, "column", e.Column, "code", e.Code,
			"message", e.Message})
	}
	text, steps := s.Text(), s.out.Steps()
	out := make([]byte, 0, len(steps)+len(text)*9/8)
	result := jsonenc.Object{"ok", len(s.Errors) == 0, "exit", s.Exit(), "errors", errs,
		"text", text, "steps", steps}
	if s.options.Story {
		result = append(result, "story", s.storyJSON())
	}
	if s.options.Goal != "" {
		result = append(result, "goal", s.goalJSON())
	}
	return jsonenc.Append(out, append(result, more...))
}

// Started returns the session or, if it has had nothing but config, a replay with running brokers.
func (s *Session) Started() *Session {
	if s.cluster != nil {
		return s
	}
	again := s.replay(true)
	again.Parser = s.Parser.Fork()
	_ = again.start() // an empty disk in memory cannot fail
	return again
}

func (s *Session) storyJSON() jsonenc.Object {
	var notes jsonenc.List
	for _, n := range s.Notes {
		notes = append(notes, jsonenc.Object{"line", n.Line, "column", n.Column, "message", n.Message})
	}
	started := s.Started()
	told := started.story.JSON()
	if !s.options.Playground {
		told = append(told, "commands", started.commandsJSON())
	}
	return append(told, "notes", notes)
}

// Mermaid returns the story as a sequence diagram: see scenario.Session.Mermaid.
func (s *Session) Mermaid() (diagram string, complete bool) {
	if !s.options.Story {
		return "", false
	}
	told := s.Started().story
	return told.Mermaid(), told.Complete()
}

// ReadFile returns a file of a log, without counting that against the limits.
func (s *Session) ReadFile(l *model.Log, name string) (data []byte, err error) {
	s.cluster.Unmetered(func() { data, err = s.replica(l).ReadFile(name) })
	return data, err
}

// File is one of Kafka's files of a partition.
type File struct {
	Name string
	Data []byte
}

// Files ends the session and returns the files of each partition's leader: see
// scenario.Session.Files.
func (s *Session) Files() ([]File, error) {
	if err := s.start(); err != nil {
		return nil, err
	}
	var files []File
	for _, p := range s.model.Partitions {
		leader, dir := s.replica(p.Leader), ""
		if s.model.IsPartitioned() {
			dir = p.Name + "/"
		}
		if err := leader.Stop(); err != nil {
			return nil, err
		}
		entries, err := leader.Files()
		if err != nil {
			return nil, err
		}
		for _, entry := range entries {
			data, err := leader.ReadFile(entry.Name)
			if err != nil {
				return nil, err
			}
			files = append(files, File{dir + entry.Name, data})
		}
	}
	slices.SortFunc(files, func(a, b File) int { return strings.Compare(a.Name, b.Name) })
	return files, nil
}
