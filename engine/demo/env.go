package demo

import (
	"cmp"
	"errors"
	"path"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// env is the state of one run of a demo.
type env struct {
	fs   vfs.FS
	root string // the directory that the demo writes to
	name string // that directory's name in the trace; "" unless another demo runs this one
	o    Options
	rec  *trace.Recorder
	tap  func(sent bool, frame []byte) // sees every frame that crosses a connection
	open []*sim.Replica                // the brokers to stop at the end

	bytes Bytes

	story narrator
	only  string // if another demo runs this one: the ID of the section that it prints

	handover *handover // nil unless a scenario takes the demo over
}

func newEnv(o Options, story narrator) *env {
	return &env{o: o, rec: &trace.Recorder{}, tap: func(bool, []byte) {}, story: story}
}

// log is one of the logs that the demos write. Each has a broker of its own.
type log struct {
	dir          string // below the demo's root; "" for the root itself
	segmentBytes int64  // 0 for Kafka's default
	isIdempotent bool   // the demo gives its batches the producer id of --pid
}

func (l log) settings() meta.Settings {
	settings := meta.Defaults(meta.Scenario)
	// The demos show what a restart forgets, and what an old epoch can do, without these safeguards.
	settings.Snapshots = false
	settings.Fencing = false
	settings.SegmentBytes = cmp.Or(l.segmentBytes, settings.SegmentBytes)
	return settings
}

// start starts a broker for a log, and a producer. A scenario's broker is running already.
func (e *env) start(l log) (*sim.Replica, *step.Producer) {
	if h := e.handover; h != nil && h.last.log == l {
		h.client, h.producerID = newClient(h.cluster, h.producer), e.o.PID
		return h.cluster.Leader(), h.client
	}
	c, follow := e.story.newCluster(sim.Config{NowMs: e.o.NowMs, FS: e.fs, Trace: e.rec,
		TopicID: topicID, Settings: l.settings(),
		Demo: broker.Demo{Dir: path.Join(e.root, l.dir), Label: path.Join(e.name, l.dir),
			TooFewReplicas: true}})
	e.open = append(e.open, c.Leader())
	must(c.Leader().Start())
	follow()
	client := newClient(c, "")
	e.story.skip() // the producer's start belongs to no section
	return c.Leader(), client
}

func (e *env) stopBrokers() error {
	var err error
	for _, n := range e.open {
		err = errors.Join(err, n.Stop())
	}
	e.open = nil
	return err
}

// end finishes a section. The story's events since the last section belong to this one.
func (e *env) end(s *Section) *Section {
	if e.only != "" && e.only != s.ID {
		e.story.skip()
		return s
	}
	e.story.endSection()
	if e.handover != nil && e.handover.last.id == s.ID {
		must(errHandedOver)
	}
	return s
}

// nested returns the env in which to run another demo, in a subdirectory, for one of its sections.
// That demo gets this run's clock, the given flags, and defaults for the rest. The caller must add
// the brokers that it starts to e.open.
func (e *env) nested(sub, demo, section string, given ...Set) *env {
	spec, _ := SpecOf(demo)
	o, err := spec.Parse(given)
	must(err)
	o.NowMs = e.o.NowMs
	return &env{fs: e.fs, root: path.Join(e.root, sub), name: path.Join(e.name, sub),
		o: o, rec: e.rec, tap: e.tap, story: e.story, only: section, handover: e.handover}
}

// batch returns a batch of n of the demo's records.
func (e *env) batch(by batch.Producer, n int, state string) []byte {
	b, err := batch.Append(nil, by, payload(n, state, e.o.NowMs))
	must(err)
	return b
}
