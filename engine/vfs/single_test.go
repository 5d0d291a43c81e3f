package vfs_test

import (
	"errors"
	"io/fs"
	"strings"
	"testing"

	"kaenlog/engine/vfs"
)

func TestSingleFileIsReadOnly(t *testing.T) {
	fsys := vfs.SingleFile("x", strings.NewReader("abc"), 3)
	for what, err := range map[string]error{
		"open":   second(fsys.Open("y")),
		"stat":   second(fsys.Stat("x.index")),
		"create": second(fsys.Create("z")), "append": second(fsys.OpenAppend("x")),
		"list": second(fsys.ReadDir(".")), "make": fsys.MkdirAll("d"), "remove": fsys.Remove("x"),
		"rename": fsys.Rename("x", "y"), "sync": fsys.SyncDir("."),
	} {
		if !errors.Is(err, errors.ErrUnsupported) && !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("%s: %v", what, err)
		}
	}
	f, err := fsys.Open("x")
	if err != nil || fsys.Durable() {
		t.Fatal(err)
	}
	b := make([]byte, 2)
	for _, c := range []struct {
		pos  int64
		want string
		ok   bool
	}{{0, "ab", true}, {1, "bc", true}, {2, "c", false}, {3, "", false}, {99, "", false}} {
		if n, err := f.ReadAt(b, c.pos); string(b[:n]) != c.want || (err == nil) != c.ok {
			t.Errorf("at %d: %q, %v", c.pos, b[:n], err)
		}
	}
	if f.Truncate(0) == nil || f.Sync() == nil || second(f.Append(b)) == nil || f.Close() != nil {
		t.Error("it can be changed")
	}
}

func second[T any](_ T, err error) error { return err }
