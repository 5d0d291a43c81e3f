package transcript

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/trace"
)

// Effects reports what the command has set off so far: elections, fetches by followers, rebalances,
// and the ends of requests that were waiting.
func (w *Writer) Effects() {
	if w == nil || w.model.Settings.KafkaMode {
		return
	}
	events := w.step.events[w.step.explained:]
	for i, at := range events {
		if w.overflows(0) {
			break
		}
		switch e := at.What.(type) {
		case event.Elected:
			w.printElected(w.logOf(at), e)
		case event.ISRChanged:
			w.printISRChanged(w.logOf(at), e)
		case event.Replicated:
			w.printFetched(w.logOf(at), e)
		case replica.Truncated:
			if e.Reason == replica.ToHighWatermark { // printFetched reports the others
				w.printAt(w.logOf(at), "broker", cutsToWatermark, e.From, e.To)
			}
		case trace.Published:
			if l := w.logOf(at); l.Leads() && w.model.IsReplicated() {
				w.printAt(l, "broker", raises, e.HighWatermark)
			}
		case trace.ProducerExpired:
			if l := w.logOf(at); l.Leads() {
				w.printAt(l, "window", expires, e.Producer)
			}
		case event.ProduceEnded:
			w.printProduceEnded(e.Produce)
		case event.FetchEnded:
			w.printFetchEnded(e.Fetch)
		case event.GroupChanged:
			w.printGroupEvent(e, events[i+1:])
		case event.MemberEvent:
			w.printMemberEvent(e, events[i+1:])
		case event.Committed:
			w.printCommitted(e)
		case event.CoordinatorRestarted:
			w.printCoordinatorRestarted(e)
		case event.Positioned:
			if e.Late {
				w.printPositioned(w.logOf(at), e)
			}
		}
		w.printTxnEvent(at)
	}
	w.step.explained = len(w.step.events)
}
