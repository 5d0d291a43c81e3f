package compat

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"

	hackos "github.com/hack-pad/hackpadfs/os"

	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
)

func TestPartitionsOpenWithAllOfTheirRecords(t *testing.T) {
	for _, stored := range slices.Concat(recorded(t, "partitions/*"), recorded(t, "demo/[a-z]*")) {
		t.Run(recordName(stored), func(t *testing.T) {
			p := open(t, copyOf(t, stored))
			logs, err := filepath.Glob(filepath.Join(stored, "*.log"))
			check(t, err)
			if len(logs) != len(p.Segments()) || p.TornBytes() != 0 {
				t.Fatalf("segments %v of %v, %d torn bytes", p.Segments(), logs, p.TornBytes())
			}
			for i, base := range p.Segments() {
				want, err := os.ReadFile(logs[i])
				check(t, err)
				if got, err := p.Read(base, len(want)); err != nil || !bytes.Equal(got, want) {
					t.Errorf("%s: read %d of %d bytes, error %v", logs[i], len(got), len(want), err)
				}
			}
		})
	}
}

func TestAPartitionStillRecognisesARetry(t *testing.T) {
	p := open(t, copyOf(t, "testdata/v1/demo/idem"))
	last, err := p.Read(14, 1<<10)
	check(t, err)
	clear(last[:8]) // producers send base offset 0
	if r := p.Produce(last, 1); r.Err != nil || r.Base != 14 || p.LogEnd() != 15 {
		t.Errorf("result %+v, log end %d; want offset 14 and log end 15", r, p.LogEnd())
	}
}

func TestADemoReusesADemoDirectory(t *testing.T) {
	want, err := os.ReadFile(root + "/engine/demo/golden/recovery.txt")
	check(t, err)
	for _, stored := range recorded(t, "demo") {
		got, status := builtKlog(t).run(t, copyOf(t, stored), "recovery-demo --dir .")
		if status != 0 || !bytes.Equal(got, want) {
			t.Errorf("%s: exit status %d, output:\n%s", stored, status, got)
		}
	}
}

func open(t *testing.T, dir string) *partition.Partition {
	disk, name := onDisk(t, dir)
	p, err := partition.Open(disk, name,
		partition.Config{NowMs: func() int64 { return 1_700_000_000_000 }})
	check(t, err)
	t.Cleanup(func() { check(t, p.Close()) })
	return p
}

// onDisk returns the real file system, and dir's name in it.
func onDisk(t *testing.T, dir string) (vfs.FS, string) {
	disk := hackos.NewFS()
	name, err := disk.FromOSPath(dir)
	check(t, err)
	return vfs.FromHackpad(disk, vfs.Options{}), name
}
