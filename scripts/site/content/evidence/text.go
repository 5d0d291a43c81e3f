package evidence

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
)

// notOnPaper are the fields of each table for which a page is too narrow.
var notOnPaper = map[string][]string{
	"groupStates":     {"strategy"},
	"groupOffsets":    {"group", "consumerId", "host"},
	"topicConfigs":    {"topicId", "partitionCount"},
	"topicPartitions": {"lastKnownElr"},
}

// Groups returns the columns of `describe groups` that fit on paper.
func (e *Evidence) Groups() string {
	var blocks []string
	for _, state := range e.table("groupStates") {
		if notice, ok := state["notice"].(string); ok {
			blocks = append(blocks, notice+"\n")
		}
		if state["available"] == true {
			offsets := e.where("groupOffsets", "group", state["group"])
			blocks = append(blocks, e.align("groupStates", []row{state}), e.align("groupOffsets", offsets))
		}
	}
	return strings.Join(blocks, "\n")
}

// Topics returns the columns of `describe topics` that fit on paper.
func (e *Evidence) Topics() string {
	topics := e.table("topicConfigs")
	var partitions []row
	for _, topic := range topics {
		partitions = append(partitions, e.where("topicPartitions", "topic", topic["topic"])...)
	}
	return e.align("topicConfigs", topics) + "\n" + e.align("topicPartitions", partitions)
}

func (e *Evidence) align(table string, rows []row) string {
	columns := slices.DeleteFunc(slices.Clone(e.catalogue.Columns[table]), func(c column) bool {
		return slices.Contains(notOnPaper[table], c.Field)
	})
	titles := row{}
	for _, c := range columns {
		titles[c.Field] = c.Heading
	}
	var text strings.Builder
	w := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	for _, r := range slices.Concat([]row{titles}, rows) {
		var cells []string
		for _, c := range columns {
			cell := "-"
			if r[c.Field] != nil {
				cell = fmt.Sprint(r[c.Field])
			}
			cells = append(cells, cell)
		}
		fmt.Fprintln(w, strings.Join(cells, "\t"))
	}
	_ = w.Flush() // a strings.Builder never fails
	return text.String()
}

// Log is the log of one client.
type Log struct {
	Client string
	Lines  []Line
}

// Line is one line of a Log.
type Line struct {
	Prefix        string // the time and the level
	Text          string
	IsApplication bool // the application wrote it, and not the client library
}

// Logs returns the logs that have any lines. The argument is the time of day at the start.
func (e *Evidence) Logs(clock time.Time) (logs []Log) {
	for _, key := range e.order {
		if key.Table != "actors" {
			continue
		}
		log := Log{Client: fmt.Sprint(e.rows[key]["name"])}
		for _, line := range e.where("logLines", "actor", key.ID) {
			log.Lines = append(log.Lines, e.formatLine(line, clock))
		}
		if len(log.Lines) > 0 {
			logs = append(logs, log)
		}
	}
	return logs
}

func (e *Evidence) formatLine(line row, clock time.Time) Line {
	timeMs, _ := line["timeMs"].(float64)
	elapsed := time.Duration(int64(timeMs)-e.startMs) * time.Millisecond
	text := fmt.Sprint(line["text"])
	if name, ok := line["error"].(string); ok {
		text = name + ": " + text
	}
	return Line{
		Prefix:        fmt.Sprintf("%s %-5s", clock.Add(elapsed).Format(time.TimeOnly), line["level"]),
		Text:          text,
		IsApplication: line["application"] == true,
	}
}
