package broker

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/dataroot"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// The methods that change topics need the data root that OpenRoot has opened. With validateOnly
// they return the error that they would, except the file system's, and change nothing.

// CreateTopic creates a topic.
//
// Errors: those of meta.CheckName, and of meta.Cluster's CheckCollision and NewTopic; the file
// system's. Nothing is left.
// Durability: a crash leaves no topic, or one with all its partitions, its id and its overrides.
// Source: ReplicationControlManager.createTopics, 4.1.0.
func (b *Broker) CreateTopic(name string, partitions int64, overrides []meta.Override,
	validateOnly bool) (*meta.Topic, error) {
	b.admin.Lock()
	defer b.admin.Unlock()
	err := meta.CheckName(name)
	if err == nil && b.cfg.Metadata.Topic(name) == nil { // a stored name may collide
		err = b.cfg.Metadata.CheckCollision(name)
	}
	if err != nil {
		return nil, err
	}
	return b.createTopic(name, partitions, overrides, validateOnly)
}

func (b *Broker) createTopic(name string, partitions int64, overrides []meta.Override,
	validateOnly bool) (*meta.Topic, error) {
	if !b.root.idsByName {
		b.root.createdMs = max(b.cfg.NowMs(), b.root.createdMs+1)
	}
	t, err := b.cfg.Metadata.NewTopic(name, partitions, overrides, b.root.createdMs)
	if err != nil || validateOnly {
		return t, err
	}
	b.retryNow(deletionTask(name))
	if _, left := b.root.deleted[name]; left { // the new topic would open the old one's logs
		return nil, fmt.Errorf("the deletion of the earlier topic %s is not finished yet: "+
			"see the broker's warnings", name)
	}
	if err := b.dropStaleOffsets(name); err != nil {
		return nil, err
	}
	// The line comes first, since it means nothing without the directories.
	if err = b.saveTopics(t.Stored()); err == nil {
		err = b.openTopic(t)
	}
	if err != nil {
		b.restoreTopicsFile()
		return nil, err
	}
	delete(b.root.absent, name)
	b.listPartitions()
	return t, nil
}

// AddPartitions raises the number of a topic's partitions to total.
//
// Errors: request.ErrUnknownPartition for an unknown topic; those of meta.Cluster.NewPartitions;
// the file system's. Nothing has changed then.
// Durability: a crash leaves all of the new partitions, or none.
// Source: ReplicationControlManager.createPartitions, 4.1.0.
func (b *Broker) AddPartitions(name string, total int64, validateOnly bool) error {
	b.admin.Lock()
	defer b.admin.Unlock()
	t := b.cfg.Metadata.Topic(name)
	if t == nil {
		return UnknownTopic(name)
	} else if meta.IsInternal(name) { // its records would be in the wrong partitions
		return errInternal(name)
	}
	added, err := b.cfg.Metadata.NewPartitions(t, total)
	if err != nil || validateOnly {
		return err
	}
	if err := b.dropStaleOffsets(name); err != nil {
		return err
	}
	if err := b.openPartitions(added); err != nil {
		return err
	}
	b.cfg.Metadata.AddPartitions(t, added)
	b.listPartitions()
	return nil
}

// AlterTopic replaces a topic's overrides with what edit makes of a copy of them. They apply from
// the next request on.
//
// Errors: request.ErrUnknownPartition for an unknown topic; those of edit and meta.Settings.With;
// the file system's. Nothing has changed then.
// Durability: a crash leaves all the old overrides, or all the new ones.
// Source: ConfigurationControlManager.incrementalAlterConfigs, 4.1.0.
func (b *Broker) AlterTopic(name string, edit func([]meta.Override) ([]meta.Override, error),
	validateOnly bool) error {
	b.admin.Lock()
	defer b.admin.Unlock()
	t := b.cfg.Metadata.Topic(name)
	if t == nil {
		return UnknownTopic(name)
	} else if meta.IsInternal(name) {
		return errInternal(name)
	}
	overrides, err := edit(slices.Clone(t.Overrides()))
	if err == nil && validateOnly {
		_, err = b.cfg.Metadata.Settings.With(overrides)
	}
	if err != nil || validateOnly {
		return err
	}
	return b.alterTopic(t, overrides)
}

func (b *Broker) alterTopic(t *meta.Topic, overrides []meta.Override) error {
	settings, err := b.cfg.Metadata.Settings.With(overrides)
	if err != nil {
		return err
	}
	err = b.saveTopics(meta.StoredTopic{Name: t.Name, ID: t.ID, Overrides: overrides})
	if err != nil {
		b.restoreTopicsFile()
		return err
	}
	t.Alter(overrides, settings)
	for _, m := range t.Partitions() {
		// With has checked the ranges, so this does not fail.
		err = errors.Join(err, b.Partition(m.ID()).Reconfigure(t.Settings()))
	}
	return err
}

// UnknownTopic returns the error for a name that no topic has.
func UnknownTopic(name string) error {
	return request.ErrUnknownPartition.WithMsg(fmt.Sprintf("the topic %.60q does not exist", name))
}

// openTopic opens or creates all partitions of a topic, or none, and adds it to the metadata.
func (b *Broker) openTopic(t *meta.Topic) error {
	err := b.openPartitions(t.Partitions())
	if err == nil {
		b.cfg.Metadata.Add(t)
	}
	return err
}

// openPartitions opens or creates all of these partitions of a topic, or none.
func (b *Broker) openPartitions(partitions []*meta.Partition) error {
	var opened []*Partition
	var created []string
	// The highest index comes first: after a crash, it says how many there should be.
	for _, m := range slices.Backward(partitions) {
		if b.isNew(m) {
			created = append(created, b.cfg.dir(m))
		}
		p, err := b.recoverPartition(m)
		if err != nil {
			for _, p := range opened {
				_ = p.Log.Close() // nothing was appended
			}
			for _, dir := range slices.Backward(created) {
				b.removeNewPartition(dir)
			}
			return fmt.Errorf("partition %s: %w", m.Name(), err)
		}
		opened = append(opened, p)
	}
	slices.Reverse(opened)
	b.add(opened...)
	return nil
}

// isNew reports whether a partition has no log yet. Its directory may hold other people's files.
func (b *Broker) isNew(m *meta.Partition) bool {
	e, err := b.cfg.FS.Stat(b.cfg.dir(m))
	if err != nil || !e.Dir {
		return errors.Is(err, fs.ErrNotExist)
	}
	files, err := b.cfg.FS.ReadDir(b.cfg.dir(m))
	return err == nil && !slices.ContainsFunc(files, dataroot.IsSegment)
}

// removeNewPartition removes a closed partition that was never written to. It needs no file
// descriptor, since the lack of one may be why the partition is not wanted.
func (b *Broker) removeNewPartition(dir string) {
	// "" is the directory itself.
	for _, file := range []string{segment.FileName(0, segment.LogSuffix),
		segment.FileName(0, segment.IndexSuffix), segment.FileName(0, segment.TimeIndexSuffix),
		vfs.LockFileName, ""} {
		_ = b.cfg.FS.Remove(path.Join(dir, file)) // it may not have been created
	}
	if _, err := b.cfg.FS.Stat(dir); err == nil { // it holds other files, or a removal has failed
		b.root.strays[path.Base(dir)] = true
		b.syncRemovals(dir)
	}
	// Or a crash could bring it back without the higher partitions, or without the topic's line.
	b.syncRemovals(b.cfg.Dir)
}
