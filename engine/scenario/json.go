package scenario

import (
	"strings"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/trace"
)

// JSON returns the result on one line. Steps are empty unless Options.JSON was set. A step lists
// only what changed, so the size is linear in the script and its transcript. PlayShape in
// site/embed/klog.d.mts describes the fields.
func (s *Session) JSON() []byte { return s.encodeResult() }

// encodeResult returns the JSON with more fields: names and values in turn.
func (s *Session) encodeResult(more ...any) []byte {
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
	return jsonenc.Append(out, append(result, more...))
}

func (s *Session) appendStep(c *command, ok bool) {
	events, number := s.eventsJSON[:0], 0
	for _, e := range s.step.events {
		if fetched, is := e.Event.(*sim.Fetched); is && !fetched.IsNews() {
			continue
		}
		number++
		events.Add(trace.Entry{Step: number, Event: s.locateEvent(e)})
		if s.overflows(len(events)) {
			return
		}
	}
	s.eventsJSON = events
	if s.cluster != nil {
		s.describeTransactions()
	}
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

// located is an event with more fields, which say where it happened.
type located struct {
	trace.Event
	place []trace.Field
}

// Fields implements trace.Event.
func (e located) Fields() []trace.Field { return append(e.Event.Fields(), e.place...) }

// locateEvent names an event's broker and its partition, each only if there are several.
func (s *Session) locateEvent(e sim.Event) trace.Event {
	var place jsonenc.Object
	if e.Node != nil && s.isReplicated() {
		place = append(place, "broker", e.Node.Name)
	}
	if e.Partition != nil {
		place = s.locate(e.Partition, place)
	}
	if place == nil {
		return e.Event
	}
	return located{e.Event, sim.Fields(place...)}
}
