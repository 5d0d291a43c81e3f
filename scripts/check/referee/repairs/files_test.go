package repairs

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"hash/crc32"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/scripts/check/referee/recording"
)

// files maps slash-separated names to contents, which are replaced and never changed in place.
type files map[string][]byte

func (f files) names() []string { return slices.Sorted(maps.Keys(f)) }

// below returns the files of a directory, by their names within it.
func (f files) below(dir string) files {
	found := files{}
	for name, content := range f {
		if name, ok := strings.CutPrefix(name, dir+"/"); ok {
			found[name] = content
		}
	}
	return found
}

func (f files) add(dir string, other files) {
	for name, content := range other {
		f[path.Join(dir, name)] = content
	}
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func readFiles(t testing.TB, dir string) files {
	found := files{}
	must(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() {
			found[name], err = os.ReadFile(filepath.Join(dir, name))
		}
		return err
	}))
	return found
}

// write replaces dir.
func (f files) write(t testing.TB, dir string) {
	must(t, os.RemoveAll(dir))
	for name, content := range f {
		name = filepath.Join(dir, name)
		must(t, os.MkdirAll(filepath.Dir(name), 0o755))
		must(t, os.WriteFile(name, content, 0o644))
	}
}

// facts and filesOf convert to and from a recording.
func (f files) facts() (facts recording.Facts) {
	for _, name := range f.names() {
		facts.Add(name, hex.EncodeToString(f[name]))
	}
	return facts
}

func filesOf(t testing.TB, facts recording.Facts) files {
	found := files{}
	for _, fact := range facts {
		content, err := hex.DecodeString(fact.Value)
		must(t, err)
		found[fact.Key] = content
	}
	return found
}

// digest identifies the normalized files of a partition.
func (f files) digest() string {
	sum := sha256.Sum256(fmt.Append(nil, f.normalized().facts()))
	return hex.EncodeToString(sum[:8])
}

// normalized returns a partition's files without what differs between two runs of Kafka: the topic
// id, and the broker's clock in markers and snapshots. It leaves out the .cut files, which Kafka
// does not read.
func (f files) normalized() files {
	result := files{}
	for name, content := range f {
		switch content = bytes.Clone(content); {
		case strings.Contains(name, ".cut"):
			continue
		case strings.Contains(name, ".log"):
			normalizeMarkers(content)
		case strings.HasSuffix(name, ".snapshot"):
			normalizeSnapshot(content)
		case name == metadataFile:
			content = topicID.ReplaceAll(content, []byte("topic_id: AAAAAAAAAAAAAAAAAAAAAw"))
		}
		result[name] = content
	}
	return result
}

var topicID = regexp.MustCompile(`topic_id: \S{22}`)

const brokerClock = 1700000000000

var bigEndian = binary.BigEndian

func normalizeMarkers(log []byte) {
	const posCRC, posBaseTimestamp, posMaxTimestamp = 17, 27, 35
	for len(log) >= batch.HeaderSize && batch.Batch(log).Magic() == batch.Magic {
		b := batch.Batch(log[:batch.Batch(log).Size()])
		if log = log[len(b):]; b.IsControl() {
			bigEndian.PutUint64(b[posBaseTimestamp:], brokerClock)
			bigEndian.PutUint64(b[posMaxTimestamp:], brokerClock)
			bigEndian.PutUint32(b[posCRC:], b.ComputeCRC())
		}
	}
}

func normalizeSnapshot(snapshot []byte) {
	const posCRC, posCount, headerSize, entrySize, posTimestamp = 2, 6, 10, 46, 26
	for entry := range slices.Chunk(snapshot[headerSize:], entrySize) {
		if bigEndian.Uint64(entry[posTimestamp:]) < firstTimestamp {
			bigEndian.PutUint64(entry[posTimestamp:], brokerClock)
		}
	}
	bigEndian.PutUint32(snapshot[posCRC:],
		crc32.Checksum(snapshot[posCount:], crc32.MakeTable(crc32.Castagnoli)))
}
