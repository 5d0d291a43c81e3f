package transcript

import (
	"slices"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/model"
)

// This file has the lines that belong to a command, and to none of its events.

// Acting is called when a command is about to run on its targets.
func (w *Writer) Acting(targets []*model.Log) {
	if w == nil {
		return
	}
	st, c, at := &w.step, w.step.command, targets[0]
	st.targets, st.explained, st.printed = targets, len(st.events), len(st.text)
	if w.model.Settings.KafkaMode {
		if w.actingKafka(); st.printsNews {
			return
		}
	}
	switch name := c.Get("NAME").Text; c.Name() {
	case "topic":
		if t := w.model.Topic(name); t != nil {
			before := len(t.Partitions)
			st.then = func() { w.printGrown(t, before) }
		} else if name != meta.OffsetsTopic {
			st.then = func() { w.printCreated(w.model.Topic(name)) }
		}
	case "producer":
		w.restartProducer(name)
	case "resend":
		st.isResending = true
	case "consumer":
		w.restartConsumer(w.model.Consumer(name))
	case "rebalance":
		st.groups = slices.Clone(w.model.Groups)
		st.otherwise = func() {
			for _, g := range w.model.Groups {
				w.printGroupState(g)
			}
		}
	case "fsync":
		w.printSync()
	case "roll":
		if at.Active().Size == 0 {
			w.printAt(at, "disk", emptySegment)
		}
	case "tear":
		active, size := at.Active(), at.Active().Size-c.Get("BYTES").N
		w.emit(at.Name, at.Partition.Name,
			fact{"torn", "file", active.Name(), "from", active.Size, "to", size})
		w.printAt(at, "disk", torn, active.Name(), active.Size, size)
	case "restart":
		if at.Up && c.Broker().Text != syntax.Coordinator {
			w.printStop(at.Broker)
		}
	case "replicate":
		st.otherwise = func() { w.printWhyNoFetch(c.Has("BROKER")) }
	case "isolate":
		w.print("network", isolates, at.Name)
	case "heal":
		st.otherwise = func() { w.print("network", notIsolated) }
	}
}

// Acted is called when the command has run, before the cluster reacts.
func (w *Writer) Acted() {
	if w == nil || w.step.printsNews {
		return
	}
	if w.step.then != nil {
		w.step.then()
	}
	c := w.step.command
	switch from := c.Get("--from").Text; c.Name() {
	case "topic":
		w.step.explained = len(w.step.events) // empty logs open, which is no news
	case "send", "delete":
		w.describeProducer(w.model.Producer(from))
	case "resend":
		w.step.isResending = false
	case "txn":
		w.noteUnusedFaults()
		w.describeProducer(w.model.Producer(from))
	case "deliver":
		w.setField("delivered", w.step.delivered)
	case "poll":
		w.printPoll(w.model.Consumer(from))
	case "process":
		if c.Has("--to") && len(w.model.Consumer(from).Done) > 0 {
			w.describeProducer(w.model.Producer(""))
		}
	case "commit":
		w.endCommit(w.model.Consumer(from))
	case "seek":
		w.describeConsumer(w.model.Consumer(from), nil, nil)
	case "roll":
		w.printRoll(w.target())
	case "compact":
		isDown := func(l *model.Log) bool { return !l.Up }
		if c.Has("--crash-after") && !c.Has("--offsets") && !slices.ContainsFunc(w.step.targets, isDown) {
			w.print("note", noSwap)
		}
	case "wait":
		w.print("clock", clock, w.model.NowMs)
	case "crash":
		w.printCrash(w.target().Broker)
	}
}

// Settled is called when the cluster has reacted.
func (w *Writer) Settled() {
	if w == nil {
		return
	}
	if w.Effects(); w.model.Settings.KafkaMode {
		w.settledKafka()
	}
	if w.reportGroups(); len(w.step.text) == w.step.printed && w.step.otherwise != nil {
		w.step.otherwise()
	}
}

// target returns the first replica that the running command acts on.
func (w *Writer) target() *model.Log { return w.step.targets[0] }
