package scenario

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/internal/text/textfmt"
)

// synopsis returns a command's syntax, such as "crash [--keep BYTES]".
func (s *spec) synopsis() string {
	text := s.name
	if s.records || s.settings != nil {
		text += " " + s.needs(0) + "..."
	}
	for _, p := range s.args {
		switch {
		case p.optional:
			text += " [" + p.name + "]"
		case p.kind == kindChoice && p.name != brokerArg.name:
			text += " " + p.hint
		default:
			text += " " + p.name
		}
	}
	for _, p := range s.options {
		hint := p.hint
		if p.placeholder != "" {
			hint = p.placeholder
		}
		text += " [" + strings.TrimSpace(p.name+" "+hint) + "]"
	}
	return text
}

// Help describes a command, or lists all commands if there is none of that name.
func (s *Session) Help(name string) string {
	var head string
	table := textfmt.Table{Align: "ll"}
	if c := findSpec(name); c != nil {
		head = c.synopsis() + "\n  " + s.say(c.summary) + "\n"
		for _, p := range slices.Concat(c.settings, c.options) {
			if p.kind != kindSwitch {
				table.Add(p.name, p.usage(s.language))
			}
		}
	} else {
		for i := range specs {
			table.Add(specs[i].name, s.say(specs[i].summary))
		}
	}
	for line := range table.Lines() {
		head += line + "\n"
	}
	return head
}

// Complete returns the words that could replace the last, unfinished word of a line.
func (s *Session) Complete(line string) []string {
	words := strings.Fields(option.Fold(line + "|")) // the mark keeps an empty last word
	last := strings.TrimSuffix(words[len(words)-1], "|")
	var matches []string
	for _, candidate := range s.candidates(words[:len(words)-1], last) {
		if strings.HasPrefix(option.Fold(candidate), last) {
			matches = append(matches, candidate)
		}
	}
	return matches
}

func (s *Session) candidates(before []string, last string) (all []string) {
	if len(before) == 0 {
		return commandNames()
	}
	c := findSpec(before[0])
	if c == nil {
		return nil
	}
	if p := findParam(c.options, before[len(before)-1]); p != nil && p.kind != kindSwitch {
		return s.choices(p, "")
	}
	if name, _, ok := strings.Cut(last, "="); ok {
		if p := findParam(c.settings, name); p != nil {
			return s.choices(p, name+"=")
		}
	}
	if len(before) == 1 && c.args != nil {
		all = s.choices(&c.args[0], "")
	}
	for _, name := range names(c.settings) {
		all = append(all, name+"=")
	}
	return append(all, names(c.options)...)
}

// choices returns the usual values of a parameter, each after prefix.
func (s *Session) choices(p *param, prefix string) (all []string) {
	if p.kind == kindName && p.hint == "consumer" {
		for _, consumer := range s.consumers {
			all = append(all, consumer.name)
		}
		return all
	}
	if p.kind == kindName {
		for _, producer := range s.producers {
			all = append(all, producer.name)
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
