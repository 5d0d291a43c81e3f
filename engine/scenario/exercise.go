package scenario

import (
	"kaenlog/engine/internal/play/run"
)

// Exercise is a lesson in which the reader continues a script. Every field may be empty.
type Exercise struct {
	Setup    string // runs first, and the reader cannot change it
	Script   string // follows the setup when the reader begins
	Goal     string // as in Options
	Solution string // replaces Script, and meets the goal
	Commands string // the only ones allowed after the setup, separated by spaces; "" allows all
}

// Problem is a mistake in an Exercise.
type Problem struct {
	Part    string // "setup", "script", "goal", "solution" or "commands"
	Line    int    // in that part, from 1
	Message string // in English
}

// Check returns an exercise's problems:
//
//   - a part that does not parse or run, or has a command that is not allowed;
//   - a solution that misses the goal;
//   - a goal that the setup meets, alone or with the script;
//   - a goal that is met by one ordinary use of an allowed command after either, unless the
//     solution is such a use of that command. Ordinary is without options, but for those that say
//     who acts or where.
func (e Exercise) Check() (problems []Problem) {
	return convert(nil, run.Exercise(e).Check(), func(p run.Problem) Problem { return Problem(p) })
}
