package cluster

import (
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"

	"kaenlog/scripts/internal/realkafka"
)

// toolClientPrefix begins the client id of Kafka's command-line tools.
const toolClientPrefix = "adminclient-"

// reset runs kafka-consumer-groups, while the script's clock stands still. The tool also ends with
// status 0 when it refuses a group that has members.
func (p *player) reset(s step) {
	group := s.subject() + p.suffix
	args := []string{"--bootstrap-server", p.bootstrapServers(), "--group", group}
	args = append(args, "--reset-offsets", "--execute")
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

	if p.tools == nil {
		tools, err := realkafka.StartTools(p.t.TempDir())
		must(p.t, err)
		p.t.Cleanup(tools.Close)
		p.tools = tools
	}
	result, err := p.tools.Run("kafka-consumer-groups", "", args...)
	must(p.t, err)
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
func (p *player) topicsToReset(s step, group string) (topics []string) {
	for _, c := range p.consumers {
		if c.group == group && !slices.Contains(topics, c.topic) {
			topics = append(topics, c.topic)
		}
	}
	if s.has("--topic") || topics == nil {
		return []string{p.topicOf(s)}
	}
	return topics
}
