package inspect

import (
	"errors"
	"io"
	"io/fs"
	"path"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/dataroot"
	"kaenlog/engine/internal/text/repairhint"
	"kaenlog/engine/segment"
)

// lostSegment is a segment whose records are all gone.
type lostSegment struct {
	*File
	state string // for a report
}

// missingSegments returns the segments that a manifest lists, but that do not exist, and the older
// ones that were emptied. It looks for each after it has read the manifest, because a running
// broker may have added one since the directory was listed. Kafka does not update a manifest, so in
// its data root none counts.
func (t *Target) missingSegments(manifest *File,
	r *io.SectionReader) (missing []lostSegment, _ error) {
	if t.inRoot(path.Dir(manifest.name), propertiesName) != nil {
		return nil, nil
	}
	bases, err := kafkafmt.ReadManifest(r)
	exists := func(f *File) bool {
		_, err := t.FS.Stat(f.name)
		return !errors.Is(err, fs.ErrNotExist)
	}
	for i, base := range bases {
		name := segment.FileName(base, segment.LogSuffix)
		switch log := manifest.beside(name); {
		case exists(manifest.beside(name + swapSuffix)): // its new content, during a compaction
		case !exists(log):
			missing = append(missing, lostSegment{log, "missing, although " + kafkafmt.ManifestFile +
				" lists it"})
		case i < len(bases)-1 && dataroot.WasEmptied(t.FS, path.Dir(log.name), base):
			missing = append(missing, lostSegment{log, "empty, although its index has entries"})
		}
	}
	return missing, err
}

// checkManifest reports each missing segment as a fault.
func (w *walker) checkManifest(manifest *File, r *io.SectionReader) error {
	missing, err := w.t.missingSegments(manifest, r)
	for _, f := range missing {
		w.fault(&Fault{File: f.Label, Reason: f.Label + ": " + f.state +
			"; restore it from a backup, or accept the loss with " + repairhint.Salvage(path.Dir(f.Label))})
	}
	return err
}
