package transcript

import (
	"cmp"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/evidence"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
	"kaenlog/engine/trace"
)

// In Kafka mode, a command prints the news of package report.

// logCommands work on the logs themselves, and print what they do in step mode.
var logCommands = []string{"topic", "fetch", "lookup", "fsync", "roll", "tear", "flip", "retain",
	"compact", "show", "describe", "logs", "expect"}

var (
	actsAlone = message{
		"Kafka mode: clients, followers and the controller act by themselves during a wait",
		"Kafka mode: client, follower และ controller จะทำงานเองระหว่าง wait"}
	changesNothing = message{"Nothing changes.", "ไม่มีอะไรเปลี่ยน"}
	takesTime      = message{"This takes effect during a wait.", "คำสั่งนี้จะมีผลระหว่าง wait"}
	javaSays       = message{`Java says: "{0}"`, `ข้อความของ Java: "{0}"`}
)

// observeKafka takes an event in Kafka mode, and reports whether that is all there is to do.
func (w *Writer) observeKafka(e event.Event) (isDone bool) {
	st := &w.step
	if w.reporter == nil { // the cluster is starting
		_, isFirst := e.What.(event.ClusterCreated)
		return !isFirst
	}
	w.clientLogs.Observe(e)
	items := w.reporter.Observe(e)
	switch what := e.What.(type) {
	case event.FetchEnded:
		st.events = append(st.events, e)
	case trace.Written:
		if l := w.logOf(e); w.json && !w.isAmendable && l.Partition == w.model.Partitions[0] {
			st.written = append(st.written, l.Batches[len(l.Batches)-1])
		}
	case replica.Truncated, trace.SegmentSwapped:
		st.events = append(st.events, event.Event{Broker: e.Broker, Partition: e.Partition, What: what})
	case trace.Event, event.Retained, event.Compacted, event.LookedUp:
		if !st.printsNews {
			return false
		}
	}
	st.traffic.Add(w.model, e.What)
	for _, it := range items {
		if !it.Minor {
			st.news.Add(it)
		}
	}
	return true
}

// actingKafka is Acting in Kafka mode.
func (w *Writer) actingKafka() {
	if w.reporter == nil {
		w.reporter = report.New(w.model, w.words)
		w.clientLogs = evidence.NewLogs(w.model, w.words, w.keepLogLine)
		w.logTails = map[string]*evidence.Tail{}
	}
	w.step.printsNews = !slices.Contains(logCommands, w.step.command.Name())
}

// settledKafka prints a command's news. That of a wait has times, and ends with a summary.
func (w *Writer) settledKafka() {
	st, isWait := &w.step, w.step.command.Name() == "wait"
	var all jsonenc.Array
	for _, line := range st.news.Lines {
		who, text := cmp.Or(string(line.Actor.Role), "cluster"), line.Text()
		if isWait {
			who = w.reporter.Clock(line.TimeMs)
		} else if line.Actor.Role == event.CoordinatorRole {
			who = "group"
		}
		if w.print(who, verbatim, text+w.reporter.Repeats(line)); line.Java != "" {
			w.print("", javaSays, line.Java)
		}
		if w.json {
			all.Add(newsJSON(line, text))
		}
	}
	for _, e := range st.events {
		if ended, ok := e.What.(event.FetchEnded); ok {
			w.printFetchEnded(ended.Fetch)
		}
	}
	w.setField("news", all)
	switch {
	case isWait:
		w.printSummary()
	case !st.printsNews || len(st.text) > st.printed:
	case st.command.Name() == "seek" || st.command.Name() == "restart":
		w.print("note", takesTime)
	default:
		w.print("note", changesNothing)
	}
}

func newsJSON(line *report.Line, text string) jsonenc.Object {
	var partitions []string
	for _, p := range line.Partitions {
		partitions = append(partitions, p.Name)
	}
	o := jsonenc.Object{"kind", line.Kind, "timeMs", line.TimeMs, "lastMs", line.LastMs,
		"count", line.Count, "partitions", partitions, "records", len(line.Records), "text", text}
	for _, field := range [][2]string{{"actor", line.Actor.Name}, {"error", line.Error},
		{"java", line.Java}} {
		if field[1] != "" {
			o = append(o, field[0], field[1])
		}
	}
	return o
}

func (w *Writer) printSummary() {
	t, waiting := w.step.traffic, w.model.Sends.Waiting()
	w.print("traffic", verbatim, w.reporter.Sum(t, waiting))
	for _, line := range w.reporter.Pending() {
		w.print(line.Kind, verbatim, line.Text())
	}
	w.print("clock", clock, w.reporter.Clock(w.model.NowMs))
	w.setField("traffic", jsonenc.Object{"sent", t.Sent, "acknowledged", t.Acknowledged, "failed",
		t.Failed,
		"waiting", waiting, "processed", t.Processed, "slowestAckMs", t.SlowestAckMs})
	for _, g := range w.model.Groups {
		w.describeGroup(g)
	}
}

// netChanges is changesOf in Kafka mode, where one wait can write a batch and remove it again.
func (w *Writer) netChanges(l *model.Log) changes {
	c := changes{truncatedTo: -1, windowsReset: true, producers: l.ProducerIDs}
	for _, e := range w.step.events {
		if e.Broker != l.Name || e.Partition != l.Partition.Name {
			continue
		}
		switch e := e.What.(type) {
		case trace.SegmentSwapped:
			c.swapped = append(c.swapped, e.Base)
		case replica.Truncated:
			if e.To < e.From && (c.truncatedTo < 0 || e.To < c.truncatedTo) {
				c.truncatedTo = e.To
			}
		}
	}
	slices.Sort(c.swapped)
	for _, b := range w.step.written {
		_, isRewritten := slices.BinarySearch(c.swapped, b.Segment)
		if b.Log == l && !b.Standing.IsGone() && !isRewritten {
			w.appendBatch(&c.batches, event.Segment{Base: b.Segment}.Name(), b.Pos, b.Size,
				replica.Copying{Base: b.Base, Last: b.Last, LeaderEpoch: b.Epoch})
		}
	}
	return c
}
