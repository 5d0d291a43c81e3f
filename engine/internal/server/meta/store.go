package meta

import (
	"encoding/base64"
	"errors"
	"fmt"
	"hash/fnv"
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
// opens with the broker's settings, unless it is a coordinator's. A line without a directory is
// ignored.

// StoredTopic is a line of that file.
type StoredTopic struct {
	Name      string
	ID        [16]byte
	Overrides []Override
}

// Stored returns the topic's line.
func (t *Topic) Stored() StoredTopic { return StoredTopic{t.Name, t.ID, t.Overrides()} }

// TopicID returns the id of a topic that is created at this time. It needs no random source, and
// differs for a topic that is created again later.
func TopicID(name string, createdMs int64) (id [16]byte) {
	hash := fnv.New128a()
	fmt.Fprint(hash, createdMs, " ", name)
	return [16]byte(hash.Sum(nil))
}

// LoadTopics returns the stored topics of a data root by name.
//
// Errors: the file system's; kafkafmt.ErrDamaged.
func LoadTopics(fsys vfs.FS, root string) (map[string]StoredTopic, error) {
	stored, ids := map[string]StoredTopic{}, map[[16]byte]bool{}
	data, err := vfs.ReadFile(fsys, path.Join(root, kafkafmt.TopicsFile))
	if errors.Is(err, fs.ErrNotExist) {
		return stored, nil
	} else if err != nil {
		return nil, err
	}
	err = kafkafmt.ReadTopicsFile(kafkafmt.Bytes(data),
		func(fields []string) bool {
			t, ok := parseTopic(fields)
			if ok = ok && !ids[t.ID]; ok {
				stored[fields[0]], ids[t.ID] = t, true
			}
			return ok
		})
	return stored, err
}

func parseTopic(fields []string) (t StoredTopic, ok bool) {
	if len(fields) < 2 {
		return t, false
	}
	t.Name = fields[0]
	id, err := base64.RawURLEncoding.DecodeString(fields[1])
	if copy(t.ID[:], id); err != nil || len(id) != len(t.ID) || t.ID == [16]byte{} {
		return t, false
	}
	for _, field := range fields[2:] {
		name, text, ok := strings.Cut(field, "=")
		if !ok {
			return t, false
		}
		t.Overrides = append(t.Overrides, Override{name, text})
	}
	return t, true
}

// SaveTopics replaces the stored topics of a data root.
//
// Durability: a crash leaves the old list or the new one.
func SaveTopics(fsys vfs.FS, root string, topics []StoredTopic) error {
	file := path.Join(root, kafkafmt.TopicsFile)
	if len(topics) == 0 {
		return fsys.Remove(file)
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
