package syntax

import "strings"

// This file answers other packages' questions about the command table.

// samplesAfter holds the samples that the step JSON lists after those of another command. It only
// preserves the released order: a new sample goes in its command's row.
var samplesAfter = map[string][]string{
	"thaw": {"restart coordinator"},
	"kill": {
		"restart {broker} --blank",
		"isolate {broker} --controller",
		"crash controller",
		"restart controller",
	},
}

// Samples returns the sample lines of all commands, with their placeholders {broker} and
// {consumer}. The commands that only Kafka mode has come last.
func Samples() []string {
	var first, last []string
	for i := range specs {
		s := &specs[i]
		list := &first
		if s.mode == kafkaMode {
			list = &last
		}
		*list = append(*list, s.samples...)
		*list = append(*list, samplesAfter[s.name]...)
	}
	return append(first, last...)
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
