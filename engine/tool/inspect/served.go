package inspect

import (
	"errors"
	"io/fs"
	"path"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/dataroot"
	"kaenlog/engine/internal/text/repairhint"
	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// ErrNotServed is the error of AcceptLoss for anything but a data root of klog serve.
var ErrNotServed = kerr.New(kerr.KafkaStorageError,
	"not a data directory of klog serve: specify the one that you pass to --dir")

const deletionNote = "its topic is deleted, and the next start of klog serve finishes the deletion"

// isServed reports whether a directory is a data root that klog serve has used, and Kafka has not.
func (l listing) isServed() bool {
	return !l.has(propertiesName) && slices.ContainsFunc(l.others, func(f *File) bool {
		name := path.Base(f.name)
		return name == kafkafmt.TopicsFile || name == kafkafmt.PartitionsFile ||
			slices.Contains(serveNames, name) || kafkafmt.IsDeletedTopicFile(name)
	})
}

// survey adds what the start of klog serve would find. It returns the names of the root's entries
// that need no other check.
func (r *Root) survey(t *Target) (covered []string) {
	s, err := dataroot.Take(t.FS, t.Name)
	if err != nil {
		r.Faults = append(r.Faults, &Fault{File: t.Label, Reason: t.Label + ": " + err.Error()})
		return nil
	}
	for _, f := range s.Faults(t.Label) {
		r.Faults = append(r.Faults, &Fault{File: f.File, Reason: f.Text})
	}
	if _, err := t.FS.Stat(path.Join(t.Name, kafkafmt.TopicsFile)); err != nil && len(s.Listed) > 0 {
		r.Notes = append(r.Notes, Note{join(t.Label, kafkafmt.TopicsFile),
			"missing, so the topics have lost their own settings; restore it from a backup"})
	}
	covered = slices.Concat(s.Missing, s.Linked, []string{kafkafmt.PartitionsFile})
	for _, d := range s.Deletions {
		for _, name := range append(d.Dirs, d.Marker) {
			r.Notes = append(r.Notes, Note{join(t.Label, name), deletionNote})
			covered = append(covered, name)
		}
	}
	return covered
}

// isBeingDeleted reports whether the target is what a crash has left of a deleted partition.
func (t *Target) isBeingDeleted() bool {
	return isPartitionName(path.Base(t.Name)) && dataroot.IsBeingDeleted(t.FS, t.Name)
}

// errNoSegment names the ways on if the target is a partition that its data root misses.
func (t *Target) errNoSegment() error {
	e := ErrNoSegment
	if !isPartitionName(path.Base(t.Name)) {
		return labelled(e, t.Label)
	}
	s, err := dataroot.Take(t.FS, path.Dir(t.Name))
	if err == nil && slices.Contains(s.Missing, path.Base(t.Name)) {
		e = e.WithMsg(e.Msg + "; restore it, or accept the loss with " +
			repairhint.AcceptLoss(path.Dir(t.Label)))
	}
	return labelled(e, t.Label)
}

// mayBeServed reports whether klog serve could start on the partition in dir. A directory with any
// name could be moved into its root, but one in Kafka's root is Kafka's.
func (t *Target) mayBeServed(l listing) bool {
	return (l.single == nil || isPartitionName(path.Base(l.dir))) &&
		t.inRoot(l.dir, propertiesName) == nil
}

// AcceptLoss gives each missing partition of a data root an empty log that starts at offset 0, and
// returns their labels. It sets aside the files that describe a lost log. It holds the root's lock,
// unless dryRun is set.
//
// Durability: the logs are durable on success. A crash leaves each one missing or complete.
// Errors: ErrNotServed, vfs.ErrInUse, the file system's. The labels are those done so far.
func AcceptLoss(t *Target, dryRun bool) (labels []string, _ error) {
	l, err := t.listFiles(false)
	if err != nil {
		return nil, err
	} else if l.hasSegments() || ListRoot(t) == nil || l.has(propertiesName) {
		return nil, labelled(ErrNotServed, t.Label)
	}
	if !dryRun {
		unlock, err := vfs.Lock(t.FS, t.Name, vfs.LockOptions{})
		if err != nil {
			return nil, err
		}
		defer unlock()
	}
	s, err := dataroot.Take(t.FS, t.Name)
	if err != nil {
		return nil, err
	}
	for _, name := range s.Missing {
		if !dryRun {
			if err := t.startEmpty(path.Join(t.Name, name)); err != nil {
				return labels, err
			}
		}
		labels = append(labels, join(t.Label, name))
	}
	return labels, nil
}

// startEmpty creates the segment last, because the partition is missing until then.
func (t *Target) startEmpty(dir string) error {
	if e, err := t.FS.Stat(dir); err == nil && !e.Dir { // such as a link to a disk that is gone
		if err := t.setAside(&File{name: dir}); err != nil {
			return err
		}
	} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := vfs.MkdirAllSync(t.FS, dir); err != nil {
		return err
	}
	entries, err := t.FS.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if f := newFile(path.Join(dir, e.Name), e.Name, e); f.Named || e.Name == kafkafmt.ManifestFile {
			if err := t.setAside(f); err != nil {
				return err
			}
		}
	}
	if err := dataroot.MarkShortened(t.FS, dir); err != nil {
		return err
	}
	log, err := t.FS.Create(path.Join(dir, segment.FileName(0, segment.LogSuffix)))
	if err != nil {
		return err
	}
	return errors.Join(log.Close(), t.FS.SyncDir(dir))
}
