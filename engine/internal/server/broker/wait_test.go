package broker

import "testing"

// Source: DelayedFetch.tryComplete, 4.1.0.
func TestAWaitAtTheLogEndIsOverOnceARecordIsInANewSegment(t *testing.T) {
	f := open(t, false, nil)
	f.produce(1)
	f.produce(1) // fills the segment
	parked := fetchFrom(2, 1000, 1000)
	if f.Ready(parked) {
		t.Error("a fetch at the log end does not wait")
	}
	if err := f.log.Roll(); err != nil || f.Ready(parked) {
		t.Errorf("a roll without a record ends the wait, or fails: %v", err)
	}
	if f.produce(1); !f.Ready(parked) {
		t.Error("a fetch from before the roll still waits for min bytes")
	}
	if f.Ready(fetchFrom(2, 1000, 1000)) {
		t.Error("a fetch from after the roll does not wait for min bytes")
	}
}

// Source: DelayedFetch.tryComplete and UnifiedLog.roll, 4.1.0.
func TestTheHighWatermarksSegmentMayBeEmpty(t *testing.T) {
	f := open(t, false, nil)
	f.produce(1)
	if err := f.log.Roll(); err != nil || !f.Ready(fetchFrom(0, 1000, 1000)) {
		t.Errorf("a fetch from the rolled segment waits, or the roll fails: %v", err)
	}
}
