package crashfs_test

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"runtime"
	"testing"

	"github.com/hack-pad/hackpadfs"

	"kaenlog/engine/vfs/crashfs"
)

// sharedFile is the file "f" of a file system, and the bytes that it must have.
type sharedFile struct {
	fs     *crashfs.FS
	handle hackpadfs.File
	want   []byte
}

func openShared(t *testing.T, fsys *crashfs.FS, want []byte) *sharedFile {
	t.Helper()
	handle, errFile := fsys.OpenFile("f", hackpadfs.FlagReadWrite|hackpadfs.FlagCreate, 0o644)
	dir, errDir := fsys.Open(".")
	if err := errors.Join(errFile, errDir, hackpadfs.SyncFile(dir)); err != nil {
		t.Fatal(err)
	}
	return &sharedFile{fsys, handle, bytes.Clone(want)}
}

func (f *sharedFile) write(t *testing.T, data []byte, pos int) {
	t.Helper()
	if _, err := hackpadfs.WriteAtFile(f.handle, data, int64(pos)); err != nil {
		t.Fatal(err)
	}
	f.want = append(f.want, make([]byte, max(0, pos+len(data)-len(f.want)))...)
	copy(f.want[pos:], data)
}

func TestFilesThatShareBytesChangeIndependently(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	files := []*sharedFile{openShared(t, crashfs.New(), nil)}
	for step := range 1000 {
		f, err := files[random.IntN(len(files))], error(nil)
		data := bytes.Repeat([]byte{byte(step) | 1}, 1+random.IntN(9))
		switch pos := random.IntN(len(f.want) + 5); random.IntN(8) {
		case 0:
			err = hackpadfs.SyncFile(f.handle)
			files = append(files[max(0, len(files)-3):], openShared(t, f.fs.Crash(nil), f.want))
		case 1:
			err = hackpadfs.TruncateFile(f.handle, int64(pos))
			f.want = append(f.want, make([]byte, 5)...)[:pos]
		case 2, 3:
			f.write(t, data, pos)
		default:
			f.write(t, data, len(f.want))
		}
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range files {
			from := random.IntN(len(f.want) + 1)
			got := bytes.Repeat([]byte{0xee}, 1+random.IntN(len(f.want)+1))
			want := f.want[from:min(from+len(got), len(f.want))]
			if n, _ := hackpadfs.ReadAtFile(f.handle, got, int64(from)); !bytes.Equal(got[:n], want) {
				t.Fatalf("step %d, from %d: got %x, want %x", step, from, got[:n], want)
			}
		}
	}
}

func TestReplicasAndCrashesDoNotMultiplyMemory(t *testing.T) {
	if runtime.GOARCH == "wasm" {
		t.Skip("equal writes are not shared in wasm")
	}
	live := func() int64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int64(m.HeapAlloc)
	}
	data, before := make([]byte, 4<<20), live()
	var disks []*crashfs.FS
	for range 5 {
		f := openShared(t, crashfs.New(), nil)
		f.write(t, data, 0)
		if err := hackpadfs.SyncFile(f.handle); err != nil {
			t.Fatal(err)
		}
		disks = append(disks, f.fs, f.fs.Crash(nil))
	}
	if used := live() - before; used > 2*int64(len(data)) {
		t.Errorf("%d disks with the same %d bytes take %d", len(disks), len(data), used)
	}
	runtime.KeepAlive(disks)
	runtime.KeepAlive(data)
}
