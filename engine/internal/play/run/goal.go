package run

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
)

// codeScript is why a goal is not tried: the script itself has an error.
const codeScript = "script"

// replay returns a new session that has run the same commands. An answer that needs more commands
// gets them there, and leaves this session as it is.
func (s *Session) replay(story bool) *Session {
	again := New(Options{Thai: s.options.Thai, MaxBytes: s.options.MaxBytes, Story: story,
		Playground: s.options.Playground, Evidence: s.options.Evidence,
		MaxOperations: s.options.MaxOperations, Done: s.options.Done,
		Unwatched: !story}) // a story ends where the transcript exceeds its limit
	for _, c := range s.commands {
		again.Run(c)
		if again.cluster != nil && again.cluster.Cancelled() {
			break
		}
	}
	return again
}

// unmet is the first error of a goal.
type unmet struct {
	*Error
	feedback string // for the reader: the comment on that line of the goal, or else a sentence
}

func (s *Session) goalJSON() jsonenc.Object {
	u := s.tryGoal(s.options.Goal, func() *Session { return s.replay(false) })
	goal := jsonenc.Object{"holds", true, "unmet", nil}
	if u != nil {
		why := jsonenc.Object{"code", u.Code, "text", u.Message}
		if s.options.Playground {
			why = append(why, "feedback", u.feedback)
		}
		goal = jsonenc.Object{"holds", false, "unmet", why}
	}
	if s.options.Playground {
		goal = append(goal, "check", s.checkJSON(u))
	}
	return goal
}

// checkJSON tells the story of the script and then of the goal's commands, up to the line that is
// unmet. It returns nil if none of them acts.
func (s *Session) checkJSON(u *unmet) any {
	parser := *s.Parser
	commands, errs := parser.Script([]byte(s.options.Goal))
	commands = slices.DeleteFunc(commands,
		func(c *command) bool { return onlyLooks(c.Name()) || u != nil && c.Line >= u.Line })
	if len(commands) == 0 || len(errs)+len(s.Errors) > 0 {
		return nil
	}
	there, lines := s.replay(true), ""
	for _, c := range commands {
		if there.Run(c) != nil { // the transcript has reached its limit
			return nil
		}
		lines += strings.Join(c.Echo, " ") + "\n"
	}
	return jsonenc.Object{"first", len(s.commands), "lines", lines, "steps", there.out.Steps(),
		"story", there.storyJSON()}
}

// tryGoal returns nil if a goal holds. It runs it in the session that place returns, which must be
// in the same state as this one.
func (s *Session) tryGoal(goal string, place func() *Session) *unmet {
	parser := *s.Parser
	commands, errs := parser.Script([]byte(goal))
	switch {
	case len(errs) > 0:
		return &unmet{syntaxError(errs[0]), s.say(sayBadGoal, errs[0].Message)}
	case len(s.Errors) > 0:
		first := s.Errors[0]
		return &unmet{&Error{Code: codeScript, Message: first.Message},
			s.say(sayScriptFails, first.Line, first.Message)}
	}
	there := place()
	for i, c := range commands {
		if there.Run(c); len(there.Errors) == 0 {
			continue
		}
		err := there.Errors[0]
		feedback := s.say(sayCannotTry, err.Message)
		if err.Code == CodeExpect {
			if feedback = there.feedback(c); acts(commands[:i]) {
				feedback = s.say(sayAfterGoal, feedback)
			}
		}
		if lines := syntax.Lines(goal); c.Line <= len(lines) && lines[c.Line-1].Command != nil {
			feedback = cmp.Or(lines[c.Line-1].Comment(), feedback)
		}
		return &unmet{err, feedback}
	}
	return nil
}
