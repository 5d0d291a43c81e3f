// Package compat tests that the data which each release stored still opens whole: partitions, demo
// directories, the directories of klog serve, scenario files and workshop programs.
//
// Each folder testdata/vN has samples that one format version wrote, which are never edited. The
// tests run klog as a separate program, so use -count=1. README.md describes the samples, and says
// how to record a release.
package compat
