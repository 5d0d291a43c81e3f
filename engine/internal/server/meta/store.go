package meta

import (
	"encoding/base64"
	"errors"
	"io/fs"
	"path"
	"strings"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/vfs"
)

// A data root stores its topics in one file in the layout of Kafka's checkpoints: a version, a
// count, and a line for each topic with its name, its id and its overrides.
//
//	0
//	2
//	orders 3d2yRsUkQ4S0rCkVbHk7Mw
//	bills mBk6Zl1cT0aYw9tQx4ZJ1g cleanup.policy=compact
//
// The directories say which topics exist, and with how many partitions. So a topic without a line
// opens with the broker's settings, unless it is a coordinator's. A line without a directory makes
// no topic, but stays in case the directories come back.

// StoredTopic is a line of that file.
type StoredTopic struct {
	Name      string
	ID        [16]byte
	Overrides []Override
}

// Stored returns the topic's line.
func (t *Topic) Stored() StoredTopic { return StoredTopic{t.Name, t.ID, t.Overrides()} }

// LoadTopics returns the stored topics of a data root by name.
//
// Errors: the file system's; kafkafmt.ErrDamaged.
func LoadTopics(fsys vfs.FS, root string) (map[string]StoredTopic, error) {
	stored := map[string]StoredTopic{}
	data, err := vfs.ReadFile(fsys, path.Join(root, kafkafmt.TopicsFile))
	if errors.Is(err, fs.ErrNotExist) {
		return stored, nil
	} else if err != nil {
		return nil, err
	}
	err = kafkafmt.ReadTopicsFile(kafkafmt.Bytes(data),
		func(name string, id [16]byte, settings []string) bool {
			t := StoredTopic{Name: name, ID: id}
			for _, setting := range settings {
				key, text, ok := strings.Cut(setting, "=")
				if !ok {
					return false
				}
				t.Overrides = append(t.Overrides, Override{key, text})
			}
			stored[name] = t
			return true
		})
	return stored, err
}

// SaveTopics replaces the stored topics of a data root.
//
// Durability: a crash leaves the old list or the new one.
func SaveTopics(fsys vfs.FS, root string, topics []StoredTopic) error {
	file := path.Join(root, kafkafmt.TopicsFile)
	if len(topics) == 0 {
		return atomicfile.Remove(fsys, file)
	}
	data := kafkafmt.AppendCheckpointHeader(make([]byte, 0, 48*len(topics)), len(topics))
	for _, t := range topics {
		data = base64.RawURLEncoding.AppendEncode(append(append(data, t.Name...), ' '), t.ID[:])
		for _, o := range t.Overrides {
			data = append(data, " "+o.Name+"="+o.Text...)
		}
		data = append(data, '\n')
	}
	return atomicfile.Write(fsys, file, data)
}
