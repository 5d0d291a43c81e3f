package cluster

import (
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"

	"kaenlog/scripts/check/referee/realkafka"
)

// toolClientPrefix begins the client id of Kafka's command-line tools.
const toolClientPrefix = "adminclient-"

// runTool runs one of Kafka's command-line tools against the cluster.
func (p *player) runTool(name string, args ...string) realkafka.ToolResult {
	if p.tools == nil {
		tools, err := realkafka.StartTools(p.t.TempDir())
		must(p.t, err)
		p.t.Cleanup(tools.Close)
		p.tools = tools
	}
	args = append([]string{"--bootstrap-server", p.bootstrapServers()}, args...)
	result, err := p.tools.Run(name, "", args...)
	must(p.t, err)
	return result
}

// reset runs kafka-consumer-groups, while the script's clock stands still. The tool also ends with
// status 0 when it refuses a group that has members.
func (p *player) reset(s step) {
	group := s.subject() + p.suffix
	args := []string{"--group", group, "--reset-offsets", "--execute"}
	switch target := s.args[1]; target {
	case "earliest", "latest":
		args = append(args, "--to-"+target)
	default:
		args = append(args, "--to-offset", target)
	}
	for _, topic := range p.topicsToReset(s, group) {
		if s.has("--partition") {
			topic += ":" + s.options["--partition"]
		}
		args = append(args, "--topic", topic)
	}

	result := p.runTool("kafka-consumer-groups", args...)
	switch {
	case strings.Contains(result.Stdout, "is inactive"):
		p.adminResult = kerr.NonEmptyGroup.Message
	case result.Status != 0 || strings.Contains(result.Stdout, "Error"):
		p.t.Fatalf("line %d: the cluster cannot play a reset that fails: %+v", s.Line, result)
	default:
		p.adminResult = "NONE"
	}
}

// topicsToReset returns the topic that a step names, or else those that the group has read.
func (p *player) topicsToReset(s step, group string) []string {
	topics := p.topicsReadBy(group)
	if s.has("--topic") || topics == nil {
		return []string{p.topicOf(s)}
	}
	return topics
}
