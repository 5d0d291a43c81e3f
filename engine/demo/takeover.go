package demo

import (
	"errors"
	"fmt"
	"slices"

	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/play/takeover"
)

// This file runs a demo for the scenario command demo, which continues where a section has ended.

func init() { takeover.Prepare = prepare }

// handover is what a demo needs in order to run on a scenario's cluster.
type handover struct {
	last     section       // after which the demo stops
	cluster  *step.Cluster // for that section's log; the demo's other logs are thrown away
	producer string

	// The demo sets these when it starts that log.
	client     *step.Producer
	producerID int64
}

// errHandedOver ends a demo after the last section that a scenario has asked for.
var errHandedOver = errors.New("a scenario has taken over")

// prepare implements takeover.Prepare.
func prepare(name, sectionID string, flags map[string]string) (takeover.Plan, error) {
	d, _ := definitionOf(name)
	i := slices.Index(d.Sections, sectionID)
	if i < 0 {
		return takeover.Plan{}, fmt.Errorf("demo %q has no section %q", name, sectionID)
	}
	given := d.goldenFlags() // which turn on the optional sections
	for flag, text := range flags {
		given = append(given, Set{flag, text})
	}
	o, err := d.Parse(given)
	if err != nil {
		return takeover.Plan{}, err
	}
	last := d.sections[i]
	run := func(c *step.Cluster, producer string) (*step.Producer, error) {
		h := &handover{last: last, cluster: c, producer: producer}
		return h.run(d.Spec, o)
	}
	return takeover.Plan{Demo: d.Name, Section: last.id, NowMs: o.NowMs, TopicID: topicID,
		Settings: last.log.settings(), IsIdempotent: last.log.isIdempotent, Run: run}, nil
}

// run runs the demo up to the last section, and returns its producer.
func (h *handover) run(spec Spec, o Options) (*step.Producer, error) {
	e := newEnv(o, noNarrator{})
	e.handover = h
	h.cluster.SetTooFewReplicas(true)
	_, err := e.runInMemory(spec)
	h.cluster.SetTooFewReplicas(false) // or else no idempotent producer could write
	if !errors.Is(err, errHandedOver) {
		return nil, err
	}
	if h.last.log.isIdempotent {
		h.client.ContinueAs(h.producerID)
	}
	return h.client, nil
}
