package transcript

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/partition"
)

// restartProducer ends the last run of a producer, and reports the next once it has started.
func (w *Writer) restartProducer(name string) {
	old := w.model.Producer(name)
	hadID := old != nil && old.Idempotent()
	if old != nil && (old.Phase == event.InTransaction || old.Phase == event.Abortable) {
		w.print("producer", transactorCrashes, name)
	}
	w.step.then = func() {
		p := w.model.Producer(name)
		switch acks := narration.Acks(p.Acks); {
		case p.TransactionalID != "": // its call says so
		case !p.Idempotent():
			w.print("producer", startsPlain, name, acks)
		case hadID:
			w.print("producer", restartsWithID, name, p.ID, acks)
		default:
			w.print("producer", startsWithID, name, p.ID, acks)
		}
		if p.Idempotent() && p.Acks != partition.AcksAll {
			w.print("note", noteAcks)
		}
		w.describeProducer(p)
	}
}

func (w *Writer) describeProducer(p *model.Producer) {
	w.describe("producer", func() jsonenc.Object {
		nextSeq := func(at *model.Partition) int64 { return int64(p.NextSequence(at)) }
		o := jsonenc.Object{"name", p.Name, "id", p.ID, "acks", int64(p.Acks),
			"epoch", int64(p.Epoch), "nextSeq", nextSeq(w.model.Partitions[0])}
		if !w.model.IsPartitioned() {
			return o
		}
		var all jsonenc.Array
		for _, at := range w.model.Partitions {
			all.Add(w.locate(at, jsonenc.Object{"nextSeq", nextSeq(at)}))
		}
		return append(o, "partitions", all)
	})
}

// printPartitioning says how a producer has chosen the partitions of its records.
func (w *Writer) printPartitioning(e event.RecordsQueued) {
	const keysShown = 8
	if !e.Partitioned || len(w.model.Partition(e.Records[0].Partition).Topic.Partitions) == 1 {
		return
	}
	var hashed []string
	turn := int64(-1)
	for _, r := range e.Records {
		if index := int64(w.model.Partition(r.Partition).Index); r.Key == nil {
			turn = index
		} else if len(hashed) <= keysShown {
			text := syntax.Brief(literal.Quote(r.Key)) + " → " + itoa(index)
			if !slices.Contains(hashed, text) {
				hashed = append(hashed, text)
			}
		}
	}
	if len(hashed) > keysShown {
		hashed[keysShown] = "…"
	}
	if hashed != nil {
		w.print("producer", hashesKeys, join(hashed))
	}
	if turn >= 0 {
		w.print("producer", takesTurn, turn)
	}
}

// Dispatched remarks on a send command whose batches have gone out for the first time.
func (w *Writer) Dispatched(c *syntax.Command) {
	if w == nil {
		return
	}
	for _, p := range w.model.Partitions {
		if slices.Contains(w.step.deduplicated, p) {
			w.printAt(p.Leader, "note", notePayload)
		}
	}
	w.step.deduplicated = nil
	w.noteLikelyMistake(c)
}

// hyphenOptions are the options with one hyphen that the transcript remarks on. A transcript never
// changes, so other slips get a Note instead.
var hyphenOptions = []string{"-from", "-acks", "-seq", "-epoch", "-drop", "-crash-after", "-keep",
	"-spacing"}

// noteLikelyMistake points out the first record that looks like a slip in quoting. It cannot be an
// error, because any text is a valid value.
func (w *Writer) noteLikelyMistake(c *syntax.Command) {
	for _, r := range c.Batch {
		value := string(r.Value)
		switch {
		case strings.HasPrefix(value, "{") && strings.Contains(value, ":") &&
			!strings.ContainsAny(value, `"'`):
			w.print("note", noteJSON)
		case strings.HasPrefix(value, "'") && !strings.HasSuffix(value, "'"),
			strings.HasPrefix(value, "‘") && !strings.HasSuffix(value, "’"):
			w.print("note", noteApostrophe)
		case slices.Contains(hyphenOptions, value):
			w.print("note", noteHyphen, value)
		default:
			continue
		}
		return
	}
}
