package transcript

import (
	"iter"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/model"
)

// Observe takes the next event.
func (w *Writer) Observe(e event.Event) {
	if w == nil || w.step.command == nil || w.model.Settings.KafkaMode && w.observeKafka(e) {
		return
	}
	if w.isListed(e.What) && (w.json || !isAppendDetail(e.What)) {
		e.Logs = nil
		w.step.events = append(w.step.events, e)
	}
	switch what := e.What.(type) {
	case event.ClusterCreated:
		w.noteMinISR(what.Settings)
	case event.Message:
		w.observeMessage(what)
	case event.Parked:
		w.markerWaits(what.Request)
	case event.RecordsQueued:
		w.printPartitioning(what)
	case event.ProduceHandled:
		if what.Edited.IsEdited {
			w.printEditedResult(what)
		} else {
			w.printResult(what)
		}
	case event.FrameRefused:
		w.printRefusedFrame(e.Broker, what)
	case event.Starting:
		if w.step.targets != nil { // or else the cluster is starting
			w.Effects() // the requests that were lost as it stopped
			w.step.request = len(w.step.events)
		}
	case event.Stopped:
		w.printStopped(w.model.Broker(e.Broker))
	case event.Isolation:
		if !what.Isolated {
			w.print("network", heals, e.Broker)
		}
	case event.Recovered:
		w.printRecovered(w.logOf(e), what)
	case event.Retained:
		w.printRetained(w.logOf(e), what)
	case event.Compacted:
		w.printCompacted(e, what.CompactionReport)
	case event.LookedUp:
		w.printLookedUp(w.logOf(e), what)
	default:
		w.observeConsumer(e)
	}
	w.foresee(e)
}

// logOf returns the log of an event's partition: that of its broker, or else the leader's.
func (w *Writer) logOf(e event.Event) *model.Log {
	if e.Broker == "" {
		return w.model.Partition(e.Partition).Leader
	}
	return w.model.Log(e.Broker, e.Partition)
}

func (w *Writer) observeMessage(m event.Message) {
	switch body := m.Body.(type) {
	case event.Produce:
		if body.Edited.IsEdited && m.Request == 0 {
			w.print("producer", sendsFrame, body.From, body.FrameSize)
			w.step.refusedBatches = map[int]string{}
			return
		}
		for i := 0; m.Request == 0 && m.Held == 0 && i < len(body.Batches); i++ {
			w.printSending(w.attempt(body, i))
		}
	case event.TxnMessage:
		if m.Fate == event.Unreachable && m.To.Role == event.ProducerRole { // the request was late
			w.describeDelivery(m.To.Name, string(body.API), syntax.CodeName(body.Err))
		}
	}
}

// emit adds something that the command has done to a broker to the JSON's events.
func (w *Writer) emit(broker, partition string, f fact) {
	w.step.events = append(w.step.events, event.Event{Broker: broker, Partition: partition, What: f})
}

// eventsAt yields the step's events of a log's partition, from index from on.
func (w *Writer) eventsAt(l *model.Log, from int) iter.Seq[any] {
	return func(yield func(any) bool) {
		for _, e := range w.step.events[from:] {
			if (e.Partition == "" || e.Partition == l.Partition.Name) && !yield(e.What) {
				return
			}
		}
	}
}

// shortestFetchLine is less than any line that printFetched writes.
const shortestFetchLine = 50

// foresee applies the output limit while the cluster runs. Events are printed only afterwards, and
// one command can repeat markers and fetches until they fill the memory. It counts no more than
// they will print, so a command whose output fits is never stopped.
func (w *Writer) foresee(e event.Event) {
	switch what := e.What.(type) {
	case event.Parked:
		w.foreseeMarker(what.Request)
	case event.Message:
		if what.Request != 0 {
			w.foreseeMarker(what)
		}
	case event.Replicated:
		if !what.Idle {
			w.step.foreseen += shortestFetchLine
		}
	case event.FetchEnded:
		for r := range what.Records(what.End()) {
			if r.IsDropped && !r.IsMarker {
				w.step.foreseen += len(r.Value) + 1
			} else if !r.IsMarker {
				w.step.foreseen += len(r.Key) + len(r.Value) + len("  0    \n")
			}
		}
	}
	if int64(len(w.text)+len(w.steps)+w.step.foreseen) > w.maxBytes {
		w.step.overflow = true
	}
}

func (w *Writer) foreseeMarker(m event.Message) {
	if body, ok := m.Body.(event.TxnMessage); ok && body.API == event.WriteMarker {
		w.step.foreseen += len(w.marker(m, body))
	}
}
