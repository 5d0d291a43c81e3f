package transcript

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// observeConsumer prints what a consumer does as the command asks. A rebalance is an effect.
func (w *Writer) observeConsumer(e event.Event) {
	switch what := e.What.(type) {
	case event.MemberEvent:
		if what.Kind == event.MemberCrashed || what.Kind == event.MemberStarted {
			w.Effects()
		}
	case event.Subscribed:
		if what.Unstable {
			w.Effects()
		}
		if what.AtStart {
			w.printSkipped(w.model.Consumer(what.Consumer.Name))
		}
	case event.ConsumerExited:
		w.Effects()
		w.printSkipped(w.model.Consumer(what.Consumer.Name))
	case event.Positioned:
		isStart := what.Origin == event.FromCommit || what.Origin == event.FromReset
		if !isStart || !w.model.Run(what.Consumer).IsMember {
			w.printPositioned(w.logOf(e), what)
		}
	case event.Polled:
		w.Fetched(what.Fetch, what.Position)
	case event.Processed:
		w.printProcessed(w.model.Consumer(what.Consumer.Name), what.SMS)
	case event.Committed:
		if !w.model.Run(what.Consumer).IsMember {
			w.printOwnCommit(what.Commit)
		}
	}
}

// restartConsumer ends the last run of a consumer, which may be nil. A member's crash is an event.
func (w *Writer) restartConsumer(c *model.Consumer) {
	switch {
	case c == nil || c.IsMember:
	case w.model.IsPartitioned():
		w.print("consumer", forgetsAll, c.Name)
	default:
		w.print("consumer", forgets, c.Name, offsetText(c.Position(w.model.Partitions[0])))
	}
}

func (w *Writer) printSkipped(c *model.Consumer) {
	var values syntax.List
	for _, r := range c.Skipped {
		values.Add(literal.Quote(r.Record.Value))
	}
	if c.Skipped != nil {
		w.print("LOST", losesRecords, len(c.Skipped), values.String())
	}
	w.describeConsumer(c, nil, c.Skipped)
}

func (w *Writer) printPositioned(at *model.Log, e event.Positioned) {
	start, reset := startsAtBeginning, resets
	if e.Latest && w.model.Run(e.Consumer).ReadCommitted {
		start, reset = startsAtStable, resetsToStable
	} else if e.Latest {
		start, reset = startsAtEnd, resetsToEnd
	}
	switch name := e.Consumer.Name; e.Origin {
	case event.FromCommit:
		w.printAt(at, "consumer", startsAtCommit, name, e.Offset)
	case event.FromReset:
		w.printAt(at, "consumer", start, name, e.Offset)
	case event.FromOutOfRange:
		w.printAt(at, "consumer", reset, e.From, e.Offset)
	default:
		w.printAt(at, "consumer", seeks, name, offsetText(e.From), e.Offset)
	}
}

// NotOwned says that a member, {0}, does not own a partition, {1}.
var NotOwned = message{"{0} does not own {1}: show groups lists the owners",
	"{0} ไม่ได้ถือ {1} ดูว่าใครถืออยู่ได้ด้วย show groups"}

// printPoll ends a poll with the consumer's positions, or with why it has not fetched.
func (w *Writer) printPoll(c *model.Consumer) {
	var positions []string
	for _, l := range w.step.targets {
		position := offsetText(c.Position(l.Partition))
		if w.model.IsPartitioned() {
			position = w.say(positionIn, position, l.Partition.Name)
		}
		if c.Owns(l.Partition) {
			positions = append(positions, position)
		}
	}
	if positions == nil {
		w.printEmptyPoll(c.Run)
	} else if len(c.Positions) > 0 {
		w.print("consumer", hasPosition, c.Name, join(positions), len(c.Polled))
	}
	w.describeConsumer(c, nil, nil)
}

func (w *Writer) printEmptyPoll(m *model.Run) {
	switch w.concern(m.Group); {
	case m.State == event.Fenced:
		w.step.otherwise = func() { w.print("consumer", isFenced, m.Name) }
	case m.Owned == nil:
		w.print("consumer", readsNothing, m.Name)
	default:
		w.print("consumer", NotOwned, m.Name, w.target().Partition.Name)
	}
}

func (w *Writer) printProcessed(c *model.Consumer, sms bool) {
	var values, repeated syntax.List
	var processed jsonenc.Array
	repeats := 0
	for _, work := range c.Done {
		if value := values.Add(literal.Quote(work.Record.Value)); work.RepeatsOffset {
			repeated.Add(value)
			repeats++
		}
		if w.json {
			processed.Add(w.readJSON(work.Read, "repeated", work.RepeatsOffset))
		}
	}
	if w.describeConsumer(c, processed, nil); len(c.Done) == 0 {
		w.print("consumer", processesNone, c.Name)
		return
	}
	if w.print("consumer", processes, c.Name, values.String()); repeats > 0 {
		w.print("REPEATED", repeatsRecords, repeats, repeated.String())
	}
	if sms {
		w.print("SMS", sendsSMS, c.Name, values.String())
	}
}

// printOwnCommit reports the commit of a consumer that is not a member.
func (w *Writer) printOwnCommit(c event.Commit) {
	if at := w.model.Partition(c.Partitions[0]).Leader; c.Err != kerr.None {
		w.printAt(at, "group", refusesOutsider, syntax.CodeName(c.Err), c.Consumer.Name)
	} else {
		w.printAt(at, "consumer", commits, c.Consumer.Name, c.Offsets[0], c.LogOffset)
	}
}

func (w *Writer) endCommit(c *model.Consumer) {
	if c.IsMember {
		w.step.otherwise = func() { w.print("consumer", commitsNothing, c.Name) }
	}
	if p := w.model.Producer(""); p != nil && p.Phase == event.InTransaction {
		w.print("note", noteCommit, p.Name)
	}
	w.describeConsumer(c, nil, nil)
}

func (w *Writer) readJSON(r model.Read, more ...any) jsonenc.Object {
	return w.locate(r.Record.Batch.Partition,
		append(recordJSON(r.Offset, r.Record.Key, r.Record.Value), more...))
}

func (w *Writer) describeConsumer(c *model.Consumer, processed jsonenc.Array, lost []model.Read) {
	encode := func(records []model.Read) (all jsonenc.Array) {
		for _, r := range records {
			all.Add(w.readJSON(r))
		}
		return all
	}
	w.describe("consumer", func() jsonenc.Object {
		first := c.Topics[0].Partitions[0]
		o := jsonenc.Object{"name", c.Name, "position", c.Position(first),
			"committed", c.Group.Committed(first), "polled", encode(c.Polled), "processed", processed,
			"lost", encode(lost)}
		if c.IsMember {
			o = append(o, "group", c.Group.Name)
		}
		if !w.model.IsPartitioned() {
			return o
		}
		var all jsonenc.Array
		for _, p := range c.Placed() {
			all.Add(w.locate(p, jsonenc.Object{"position", c.Position(p),
				"committed", c.Group.Committed(p)}))
		}
		return append(o, "partitions", all)
	})
}

// offsetText writes a missing offset as a dash.
func offsetText(offset int64) string {
	if offset < 0 {
		return "-"
	}
	return itoa(offset)
}
