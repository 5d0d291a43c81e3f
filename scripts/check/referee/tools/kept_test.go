package tools

import (
	"regexp"
	"strings"

	"kaenlog/scripts/check/referee"
)

// like matches a difference that is written as "COMMAND; KEY; KAFKA; OURS" against whole-line
// patterns. In them, NONE is what one side does not print.
func like(patterns ...string) func(referee.Diff) bool {
	all := strings.ReplaceAll(strings.Join(patterns, "|"), "NONE", regexp.QuoteMeta(referee.Absent))
	re := regexp.MustCompile("^(?:" + all + ")$")
	return func(d referee.Diff) bool {
		return re.MatchString(strings.Join([]string{d.Case, d.Key, d.Kafka, d.Ours}, "; "))
	}
}

// Each id has a row, with its reason, in scripts/check/referee/differences.md.
var suite = &referee.Suite{Name: "tools", Kept: map[string]func(referee.Diff) bool{
	"apis": like(`.*; line \d+: Elr; \s*LastKnownElr: ; N/A\s+LastKnownElr: N/A`),
	"config-defaults": like(
		`.*; line \d+: (retention|segment)\.ms synonyms; .*`,
		`.* --all; line 1: (file.delete.delay.ms|flush.messages|(retention|segment).ms)( synonyms)?; .*`,
		`.* --all; line 1: (flush.ms|segment.jitter.ms) synonyms; \{\}; .*`,
		`.* --broker NODE --all; line 1: log\.(flush.interval.\w+|retention.(check.interval.ms|hours|`+
			`minutes|ms)|roll.(jitter.)?ms|segment.delete.delay.ms)( synonyms)?; .*`),
	"group-defaults": like(
		`.* --broker NODE --all; line 1: (group.(coordinator.rebalance.protocols|max.size)|`+
			`offsets.retention.minutes|max.groups(.bytes)?)( \w+)?; .*`,
		`.* --broker NODE --all; line 1: (group.initial.rebalance.delay.ms|`+
			`offsets.topic.(num.partitions|replication.factor)) synonyms; .*`),
	"offsets-topic": like(
		`.* --topic __(consumer_offsets|transaction_state); line 1: `+
			`(segment.bytes; 104857600; 8388608|max.message.bytes; NONE; 5242880)`,
		`.* --topic __transaction_state; line 1: (compression.type; uncompressed; producer|`+
			`unclean.leader.election.enable; false; NONE)`,
		`.* --broker NODE --all; line 1: transaction.state.log.(min.isr|num.partitions|`+
			`replication.factor) synonyms; .*`),
	"broker-configs": like(
		`.*; line \d+: min.insync.replicas(( sensitive)?; \w+; NONE| synonyms; \{DYNAMIC_DEFAULT.*)`,
		`.* --broker NODE --all; line 1: .*; NONE`,
		`.* --broker NODE --all; line 1: (max.(connections|memory.bytes|partitions)|(broker|node).id|`+
			`queued.max.request.bytes)( \w+)?; .*`,
		`.* --broker NODE --all; line 1: (max.transactional.ids|max.transactions.bytes|`+
			`transaction.version)( \w+)?; NONE; .*`,
		`.* --alter --broker NODE .*; (status; 0; 1|line 1; .*; NONE|errors; \[\]; .*InvalidRequest.*)`),
}}
