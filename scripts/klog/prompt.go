package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/peterh/liner"
	"golang.org/x/term"

	"kaenlog/engine/scenario"
	"kaenlog/engine/tool/cli"
)

const promptHelp = `
  help COMMAND  show a command's options
  save FILE     write the commands so far to a new file
  reset         start again with an empty log
  exit          quit

Press Tab to complete a word, and the up arrow for earlier commands.
`

// prompter returns cli.Env's Prompt, or nil if standard input is not a terminal.
func prompter(
	out, stderr io.Writer, stops *interrupts, monitor *playMonitor,
) func(*scenario.Session) error {
	fd := int(os.Stdin.Fd())
	state, err := term.GetState(fd)
	if err != nil {
		return nil
	}
	return func(s *scenario.Session) error {
		restore := func() { term.Restore(fd, state) } // the editor turns echo off
		stops.cleanup.Store(&restore)
		return prompt(s, out, stderr, monitor)
	}
}

func prompt(s *scenario.Session, out, stderr io.Writer, monitor *playMonitor) error {
	editor := liner.NewLiner()
	defer editor.Close()
	editor.SetCtrlCAborts(true)
	editor.SetTabCompletionStyle(liner.TabPrints)
	editor.SetWordCompleter(func(line string, pos int) (string, []string, string) {
		runes := []rune(line)
		head, tail := string(runes[:pos]), string(runes[pos:])
		return head[:strings.LastIndexByte(head, ' ')+1], complete(s, head), tail
	})
	fmt.Fprintln(out, `Try "send tea", then "show log". Type "help" to list the commands.`)
	for script := ""; ; {
		line, err := editor.Prompt("> ")
		switch {
		case errors.Is(err, liner.ErrPromptAborted): // Ctrl-C drops the line
			continue
		case err == io.EOF:
			fmt.Fprintln(out)
			return nil
		case err != nil:
			return fmt.Errorf("reading the command: %w", err)
		}
		if strings.TrimSpace(line) != "" {
			editor.AppendHistory(line)
		}
		word, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		text, rest := "", strings.TrimSpace(rest)
		var kafkaNotes []scenario.KafkaNote
		switch promptCommand(word, rest) {
		case "exit", "quit":
			return nil
		case "help", "?":
			topic, _, _ := strings.Cut(rest, " ") // as in "help show frame"
			if text = s.Help(topic); text == s.Help("") {
				text += promptHelp
			}
		case "reset":
			s.Reset()
			script = ""
		case "save":
			err = saveScript(strings.Trim(rest, `"`), script)
		default:
			noted, kafkaNoted := len(s.Notes()), len(s.KafkaNotes())
			monitor.begin()
			text, err = s.Run(line)
			monitor.end()
			if err == nil {
				script += line + "\n"
			}
			kafkaNotes = s.KafkaNotes()[kafkaNoted:]
			for _, n := range s.Notes()[noted:] {
				text += "  note      " + cli.OneLine(n.Message) + "\n"
			}
		}
		if bad, ok := errors.AsType[*scenario.Error](err); ok {
			_, ended := s.Run("") // not if a limit has refused the line before it ran
			if err = errors.New(bad.Message); ended != nil {
				return err
			}
			if script == "" { // so that config or demo can still be the first command
				s.Reset()
			} else if strings.EqualFold(word, "demo") && bad.Column == 1 {
				err = errors.New(bad.Message + "; type reset to start again")
			}
		}
		if err != nil {
			text = "  ERROR     " + cli.OneLine(err.Error()) + "\n"
		}
		fmt.Fprint(out, text)
		for _, n := range kafkaNotes {
			fmt.Fprintf(stderr, "  note      %s [%s]\n", n.Message, n.ID)
		}
	}
}

func saveScript(name, script string) error {
	if name == "" {
		return errors.New("missing FILE: use save FILE")
	}
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return err
	}
	_, err = f.WriteString(script)
	return errors.Join(err, f.Close())
}

// promptCommand returns the name to look up among the prompt's own commands. It is empty for reset
// with arguments, which is the scenario's command that resets a group's offsets.
func promptCommand(word, args string) string {
	name := strings.ToLower(word)
	if name == "reset" && args != "" && !strings.HasPrefix(args, "#") {
		return ""
	}
	return name
}

// complete adds the prompt's own commands to the scenario's completions.
func complete(s *scenario.Session, line string) []string {
	if topic, ok := strings.CutPrefix(line, "help "); ok {
		return s.Complete(topic)
	}
	words := s.Complete(line)
	for _, own := range []string{"help", "save", "reset", "exit"} {
		if strings.HasPrefix(own, line) && !slices.Contains(words, own) {
			words = append(words, own)
		}
	}
	for i, word := range words {
		if !strings.HasSuffix(word, "=") {
			words[i] += " "
		}
	}
	return words
}
