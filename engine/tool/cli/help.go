package cli

import (
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/scenario"
	"kaenlog/engine/tool/internal/cliargs"
)

// usage is klog's usage line, without a command.
const usage = "usage: klog COMMAND [flags]; \"klog help\" lists the commands"

// help answers "klog help" and "klog help COMMAND".
func help(rest []string, others []Other) Result {
	if len(rest) == 0 {
		return Result{Stdout: []byte(allHelp(others))}
	}
	if len(rest) > 1 {
		return wrong("help: unexpected argument "+Quote(rest[1]), "usage: klog help [COMMAND]")
	}
	switch rest[0] {
	case "help", "--help", "-help", "-h":
		return Result{Stdout: []byte(allHelp(others))}
	case "version":
		const text = "klog version: print the version\n\nusage: klog version\n"
		return Result{Stdout: []byte(text)}
	}
	if spec, ok := specOf(rest[0]); ok {
		return Result{Stdout: []byte(commandHelp(spec))}
	}
	if other, ok := otherOf(rest[0], others); ok {
		return other.Run([]string{"--help"})
	}
	return unknownCommand(rest[0], others)
}

func allHelp(others []Other) string {
	var b strings.Builder
	b.WriteString("klog: a small broker and log tools, modelled on Apache Kafka 4.1\n\n")
	b.WriteString("usage: klog COMMAND [flags]\n\ncommands:\n")
	rows := [][2]string{}
	for _, s := range commands() {
		var what strings.Builder
		what.WriteString(s.Summary)
		for _, other := range s.Commands[1:] {
			what.WriteString(" (alias: " + other + ")")
		}
		rows = append(rows, [2]string{s.Commands[0], what.String()})
	}
	for _, o := range others {
		rows = append(rows, [2]string{o.Name, o.Summary})
	}
	rows = append(rows,
		[2]string{"help", "show this help, or the help for a command"},
		[2]string{"version", "print the version"})
	cliargs.WriteRows(&b, rows)
	b.WriteString("\nRun \"klog COMMAND --help\" for a command's flags.\n" +
		"exit status: 0 success, 1 failure, 2 usage error\n")
	return b.String()
}

func commandHelp(spec demo.Spec) string {
	c := syntaxOf(spec)
	if spec.Name == playSpec.Name {
		return c.Help() + playNote + scenario.NewSession(scenario.Options{}).Help("")
	}
	for i, t := range tools {
		if t.Name == spec.Name {
			return c.Help() + toolNotes[i]
		}
	}
	return c.DemoHelp()
}

func usageLine(spec demo.Spec) string { return syntaxOf(spec).Usage() }
