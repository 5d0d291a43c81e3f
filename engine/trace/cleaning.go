package trace

// SegmentDeleted reports that a segment of Size bytes is gone for good.
type SegmentDeleted struct {
	File       string
	Base, Size int64
	Reason     string // "retention.ms", "retention.bytes", "log-start" or "truncation"
}

// Type implements Event.
func (SegmentDeleted) Type() string { return "segment-deleted" }

// Fields implements Event.
func (e SegmentDeleted) Fields() []Field {
	return fields("file", e.File, "base", e.Base, "size", e.Size, "reason", e.Reason)
}

// SwapStep reports a durable step of replacing segments with a compacted one. File is the name that
// the new segment has when the swap is done.
type SwapStep struct {
	File string
	Step string // "cleaned", "swap", "deleted" or "done"
}

// Type implements Event.
func (SwapStep) Type() string { return "swap-step" }

// Fields implements Event. Step is called "stage", because every traced event has a "step".
func (e SwapStep) Fields() []Field { return fields("file", e.File, "stage", e.Step) }

// SegmentSwapped reports that a compacted segment has got its final name, File.
type SegmentSwapped struct {
	File string
	Base int64
}

// Type implements Event.
func (SegmentSwapped) Type() string { return "segment-swapped" }

// Fields implements Event.
func (e SegmentSwapped) Fields() []Field { return fields("file", e.File, "base", e.Base) }

// SwapDiscarded reports that opening a log removed File, the output of an unfinished compaction.
type SwapDiscarded struct{ File string }

// Type implements Event.
func (SwapDiscarded) Type() string { return "swap-discarded" }

// Fields implements Event.
func (e SwapDiscarded) Fields() []Field { return fields("file", e.File) }
