// Package experiment has the experiments of the lessons' sweep views: options in, one line of JSON
// out. Each runs on file systems of its own, so any number may run at once.
package experiment

import (
	"kaenlog/engine/demo"
	"kaenlog/engine/internal/text/jsonenc"
)

// Experiment is something that a lesson lets a reader try, and that one script cannot do.
type Experiment struct {
	Name string

	// Spec returns the options. It fails only if the engine does.
	Spec func() (demo.Spec, error)

	// Run takes the values that the spec has read, and returns what the engine did.
	//
	// Errors: *demo.FlagError; the engine's own.
	Run func(demo.Values) ([]byte, error)
}

// All returns the experiments, sorted by name.
func All() []Experiment {
	return []Experiment{
		{"cut", cutSpec, cutAndAppend},
		{"every-cut", everyCutSpec, everyCut},
		{"resend", resendSpec, playResend},
	}
}

// arrayOf returns a JSON array with an object for each item.
func arrayOf[T any](items []T, object func(T) jsonenc.Object) jsonenc.Array {
	var array jsonenc.Array
	for _, item := range items {
		array.Add(object(item))
	}
	return array
}
