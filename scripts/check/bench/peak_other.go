//go:build !linux

package main

import "os"

// peakMiB returns 0, because memory is measured only on Linux.
func peakMiB(*os.ProcessState) float64 { return 0 }
