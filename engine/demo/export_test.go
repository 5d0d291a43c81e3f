package demo

import (
	"errors"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/vfs"
)

var errStopped = errors.New("stopped after a section")

// stopper is a narrator that ends a demo after some sections, and knows the log that has started
// last. It does not use the table of sections, which a scenario relies on.
type stopper struct {
	noNarrator
	sectionsLeft int
	dir          string
}

func (s *stopper) newCluster(cfg sim.Config) (*step.Cluster, func()) {
	s.dir = cfg.Demo.Dir
	return s.noNarrator.newCluster(cfg)
}

func (s *stopper) endSection() {
	if s.sectionsLeft--; s.sectionsLeft == 0 {
		must(errStopped)
	}
}

// FilesAfter runs the first sections of a demo by itself, and returns the files of its last log.
func FilesAfter(spec Spec, o Options, sections int) ([]File, error) {
	memory, err := vfs.NewMemory()
	if err != nil {
		return nil, err
	}
	s := &stopper{sectionsLeft: sections}
	if _, err := newEnv(o, s).run(spec, memory, defaultDir); !errors.Is(err, errStopped) {
		return nil, err
	}
	return ReadFiles(memory, s.dir)
}
