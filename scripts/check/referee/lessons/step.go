package lessons

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/scenario"
)

// step is a command as our parser read it. It has none of our engine's results, so that whatever
// plays steps on Kafka cannot borrow one.
type step struct {
	Line    int
	Command string // in canonical spelling
	NowMs   int64  // the script's clock after the command
	Request struct{ Records []record }

	name    string
	args    []string
	options map[string]string // by name, with its dashes
}

// record is a record in a step's JSON. A key or a value that is not UTF-8 is not supported.
type record struct {
	Offset     int64
	Key, Value *string
}

// playJSON runs a script on our engine, and decodes the result into v.
func playJSON(script string, v any) error {
	session := scenario.Play([]byte(script), scenario.Options{JSON: true})
	for _, err := range session.Errors() {
		if err.Code != scenario.CodeExpect {
			return err
		}
	}
	return json.Unmarshal(session.JSON(), v)
}

func parse(script string) ([]step, error) {
	var result struct{ Steps []step }
	err := playJSON(script, &result)
	for i := range result.Steps {
		s := &result.Steps[i]
		s.name, s.args, s.options = ReadCommand(s.Command)
	}
	return result.Steps, err
}

// switches are the options that take no value.
var switches = strings.Fields(`--any-order --auto-commit --blank --controller --delay --idempotent
	--no-truncate --offsets --preferred --sms --transactional --unclean`)

// ReadCommand takes a canonical command apart. Options keep their dashes, and a switch is "on".
func ReadCommand(command string) (name string, args []string, options map[string]string) {
	words := Split(command, ' ')
	name, options = words[0], map[string]string{}
	for words = words[1:]; len(words) > 0; words = words[1:] {
		switch word := words[0]; {
		case !strings.HasPrefix(word, "--"):
			args = append(args, word)
		case slices.Contains(switches, word) || len(words) == 1:
			options[word] = "on"
		default:
			options[word], words = words[1], words[1:]
		}
	}
	return name, args, options
}

// Split cuts a canonical command, or a part of one, at the separators outside its Go-style quotes.
func Split(command string, separator byte) (words []string) {
	if command == "" {
		return nil
	}
	start := 0
	for i := 0; i < len(command); i++ {
		if command[i] == separator {
			words, start = append(words, command[start:i]), i+1
		} else if quoted, err := strconv.QuotedPrefix(command[i:]); err == nil && command[i] == '"' {
			i += len(quoted) - 1
		}
	}
	return append(words, command[start:])
}

func (s step) cutsPower() bool { return s.name == "crash" || s.options["--crash-after"] != "" }

// expectation is one NAME=VALUE of an expect line, and the key of its fact.
type expectation struct{ name, want, key string }

func (s step) expectations() (all []expectation) {
	if s.name != "expect" {
		return nil
	}
	for _, arg := range s.args {
		name, want, _ := strings.Cut(arg, "=")
		all = append(all, expectation{name, want, fmt.Sprintf("%d expect %s", s.Line, arg)})
	}
	return all
}
