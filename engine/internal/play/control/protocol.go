package control

import (
	"slices"

	"kaenlog/engine/internal/syntax"
)

const consumerProtocol = syntax.GroupProtocol + "=consumer"

func startsMember(line syntax.Line) bool { return startsConsumer(line) && has(line, "--group") }

func usesConsumerProtocol(line syntax.Line) bool {
	return startsMember(line) && line.Command.UsesConsumerProtocol()
}

func protocolName(e InEffect) string {
	if e.Consumer.Settings.UsesConsumerProtocol {
		return "consumer"
	}
	return "classic"
}

// setConsumerProtocol gives every member the same protocol, and removes the settings which that
// protocol refuses. If the script has no member, it adds one.
func setConsumerProtocol(lines []syntax.Line, isOn bool) []syntax.Line {
	if !slices.ContainsFunc(lines, startsMember) {
		first := Consumer{Name: firstMember, Group: firstGroup}
		lines = append(lines, syntax.Lines(first.start())...)
	}
	refused := []string{syntax.RemoteAssignor}
	if isOn {
		refused = syntax.ClassicOnlySettings()
	}
	for i, line := range lines {
		if !startsMember(line) || usesConsumerProtocol(line) == isOn {
			continue
		}
		line = syntax.Lines(line.Without(refused...))[0]
		lines[i] = without(line, syntax.GroupProtocol)
		if isOn {
			lines[i].Text = withLastWords(lines[i], consumerProtocol)
		}
	}
	return lines
}
