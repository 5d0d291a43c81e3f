package cliargs

import (
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/option"
)

// Split separates the positional arguments from the flags and their values, for a command that uses
// cli.ParseFlags.
func Split(flags []demo.Flag, args []string) (positional, rest []string) {
	isValue := false
	for i, arg := range args {
		switch {
		case arg == "--":
			return append(positional, args[i+1:]...), rest
		case isValue || len(arg) > 1 && arg[0] == '-' || isPastedFlag(flags, arg):
			f, ok := demo.Spec{Flags: flags}.FlagOf(strings.TrimLeft(arg, "-"))
			rest = append(rest, arg)
			isValue = !isValue && ok && f.Kind != demo.KindBool
		default:
			positional = append(positional, arg)
		}
	}
	return positional, rest
}

// isPastedFlag reports whether a word is a flag whose hyphens a text editor has made a dash.
func isPastedFlag(flags []demo.Flag, word string) bool {
	name, _, _ := strings.Cut(strings.TrimLeft(option.Fold(word), "-"), "=")
	_, isFlag := demo.Spec{Flags: flags}.FlagOf(name)
	return longDash(word) && (isFlag || name == "help")
}
