package trace

// MarkerWritten reports that a leader or a follower has appended the marker that ends a
// transaction. First is the transaction's first offset in this log, or -1 if it has no batch here.
type MarkerWritten struct {
	Offset, Producer int64
	Epoch            int16
	Commit           bool
	First            int64
}

// Type implements Event.
func (MarkerWritten) Type() string { return "marker-written" }

// Fields implements Event.
func (e MarkerWritten) Fields() []Field {
	return fields("offset", e.Offset, "producer", e.Producer, "epoch", int64(e.Epoch),
		"commit", e.Commit, "first", e.First)
}

// LastStableMoved reports a new last stable offset. Only a log that has had a transaction does so:
// in any other, that offset is the high watermark.
type LastStableMoved struct{ LastStable, HighWatermark int64 }

// Type implements Event.
func (LastStableMoved) Type() string { return "last-stable-moved" }

// Fields implements Event.
func (e LastStableMoved) Fields() []Field {
	return fields("lastStable", e.LastStable, "highWatermark", e.HighWatermark)
}
