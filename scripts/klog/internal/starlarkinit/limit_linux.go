package starlarkinit

import (
	"math"
	"syscall"
)

// reservation is what Starlark asks for. It cannot fit under a limit of its own size.
const reservation = 4 << 30

// refuseReservation lowers a limit on the address space for a moment, if there is one. Should that
// fail, klog only has less room.
func refuseReservation() (restore func()) {
	var limit syscall.Rlimit
	err := syscall.Getrlimit(syscall.RLIMIT_AS, &limit)
	if err != nil || limit.Cur == math.MaxUint64 || limit.Cur <= reservation {
		return func() {}
	}
	_ = syscall.Setrlimit(syscall.RLIMIT_AS, &syscall.Rlimit{Cur: reservation, Max: limit.Max})
	return func() { _ = syscall.Setrlimit(syscall.RLIMIT_AS, &limit) }
}
