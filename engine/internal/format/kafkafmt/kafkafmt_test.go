package kafkafmt

import (
	"bytes"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/kerr"
)

// parse returns the entries of a file of the given format.
func parse(format string, b []byte) (all []any, err error) {
	r := io.NewSectionReader(bytes.NewReader(b), 0, int64(len(b)))
	add := func(values ...any) { all = append(all, values...) }
	switch format {
	case "snapshot":
		err = ReadSnapshot(r, func(p Producer) { add(p) })
	case "txn":
		err = ReadTxnIndex(r, 5, func(txn AbortedTxn) { add(txn) })
	case "epochs":
		err = ReadLeaderEpochs(r, func(epoch, start int64) { add(epoch, start) })
	case "offsets":
		err = ReadOffsetCheckpoint(r, func(topic string, index, at int64) { add(topic, index, at) })
	case "metadata":
		id, err := ReadTopicID(r)
		return []any{id}, err
	}
	return all, err
}

func sealSnapshot(b []byte) []byte {
	return logtest.Overwrite(b, 2, crc32.Checksum(b[6:], crc32.MakeTable(crc32.Castagnoli)))
}

// The inputs are laid out field by field from Kafka's source.
var files = []struct{ format, content, want string }{
	{"snapshot", string(logtest.Snapshot(7)), "[{7 1 5 6 2 1700000000000 4 -1}] <nil>"},
	{"snapshot", "\x00\x01\x48\x67\x4b\xc7\x00\x00\x00\x00", "[] <nil>"},
	{"snapshot", "", "0 of 10 bytes"},
	{"snapshot", string(logtest.Snapshot(7)[:55]), "CRC mismatch"},
	{"snapshot", string(logtest.Overwrite(logtest.Snapshot(7), 0, int16(2))), "2 is not decoded"},
	{"snapshot", string(sealSnapshot(logtest.Overwrite(logtest.Snapshot(7), 6, int32(1<<31-1)))),
		"does not match"},
	{"txn", string(logtest.Aborted(7, 4, 7)), "[{7 4 7 8}] <nil>"},
	{"txn", string(logtest.Aborted(7, 4, 7)) + "x", "at byte 34: damaged"},
	{"txn", string(logtest.Aborted(7, 1, 4)), "invalid aborted"},
	{"txn", string(make([]byte, 34)), "invalid aborted"},
	{"epochs", "0\r\n2\r\n0 0\r\n3 17", "[0 0 3 17] <nil>"},
	{"epochs", "", "[] <nil>"},
	{"epochs", "0\n2\n0 0\n", "expected 2 entries, found 1"},
	{"epochs", "0\n2\n3 5\n2 9\n", "at byte 8: damaged: line 4"},
	{"epochs", string(make([]byte, 5000)), "too long"},
	{"offsets", "0\n1\norders 2 40\n", "[orders 2 40] <nil>"},
	{"offsets", "0\n1\norders 2\n", "line 3"},
	{"metadata", "version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAA-Q", "A-Q] <nil>"},
	{"metadata", "version: 0\ntopic_id: AAAA", "line 2"},
}

func TestFiles(t *testing.T) {
	for _, c := range files {
		if got := fmt.Sprint(parse(c.format, []byte(c.content))); !strings.Contains(got, c.want) {
			t.Errorf("%s %.60q: got %s, want %s", c.format, c.content, got, c.want)
		}
	}
}

// commit encodes an offset commit with franz-go, as the outside witness.
func commit(version int16) (key, value []byte) {
	k := kmsg.OffsetCommitKey{Version: min(version, 1), Group: "g", Topic: "orders", Partition: 2}
	v := kmsg.OffsetCommitValue{Version: version, Offset: 42, LeaderEpoch: 5, Metadata: "m",
		CommitTimestamp: 99}
	v.UnknownTags.Set(9, []byte("later"))
	return k.AppendTo(nil), v.AppendTo(nil)
}

func TestOffsetCommits(t *testing.T) {
	for version := range int16(6) {
		key, value := commit(version)
		want := OffsetCommit{"g", "orders", 2, false, 42, -1, 99, "m"}
		if version >= 3 {
			want.LeaderEpoch = 5
		}
		if got, ok := ParseOffsetCommit(key, value); ok != (version < 5) || ok && got != want {
			t.Errorf("version %d: %+v, %v", version, got, ok)
		}
		if got, ok := ParseOffsetCommit(key, nil); !ok || !got.Deleted {
			t.Errorf("tombstone: %+v, %v", got, ok)
		}
	}
}

// Invariants: every parser takes every input. A file decodes or gives an error with a position
// inside it, and yields no more values than it has bytes. A commit matches to its last byte.
func FuzzFormats(f *testing.F) {
	for i, c := range files {
		key, value := commit(int16(i % 5))
		f.Add([]byte(c.content), key, value)
	}
	f.Fuzz(func(t *testing.T, file, key, value []byte) {
		check := func(all []any, err error) {
			e, ok := errors.AsType[*kerr.Error](err)
			if len(all) > len(file)+1 || err != nil && (!ok || e.Pos > int64(len(file))) {
				t.Fatal(all, err)
			}
		}
		for _, format := range []string{"snapshot", "txn", "epochs", "offsets", "metadata"} {
			check(parse(format, file))
		}
		if len(file) >= 6 {
			check(parse("snapshot", sealSnapshot(file)))
		}
		if ControlType(key) != "" && len(key) < 4 {
			t.Fatal("a short control key has a type")
		}
		_, exact := ParseOffsetCommit(key, value)
		if _, longer := ParseOffsetCommit(key, slices.Concat(value, []byte{0})); exact && longer {
			t.Fatal("a trailing byte is accepted")
		}
	})
}
