// Package procgroup stops a command together with the processes that it started, or gives it
// a session of its own.
package procgroup
