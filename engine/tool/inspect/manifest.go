package inspect

import (
	"errors"
	"io"
	"io/fs"
	"path"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/text/repairhint"
	"kaenlog/engine/segment"
)

// missingSegments returns the segments that a manifest lists, but that do not exist. It looks for
// each after it has read the manifest, because a running broker may have added one since the
// directory was listed. Kafka does not update a manifest, so in its data root none counts.
func (t *Target) missingSegments(manifest *File, r *io.SectionReader) (missing []*File, _ error) {
	if t.inRoot(path.Dir(manifest.name), propertiesName) != nil {
		return nil, nil
	}
	bases, err := kafkafmt.ReadManifest(r)
	exists := func(f *File) bool {
		_, err := t.FS.Stat(f.name)
		return !errors.Is(err, fs.ErrNotExist)
	}
	for _, base := range bases {
		name := segment.FileName(base, segment.LogSuffix)
		// During a compaction, the segment's new content has only the second name for a moment.
		if log := manifest.beside(name); !exists(manifest.beside(name+swapSuffix)) && !exists(log) {
			missing = append(missing, log)
		}
	}
	return missing, err
}

// checkManifest reports each missing segment as a fault.
func (w *walker) checkManifest(manifest *File, r *io.SectionReader) error {
	missing, err := w.t.missingSegments(manifest, r)
	for _, f := range missing {
		w.fault(&Fault{File: f.Label, Reason: f.Label + ": missing, although " + kafkafmt.ManifestFile +
			" lists it; restore it from a backup, or accept the loss with " +
			repairhint.Salvage(path.Dir(f.Label))})
	}
	return err
}
