package cluster

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"kaenlog/scripts/check/referee/recording"
)

// toolTimeoutMs replaces the 30 s for which kafka-consumer-groups retries without a pause.
const toolTimeoutMs = "8000"

// describe runs Kafka's tool, while the script's clock stands still.
func (p *player) describe(s step) {
	var output string
	if s.subject() == "topics" {
		output = p.runTool("kafka-topics", "--describe").Stdout
	} else {
		output = p.describeGroups()
	}
	p.t.Logf("line %d printed:\n%s", s.Line, output)
	p.facts = append(p.facts, s.toolFacts(output, p.scriptNames())...)
}

// describeGroups asks for each group separately, because one group's error ends the tool.
func (p *player) describeGroups() string {
	var groups []string
	for _, c := range p.consumers {
		groups = append(groups, c.group)
	}
	slices.Sort(groups)
	var output strings.Builder
	for _, group := range slices.Compact(groups) {
		for _, table := range []string{"--offsets", "--state"} {
			result := p.runTool("kafka-consumer-groups", "--describe", table, "--group", group,
				"--timeout", toolTimeoutMs)
			fmt.Fprintln(&output, result.Stdout)
			for _, warning := range groupWarning.FindAllString(result.Stderr, -1) {
				fmt.Fprintln(&output, warning)
			}
		}
	}
	return output.String()
}

// groupWarning finds the tool's own lines among its log and its stack traces.
var groupWarning = regexp.MustCompile(`(?m)^(Warning: |Consumer group ).*$`)

// scriptNames translates the cluster's names of clients, groups and topics to the script's.
func (p *player) scriptNames() *strings.Replacer {
	var pairs []string
	for _, c := range p.consumers {
		pairs = append(pairs, c.id, c.name)
		pairs = append(pairs, c.group, strings.TrimSuffix(c.group, p.suffix))
	}
	for _, of := range p.partitions {
		pairs = append(pairs, of.topic, strings.TrimSuffix(of.topic, p.suffix))
	}
	return strings.NewReplacer(pairs...)
}

// toolFacts returns a fact for each line that a describe command has printed.
func (s step) toolFacts(output string, names *strings.Replacer) (facts recording.Facts) {
	for _, line := range normalizeOutput(output, names) {
		facts.Add(fmt.Sprint(s.Line, " ", s.Command), line)
	}
	return facts
}
