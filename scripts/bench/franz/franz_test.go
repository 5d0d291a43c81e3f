package franz

import (
	"bytes"
	"testing"

	"kaenlog/scripts/bench/ours"
)

func TestEveryVisitorSeesEveryRecord(t *testing.T) {
	b, err := ours.Batch(ours.Records(100, 100))
	if err != nil {
		t.Fatal(err)
	}
	want, err := ours.Visit(b, true)
	if err != nil {
		t.Fatal(err)
	}
	flipped := bytes.Clone(b)
	flipped[len(flipped)-2] ^= 1 // in the last value
	for name, visitor := range map[string]func([]byte, bool) Visitor{"kmsg": Kmsg, "kgo": Kgo} {
		for _, crc := range []bool{false, true} {
			visit := visitor(b, crc)
			for range 2 { // the second visit reuses the buffers of the first
				if got, err := visit(); err != nil || got != want {
					t.Errorf("%s, CRC %t: %x, %v; want %x", name, crc, got, err, want)
				}
			}
			if _, err := visitor(flipped, crc)(); (err != nil) != crc {
				t.Errorf("%s, CRC %t: a flipped bit returned %v", name, crc, err)
			}
		}
	}
}
