package kafkafmt

import (
	"slices"
	"strings"
)

// SwapState is how far Kafka's cleaner got with replacing segments by a .log.swap file. It renames
// the new segment's files from .cleaned to .swap, those of the old segments to .deleted, and then
// the new ones to their final names. Each time the log comes before its indexes.
type SwapState int

const (
	// SwapUncommitted means that a .cleaned file is left, so Kafka discards the swap.
	SwapUncommitted SwapState = iota
	// SwapCommitted means that Kafka finishes the swap on startup.
	SwapCommitted
	// SwapStray means that no cleaner leaves these files: the swap stands beside its old segment
	// without an index of its own.
	SwapStray
)

// StateOfSwap returns the state of the swap with this 20-digit stem, given all the file names in
// its directory.
//
// Source: LocalLog.replaceSegments and LogLoader.removeTempFilesAndCollectSwapFiles, 4.1.0.
func StateOfSwap(stem string, names []string) SwapState {
	for _, name := range names {
		other, _, _ := strings.Cut(name, ".")
		isOffset := len(other) == len(stem) && strings.Trim(other, "0123456789") == ""
		if isOffset && other <= stem && strings.HasSuffix(name, ".cleaned") {
			return SwapUncommitted
		}
	}
	if slices.Contains(names, stem+".log") && !slices.Contains(names, stem+".index.swap") {
		return SwapStray
	}
	return SwapCommitted
}
