// Package dataroot compares a data root of klog serve with what it records about itself. The
// broker's start and klog verify both use it, so they agree on what is missing.
//
// A directory that is absent does not show that a partition is lost, so the root has a manifest: a
// file that lists its partitions. A partition is listed after its first segment is durable, and its
// topic's deletion is marked before any of its files is removed. After any crash, a listed
// partition that is missing and not marked was therefore removed by somebody else. A root without
// a manifest is taken as it is found.
//
// Differs from Kafka: it has the partitions in its metadata log, and starts a missing one empty.
package dataroot

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/text/repairhint"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// Survey is the state of a data root. Its lists hold the names of entries of the root.
type Survey struct {
	Listed   []string // in the manifest
	Present  []string // partitions that have a segment, sorted by name
	Missing  []string // partitions that had one, and have none
	Linked   []string // symbolic links that are named like a partition, and lead to a log
	Misnamed []string // directories that hold a log, but are not named TOPIC-N

	// Deletions are those that a crash has interrupted. Their partitions can only be Listed.
	Deletions []Deletion

	manifestDamage error
}

// Take surveys a data root, and changes nothing.
//
// Errors: the file system's.
func Take(fsys vfs.FS, root string) (*Survey, error) {
	s := &Survey{}
	// The manifest comes first, because a running broker lists a partition after it has created it.
	manifest, err := vfs.ReadFile(fsys, path.Join(root, kafkafmt.PartitionsFile))
	if err == nil {
		s.Listed, s.manifestDamage = kafkafmt.ReadPartitionsFile(kafkafmt.Bytes(manifest))
	} else if !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	entries, err := fsys.ReadDir(root)
	if err != nil {
		return nil, err
	}
	if s.Deletions, err = findDeletions(fsys, root, entries); err != nil {
		return nil, err
	}
	found := map[string]bool{}
	for _, e := range entries {
		if e.Regular || s.isDeleted(e.Name) {
			continue
		}
		if found[e.Name], err = s.add(fsys, root, e); err != nil {
			return nil, err
		}
	}
	for _, name := range s.Listed {
		if !found[name] && !s.isDeleted(name) {
			s.Missing = append(s.Missing, name)
		}
	}
	slices.Sort(s.Missing)
	s.Missing = slices.Compact(s.Missing)
	return s, nil
}

// add files a directory or a link, and reports whether it holds a log.
func (s *Survey) add(fsys vfs.FS, root string, e vfs.Entry) (hasLog bool, _ error) {
	_, _, named := kafkafmt.ParsePartitionName(e.Name)
	files, err := fsys.ReadDir(path.Join(root, e.Name))
	hasLog = slices.ContainsFunc(files, IsSegment)
	switch {
	case err != nil && named && e.Dir:
		return false, err
	case hasLog && named && e.Dir:
		s.Present = append(s.Present, e.Name)
	case hasLog && named:
		s.Linked = append(s.Linked, e.Name)
	case hasLog && e.Dir:
		s.Misnamed = append(s.Misnamed, e.Name)
	case named && slices.ContainsFunc(files, isSegmentManifest):
		s.Missing = append(s.Missing, e.Name)
	}
	return hasLog, nil
}

// IsSegment reports whether a file is named like a segment's log.
func IsSegment(f vfs.Entry) bool {
	_, ok := segment.ParseFileName(f.Name, segment.LogSuffix)
	return ok
}

func isSegmentManifest(f vfs.Entry) bool { return f.Name == kafkafmt.ManifestFile }

// Fault is a reason why the broker does not start.
type Fault struct {
	File string
	Text string // names the file, and the ways on
}

// Faults returns the faults of a data root that people know by this name.
func (s *Survey) Faults(root string) (faults []Fault) {
	add := func(name, format string, args ...any) {
		faults = append(faults, Fault{path.Join(root, name), fmt.Sprintf(format, args...)})
	}
	if s.manifestDamage != nil {
		file := path.Join(root, kafkafmt.PartitionsFile)
		add(kafkafmt.PartitionsFile, "%s: %v; restore it from a backup, or take the partitions as they "+
			"are found with %s", file, s.manifestDamage, repairhint.SetAside(file))
	}
	for _, name := range s.Linked {
		link := path.Join(root, name)
		add(name, "%s: a symbolic link, which klog serve does not follow out of its directory; to "+
			"serve a copy of the partition, run %s", link, repairhint.ReplaceLink(link))
	}
	if len(s.Missing) == 1 {
		add(s.Missing[0], "%s: the partition's log is missing, and new records would reuse its "+
			"offsets; restore it, or accept the loss with %s", path.Join(root, s.Missing[0]),
			repairhint.AcceptLoss(root))
	} else if len(s.Missing) > 1 {
		add("", "the logs of %d partitions are missing (%s), and new records would reuse their "+
			"offsets; restore them, or accept the loss with %s", len(s.Missing), someOf(s.Missing),
			repairhint.AcceptLoss(root))
	}
	return faults
}

// someOf lists as many names as a message has room for.
func someOf(names []string) string {
	const most = 10
	if len(names) > most {
		return strings.Join(names[:most], ", ") + ", …"
	}
	return strings.Join(names, ", ")
}

// SaveManifest replaces the manifest with one that lists these partitions.
//
// Durability: a crash leaves the old list or the new one.
func SaveManifest(fsys vfs.FS, root string, partitions []string) error {
	file := path.Join(root, kafkafmt.PartitionsFile)
	if len(partitions) == 0 {
		return atomicfile.Remove(fsys, file)
	}
	return atomicfile.Write(fsys, file, kafkafmt.EncodePartitionsFile(partitions))
}
