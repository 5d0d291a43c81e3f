//go:build unix

package measure

import (
	"os"
	"runtime"
	"syscall"
)

// PeakRSS returns the peak resident set size of a child process in bytes. On Linux it is never
// below the parent's at the time of the fork.
func PeakRSS(p *os.ProcessState) int64 {
	peak := int64(p.SysUsage().(*syscall.Rusage).Maxrss)
	if runtime.GOOS == "darwin" {
		return peak
	}
	return peak << 10
}
