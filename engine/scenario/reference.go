package scenario

import (
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/narration"
)

// Entry describes one name of the scenario language.
type Entry struct {
	Kind, Name        string // Kind is "command", "option", "setting" or "expectation"
	Synopsis, Summary string // of a command

	// Values says what to type. It is "" for a switch, a name, or if that depends on the command.
	Values, Default string
	KafkaNames      []string // of a setting, where Kafka's broker has others
	Commands        []string // those that take the option, setting or expectation
}

// Reference lists the names of the language, described in the language of o.
func Reference(o Options) []Entry {
	var all []Entry
	for _, e := range syntax.Reference(narration.Language{Thai: o.Thai}) {
		all = append(all, Entry(e))
	}
	return all
}
