package run

import "testing"

// The model needs the size before the marker is written, so it has a constant.
func TestTheModelKnowsTheSizeOfAMarker(t *testing.T) {
	for _, end := range []string{"commit", "abort"} {
		s := Play([]byte("producer p --transactional\ntxn begin\nsend tea\ntxn "+end), Options{})
		if b := s.model.Partitions[0].Leader.Batches[1]; b.Marker() != end || b.Batch.Size != b.Size {
			t.Errorf("%s: marker %q has %d bytes, and %d in the model", end, b.Marker(), b.Size,
				b.Batch.Size)
		}
	}
}
