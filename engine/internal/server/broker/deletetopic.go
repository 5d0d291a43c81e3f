package broker

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/dataroot"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// A topic has many files, so its deletion is decided by one: an empty marker in the data root that
// is named after the topic's id, and so needs no space on a full disk.
//
//  1. Create the marker, and sync. From here on the topic does not exist.
//  2. Remove the topic's files and directories. Other people's files stay.
//  3. Delete the groups' offsets in it, when a full disk has room again.
//  4. Take it out of the manifest and the topics file, and then remove the marker.
//
// A start that finds a marker continues at step 2.

// DeleteTopic deletes a topic with its records, its producers' state, its overrides and the groups'
// offsets in it. The next Poll answers the fetches that wait for it.
//
// Errors: request.ErrUnknownTopic; the file system's, and then the topic is still there. Files
// that cannot be removed are a warning.
// Durability: a crash leaves the whole topic, or nothing of it.
// Concurrency: a request that is using one of its logs gets an error that IsDeleted recognises.
// Source: ReplicationControlManager.deleteTopic, 4.1.0.
//
// Differs from Kafka: it removes the files a minute later.
func (b *Broker) DeleteTopic(id [16]byte) error {
	if b.isDormant(OffsetsTopic) { // it may have offsets of the topic
		_, _ = b.Coordinator() // it has warned
	}
	b.admin.Lock()
	defer b.admin.Unlock()
	t := b.cfg.Metadata.TopicByID(id)
	if t == nil {
		return request.ErrUnknownTopic
	} else if meta.IsInternal(t.Name) {
		return errInternal(t.Name)
	}
	b.root.idsByName = false
	if err := b.createMarker(b.cfg.Dir, kafkafmt.DeletedTopicFile(id)); err != nil {
		return fmt.Errorf("deleting the topic %s: %w", t.Name, err)
	}
	b.cfg.Metadata.Remove(t)
	for _, p := range b.remove(t) {
		_ = p.Log.Close()  // what it could not save is not needed
		p.Log.AwaitReads() // an open file cannot be removed from memory, nor on Windows
		p.committed()
	}
	b.recountLogBytes()
	b.root.deleted[t.Name] = id
	d := dataroot.Deletion{Marker: kafkafmt.DeletedTopicFile(id), Topic: t.Name, ID: id}
	for _, p := range t.Partitions() {
		d.Dirs = append(d.Dirs, p.Name())
	}
	for name := range b.root.strays { // a start would make a topic of them
		if topic, _, _ := kafkafmt.ParsePartitionName(name); topic == t.Name {
			delete(b.root.strays, name)
			if !slices.Contains(d.Dirs, name) {
				d.Dirs = append(d.Dirs, name)
			}
		}
	}
	b.finishDeletion(d)
	return nil
}

// finishDeletion does steps 2 to 4, as soon as it can.
func (b *Broker) finishDeletion(d dataroot.Deletion) {
	b.untilDone(deletionTask(d.Topic), func() error {
		err := b.removeTopic(d)
		switch {
		case err == nil:
			b.removeMarker(b.cfg.Dir, d.Marker) // no new topic has its id
		case oserr.Transient(err):
			b.warn("%v; the broker keeps trying", err)
		default:
			b.warn("%v; fix the cause, and restart the broker", err)
		}
		return err
	})
}

func deletionTask(topic string) string { return "delete " + topic }

// removeTopic removes all that the data root has of a deleted topic, apart from its marker.
func (b *Broker) removeTopic(d dataroot.Deletion) error {
	for _, name := range d.Dirs {
		if err := b.removePartitionDir(name); err != nil {
			return fmt.Errorf("removing the files of the deleted topic %s: %w", d.Topic, err)
		}
	}
	if err := b.dropStaleOffsets(d.Topic); err != nil {
		return err
	}
	if err := b.saveManifest(); err != nil { // its sync also makes those removals durable
		return err
	}
	delete(b.root.deleted, d.Topic)
	err := b.saveTopics()
	if err != nil {
		b.root.deleted[d.Topic] = d.ID
	}
	return err
}

// createMarker durably creates an empty file, or else leaves none.
func (b *Broker) createMarker(dir, name string) error {
	f, err := b.cfg.FS.Create(path.Join(dir, name))
	if err != nil {
		return err
	}
	if err = errors.Join(f.Close(), b.cfg.FS.SyncDir(dir)); err != nil {
		b.removeMarker(dir, name)
	}
	return err
}

// removeMarker durably removes a file, as soon as it can.
func (b *Broker) removeMarker(dir, name string) {
	file := path.Join(dir, name)
	b.untilDone("remove "+file, func() error {
		err := b.cfg.FS.Remove(file)
		if err == nil {
			b.syncRemovals(dir)
		}
		return err
	})
}

// remove stops routing requests to a topic's partitions, and returns them.
func (b *Broker) remove(t *meta.Topic) (removed []*Partition) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, m := range t.Partitions() {
		removed = append(removed, b.byID[m.ID()])
		delete(b.byID, m.ID())
	}
	b.partitions = slices.DeleteFunc(slices.Clone(b.partitions),
		func(p *Partition) bool { return p.Topic == t })
	return removed
}

// IsDeleted reports whether a request failed because its topic was deleted under it. Nothing else
// closes a log beside a request.
func IsDeleted(err error) bool {
	return errors.Is(err, partition.ErrClosed) || errors.Is(err, segment.ErrClosed) ||
		errors.Is(err, vfs.ErrClosed)
}

// removePartitionDir removes a partition's files, and its directory if nothing else is in it. It
// does not follow links.
func (b *Broker) removePartitionDir(name string) error {
	fsys, dir := b.cfg.FS, path.Join(b.cfg.Dir, name)
	if e, err := fsys.Stat(dir); errors.Is(err, fs.ErrNotExist) || err == nil && !e.Dir {
		return nil
	}
	files, err := fsys.ReadDir(dir)
	if err != nil {
		return err
	}
	var others []string
	for _, f := range files {
		if f.Dir || !kafkafmt.IsPartitionFile(f.Name) && f.Name != vfs.LockFileName {
			others = append(others, f.Name)
		} else if err := fsys.Remove(path.Join(dir, f.Name)); err != nil {
			return err
		}
	}
	if len(others) == 0 {
		return fsys.Remove(dir)
	}
	b.warn("%s: the topic is deleted, but this directory stays, because it has files that the "+
		"broker did not write, such as %.60q", name, others[0])
	return b.syncDir(dir)
}

// resumeDeletions finishes the deletions that a crash has interrupted.
func (b *Broker) resumeDeletions(deletions []dataroot.Deletion) error {
	if len(deletions) == 0 {
		return nil
	}
	// After a kill, a marker may not be durable yet.
	if err := b.cfg.FS.SyncDir(b.cfg.Dir); err != nil {
		return err
	}
	for _, d := range deletions {
		if d.Topic == "" {
			b.removeMarker(b.cfg.Dir, d.Marker)
		} else {
			b.finishDeletion(d)
		}
	}
	return nil
}
