package errtext

import (
	"fmt"
	"io"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

func TestErrorsAreRewordedWhereverTheyAreWrapped(t *testing.T) {
	crc := batch.ErrCRC.At(17, "crc", "0x1", "0x2, that of the bytes").In("a.log", 100)
	acks := partition.ErrRequiredAcks.At(kerr.NoPos, "acks", "2", "-1, 0 or 1")
	for want, err := range map[string]error{
		"EOF": io.EOF,
		"reading: a.log: at byte 117: CRC mismatch: stored 0x1, computed 0x2; stop": fmt.Errorf(
			"reading: %w; stop", crc),
		"invalid required acks: acks is 2, expected -1, 0 or 1: incomplete batch": acks.WithCause(
			batch.ErrTorn),
	} {
		if got := Plain(err); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
