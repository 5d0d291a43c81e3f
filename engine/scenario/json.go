package scenario

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"kaenlog/engine/internal/jsonenc"
	"kaenlog/engine/internal/sim"
	"kaenlog/engine/trace"
)

// JSON returns the result on one line. Steps are empty unless Options.JSON was set. A step lists
// only what changed, so the size is linear in the script and its transcript. PlayShape in
// site/embed/klog.d.mts describes the fields.
func (s *Session) JSON() []byte {
	var errs jsonenc.List
	for _, e := range s.errors {
		errs = append(errs, jsonenc.Object{"line", e.Line, "column", e.Column, "code", e.Code,
			"message", e.Message})
	}
	out := make([]byte, 0, len(s.steps)+len(s.text)*9/8)
	return jsonenc.Append(out, jsonenc.Object{"ok", len(s.errors) == 0, "exit", s.Exit(),
		"errors", errs, "text", s.Text(), "steps", s.steps})
}

func (s *Session) appendStep(c *command, ok bool) {
	var events, brokers jsonenc.List
	for i, e := range s.step.events {
		events = append(events, trace.Entry{Step: i + 1, Event: e})
	}
	nowMs := s.config.NowMs
	if s.cluster != nil {
		nowMs, brokers = s.cluster.NowMs(), jsonenc.List{s.brokerJSON(s.node())}
	}
	s.steps.Add(append(jsonenc.Object{"line", c.line,
		"command", strings.Join(c.echo, " "), "ok", ok, "text", s.step.text.String(),
		"nowMs", nowMs, "events", events, "brokers", brokers}, s.step.detail...))
}

// brokerJSON returns a broker's offsets, and the segments and windows that the step changed.
func (s *Session) brokerJSON(n *sim.Node) jsonenc.Object {
	var segments, windows jsonenc.List
	for _, segment := range n.Segments()[max(s.step.segments-1, 0):] {
		if s.step.segments == 0 || segment != s.step.active {
			segments = append(segments, jsonenc.Object{"file", segment.Name(),
				"baseOffset", segment.Base, "size", segment.Size, "synced", segment.Synced})
		}
	}
	reset := false
	for _, e := range s.step.events {
		var id int64
		switch e := e.(type) {
		case trace.WindowRebuilt:
			id = e.Producer
		case trace.ProducerExpired:
			id = e.Producer
		case trace.Judged:
			if id = e.Producer; s.last.produce.Written.Size == 0 {
				continue
			}
		default:
			reset = reset || e.Type() == "opened" || e.Type() == "crashed"
			continue
		}
		if n.Up() {
			w, _ := n.Log().Window(id)
			var bases jsonenc.List
			for i := range w.Len() {
				bases = append(bases, w.At(i).FirstOffset())
			}
			windows = append(windows,
				jsonenc.Object{"producerId", id, "window", w.Ranges(), "baseOffsets", bases})
		}
	}
	offsets, _ := n.Offsets() // a log that cannot be opened is restart's error
	return jsonenc.Object{"name", n.Name, "up", n.Up(), "logStart", offsets.Start,
		"logEnd", offsets.End, "highWatermark", offsets.HighWatermark, "segments", segments,
		"windowsReset", reset, "windows", windows}
}

func (p *client) json() jsonenc.Object {
	return jsonenc.Object{"name", p.name, "id", p.Producer.ID, "acks", int64(p.acks),
		"epoch", int64(p.Producer.Epoch), "nextSeq", int64(p.Producer.BaseSequence)}
}

// requestJSON describes a send or a resend. Only the send has the records.
func requestJSON(c *command, n int, one *sent, r *sim.Request) jsonenc.Object {
	b := one.batch
	o := jsonenc.Object{"batch", n, "producer", one.from.name, "producerId", b.ProducerID(),
		"firstSeq", int64(b.BaseSequence()), "lastSeq", int64(b.LastSequence()),
		"acks", int64(r.Acks), "size", len(b), "error", requestError(r), "verdict", r.Verdict(),
		"baseOffset", r.Result.BaseOffset, "responded", r.Response != nil}
	if w := r.Written; w.Size > 0 {
		o = append(o, "written", jsonenc.Object{"file", w.File, "pos", w.Pos,
			"baseOffset", r.Assigned.Base, "lastOffset", r.Assigned.Last})
	}
	if c.records {
		var records jsonenc.Array
		for _, record := range c.batch {
			records.Add(recordJSON(nil, record.Key, record.Value))
		}
		o = append(o, "records", records)
	}
	return o
}

func recordJSON(o jsonenc.Object, key, value []byte) jsonenc.Object {
	return appendData(appendData(o, "key", key), "value", value)
}

// appendData adds a key or a value as text, and also in hex if it is not UTF-8.
func appendData(o jsonenc.Object, name string, data []byte) jsonenc.Object {
	if data == nil {
		return append(o, name, nil)
	}
	if o = append(o, name, string(data)); !utf8.Valid(data) {
		o = append(o, name+"Hex", fmt.Sprintf("%x", data))
	}
	return o
}
