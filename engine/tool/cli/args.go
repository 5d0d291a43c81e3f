package cli

import (
	"math"
	"slices"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/tool/internal/cliargs"
)

// syntaxOf returns the syntax of one of klog's own commands.
func syntaxOf(spec demo.Spec) cliargs.Command {
	c := cliargs.Demo(spec, commands())
	switch {
	case spec.Name == playSpec.Name:
		c.Operands, c.MaxPaths, c.Formats = "[FILE]", 1, "text|json|mermaid"
	case takesManyPaths(spec):
		c.Operands, c.MaxPaths = "PATH...", math.MaxInt
	case isTool(spec):
		c.Operands, c.MaxPaths = "PATH", 1
	}
	return c
}

// ParseFlags reads the arguments of an Other command as every command's are read. It returns the
// flags in the order given, for demo.Spec.Read to check their values; help is true for --help.
//
// It also takes what package flag does: t and f for a switch, --help=TEXT, and any word with one
// dash as a flag's value.
func ParseFlags(flags []demo.Flag, args []string) (given []demo.Set, help bool, err error) {
	c := cliargs.Command{Flags: flags, Siblings: commands()}
	w, err := cliargs.Read(c, args)
	for i, g := range w.Given {
		kind, _ := cliargs.KindOf(c, g.Name)
		if letter := option.Fold(g.Text); kind == demo.KindBool && (letter == "t" || letter == "f") {
			w.Given[i].Text = option.OnOff(letter == "t")
		}
	}
	return w.Given, w.Help, err
}

// specOf finds a command by a word of the command line; the demos' table knows them by other
// names too.
func specOf(word string) (demo.Spec, bool) {
	for _, spec := range commands() {
		if slices.Contains(spec.Commands, word) {
			return spec, true
		}
	}
	return demo.Spec{}, false
}

// commandWords gives every word that may be a command.
func commandWords() []string {
	var all []string
	for _, s := range commands() {
		all = append(all, s.Commands...)
	}
	return append(all, "help", "version")
}
