package transcript

import (
	"bytes"
	"slices"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
)

// checkpoint is the output before the last step.
type checkpoint struct {
	textBytes, stepsBytes int
	reported              [syntax.MaxBrokers]reported
}

// AllowAmending prepares for Amend, which is for Kafka mode. Its steps then list no new batches,
// so that writing a wait again costs the same however long it is. The story has them.
func (w *Writer) AllowAmending() { w.isAmendable = true }

func (w *Writer) takeCheckpoint() {
	w.before.textBytes, w.before.stepsBytes = len(w.text), len(w.steps)
	if w.isAmendable && w.model.Settings.KafkaMode {
		for i, r := range w.reported {
			w.before.reported[i] = reported{slices.Clone(r.segments), r.listings}
		}
	}
}

// Amend is Begin for a command whose step replaces the last one. A wait keeps what has happened.
func (w *Writer) Amend(c *syntax.Command) {
	old := w.step
	_, notesOnStart, _ := bytes.Cut(old.text[:old.printed], []byte("\n"))
	w.text, w.steps = w.text[:w.before.textBytes], w.steps[:w.before.stepsBytes]
	w.reported, w.step = w.before.reported, step{}
	w.Begin(c)
	w.step.text, w.step.events = append(w.step.text, notesOnStart...), old.events
	if c.Name() == "wait" {
		w.step.news, w.step.traffic = old.news, old.traffic
	}
}

// LastStepJSON returns the last item of Steps.
func (w *Writer) LastStepJSON() jsonenc.Raw {
	return bytes.TrimPrefix(w.steps[w.before.stepsBytes:], []byte(","))
}
