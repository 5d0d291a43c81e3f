package inspector_test

import (
	"encoding/hex"
	"testing"

	"kaenlog/wasm/internal/inspector"
)

func sample(kind string) inspector.File {
	s := parsed[struct{ Name, Hex string }](inspector.Sample(kind))
	return file(s.Name, must(hex.DecodeString(s.Hex)))
}

func TestSamplesHaveTheDamageTheyAreNamedFor(t *testing.T) {
	sound := sample("sound")
	if r := parsed[report](inspector.Report([]inspector.File{sound}, nil)); r.FindingCount != 0 {
		t.Errorf("sound: %v", r.Findings)
	}
	for kind, intactBatches := range map[string]int{"torn": 0, "corrupt": 2} {
		f := sample(kind)
		r := parsed[report](inspector.Report([]inspector.File{f}, nil))
		repair := r.Segments[0].Repair
		if r.Faults != 1 || repair == nil || repair.IntactBatches != intactBatches {
			t.Fatalf("%s: %d faults, repair %+v", kind, r.Faults, repair)
		}
		pos := int64(only(r.Findings, "fault")[0]["pos"].(float64))
		bad := parsed[struct{ Missing int64 }](inspector.Batch(f, pos))
		if want := sound.Size - f.Size; bad.Missing != want {
			t.Errorf("%s: the bad batch lacks %d bytes, want %d", kind, bad.Missing, want)
		}
	}
	if _, err := inspector.Sample("wet"); err == nil {
		t.Error("an unknown sample gave no error")
	}
}
