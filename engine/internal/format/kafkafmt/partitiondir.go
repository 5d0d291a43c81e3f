package kafkafmt

import (
	"io"
	"slices"
	"strconv"
	"strings"
)

// The files that kaen-log adds to Kafka's layout of a partition directory.
const (
	ManifestFile      = "segment-manifest"   // lists the segments: see package segment
	SalvageMarkerFile = "salvage.incomplete" // a salvage into this directory has not finished

	// ShortenedFile is empty. It says that the log has lost its last records, and that klog serve
	// has not started on it since.
	ShortenedFile = "log.shortened"

	// AcceptedFile is the operator's word that klog serve may start on a shortened log although a
	// transaction's outcome is lost.
	AcceptedFile = "log.accepted"
)

// SnapshotSuffix ends the name of a producer snapshot, which begins with the log end of its time.
const SnapshotSuffix = ".snapshot"

// EncodeManifest returns a ManifestFile. It has a checkpoint's layout, with a base offset on each
// line.
func EncodeManifest(bases []int64) []byte {
	data := AppendCheckpointHeader(nil, len(bases))
	for _, base := range bases {
		data = append(strconv.AppendInt(data, base, 10), '\n')
	}
	return data
}

// ReadManifest returns the base offsets in a ManifestFile, in ascending order.
//
// Errors: ErrDamaged, the reader's.
func ReadManifest(r *io.SectionReader) (bases []int64, _ error) {
	previous := int64(-1)
	err := ReadCheckpoint(r, "a base offset, in ascending order", func(fields []string) bool {
		var base int64
		if len(fields) != 1 || !parseInt(&base, fields[0], 64) || base <= previous {
			return false
		}
		bases, previous = append(bases, base), base
		return true
	})
	if err != nil {
		return nil, err
	}
	return bases, nil
}

// IsPartitionFile reports whether a broker or klog recover gives a partition's file this name.
func IsPartitionFile(name string) bool {
	name, _ = strings.CutSuffix(name, ".tmp")
	if stem, number, found := strings.Cut(name, ".cut."); found && isDigits(number) {
		name = stem
	}
	for _, stage := range []string{".cut", ".cleaned", ".swap", ".deleted"} {
		name, _ = strings.CutSuffix(name, stage)
	}
	offset, kind, _ := strings.Cut(name, ".")
	if len(offset) != 20 || !isDigits(offset) {
		return slices.Contains([]string{ManifestFile, ShortenedFile, AcceptedFile,
			"leader-epoch-checkpoint", "partition.metadata"}, name)
	}
	if end, isSwapMarker := strings.CutPrefix(kind, "until-"); isSwapMarker {
		return isDigits(end)
	}
	return slices.Contains([]string{".log", ".index", ".timeindex", ".txnindex", SnapshotSuffix,
		LogStartSuffix}, "."+kind)
}

func isDigits(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }
