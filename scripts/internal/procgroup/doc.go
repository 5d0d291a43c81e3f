// Package procgroup stops a command together with the processes that it started.
package procgroup
