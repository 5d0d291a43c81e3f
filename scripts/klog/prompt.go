package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/peterh/liner"
	"golang.org/x/term"

	"kaenlog/engine/cli"
	"kaenlog/engine/scenario"
)

const promptHint = "help COMMAND gives details. Tab completes, ↑ recalls, and exit leaves.\n"

// prompter returns cli.Env's Prompt, or nil if standard input is not a terminal.
func prompter(out io.Writer, stops *interrupts) func(*scenario.Session) error {
	fd := int(os.Stdin.Fd())
	state, err := term.GetState(fd)
	if err != nil {
		return nil
	}
	return func(s *scenario.Session) error {
		restore := func() { term.Restore(fd, state) } // the editor turns echo off
		stops.cleanup.Store(&restore)
		return prompt(s, out)
	}
}

func prompt(s *scenario.Session, out io.Writer) error {
	editor := liner.NewLiner()
	defer editor.Close()
	editor.SetCtrlCAborts(true)
	editor.SetTabCompletionStyle(liner.TabPrints)
	editor.SetWordCompleter(func(line string, pos int) (string, []string, string) {
		runes := []rune(line)
		head, tail := string(runes[:pos]), string(runes[pos:])
		return head[:strings.LastIndexByte(head, ' ')+1], complete(s, head), tail
	})
	fmt.Fprintln(out, `Try "send tea", then "show log". help lists the commands, and exit leaves.`)
	for {
		line, err := editor.Prompt("> ")
		switch {
		case errors.Is(err, liner.ErrPromptAborted): // Ctrl-C drops the line
			continue
		case err == io.EOF:
			fmt.Fprintln(out)
			return nil
		case err != nil:
			return fmt.Errorf("prompting: %w", err)
		}
		words := append(strings.Fields(strings.ToLower(line)), "", "")
		if words[0] != "" {
			editor.AppendHistory(line)
		}
		switch words[0] {
		case "exit", "quit":
			return nil
		case "help", "?":
			fmt.Fprint(out, s.Help(words[1]))
			if words[1] == "" {
				fmt.Fprint(out, promptHint)
			}
			continue
		}
		text, err := s.Run(line)
		if bad, ok := errors.AsType[*scenario.Error](err); ok {
			if bad.Code == scenario.CodeLimit {
				return errors.New(bad.Message)
			}
			text = "  ERROR     " + cli.OneLine(bad.Message) + "\n"
		}
		fmt.Fprint(out, text)
	}
}

// complete adds the prompt's own commands to the scenario's completions.
func complete(s *scenario.Session, line string) []string {
	if topic, ok := strings.CutPrefix(line, "help "); ok {
		return s.Complete(topic)
	}
	words := s.Complete(line)
	for _, own := range []string{"help", "exit"} {
		if strings.HasPrefix(own, line) {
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
