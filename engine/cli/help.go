package cli

import (
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/scenario"
)

// usage is klog's usage line, without a command.
const usage = "usage: klog COMMAND [flags]; \"klog help\" lists the commands"

const flagSyntax = `
Write a flag as --name value or --name=value; -name also works. A boolean flag is --name,
--name=true or --name=false. If a flag is repeated, the last value wins. -- ends the flags.

`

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
		what := s.Summary
		for _, other := range s.Commands[1:] {
			what += " (alias: " + other + ")"
		}
		rows = append(rows, [2]string{s.Commands[0], what})
	}
	for _, o := range others {
		rows = append(rows, [2]string{o.Name, o.Summary})
	}
	rows = append(rows,
		[2]string{"help", "show this help, or the help for a command"},
		[2]string{"version", "print the version"})
	writeRows(&b, rows)
	b.WriteString("\nRun \"klog COMMAND --help\" for a command's flags.\n" +
		"exit status: 0 success, 1 failure, 2 usage error\n")
	return b.String()
}

func commandHelp(spec demo.Spec) string {
	var b strings.Builder
	command := spec.Commands[0]
	b.WriteString("klog " + command + ": " + spec.Summary + "\n")
	if len(spec.Commands) > 1 {
		b.WriteString("alias: " + strings.Join(spec.Commands[1:], ", ") + "\n")
	}
	b.WriteString("\n" + usageLine(spec) + "\n\nflags:\n")
	rows := [][2]string{}
	for _, f := range spec.Flags {
		rows = append(rows, [2]string{"--" + f.Name + placeholder(f), f.Help})
		if f.Kind != demo.KindBool && f.Default != "" {
			rows = append(rows, [2]string{"", f.Allowed() + ", default " + f.Default})
		}
	}
	rows = append(rows, [2]string{"--format " + formats(spec), "output format, default text"},
		[2]string{"--help", "show this help"})
	writeRows(&b, rows)
	b.WriteString(flagSyntax)
	if spec.Name == playSpec.Name {
		return b.String() + playNote + scenario.NewSession(scenario.Options{}).Help("")
	}
	for i, t := range tools {
		if t.Name == spec.Name {
			b.WriteString(toolNotes[i])
			return b.String()
		}
	}
	b.WriteString("example (prints the reference output " + spec.GoldenName + ".txt):\n" +
		"  " + GoldenCommand(spec) + "\n")
	return b.String()
}

// usageLine shows a command's line with all its flags.
func usageLine(spec demo.Spec) string {
	var b strings.Builder
	b.WriteString("usage: klog " + spec.Commands[0])
	if spec.Name == playSpec.Name {
		b.WriteString(" [FILE]")
	} else if isTool(spec) {
		b.WriteString(" PATH")
	}
	if takesManyPaths(spec) {
		b.WriteString("...")
	}
	for _, f := range spec.Flags {
		b.WriteString(" [--" + f.Name + placeholder(f) + "]")
	}
	b.WriteString(" [--format " + formats(spec) + "]")
	return b.String()
}

// GoldenCommand gives the command line that prints a demo's golden output, in memory.
func GoldenCommand(spec demo.Spec) string {
	line := "klog " + spec.Commands[0]
	for _, f := range spec.Flags {
		switch {
		case f.Golden == "" || f.Kind == demo.KindBool && f.Golden != "true":
			continue
		case f.Kind == demo.KindBool:
			line += " --" + f.Name
		default:
			line += " --" + f.Name + " " + f.Golden
		}
	}
	return line
}

func placeholder(f demo.Flag) string {
	switch f.Kind {
	case demo.KindInt:
		return " N"
	case demo.KindRange:
		return " A..B"
	case demo.KindPath:
		return " PATH"
	case demo.KindText:
		return " TEXT"
	case demo.KindChoice:
		return " " + f.Choices
	default:
		return ""
	}
}

// writeRows writes names and what they mean in two columns.
func writeRows(b *strings.Builder, rows [][2]string) {
	width := 0
	for _, r := range rows {
		width = max(width, len(r[0]))
	}
	for _, r := range rows {
		b.WriteString("  " + r[0])
		for range width - len(r[0]) {
			b.WriteByte(' ')
		}
		b.WriteString("  " + r[1] + "\n")
	}
}
