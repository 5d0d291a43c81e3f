// Package compat tests that what was released still works: the exported Go API, the klog
// command, the HTTP API, the make targets and stored directories.
//
// Each folder in testdata is the record of one release and is never edited. The tests run other
// programs, so use -count=1. See site/docs/compatibility.md.
package compat
