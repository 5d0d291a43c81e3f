// Package demos gives JavaScript the demos' command lines. Both the module wasm/demos and the whole
// engine export it, so a quote gets the same answer from either.
package demos

import (
	"slices"
	"strings"

	"kaenlog/engine/tool/democli"
	"kaenlog/wasm/internal/shell"
)

// launchers are the ways to start klog, or the npm package's command, apart from npx.
var launchers = [][]string{{"klog"}, {"./klog"}, {"go", "run", "./scripts/klog"}, {"kaen-log"}}

// Arguments splits a command line as it is typed in a terminal, with or without the words that
// start the program.
//
// Errors: those of shell.Split.
func Arguments(line string) ([]string, error) {
	words, err := shell.Split(line)
	return withoutLauncher(words), err
}

// ParseLine reads a demo's command line.
//
// Errors: those of Arguments and democli.Parse.
func ParseLine(line string) (democli.Command, error) {
	args, err := Arguments(line)
	if err != nil {
		return democli.Command{}, err
	}
	return democli.Parse(args)
}

func withoutLauncher(words []string) []string {
	if len(words) > 0 && words[0] == "npx" {
		return withoutNpx(words)
	}
	for _, launcher := range launchers {
		if len(words) >= len(launcher) && slices.Equal(words[:len(launcher)], launcher) {
			return words[len(launcher):]
		}
	}
	return words
}

// withoutNpx removes "npx OPTIONS kaen-log". If npx would run another program, it removes nothing.
func withoutNpx(words []string) []string {
	for i := 1; i < len(words); i++ {
		program, _, _ := strings.Cut(words[i], "@") // a version may follow
		switch {
		case words[i] == "-p" || words[i] == "--package":
			i++ // the option's value
		case program == "kaen-log":
			return words[i+1:]
		case !strings.HasPrefix(words[i], "-"):
			return words
		}
	}
	return words
}
