package guide

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"kaenlog/scripts/site/content/source"
)

// Event is the part of a story's event that a guide needs.
type Event struct {
	Kind, Text, From string
	Records          []string
	Weight           int
	Key              bool
	Changes          []change
}

type change struct {
	Table, ID string
	Set       struct {
		Name       string
		Lead, Rest *string // of the headline; nil if unchanged
	}
}

// Events returns what a step plays, and the index of its key event.
func (g *Guide) Events(step int, isThai bool) (events []Event, key int) {
	track := g.Tracks[g.Steps[step].Track]
	played, _ := fileLines("", track.Script).play(isThai, &source.Errors{}) // Load has checked it
	events = g.eventsOf(step, track, played)
	return events, keyEvent(events, g.Steps[step].Key)
}

// eventsOf returns what a step plays.
func (g *Guide) eventsOf(step int, track Track, played result) []Event {
	from, to := track.Bounds[step-track.First], track.Bounds[step-track.First+1]
	if g.Steps[step].Switch != "" {
		from = track.Bounds[0]
	}
	return played.events(from, to, g.Steps[step].Key)
}

// events returns those of some commands. If they rest on the headline, that counts as the last.
func (r result) events(from, to int, key string) []Event {
	events := slices.Concat(r.Story.Steps[from:to]...)
	if key != "headline" || len(events) == 0 {
		return events
	}
	var lead, rest *string
	for _, c := range r.changes(to) {
		lead, rest = cmp.Or(c.Set.Lead, lead), cmp.Or(c.Set.Rest, rest)
	}
	if lead == nil || rest == nil {
		return events
	}
	return append(events, Event{Kind: "headline", Text: *lead + " " + *rest})
}

// reversedBy lists, by the kind of an event, those that reverse it at its actor.
var reversedBy = map[string][]string{"crash": {"start"}, "kill": {"start"}, "stop": {"start"},
	"start": {"stop", "crash", "kill"}, "isolate": {"heal"}, "freeze": {"thaw"}}

// isLastingKey reports whether an event is the key event of its command, and the picture still has
// a trace of it after the later events.
func isLastingKey(e Event, later []Event) bool {
	isKey := func(other Event) bool { return other.Key }
	reverses := func(other Event) bool {
		return other.From == e.From && slices.Contains(reversedBy[e.Kind], other.Kind)
	}
	if !e.Key || len(e.Records) > 0 || !slices.ContainsFunc(later, isKey) {
		return e.Key
	}
	return !slices.ContainsFunc(later, reverses)
}

// keyEvent returns the index of the event that a Step's Key names, or -1. The player makes the
// same choice, in site/ui/player/key-event.js.
func keyEvent(events []Event, name string) int {
	kind, number, _ := strings.Cut(name, " ")
	key, count := -1, 0
	for i, e := range events {
		if name == "" && isLastingKey(e, events[i+1:]) && (key < 0 || e.Weight >= events[key].Weight) {
			key = i
		} else if e.Kind == kind {
			if count++; number == "" || number == strconv.Itoa(count) {
				key = i
			}
		}
	}
	return key
}
