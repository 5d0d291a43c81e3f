package meta

import (
	"slices"
	"sync/atomic"
)

// Topic is a topic.
//
// Concurrency: one goroutine at a time may change it, beside any number of readers. What a method
// has returned stays as it was, and must not be modified.
type Topic struct {
	Name string
	ID   [16]byte

	state atomic.Pointer[topicState]
}

// topicState is replaced as a whole by each change.
type topicState struct {
	overrides  []Override
	settings   Settings
	partitions []*Partition
}

// Overrides returns the settings that the topic has of its own.
func (t *Topic) Overrides() []Override { return t.state.Load().overrides }

// Settings returns the cluster's settings, with the topic's overrides applied.
func (t *Topic) Settings() *Settings { return &t.state.Load().settings }

// Partitions returns the topic's partitions by index.
func (t *Topic) Partitions() []*Partition { return t.state.Load().partitions }

// Has reports whether there is a partition with this index. t may be nil.
func (t *Topic) Has(index int32) bool {
	return t != nil && index >= 0 && int(index) < len(t.Partitions())
}

// Alter replaces the topic's overrides. settings is what Settings.With returns for them.
func (t *Topic) Alter(overrides []Override, settings Settings) {
	t.state.Store(&topicState{overrides, settings, t.Partitions()})
}

func (t *Topic) grow(added []*Partition) {
	next := *t.state.Load()
	next.partitions = slices.Clip(slices.Concat(next.partitions, added))
	t.state.Store(&next)
}
