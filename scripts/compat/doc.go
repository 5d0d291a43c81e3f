// Package compat tests that what was released still works: the exported Go API, the klog
// command, its broker and its audit, scenarios in both modes, the HTTP API, the make targets and
// stored directories.
//
// Each folder testdata/vN records what one release added, and is never edited; testdata/exceptions
// corrects wrong results in them. The tests run other programs, so use -count=1.
// site/docs/compatibility.md has the promise, and README.md says how to correct a result and how
// to record a release.
package compat
