package transcript

import (
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/producer"
	"kaenlog/engine/trace"
)

var defects = [...]message{event.BadHeader: hasBadHeader, event.Incomplete: isIncomplete,
	event.BadCRC: failsCRC, event.OutOfOrder: isOutOfOrder}

func (w *Writer) printSync() {
	w.step.otherwise = func() {
		if len(w.step.targets) == 1 {
			w.printAt(w.target(), "disk", nothingToSync)
		} else {
			w.print("disk", nothingToSync)
		}
	}
	for _, l := range w.step.targets {
		if unsynced := l.Active().Unsynced(); unsynced > 0 {
			w.printAt(l, "disk", synced, unsynced)
		}
	}
}

// printRoll says so if the command has started a new segment.
func (w *Writer) printRoll(r *model.Log) {
	for e := range w.eventsAt(r, w.step.request) {
		if e, ok := e.(trace.Rolled); ok {
			w.printAt(r, "disk", rolled, event.Segment{Base: e.Base}.Name())
		}
	}
	w.printProducerState(r, w.step.request)
}

// printProducerState reports the snapshots and expiries among the step's events from index from on.
// A snapshot without producers changes nothing that a reader can see, so it gets no line.
func (w *Writer) printProducerState(r *model.Log, from int) {
	for e := range w.eventsAt(r, from) {
		switch e := e.(type) {
		case trace.SnapshotWritten:
			if e.Producers > 0 {
				w.printAt(r, "snapshot", savesSnapshot, e.File, e.Producers)
			}
		case trace.SnapshotLoaded:
			if e.Producers > 0 {
				w.printAt(r, "snapshot", loadsSnapshot, e.File, e.Producers)
			}
		case trace.ProducerExpired:
			w.printAt(r, "window", expires, e.Producer)
		}
	}
}

func (w *Writer) printCrash(n *model.Broker) {
	unsynced, kept := n.CutUnsynced, n.CutKept
	w.emit(n.Name, "", fact{"crashed", "lostBytes", unsynced - kept, "keptBytes", kept})
	switch {
	case unsynced == 0:
		w.printOn(n, "power", crashLosesNothing)
	case kept == 0:
		w.printOn(n, "power", crashLoses, unsynced)
	default:
		w.printOn(n, "power", crashKeeps, kept, unsynced)
	}
}

// Flipping reports that the lowest bit of a byte in the target's last segment is about to flip. It
// returns how many fields it had to read to name the byte.
func (w *Writer) Flipping(data []byte, pos int64) (fields int64) {
	if w == nil {
		return 0
	}
	l, from, to := w.target(), data[pos], data[pos]^1
	field, fields := fieldAt(data, int(pos))
	w.emit(l.Name, l.Partition.Name, fact{"flipped", "file", l.Active().Name(), "pos", pos,
		"field", field, "from", int64(from), "to", int64(to)})
	w.printAt(l, "disk", flipped, pos, field, hexText([]byte{from}), hexText([]byte{to}))
	return fields
}

func (w *Writer) printStop(b *model.Broker) {
	if unsynced := b.Unsynced(); unsynced > 0 {
		w.printOn(b, "broker", stopsAndSyncs, unsynced)
	} else {
		w.printOn(b, "broker", stops)
	}
}

func (w *Writer) printStopped(b *model.Broker) {
	for _, p := range w.model.Partitions {
		w.printProducerState(p.Replicas[b.ID], 0)
	}
	w.emit(b.Name, "", fact{"stopped"})
	w.step.explained = len(w.step.events)
}

// printRecovered reports how a restart has opened a log.
func (w *Writer) printRecovered(l *model.Log, e event.Recovered) {
	w.printSwapRecovery(l)
	w.printNewStart(l, w.step.request)
	if e.Truncated {
		w.printAt(l, "recovery", truncates, e.Pos, w.say(defects[e.Defect]), e.Damaged)
	} else if e.Damaged > 0 {
		w.printAt(l, "recovery", leavesTail, e.Damaged, e.Pos)
	}
	w.printAt(l, "broker", starts, l.End, len(l.Segments))
	w.printProducerState(l, w.step.request)
	for _, id := range l.ProducerIDs {
		w.printAt(l, "window", rebuilt, id, window(l, id))
	}
	w.step.explained = len(w.step.events)
}

// window returns a producer's window as "[0..1 2..2]".
func window(l *model.Log, id int64) string { return "[" + strings.Join(ranges(l, id), " ") + "]" }

func ranges(l *model.Log, id int64) []string {
	all := make([]string, 0, producer.WindowSize)
	for _, b := range l.Windows[id].Batches {
		all = append(all, b.Range())
	}
	return all
}
