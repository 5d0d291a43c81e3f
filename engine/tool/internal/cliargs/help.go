package cliargs

import (
	"strings"

	"kaenlog/engine/demo"
)

const flagSyntax = `
Write a flag as --name value or --name=value; -name also works. A boolean flag is --name,
--name=true or --name=false. If a flag is repeated, the last value wins. -- ends the flags.

`

// Help returns a command's summary, usage line and flags.
func (c Command) Help() string {
	var b strings.Builder
	command := c.Commands[0]
	b.WriteString("klog " + command + ": " + c.Summary + "\n")
	if len(c.Commands) > 1 {
		b.WriteString("alias: " + strings.Join(c.Commands[1:], ", ") + "\n")
	}
	b.WriteString("\n" + c.Usage() + "\n\nflags:\n")
	rows := [][2]string{}
	for _, f := range c.Flags {
		rows = append(rows, [2]string{"--" + f.Name + Placeholder(f), f.Help})
		if f.Kind != demo.KindBool && f.Default != "" {
			rows = append(rows, [2]string{"", f.Allowed() + ", default " + f.Default})
		}
	}
	rows = append(rows, [2]string{"--format " + c.Formats, "output format, default text"},
		[2]string{"--help", "show this help"})
	WriteRows(&b, rows)
	b.WriteString(flagSyntax)
	return b.String()
}

// DemoHelp is Help with the example that ends a demo's help.
func (c Command) DemoHelp() string {
	return c.Help() + "example (prints the reference output " + c.GoldenName + ".txt):\n" +
		"  " + GoldenCommand(c.Spec) + "\n"
}

// Usage returns a command's usage line, with all of its flags.
func (c Command) Usage() string {
	var line strings.Builder
	line.WriteString("usage: klog " + c.Commands[0])
	if c.Operands != "" {
		line.WriteString(" " + c.Operands)
	}
	for _, f := range c.Flags {
		line.WriteString(" [--" + f.Name + Placeholder(f) + "]")
	}
	return line.String() + " [--format " + c.Formats + "]"
}

// GoldenCommand returns the command line that prints a demo's golden output, in memory.
func GoldenCommand(spec demo.Spec) string {
	var line strings.Builder
	line.WriteString("klog " + spec.Commands[0])
	for _, f := range spec.Flags {
		switch {
		case f.Golden == "" || f.Kind == demo.KindBool && f.Golden != "true":
			continue
		case f.Kind == demo.KindBool:
			line.WriteString(" --" + f.Name)
		default:
			line.WriteString(" --" + f.Name + " " + f.Golden)
		}
	}
	return line.String()
}

// Placeholder returns what stands for a flag's value in help, after a space.
func Placeholder(f demo.Flag) string {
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

// WriteRows writes names and what they mean in two columns.
func WriteRows(b *strings.Builder, rows [][2]string) {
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
