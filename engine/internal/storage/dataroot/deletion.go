package dataroot

import (
	"errors"
	"io/fs"
	"path"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/vfs"
)

// Deletion is the deletion of a topic that is decided, but not finished.
type Deletion struct {
	Marker string // the file that decides it
	Topic  string // "" if only the marker is left
	ID     [16]byte
	Dirs   []string // what is left of the topic's partitions
}

func findDeletions(fsys vfs.FS, root string, entries []vfs.Entry) ([]Deletion, error) {
	var deletions []Deletion
	for _, e := range entries {
		if kafkafmt.IsDeletedTopicFile(e.Name) {
			deletions = append(deletions, Deletion{Marker: e.Name})
		}
	}
	if len(deletions) == 0 {
		return nil, nil
	}
	ids, err := storedIDs(fsys, root)
	if err != nil {
		return nil, err
	}
	dirs := map[string][]string{} // by topic
	for _, e := range entries {
		if topic, _, ok := kafkafmt.ParsePartitionName(e.Name); ok {
			dirs[topic] = append(dirs[topic], e.Name)
			if _, hasLine := ids[topic]; !hasLine {
				ids[topic] = kafkafmt.NewTopicID(topic, 0)
			}
		}
	}
	for topic, id := range ids {
		marker := kafkafmt.DeletedTopicFile(id)
		if i := slices.IndexFunc(deletions, func(d Deletion) bool { return d.Marker == marker }); i >= 0 {
			deletions[i] = Deletion{marker, topic, id, dirs[topic]}
		}
	}
	return deletions, nil
}

// storedIDs returns the topics' ids by name. Damage to their file is for its own readers to report.
func storedIDs(fsys vfs.FS, root string) (map[string][16]byte, error) {
	data, err := vfs.ReadFile(fsys, path.Join(root, kafkafmt.TopicsFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	ids := map[string][16]byte{}
	_ = kafkafmt.ReadTopicsFile(kafkafmt.Bytes(data), func(name string, id [16]byte, _ []string) bool {
		ids[name] = id
		return true
	})
	return ids, nil
}

// isDeleted reports whether this is the name of a deleted topic's partition.
func (s *Survey) isDeleted(name string) bool {
	topic, _, ok := kafkafmt.ParsePartitionName(name)
	return ok && slices.ContainsFunc(s.Deletions, func(d Deletion) bool { return d.Topic == topic })
}

// IsBeingDeleted reports whether a directory is what a crash has left of a deleted partition.
func IsBeingDeleted(fsys vfs.FS, dir string) bool {
	entries, _ := fsys.ReadDir(path.Dir(dir))
	deletions, _ := findDeletions(fsys, path.Dir(dir), entries)
	return slices.ContainsFunc(deletions, func(d Deletion) bool {
		return slices.Contains(d.Dirs, path.Base(dir))
	})
}
