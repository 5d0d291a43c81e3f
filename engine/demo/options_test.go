package demo_test

import (
	"errors"
	"testing"

	"kaenlog/engine/demo"
	"kaenlog/engine/vfs"
)

// The manual shows demo.Do with Options.Story.
func TestOptionsMayBeLeftAtZero(t *testing.T) {
	for _, spec := range demo.Specs() {
		run, err := demo.Do(spec, nil, demo.Options{Story: true})
		if err != nil || run.Story == nil {
			t.Errorf("%s: got %v, want a run with a story", spec.Name, err)
		}
	}
}

func TestOptionsThatAFlagWouldRefuseRunNothing(t *testing.T) {
	for _, c := range []struct {
		name, flag string
		options    demo.Options
	}{
		{"dedup", "seq", demo.Options{SeqFirst: 9, SeqLast: 7}},
		{"dedup", "pid", demo.Options{PID: -1}},
		{"produce", "batches", demo.Options{Batches: -1, Dir: "d"}},
		{"recovery", "now-ms", demo.Options{NowMs: -1}},
	} {
		spec, _ := demo.SpecOf(c.name)
		fsys, err := vfs.NewMemory()
		if err != nil {
			t.Fatal(err)
		}
		_, fromDo := demo.Do(spec, fsys, c.options)
		_, fromAlone := demo.DoAlone(spec, fsys, c.options)
		_, fromMemory := demo.DoInMemory(spec, c.options)
		for _, err := range []error{fromDo, fromAlone, fromMemory} {
			if bad, ok := errors.AsType[*demo.FlagError](err); !ok || bad.Field != c.flag {
				t.Errorf("%+v: got %v, want an error about --%s", c.options, err, c.flag)
			}
		}
		if written, _ := fsys.ReadDir("."); len(written) > 0 {
			t.Errorf("%+v: wrote %v", c.options, written)
		}
	}
}
