//go:build !linux

package starlarkinit

// refuseReservation leaves the limit alone, and so only the warning is avoided.
func refuseReservation() (restore func()) { return func() {} }
