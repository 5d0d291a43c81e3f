package scenario

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/jsonenc"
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
	result := jsonenc.Object{"ok", len(s.errors) == 0, "exit", s.Exit(), "errors", errs,
		"text", s.Text(), "steps", s.steps}
	if s.options.Story {
		result = append(result, "story", s.storyJSON())
	}
	if s.options.Goal != "" {
		result = append(result, "goal", s.goalJSON())
	}
	return jsonenc.Append(out, result)
}

func (s *Session) appendStep(c *command, ok bool) {
	events, number := s.eventsJSON[:0], 0
	for _, e := range s.step.events {
		if fetched, is := e.Event.(*sim.Fetched); is && !isNews(fetched) {
			continue
		}
		if number++; e.Node != nil && s.isReplicated() {
			e.Event = located(e)
		}
		events.Add(trace.Entry{Step: number, Event: e.Event})
	}
	s.eventsJSON = events
	var brokers jsonenc.List
	nowMs, detail := s.config.NowMs, s.step.detail
	if s.cluster != nil {
		nowMs = s.cluster.NowMs()
		for _, n := range s.cluster.Nodes() {
			brokers = append(brokers, s.brokerJSON(n.Replica(s.cluster.Leader().Partition)))
		}
	}
	if len(brokers) > 1 {
		leader := s.cluster.Leader()
		detail = append(detail, "cluster", jsonenc.Object{"leader", leader.Name,
			"leaderEpoch", int64(leader.Partition.Epoch), "isr", leader.Partition.ISR.Names()})
	}
	if s.step.completed != nil {
		detail = append(detail, "completed", s.step.completed)
	}
	s.steps.Add(append(jsonenc.Object{"line", c.Line,
		"command", strings.Join(c.Echo, " "), "ok", ok, "text", s.step.text.String(),
		"nowMs", nowMs, "events", events, "brokers", brokers}, detail...))
}

// located is an event with its broker's name among the fields.
type located sim.Event

// Fields implements trace.Event.
func (e located) Fields() []trace.Field {
	return append(e.Event.Fields(), trace.Field{Name: "broker", Value: e.Node.Name})
}

func (p *client) json(at *meta.Partition) jsonenc.Object {
	return jsonenc.Object{"name", p.name, "id", p.ID, "acks", int64(p.acks),
		"epoch", int64(p.Epoch), "nextSeq", int64(p.Producer(at).BaseSequence)}
}

// requestJSON describes the nth batch, and its request so far.
func (s *Session) requestJSON(n int, r *sim.Batch) jsonenc.Object {
	one := &s.sends[n-1]
	b := one.batch
	return jsonenc.Object{"batch", n, "producer", one.from.name, "producerId", b.ProducerID(),
		"firstSeq", int64(b.BaseSequence()), "lastSeq", int64(b.LastSequence()), "broker", r.Node.Name,
		"acks", int64(r.Acks), "size", len(b), "error", requestError(r), "verdict", r.Verdict(),
		"baseOffset", r.Result.BaseOffset, "responded", r.Response != nil}
}

// sendJSON describes a send or a resend. Only the send has the records.
func (s *Session) sendJSON(c *command, n int, r *sim.Batch) jsonenc.Object {
	o := s.requestJSON(n, r)
	if w := r.Written; w.Size > 0 {
		o = append(o, "written", jsonenc.Object{"file", w.File, "pos", w.Pos,
			"baseOffset", r.Assigned.Base, "lastOffset", r.Assigned.Last})
	}
	if c.Batch != nil {
		var records jsonenc.Array
		for _, record := range c.Batch {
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
