package transcript

import (
	"cmp"
	"strings"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/textfmt"
	"kaenlog/engine/internal/view/evidence"
)

// This file has the output of the commands describe and logs.

var (
	nothingToDescribe = message{
		"There is no group yet: start one with consumer NAME --group G",
		"ยังไม่มี group ให้เริ่มด้วย consumer NAME --group G"}
	noBrokerToAsk = message{
		"No broker is running, so kafka-topics would time out. This is the controller's view.",
		"ไม่มี broker ทำงานอยู่ kafka-topics จริงจะ timeout ข้อมูลนี้มาจาก controller"}
	olderLinesDropped = message{
		"This leaves out {0:older line}.",
		"ไม่แสดง {0} บรรทัดที่เก่ากว่านี้"}
)

// DescribeGroups prints what kafka-consumer-groups --describe would, without and with --state.
func (w *Writer) DescribeGroups() {
	if w == nil {
		return
	}
	groups := evidence.DescribeGroups(w.model, w.words)
	if groups == nil {
		w.print("note", nothingToDescribe)
	}
	var states, offsets jsonenc.List
	for _, g := range groups {
		w.printToolGroup(g)
		states = append(states, g.Fields())
		for _, offset := range g.Offsets {
			offsets = append(offsets, offset.Fields(g.Name))
		}
	}
	w.setField("groupStates", states)
	w.setField("groupOffsets", offsets)
}

func (w *Writer) printToolGroup(g evidence.Group) {
	if g.Notice != "" {
		w.beginToolBlock()
		w.write("  ", g.Notice, "\n")
	}
	var rows []jsonenc.Object
	for _, offset := range g.Offsets {
		rows = append(rows, offset.Fields(g.Name))
	}
	if rows != nil {
		w.printToolTable(evidence.OffsetColumns, rows...)
	}
	if g.State != "" {
		w.printToolTable(evidence.StateColumns, g.Fields())
	}
}

// beginToolBlock separates a table or a notice from the one before it. The line is indented,
// because an empty line ends a step.
func (w *Writer) beginToolBlock() {
	if len(w.step.text) > w.step.printed {
		w.write("  \n")
	}
}

// printToolTable prints "-" for an empty cell.
func (w *Writer) printToolTable(columns []evidence.Column, rows ...jsonenc.Object) {
	var headings []string
	var widths []int
	for _, column := range columns {
		width := column.MinWidth
		for _, row := range rows {
			width = max(width, textfmt.Width(column.Cell(row)))
		}
		headings = append(headings, column.Heading)
		widths = append(widths, width)
	}
	w.beginToolBlock()
	w.printToolRow(headings, widths)
	for _, row := range rows {
		var cells []string
		for _, column := range columns {
			cells = append(cells, column.Cell(row))
		}
		w.printToolRow(cells, widths)
	}
}

func (w *Writer) printToolRow(cells []string, widths []int) {
	var line strings.Builder
	line.WriteString("  ")
	for i, cell := range cells {
		line.WriteString(padRight(cmp.Or(cell, "-"), widths[i]) + " ")
	}
	w.write(strings.TrimRight(line.String(), " "), "\n")
}

func padRight(text string, width int) string {
	return text + strings.Repeat(" ", max(width-textfmt.Width(text), 0))
}

// DescribeTopics prints what kafka-topics --describe would.
func (w *Writer) DescribeTopics() {
	if w == nil {
		return
	}
	if !evidence.HasRunningBroker(w.model) {
		w.print("note", noBrokerToAsk)
	}
	var topics, partitions jsonenc.List
	for _, t := range evidence.DescribeTopics(w.model) {
		topics = append(topics, t.Fields())
		w.write("  ", labelledFields(evidence.TopicColumns, t.Fields()), "\n")
		for index := range t.Partitions {
			row := t.PartitionFields(index)
			partitions = append(partitions, row)
			w.write("  \t", labelledFields(evidence.PartitionColumns, row), "\n")
		}
	}
	w.setField("topicConfigs", topics)
	w.setField("topicPartitions", partitions)
}

func labelledFields(columns []evidence.Column, row jsonenc.Object) string {
	var fields []string
	for _, column := range columns {
		fields = append(fields, column.Heading+": "+column.Cell(row))
	}
	return strings.Join(fields, "\t")
}

// keepLogLine stores a line for Logs. A producer and a consumer with the same name share a log.
func (w *Writer) keepLogLine(line evidence.Line) {
	name := line.Client.Name
	if w.logTails[name] == nil {
		w.logTails[name] = &evidence.Tail{}
	}
	w.logTails[name].Add(line)
}

// Logs prints the log of a client that has started in Kafka mode.
func (w *Writer) Logs(name string) {
	if w == nil {
		return
	}
	tail := w.logTails[name]
	if tail.Dropped > 0 {
		w.print("note", olderLinesDropped, tail.Dropped)
	}
	var lines jsonenc.List
	for _, line := range tail.Lines {
		text := line.Text
		if line.Error != "" {
			text = line.Error + ": " + text
		}
		level := padRight(string(line.Level), len(evidence.Error))
		w.print(w.reporter.Clock(line.TimeMs), verbatim, level+" "+text)
		lines = append(lines, line.Fields())
	}
	w.setField("logLines", lines)
}
