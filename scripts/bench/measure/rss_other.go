//go:build !unix

package measure

import "os"

// PeakRSS returns 0: this platform does not report it.
func PeakRSS(*os.ProcessState) int64 { return 0 }
