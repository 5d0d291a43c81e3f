package run

import (
	"cmp"

	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/text/jsonenc"
)

// codeScript is why a goal is not tried: the script itself has an error.
const codeScript = "script"

// replay returns a new session that has run the same commands. An answer that needs more commands
// gets them there, and leaves this session as it is.
func (s *Session) replay(story bool) *Session {
	again := New(Options{Thai: s.options.Thai, MaxBytes: s.options.MaxBytes, Story: story,
		Unwatched: !story}) // a story ends where the transcript exceeds its limit
	for _, c := range s.commands {
		again.Run(c)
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
	if u == nil {
		return jsonenc.Object{"holds", true, "unmet", nil}
	}
	why := jsonenc.Object{"code", u.Code, "text", u.Message}
	if s.options.Playground {
		why = append(why, "feedback", u.feedback)
	}
	return jsonenc.Object{"holds", false, "unmet", why}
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
