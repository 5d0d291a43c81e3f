package evidence

import "kaenlog/engine/internal/text/jsonenc"

// This file describes the charts and the tools' tables once, for the screen, paper and terminal.

// chart says how to read the Series of one name.
type chart struct {
	name     string
	kind     string // "level", "duration", "rate" or "total"
	least    int    // the lowest top of its scale, so that a healthy cluster looks flat
	windowMs int    // the time over which a rate is averaged
	isSplit  bool   // its lines are named even if there is only one
}

// Over smoothingMs, a record every second, every two or every three averages to a flat line.
const smoothingMs = 6000

// charts are in their default order.
var charts = []chart{
	{name: "lag", kind: "level", least: 30},
	{name: "partition-lag", kind: "level", least: 20, isSplit: true},
	{name: "acknowledged", kind: "rate", least: 5, windowMs: smoothingMs},
	{name: "processed", kind: "rate", least: 5, windowMs: smoothingMs},
	{name: "slowest-ack", kind: "duration", least: 250},
	{name: "under-replicated", kind: "level", least: 3},
	{name: "failed", kind: "total", least: 5},
	{name: "rebalances", kind: "total", least: 5},
	{name: "repeated", kind: "total", least: 5},
	{name: "partition-in", kind: "rate", least: 2, windowMs: 2 * smoothingMs, isSplit: true},
	{name: "follower-lag", kind: "level", least: 10, isSplit: true},
	{name: "follower-fetches", kind: "rate", least: 5, windowMs: 2 * smoothingMs, isSplit: true},
	{name: "missing", kind: "total", least: 5},
	{name: "out-of-order", kind: "total", least: 5},
}

// Column is a field of a row, as one of Kafka's tools prints it.
type Column struct {
	Field    string
	Heading  string
	MinWidth int // a longer text widens it
}

// The columns of kafka-consumer-groups. Source: ConsumerGroupCommand.printOffsets and printStates,
// 4.1.0.
var (
	OffsetColumns = []Column{
		{"group", "GROUP", 15},
		{"topic", "TOPIC", 15},
		{"partition", "PARTITION", 10},
		{"currentOffset", "CURRENT-OFFSET", 15},
		{"logEndOffset", "LOG-END-OFFSET", 15},
		{"lag", "LAG", 15},
		{"consumerId", "CONSUMER-ID", 15},
		{"host", "HOST", 15},
		{"clientId", "CLIENT-ID", 0},
	}
	StateColumns = []Column{
		{"group", "GROUP", 15},
		{"coordinator", "COORDINATOR (ID)", 25},
		{"strategy", "ASSIGNMENT-STRATEGY", 20},
		{"state", "STATE", 20},
		{"members", "#MEMBERS", 0},
	}
)

// The fields of kafka-topics, which does not align them.
var (
	TopicColumns = []Column{
		{"topic", "Topic", 0},
		{"topicId", "TopicId", 0},
		{"partitionCount", "PartitionCount", 0},
		{"replicationFactor", "ReplicationFactor", 0},
		{"configs", "Configs", 0},
	}
	PartitionColumns = []Column{
		{"topic", "Topic", 0},
		{"partition", "Partition", 0},
		{"leader", "Leader", 0},
		{"replicas", "Replicas", 0},
		{"isr", "Isr", 0},
		{"elr", "Elr", 0},
		{"lastKnownElr", "LastKnownElr", 0},
	}
)

// Cell returns the column's text in a row, or "" if the field is null.
func (c Column) Cell(row jsonenc.Object) string {
	for i := 0; i < len(row); i += 2 {
		if row[i] != c.Field || row[i+1] == nil {
			continue
		}
		if text, ok := row[i+1].(string); ok {
			return text
		}
		return string(jsonenc.Append(nil, row[i+1]))
	}
	return ""
}

// Catalogue returns the charts and the columns as the EvidenceCatalogue of site/ui/types.d.ts.
func Catalogue() jsonenc.Object {
	var byName jsonenc.Object
	for _, c := range charts {
		byName = append(byName, c.name, jsonenc.Object{
			"kind", c.kind, "least", c.least, "windowMs", c.windowMs, "isSplit", c.isSplit})
	}
	return jsonenc.Object{
		"charts", byName,
		"columns", jsonenc.Object{
			"groupOffsets", describeColumns(OffsetColumns),
			"groupStates", describeColumns(StateColumns),
			"topicConfigs", describeColumns(TopicColumns),
			"topicPartitions", describeColumns(PartitionColumns),
		},
	}
}

func describeColumns(columns []Column) (list jsonenc.List) {
	for _, c := range columns {
		list = append(list, jsonenc.Object{"field", c.Field, "heading", c.Heading})
	}
	return list
}
