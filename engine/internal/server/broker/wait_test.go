package broker

import "testing"

// Source: DelayedFetch.tryComplete, 4.1.0.
func TestAWaitAtTheLogEndIsOverOnceARecordIsInANewSegment(t *testing.T) {
	f := open(t, alone)
	f.produce(1)
	f.produce(1) // fills the segment
	waits, stillWaits := f.waits(fetchFrom(2, 1000, 1000))
	if !waits {
		t.Error("a fetch at the log end does not wait")
	}
	if err := f.Partitions()[0].Roll(); err != nil || !stillWaits() {
		t.Errorf("a roll without a record ends the wait, or fails: %v", err)
	}
	if f.produce(1); stillWaits() {
		t.Error("a fetch from before the roll still waits for min bytes")
	}
	if waits, _ := f.waits(fetchFrom(2, 1000, 1000)); !waits {
		t.Error("a fetch from after the roll does not wait for min bytes")
	}
}

// Source: DelayedFetch.tryComplete and UnifiedLog.roll, 4.1.0.
func TestTheHighWatermarksSegmentMayBeEmpty(t *testing.T) {
	f := open(t, alone)
	f.produce(1)
	_, stillWaits := f.waits(fetchFrom(0, 1000, 1000))
	if err := f.Partitions()[0].Roll(); err != nil || stillWaits() {
		t.Errorf("a fetch from the rolled segment waits, or the roll fails: %v", err)
	}
}
