package model

import (
	"kaenlog/engine/internal/event"
)

// LogObserver is told of each change to a log, just after it. One event can make thousands, so a
// view that shows every record needs no search for them.
type LogObserver interface {
	SegmentAdded(*Log, event.Segment)
	SegmentResized(*Log, event.Segment)
	SegmentRemoved(*Log, event.Segment)
	Written(*Stored)              // the active segment has grown by it
	Moved(b *Stored, shift int64) // its header or its position; its offsets by shift
	StandingSet(b *Stored, was Standing)
	Compacted(Copy) // out of a batch that stays
	OutcomeChanged(*Stored)
	OffsetsMoved(l *Log, was event.Offsets, wasStable int64)
}

type unobserved struct{}

func (unobserved) SegmentAdded(*Log, event.Segment)        {}
func (unobserved) SegmentResized(*Log, event.Segment)      {}
func (unobserved) SegmentRemoved(*Log, event.Segment)      {}
func (unobserved) Written(*Stored)                         {}
func (unobserved) Moved(*Stored, int64)                    {}
func (unobserved) StandingSet(*Stored, Standing)           {}
func (unobserved) Compacted(Copy)                          {}
func (unobserved) OutcomeChanged(*Stored)                  {}
func (unobserved) OffsetsMoved(*Log, event.Offsets, int64) {}
