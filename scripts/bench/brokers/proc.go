package brokers

import (
	"fmt"
	"os"
	"strings"
)

// Memory returns the broker's resident set in bytes, or 0 on a system without /proc.
func (t *Topic) Memory() int64 { return t.procValue("status", "VmRSS:") << 10 }

// PeakMemory returns the largest that Memory has been.
func (t *Topic) PeakMemory() int64 { return t.procValue("status", "VmHWM:") << 10 }

// BytesRead returns what the broker's read calls have returned, from the page cache or not, or 0
// on a system that does not count it.
func (t *Topic) BytesRead() int64 { return t.procValue("io", "rchar:") }

func (t *Topic) procValue(file, label string) (value int64) {
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/%s", t.Pid, file))
	_, rest, _ := strings.Cut(string(text), label)
	_, _ = fmt.Sscan(rest, &value) // leaves 0 if the file or the label is missing
	return value
}
