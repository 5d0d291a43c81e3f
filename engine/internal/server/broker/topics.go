package broker

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// TopicOrCreate returns a topic, which it creates with the broker's settings on first use.
//
// Errors: those of CreateTopic, except meta.ErrExists.
func (b *Broker) TopicOrCreate(name string) (t *meta.Topic, created bool, err error) {
	if t = b.cfg.Metadata.Topic(name); t != nil {
		return t, false, nil
	}
	t, err = b.CreateTopic(name, b.cfg.Metadata.Settings.Partitions, nil)
	if err == meta.ErrExists {
		return b.cfg.Metadata.Topic(name), false, nil
	}
	return t, err == nil, err
}

// CreateTopic creates a topic in the data root that OpenRoot has opened.
//
// Errors: those of meta.CheckName and meta.Cluster.NewTopic; the file system's. Nothing is left.
// Durability: a crash leaves no topic, or one with all its partitions, its id and its overrides.
func (b *Broker) CreateTopic(name string, partitions int64,
	overrides []meta.Override) (*meta.Topic, error) {
	cluster := b.cfg.Metadata
	if err := meta.CheckName(name); err != nil {
		return nil, err
	}
	b.creating.Lock()
	defer b.creating.Unlock()
	t, err := cluster.NewTopic(name, partitions, overrides, b.cfg.NowMs())
	if err != nil {
		return nil, err
	}
	// The line comes first, since it means nothing without the directories.
	if err = meta.SaveTopics(b.cfg.FS, b.cfg.Dir, append(cluster.Topics(), t)); err == nil {
		err = b.openTopic(t)
	}
	if err != nil {
		b.forgetMissingTopics()
		return nil, err
	}
	return t, nil
}

// forgetMissingTopics removes the stored lines that have no topic. If that fails, they are ignored.
func (b *Broker) forgetMissingTopics() {
	_ = meta.SaveTopics(b.cfg.FS, b.cfg.Dir, b.cfg.Metadata.Topics())
}

// openTopic opens or creates all partitions of a topic, or none, and adds it to the metadata.
func (b *Broker) openTopic(t *meta.Topic) error {
	var opened []*Partition
	var created []string
	// The highest index comes first: after a crash, it says how many there should be.
	for _, m := range slices.Backward(t.Partitions) {
		if _, err := b.cfg.FS.Stat(b.cfg.dir(m)); errors.Is(err, fs.ErrNotExist) {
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
	b.cfg.Metadata.Add(t)
	return nil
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
	// Or a crash could bring it back without the higher partitions, or without the topic's line.
	_ = b.cfg.FS.SyncDir(b.cfg.Dir)
}
