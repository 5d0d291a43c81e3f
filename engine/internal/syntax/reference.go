package syntax

import (
	"strings"

	"kaenlog/engine/internal/text/narration"
)

// Entry is a row of the language's tables. See scenario.Entry.
type Entry struct {
	Kind, Name        string
	Synopsis, Summary string
	Values, Default   string
	KafkaNames        []string
	Commands          []string
}

// Reference lists the commands, options, settings and expectations, each in its table's order.
func Reference(words narration.Language) []Entry {
	l := language{words}
	var commands, params []Entry
	index := map[[2]string]int{} // in params, by kind and name
	add := func(kind string, p param, command string) {
		i, ok := index[[2]string{kind, p.name}]
		if !ok {
			i = len(params)
			index[[2]string{kind, p.name}], params = i, append(params, p.entry(kind, l))
		}
		if e := &params[i]; kind == "option" && e.Values != p.entry(kind, l).Values {
			e.Values = ""
		}
		params[i].Commands = append(params[i].Commands, command)
	}
	for _, c := range specs {
		commands = append(commands,
			Entry{Kind: "command", Name: c.name, Synopsis: c.synopsis(), Summary: l.say(c.summary)})
		for _, p := range c.options {
			add("option", p, c.name)
		}
		for _, p := range c.settings {
			if p.kind == kindSetting {
				add("setting", p, c.name)
			} else {
				add("expectation", p, c.name)
			}
		}
	}
	return append(commands, params...)
}

func (p *param) entry(kind string, l language) Entry {
	e := Entry{Kind: kind, Name: p.name}
	isFreeOption := strings.HasPrefix(p.name, "--") && p.kind == kindName
	if p.kind != kindSwitch && !isFreeOption {
		e.Values = p.usage(l)
	}
	if p.kind == kindSetting {
		e.Default, e.KafkaNames = p.setting.Default, p.setting.KafkaNames
	}
	return e
}
