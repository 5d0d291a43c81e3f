package main

import (
	"os"
	"syscall"
)

// peakMiB returns the most resident memory of a process that has ended, or of any of its children.
func peakMiB(state *os.ProcessState) float64 {
	return float64(state.SysUsage().(*syscall.Rusage).Maxrss) / 1024
}
