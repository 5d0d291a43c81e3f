// Package takeover is how a scenario gets hold of a demo. Package demo is supported, so it cannot
// export a function that takes a cluster. It sets Prepare instead.
package takeover

import (
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/server/meta"
)

// Prepare returns the plan for a demo, up to the end of one of its sections. flags has the text of
// each flag that was given, by its name. Prepare runs nothing.
//
// Errors: for a demo, a section or a flag that the table of demos lacks.
var Prepare func(demo, section string, flags map[string]string) (Plan, error)

// Plan is a demo that is ready to run on a scenario's cluster. A demo may start several logs, and
// the scenario gets the one that it has started last.
type Plan struct {
	Demo, Section string

	// The cluster needs these.
	NowMs    int64
	TopicID  [16]byte
	Settings meta.Settings

	IsIdempotent bool // the demo's producer has an id

	// Run runs the demo on a cluster that has just been started. It returns the demo's producer, which
	// has the given name, and numbers its own batches from then on.
	Run func(c *step.Cluster, producer string) (*step.Producer, error)
}
