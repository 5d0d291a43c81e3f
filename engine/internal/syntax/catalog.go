package syntax

import "strings"

// This file answers other packages' questions about the command table.

// Samples returns the sample lines of all commands, with their placeholders {broker} and
// {consumer}.
func Samples() []string {
	var all []string
	for i := range specs {
		all = append(all, specs[i].samples...)
	}
	return all
}

// TakesPartition reports whether a sample line's command has the option --partition.
func TakesPartition(sample string) bool {
	name, _, _ := strings.Cut(sample, " ")
	return findParam(findSpec(name).options, "--partition") != nil
}

// The names of the commands that change nothing, and of those that can add a client or a group to
// the story.
var (
	ReadOnlyCommands = commandsWhere(func(s *spec) bool { return s.isReadOnly })
	ClientCommands   = commandsWhere(func(s *spec) bool { return s.startsClient })
)

func commandsWhere(holds func(*spec) bool) (names []string) {
	for i := range specs {
		if holds(&specs[i]) {
			names = append(names, specs[i].name)
		}
	}
	return names
}
