package scenario

import "kaenlog/engine/internal/text/jsonenc"

// codeScript is why a goal is not tried: the script itself has an error.
const codeScript = "script"

// replay returns a new session that has run the same commands. An answer that needs more commands
// gets them there, and leaves this session as it is.
func (s *Session) replay(story bool) *Session {
	again := NewSession(Options{Thai: s.options.Thai, MaxBytes: s.options.MaxBytes, Story: story})
	for _, c := range s.teller.commands {
		again.run(c)
	}
	return again
}

func (s *Session) goalJSON() jsonenc.Object {
	unmet := s.tryGoal()
	if unmet == nil {
		return jsonenc.Object{"holds", true, "unmet", nil}
	}
	return jsonenc.Object{"holds", false,
		"unmet", jsonenc.Object{"code", unmet.Code, "text", unmet.Message}}
}

// tryGoal returns the first error of the goal, or nil if it holds.
func (s *Session) tryGoal() *Error {
	parser := *s.parser
	commands, errs := parser.Script([]byte(s.options.Goal))
	switch {
	case len(errs) > 0:
		return syntaxError(errs[0])
	case len(s.errors) > 0:
		return &Error{Code: codeScript, Message: s.errors[0].Message}
	}
	again := s.replay(false)
	for _, c := range commands {
		if again.run(c); len(again.errors) > 0 {
			return again.errors[0]
		}
	}
	return nil
}
