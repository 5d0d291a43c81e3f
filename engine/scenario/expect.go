package scenario

import (
	"math"
	"strings"

	"kaenlog/engine/internal/jsonenc"
	"kaenlog/engine/internal/sim"
	"kaenlog/engine/kerr"
)

// maxShown is how many bytes of a list a failed expectation repeats.
const maxShown = 200

// results is what expect knows about the last requests.
type results struct {
	produce *sim.Request // nil before the first

	fetched         bool
	fetchError      string // "" if a produce request came after the fetch
	values, offsets string // in canonical form
}

func (s *Session) fetch(c *command) *Error {
	from, maxBytes := c.get("OFFSET").n, int64(math.MaxInt32)
	if c.has("--max-bytes") {
		maxBytes = min(maxBytes, c.get("--max-bytes").n)
	}
	batches, err := s.node().Fetch(from, int(maxBytes))
	table, count := newTable("rll", "offset", "key", "value"), 0
	var values, offsets []byte
	var records jsonenc.Array
	for _, b := range batches {
		for it := b.Records(); it.Next(); {
			r := it.Record()
			offset, value := b.OffsetOf(r), quote(r.Value)
			if offset < from { // a fetch returns whole batches
				continue
			}
			if s.overflows(table.Size() + len(records)) {
				return nil
			}
			count++
			table.Add(itoa(offset), quote(r.Key), value)
			values, offsets = append(values, ","+value...), append(offsets, ","+itoa(offset)...)
			if s.options.JSON {
				records.Add(recordJSON(jsonenc.Object{"offset", offset}, r.Key, r.Value))
			}
		}
	}
	s.last.fetched, s.last.fetchError = true, codeName(kerr.CodeOf(err))
	s.last.values = strings.TrimPrefix(string(values), ",")
	s.last.offsets = strings.TrimPrefix(string(offsets), ",")
	switch log := s.node().Log(); {
	case log == nil:
		s.last.fetchError = errorLost
		s.print("broker", brokerDown)
	case kerr.CodeOf(err) == kerr.OffsetOutOfRange:
		s.print("broker", outOfRange, log.Start(), log.HighWatermark())
	case err != nil:
		s.print("broker", verbatim, s.last.fetchError+": "+err.Error())
	default:
		s.print("consumer", fetched, count, log.HighWatermark())
	}
	if count > 0 {
		s.printTable(table)
	}
	s.describe("fetch", func() jsonenc.Object {
		return jsonenc.Object{"offset", from, "error", s.last.fetchError, "records", records}
	})
	return nil
}

func (s *Session) expect(c *command) *Error {
	before := len(s.errors)
	for _, want := range c.values {
		got, known, err := s.actual(want.name)
		if err != nil {
			return s.failure(c, err)
		}
		if known && got == want.text {
			continue
		}
		text := s.say(errExpect, want.name, s.brief(want.text), s.brief(got))
		if !known {
			text = s.say(errTooEarly, want.name, got)
		}
		s.print("FAILED", verbatim, text)
		s.errors = append(s.errors,
			&Error{Line: c.line, Column: want.column, Code: CodeExpect, Message: text})
	}
	if len(s.errors) == before {
		s.step.text.WriteString("  ok\n")
	}
	return nil
}

// actual returns a value in canonical form or, if it is not known yet, the command that it needs.
func (s *Session) actual(name string) (text string, known bool, err error) {
	offsets, err := s.node().Offsets()
	last := &s.last
	switch {
	case name == "log-start":
		text = itoa(offsets.Start)
	case name == "log-end":
		text = itoa(offsets.End)
	case name == "high-watermark":
		text = itoa(offsets.HighWatermark)
	case name == "segments":
		text = itoa(int64(len(s.node().Segments())))
	case (name == "values" || name == "offsets") && !last.fetched:
		return "fetch", false, nil
	case name == "values":
		text = last.values
	case name == "offsets":
		text = last.offsets
	case name == "error" && last.fetchError != "":
		text = last.fetchError
	case last.produce == nil:
		return "send", false, nil
	case name == "error":
		text = requestError(last.produce)
	case name == "verdict":
		text = last.produce.Verdict()
	default:
		text = itoa(last.produce.Result.BaseOffset)
	}
	return text, true, err
}

// requestError returns the result of a request on the broker's side.
func requestError(r *sim.Request) string {
	switch r.State {
	case sim.Lost:
		return errorLost
	case sim.Pending:
		return errorPending
	}
	return codeName(r.Result.Code)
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
