package syntax

import (
	"slices"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/internal/text/textfmt"
)

// synopsis returns a command's syntax, such as "crash [--keep BYTES]".
func (s *spec) synopsis() string {
	var text strings.Builder
	text.WriteString(s.name)
	if s.records || s.settings != nil && s.args == nil {
		text.WriteString(" " + s.needs(0) + "...")
	}
	for _, p := range s.args {
		switch {
		case p.optional && s.words != "":
			text.WriteString(" [" + p.name + "|" + s.words + "]")
		case p.optional:
			text.WriteString(" [" + p.name + "]")
		case p.kind == kindChoice && p.name != brokerArg.name:
			text.WriteString(" " + p.hint)
		default:
			text.WriteString(" " + p.name)
		}
	}
	if s.words != "" && !s.args[0].optional {
		text.WriteString("|" + s.words)
	}
	if s.settings != nil && s.args != nil {
		text.WriteString(" [SETTING=VALUE...]")
	}
	for _, p := range s.options {
		hint := p.hint
		if p.placeholder != "" {
			hint = p.placeholder
		}
		text.WriteString(" [" + strings.TrimSpace(p.name+" "+hint) + "]")
	}
	return text.String()
}

// Help describes a command, or lists all commands if there is none of that name.
// Step mode's list has Kafka mode's commands too, so that one can learn of them.
func (p *Parser) Help(name string) string {
	l := p.language
	var head string
	table := textfmt.Table{Align: "ll"}
	if c := findSpec(name); c != nil && p.mode == kafkaMode && c.mode == stepMode {
		return p.otherMode(0, c.name, c.name).Message + "\n"
	} else if c != nil {
		c = c.in(p.mode)
		head = c.synopsis() + "\n  " + l.say(c.summary) + "\n"
		if c.name == "fault" {
			table.Add(c.args[0].name, l.say(useRule))
		}
		for _, p := range slices.Concat(c.settings, c.options) {
			if p.kind == kindSection {
				addSections(&table, l)
			} else if p.kind != kindSwitch {
				table.Add(p.name, p.usage(l))
			}
		}
	} else {
		for i := range specs {
			if c := specs[i].in(p.mode); p.mode != kafkaMode || c.mode != stepMode {
				table.Add(c.name, l.say(c.summary))
			}
		}
	}
	for line := range table.Lines() {
		head += line + "\n"
	}
	return head
}

// Complete returns the words that could replace the last, unfinished word of a line.
func (n Names) Complete(m Mode, line string) []string {
	words := strings.Fields(option.Fold(line + "|")) // the mark keeps an empty last word
	last := strings.TrimSuffix(words[len(words)-1], "|")
	var matches []string
	for _, candidate := range n.candidates(m, words[:len(words)-1], last) {
		if strings.HasPrefix(option.Fold(candidate), last) {
			matches = append(matches, candidate)
		}
	}
	return matches
}

func (n Names) candidates(m Mode, before []string, last string) (all []string) {
	if len(before) == 0 {
		return m.commandNames()
	}
	c := findSpec(before[0])
	if c == nil {
		return nil
	}
	if slices.Contains(before, "mode=kafka") {
		m = kafkaMode
	}
	c = c.in(m)
	if c.name == "demo" && len(before) > 1 {
		if d, ok := demo.SpecOf(before[1]); ok {
			c.options = optionsOfDemo(d)
		}
	}
	if p := findParam(c.options, before[len(before)-1]); p != nil && p.kind != kindSwitch {
		return n.choices(p, "")
	}
	if name, _, ok := strings.Cut(last, "="); ok {
		if p := c.findName(name); p != nil {
			return n.choices(p, name+"=")
		}
	}
	next := len(before) - 1
	if next < len(c.args) {
		all = append(n.choices(&c.args[next], ""), c.wordsFor(next)...)
		if c.settings != nil {
			return all
		}
	}
	for _, name := range names(c.settings) {
		all = append(all, name+"=")
	}
	return append(all, names(c.options)...)
}

// choices returns the usual values of a parameter, each after prefix.
func (n Names) choices(p *param, prefix string) (all []string) {
	if p.kind == kindName {
		for _, name := range n(p.hint) {
			all = append(all, literal.Name(name))
		}
		return all
	}
	list := p.choices()
	if list == "" {
		return nil
	}
	for choice := range strings.SplitSeq(list, "|") {
		all = append(all, prefix+choice)
	}
	return all
}

// Names returns the names that a script has given so far to what a command starts, such as all its
// producers for "producer". The groups are under "group", and there is "transactional id".
// The brokers, the consumers and the producers are under "process", and the last two under
// "client".
type Names func(command string) []string
