// Package starlarkinit keeps Starlark's initialisation from harming klog under "ulimit -v".
//
// In every process that links it, Starlark reserves 4 GiB of address space for faster integers, and
// logs a warning if it cannot. Under a limit, that either takes the room that klog needs, or warns
// users who never asked for Starlark. It has no option for either.
//
// Go initialises the ready packages in the order of their paths. This one needs only log and what
// that needs, so it comes before math/big, for which Starlark must wait. klog's tests check that.
package starlarkinit

import (
	"io"
	"log"
)

var (
	logOutput    = log.Writer()
	restoreLimit = refuseReservation()
)

func init() { log.SetOutput(io.Discard) }

// Finish undoes this package's own initialisation. Call it once Starlark has had its turn.
func Finish() {
	log.SetOutput(logOutput)
	restoreLimit()
}
