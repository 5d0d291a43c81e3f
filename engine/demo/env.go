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
}

func newEnv(o Options, story narrator) *env {
	return &env{o: o, rec: &trace.Recorder{}, tap: func(bool, []byte) {}, story: story}
}

// start starts a broker in a subdirectory of the root, or in the root itself for "". A segmentBytes
// of 0 means Kafka's default.
func (e *env) start(sub string, segmentBytes int64) *step.Cluster {
	settings := meta.Defaults(meta.Scenario)
	// The demos show what a restart forgets, and what an old epoch can do, without these safeguards.
	settings.Snapshots = false
	settings.Fencing = false
	settings.SegmentBytes = cmp.Or(segmentBytes, settings.SegmentBytes)
	c, follow := e.story.newCluster(sim.Config{NowMs: e.o.NowMs, FS: e.fs, Trace: e.rec,
		TopicID: topicID, Settings: settings,
		Demo: broker.Demo{Dir: path.Join(e.root, sub), Label: path.Join(e.name, sub),
			TooFewReplicas: true}})
	e.open = append(e.open, c.Leader())
	must(c.Leader().Start())
	follow()
	return c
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
	if e.only == "" || e.only == s.ID {
		e.story.endSection()
	} else {
		e.story.skip()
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
		o: o, rec: e.rec, tap: e.tap, story: e.story, only: section}
}

// batch returns a batch of n of the demo's records.
func (e *env) batch(by batch.Producer, n int, state string) []byte {
	b, err := batch.Append(nil, by, payload(n, state, e.o.NowMs))
	must(err)
	return b
}
