package cluster

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/referee/lessons"
)

// step is a command as our parser read it. It has none of our engine's results, so the player
// cannot borrow one.
type step struct {
	Line    int
	Command string // in canonical spelling
	NowMs   int64  // the script's clock after the command, from 0

	name    string
	args    []string
	options map[string]string // by name, with its dashes
}

// startMs is where our engine's clock starts.
const startMs = 1700000000000

// parse plays a script on our engine, and returns its steps and the expectations that failed.
func parse(script string) (steps []step, misses []*scenario.Error, err error) {
	session := scenario.Play([]byte(script), scenario.Options{JSON: true})
	for _, err := range session.Errors() {
		if err.Code != scenario.CodeExpect {
			return nil, nil, err
		}
	}
	var result struct{ Steps []step }
	err = json.Unmarshal(session.JSON(), &result)
	for i := range result.Steps {
		result.Steps[i].NowMs -= startMs
		result.Steps[i].readCommand()
	}
	return result.Steps, session.Errors(), err
}

func (s *step) readCommand() { s.name, s.args, s.options = lessons.ReadCommand(s.Command) }

func (s step) has(option string) bool { return s.options[option] != "" }

// subject returns the first argument, or "".
func (s step) subject() string { return strings.Join(s.args[:min(1, len(s.args))], "") }

// settings returns the arguments of the form NAME=VALUE.
func (s step) settings() map[string]string {
	all := map[string]string{}
	for _, arg := range s.args {
		if name, value, ok := strings.Cut(arg, "="); ok {
			all[name] = value
		}
	}
	return all
}

// expectation is one NAME=VALUE of an expect line, and the key of its fact.
type expectation struct{ name, want, key string }

func (s step) expectations() (all []expectation) {
	for _, arg := range s.args {
		if name, want, _ := strings.Cut(arg, "="); s.name == "expect" {
			all = append(all, expectation{name, want, fmt.Sprintf("%d expect %s", s.Line, arg)})
		}
	}
	return all
}

// encode is the inverse of lessons.Decode.
func encode(data []byte) string {
	text := string(data)
	if data == nil {
		return "null"
	}
	if quoted := strconv.Quote(text); text == "" || text == "null" || len(quoted) != len(text)+2 ||
		strings.ContainsAny(text, " ,=") {
		return quoted
	}
	return text
}

// number reads a count or a duration in milliseconds, which our parser has accepted. It
// returns 0 for "".
func number(text string) int64 {
	n, ok := lessons.ParseNumber(text)
	if text != "" && !ok {
		panic("not a number in canonical spelling: " + text)
	}
	return n
}

// perSecond reads a rate, such as 0.5/s.
func perSecond(rate string) float64 {
	n, err := strconv.ParseFloat(strings.TrimSuffix(rate, "/s"), 64)
	if err != nil {
		panic("not a rate in canonical spelling: " + rate)
	}
	return n
}
