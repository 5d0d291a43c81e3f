// Package democli runs a demo's command line in memory, and prints what klog would. It is apart
// from package cli so that a program can link the demos without the story, the scenarios and the
// log tools, as wasm/demos does.
package democli

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/tool/internal/cliargs"
	"kaenlog/engine/tool/internal/demojson"
)

// Command is a valid command line of a demo.
type Command struct {
	syntax  cliargs.Command
	args    cliargs.Args
	options demo.Options
}

// Parse reads the arguments of klog, such as {"dedup-demo", "--resend"}.
//
// Errors: a command that is not a demo; the flags that klog refuses; and --story with
// --format json, because this package builds no story.
func Parse(args []string) (Command, error) {
	if len(args) == 0 {
		return Command{}, errors.New("missing command: use " + commandNames())
	}
	name := args[0]
	spec, ok := demo.SpecOf(name)
	if !ok || !slices.Contains(spec.Commands, name) {
		advice := "use " + commandNames()
		if name != "play" {
			advice += ", or play for a scenario"
		}
		return Command{}, errors.New(option.Quote(name) + " is not a demo: " + advice)
	}
	c := Command{syntax: cliargs.Demo(spec, demo.Specs())}
	var err error
	c.args, err = cliargs.Read(c.syntax, args[1:])
	if err == nil {
		c.options, err = spec.Parse(c.args.Given)
	}
	if err == nil && c.args.JSON && c.options.Story {
		err = errors.New("the story is not available here: remove --story")
	}
	if err != nil {
		return Command{}, errors.New(name + ": " + err.Error())
	}
	return c, nil
}

func commandNames() string {
	var names []string
	for _, spec := range demo.Specs() {
		names = append(names, spec.Commands[0])
	}
	return option.Or(strings.Join(names, "|"), "or")
}

// String returns the command line in a canonical form. Two commands have the same form if they
// differ only in the demo's alias, in the order or spelling of flags, or in naming a default.
func (c Command) String() string {
	line := "klog " + c.syntax.Commands[0]
	if c.args.Help {
		return line + " --help"
	}
	values, _ := c.syntax.Read(c.args.Given) // Parse has checked them
	for _, f := range c.syntax.Flags {
		if value := values[f.Name]; value != f.Default {
			line += " --" + f.Name + "=" + strconv.Quote(value)
		}
	}
	if c.args.JSON {
		line += " --format=json"
	}
	return line
}

// Run runs the demo on a new in-memory file system, even if the command has --dir. It returns
// klog's standard output, and the run as --format json would print it. For --help, that is null.
//
// Errors: those of demo.DoInMemory.
func (c Command) Run() (stdout, json []byte, err error) {
	if c.args.Help {
		return []byte(c.syntax.DemoHelp()), []byte("null"), nil
	}
	run, err := demo.DoInMemory(c.syntax.Spec, c.options)
	if err != nil {
		return nil, nil, err
	}
	json = append(demojson.AppendRun(nil, run), '\n')
	if c.args.JSON {
		return json, json, nil
	}
	return []byte(run.Text()), json, nil
}
