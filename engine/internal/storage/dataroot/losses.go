package dataroot

import (
	"bytes"
	"errors"
	"path"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// WasEmptied reports whether a segment's log is empty although one of its indexes has an entry. An
// empty segment from a roll or a compaction has empty indexes, or Kafka's preallocated zeros.
func WasEmptied(fsys vfs.FS, dir string, base int64) bool {
	file := func(suffix string) string { return path.Join(dir, segment.FileName(base, suffix)) }
	if log, err := fsys.Stat(file(segment.LogSuffix)); err != nil || !log.Regular || log.Size > 0 {
		return false
	}
	return hasEntry(fsys, file(segment.IndexSuffix)) || hasEntry(fsys, file(segment.TimeIndexSuffix))
}

func hasEntry(fsys vfs.FS, index string) bool {
	if e, err := fsys.Stat(index); err != nil || !e.Regular {
		return false
	}
	f, err := fsys.Open(index)
	if err != nil {
		return false
	}
	defer f.Close()
	var first [8]byte // an entry of the offset index, or a timestamp
	_, err = f.ReadAt(first[:], 0)
	return err == nil && !bytes.Equal(first[:], make([]byte, len(first)))
}

// MarkShortened durably gives a partition's directory its kafkafmt.ShortenedFile.
func MarkShortened(fsys vfs.FS, dir string) error {
	f, err := fsys.Create(path.Join(dir, kafkafmt.ShortenedFile))
	if err == nil {
		err = f.Close()
	}
	if err != nil && !errors.Is(err, vfs.ErrExist) {
		return err
	}
	return fsys.SyncDir(dir)
}
