package segment

import (
	"path"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/vfs"
)

// A gap in the offsets does not show that a segment is lost, because compaction and salvage leave
// gaps too. So a log can keep a manifest: a file that lists its segments. A segment is listed after
// its name is durable, and unlisted before it is removed. After any crash, a listed segment that is
// missing was therefore removed by somebody else. It stays listed until the log start passes it.
//
// Differs from Kafka: it has no such file, and ignores ours.

// manifest is the state of that file. It belongs to the writer.
type manifest struct {
	exists bool    // or may exist
	lost   []int64 // the bases that Open found listed, but missing
}

// LostSegments returns the base offsets of the segments that were in the manifest when the log was
// opened, but not in its directory. See Config.KeepManifest.
//
// Concurrency: by the writer, as Append.
func (l *Log) LostSegments() []int64 { return slices.Clone(l.manifest.lost) }

func (l *Log) manifestFile() string { return path.Join(l.dir, kafkafmt.ManifestFile) }

// readManifest compares the manifest with the segments that were found, and returns its entries. A
// damaged manifest proves nothing, and has none.
func (l *Log) readManifest(found []listed) (bases []int64, _ error) {
	if !l.manifest.exists {
		return nil, nil
	}
	data, err := vfs.ReadFile(l.fs, l.manifestFile())
	if err != nil {
		return nil, err
	}
	bases, _ = kafkafmt.ReadManifest(kafkafmt.Bytes(data))
	present := make(map[int64]bool, len(found))
	for _, s := range found {
		present[s.base] = true
	}
	for _, base := range bases {
		if !present[base] {
			l.manifest.lost = append(l.manifest.lost, base)
		}
	}
	return bases, nil
}

// manifestEntries returns the bases of all segments, including the lost ones.
func (l *Log) manifestEntries() []int64 {
	bases := append(l.Segments(), l.manifest.lost...)
	slices.Sort(bases)
	return slices.Compact(bases)
}

// saveManifest adds the new segments to the manifest. A log gets its manifest with its
// second segment, so that creating a partition costs no further syncs.
func (l *Log) saveManifest() error {
	if !l.manifest.exists && (!l.cfg.KeepManifest || len(l.segs) == 1) {
		return nil
	}
	l.manifest.exists = true
	err := atomicfile.Write(l.fs, l.manifestFile(), kafkafmt.EncodeManifest(l.manifestEntries()))
	if oserr.Transient(err) {
		return nil // the next roll or Open lists them
	}
	return err
}

// unlist takes the segments from first up to end out of the manifest, before they are removed. On a
// full disk it removes the manifest instead, so that retention can still free space.
//
// Errors: as Roll.
func (l *Log) unlist(first, end int64) error {
	if !l.manifest.exists {
		return nil
	}
	bases := slices.DeleteFunc(l.manifestEntries(), func(base int64) bool {
		return base >= first && base < end && !slices.Contains(l.manifest.lost, base)
	})
	err := atomicfile.Write(l.fs, l.manifestFile(), kafkafmt.EncodeManifest(bases))
	if oserr.Transient(err) {
		if err = l.removeFiles(l.manifestFile()); err == nil {
			err = l.syncNames()
		}
	}
	return l.breakUnlessTransient(err)
}

// forgetLost stops listing the lost segments from first up to end. Their records would be gone by
// now in any case.
func (l *Log) forgetLost(first, end int64) {
	l.manifest.lost = slices.DeleteFunc(l.manifest.lost, func(base int64) bool {
		return base >= first && base < end
	})
}
