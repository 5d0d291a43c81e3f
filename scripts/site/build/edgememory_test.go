package build

import "testing"

func TestLimitMemoryAddsAMaximumAndKeepsTheOtherSections(t *testing.T) {
	const before, after = "\x00asm\x01\x00\x00\x00" + "\x00\x03\x01\x00\x05", "\x07\x01\x00"
	const unlimited = "\x05\x83\x80\x80\x80\x00" + "\x01\x00\x11" // Go pads a section's size
	const limited = "\x05\x05" + "\x01\x01\x11\x80\x0c"           // 17 to 1536 pages
	got, err := limitMemory([]byte(before + unlimited + after))
	if string(got) != before+limited+after {
		t.Errorf("got %q, %v", got, err)
	}
	for _, bad := range []string{"", before, before + limited, before + unlimited[:7]} {
		if _, err := limitMemory([]byte(bad)); err == nil {
			t.Errorf("%q is accepted", bad)
		}
	}
}
