package crashfs_test

import (
	"errors"
	"path"
	"testing"

	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
	"kaenlog/scripts/check/testtier"
)

// The matrix for a log that has lost records which a group has read: from the acceptance of the
// loss or the repair to the end of the next start.

// acceptAndStart starts a broker that syncs as seldom as it can.
func acceptAndStart(fsys vfs.FS) (*broker.Broker, error) {
	_, err := inspect.AcceptLoss(&inspect.Target{FS: fsys, Name: path.Dir(where)}, false)
	if err != nil {
		return nil, err
	}
	b := newBroker(fsys, meta.Settings{FlushMessages: 1000, Snapshots: true, Fencing: true},
		func(cfg *broker.Config) { cfg.AsKafka = true })
	return b, b.OpenRoot()
}

// withLoss returns a disk on which the group "cooks" has read the batch that lose takes away.
func withLoss(t *testing.T, lose func(fsys vfs.FS, log string) error) *crashfs.FS {
	f := crashfs.New()
	b := withTopic(t, disk(f))
	c, err := b.Coordinator()
	if err == nil {
		err = commitBoth(group.Identity{Group: "cooks"}, -1, perBatch)(b, c)
	}
	f = f.Crash(nil)
	log := path.Join(where, segment.FileName(0, segment.LogSuffix))
	if err := errors.Join(err, lose(disk(f), log)); err != nil {
		t.Fatal(err)
	}
	return f
}

func TestALoweredCommitSurvivesEveryCrash(t *testing.T) {
	testtier.Require(t, testtier.Full)
	for name, lose := range map[string]func(vfs.FS, string) error{
		"a missing log": atomicfile.Remove,
		"a torn log": func(fsys vfs.FS, log string) error {
			return atomicfile.Write(fsys, log, numbered(t, 0)[:40])
		},
	} {
		seen := map[string]bool{}
		for n, more := 0, true; more; n += stride {
			f := withLoss(t, lose)
			fsys := vfstest.Wrap(disk(f))
			happened := interrupt(f, fsys, n, true)
			_, _ = acceptAndStart(fsys)
			more = happened()
			for after := range nameCrashes(f) {
				if key := look(t, after); !seen[key] {
					seen[key] = true
					wantLowered(t, after)
				}
			}
		}
		t.Log(name, len(seen), "distinct crashes")
	}
}

func wantLowered(t *testing.T, f *crashfs.FS) {
	b, err := acceptAndStart(disk(f))
	if err != nil {
		t.Fatalf("%v; %s", err, f.Origin())
	}
	c, _ := b.Coordinator()
	offsets, err := c.Committed("cooks", nil)
	if err != nil || len(offsets) != 2 || offsets[0].Offset != 0 || offsets[1].Offset != perBatch {
		t.Fatalf("%+v, %v; %s", offsets, err, f.Origin())
	}
}
