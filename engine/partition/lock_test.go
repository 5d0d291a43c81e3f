//go:build !js

package partition_test

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"testing"

	"github.com/hack-pad/hackpadfs"
	hackos "github.com/hack-pad/hackpadfs/os"

	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/vfstest"
)

func osFiles() vfs.FS { return vfs.FromHackpad(hackos.NewFS(), vfs.Options{}) }

func tempDir(t *testing.T) string {
	dir, err := hackos.NewFS().FromOSPath(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

func tryOpen(fsys vfs.FS, dir string) error {
	p, err := partition.Open(fsys, dir, partition.Config{NowMs: func() int64 { return 0 }})
	if err != nil {
		return err
	}
	return p.Close()
}

func TestSecondWriterIsRefusedUntilTheFirstIsKilled(t *testing.T) {
	if dir := os.Getenv("FIRST_WRITER_DIR"); dir != "" {
		open(t, osFiles(), dir, nil).mustSend(plain(3))
		fmt.Println("ready")
		io.Copy(io.Discard, os.Stdin) // ends with the parent at the latest
		return
	}
	dir := tempDir(t)
	first := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
	first.Env = append(os.Environ(), "FIRST_WRITER_DIR="+dir)
	stdin, _ := first.StdinPipe()
	defer stdin.Close()
	stdout, _ := first.StdoutPipe()
	if err := first.Start(); err != nil {
		t.Fatal(err)
	}
	if line, err := bufio.NewReader(stdout).ReadString('\n'); line != "ready\n" {
		t.Fatal(line, err)
	}
	if err := tryOpen(osFiles(), dir); !errors.Is(err, vfs.ErrInUse) {
		t.Errorf("beside the first writer: %v", err)
	}
	first.Process.Kill()
	first.Wait()
	if base := open(t, osFiles(), dir, nil).mustSend(plain(1)); base != 3 {
		t.Errorf("the second writer starts at offset %d, want 3", base)
	}
}

func TestWrappedFileSystemsAreLockedToo(t *testing.T) {
	dir := tempDir(t)
	open(t, osFiles(), dir, nil)
	for name, fsys := range map[string]vfs.FS{
		"embedded vfs.FS": struct{ vfs.FS }{osFiles()},
		"embedded hackpadfs.FS": vfs.FromHackpad(struct{ hackpadfs.OpenFileFS }{hackos.NewFS()},
			vfs.Options{}),
		"vfstest": vfstest.Wrap(osFiles()),
	} {
		if err := tryOpen(fsys, dir); !errors.Is(err, vfs.ErrInUse) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestFailedOpenReleasesTheLock(t *testing.T) {
	dir, fsys := tempDir(t), osFiles()
	if err := fsys.MkdirAll(dir + "/" + segment.FileName(0, ".log")); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if err := tryOpen(fsys, dir); !errors.Is(err, segment.ErrNotAFile) {
			t.Error(err)
		}
	}
}

func TestReadOnlyOpenWorksBesideAWriterAndChangesNothing(t *testing.T) {
	dir, fsys := tempDir(t), vfstest.Wrap(osFiles())
	for _, missing := range []string{dir, dir + "/missing"} {
		_, err := partition.OpenReadOnly(fsys, missing, partition.Config{})
		if !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("%s: %v", missing, err)
		}
	}
	sent := numbered(7, 0, 0, 3)
	open(t, osFiles(), dir, nil).mustSend(sent)
	p, err := partition.OpenReadOnly(fsys, dir, partition.Config{})
	if err != nil {
		t.Fatal(err)
	}
	if got, err := p.Read(0, 1<<20); err != nil || len(got) != len(sent) || p.LogEnd() != 3 {
		t.Errorf("read %d bytes, log end %d, %v", len(got), p.LogEnd(), err)
	}
	_, truncateErr := p.TruncateTail()
	p.Close()
	log, err := segment.OpenReadOnly(fsys, dir, segment.Config{}, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, err := range []error{p.Produce(sent, 1).Err, truncateErr, log.Append(sent, 0)} {
		if !errors.Is(err, segment.ErrReadOnly) {
			t.Errorf("got %v, want ErrReadOnly", err)
		}
	}
	log.Close()
	if calls := changes(fsys); len(calls) > 0 {
		t.Errorf("a reader made the calls %v", calls)
	}
}
