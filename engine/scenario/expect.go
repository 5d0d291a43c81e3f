package scenario

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
)

// maxShown is how many bytes of a list a failed expectation repeats.
const maxShown = 200

// results is what expect knows about the last requests.
type results struct {
	produce *sim.Batch // nil before the first
	fetch   *sim.Fetch // likewise

	lookup *segment.Lookup // nil unless the last one found a batch

	fetchIsLast           bool
	keys, values, offsets string // of the fetch, in canonical form
}

func (s *Session) expect(c *command) *Error {
	before := len(s.errors)
	for _, want := range c.Values {
		if want.Name() == "--on" {
			continue
		}
		got, needs, err := s.actual(want)
		if err != nil {
			return s.failure(c, err)
		}
		if needs == "" && got == want.Text {
			continue
		}
		text := s.say(errExpect, want.Name(), s.brief(want.Text), s.brief(got))
		if needs != "" {
			text = s.say(errTooEarly, want.Name(), needs)
		}
		s.print("FAILED", verbatim, text)
		s.errors = append(s.errors,
			&Error{Line: c.Line, Column: want.Column, Code: CodeExpect, Message: text})
	}
	if len(s.errors) == before {
		s.step.text.WriteString("  ok\n")
	}
	return nil
}

// actual returns a value in canonical form or, if it is not known yet, the command that it needs.
func (s *Session) actual(want syntax.Value) (text, needs string, err error) {
	offsets, err := s.node().Offsets()
	switch want.Name() {
	case "log-start":
		return itoa(offsets.Start), "", err
	case "log-end":
		return itoa(offsets.End), "", err
	case "high-watermark":
		return itoa(offsets.HighWatermark), "", err
	case "segments":
		return itoa(int64(len(s.node().Segments()))), "", nil
	case "log":
		text, err = logValues(s.node(), len(want.Text)+maxShown)
		return text, "", err
	case "leader":
		return s.cluster.Leader().Name, "", nil
	case "leader-epoch":
		return itoa(int64(s.node().Partition.Epoch)), "", nil
	case "isr":
		return s.node().Partition.ISR.String(), "", nil
	case "processed", "position", "committed", "lost", "repeated":
		if s.consumer == nil {
			return "", "consumer", nil
		}
		return s.consumer.actual(want.Name()), "", nil
	case "bytes-read", "batch-bytes", "index-entries":
		if s.last.lookup == nil {
			return "", "lookup", nil
		}
		return itoa(lookupValue(*s.last.lookup, want.Name())), "", nil
	}
	text, needs = s.last.actual(want.Name())
	return text, needs, nil
}

func (r *results) actual(name string) (text, needs string) {
	switch ofFetch := name == "keys" || name == "values" || name == "offsets"; {
	case ofFetch && r.fetch == nil:
		return "", "fetch"
	case name == "keys":
		return r.keys, ""
	case name == "values":
		return r.values, ""
	case name == "offsets":
		return r.offsets, ""
	case name == "error" && r.fetchIsLast:
		return fetchError(r.fetch), ""
	case r.produce == nil:
		return "", "send"
	case name == "error":
		return requestError(r.produce), ""
	case name == "verdict":
		return r.produce.Verdict(), ""
	}
	return itoa(r.produce.Result.BaseOffset), ""
}

// logValues lists the values in a broker's log. It stops once the list is longer than limit.
func logValues(n *sim.Replica, limit int) (string, error) {
	offsets, _ := n.Offsets() // Batches reports its error
	batches, err := n.Batches()
	var values list
	for r := range recordsFrom(batches, offsets.Start) {
		if values.add(syntax.Quote(r.value)); values.Len() > limit {
			break
		}
	}
	return values.String(), err
}

// requestError returns the result of a request on the broker's side.
func requestError(r *sim.Batch) string { return outcome(r.State, r.Result.Code) }

func outcome(state sim.State, code kerr.Code) string {
	switch state {
	case sim.Lost:
		return syntax.ErrorLost
	case sim.Pending:
		return syntax.ErrorPending
	}
	return syntax.CodeName(code)
}

func (s *Session) brief(text string) string {
	if text == "" {
		return s.say(noRecords)
	}
	for i := range text {
		if i >= maxShown {
			return text[:i] + "…"
		}
	}
	return text
}
