package kafkaapi

import (
	"errors"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/cli"
	"kaenlog/engine/vfs"
)

// contentsOf returns the files of a directory of the data root.
func (f *fixture) contentsOf(dir string) map[string]string {
	f.t.Helper()
	contents := map[string]string{}
	files, err := f.cfg.FS.ReadDir("data/" + dir)
	for _, file := range files {
		data, _ := vfs.ReadFile(f.cfg.FS, path.Join("data", dir, file.Name))
		contents[file.Name] = string(data)
	}
	if err != nil {
		f.t.Fatal(err)
	}
	return contents
}

// klog runs a command on the broker's disk, and checks its exit status.
func (f *fixture) klog(command string, wantExit int) string {
	f.t.Helper()
	r := cli.Run(strings.Fields(command), cli.Env{Place: cli.InTree(f.cfg.FS)})
	output := string(r.Stdout) + r.Stderr
	if r.Exit != wantExit {
		f.t.Fatalf("klog %s: exit status %d\n%s", command, r.Exit, output)
	}
	return output
}

// followSalvage runs the commands that a message suggests for a salvage.
func (f *fixture) followSalvage(message string) (output string) {
	f.t.Helper()
	_, commands, _ := strings.Cut(message, " && klog ")
	commands, _, _ = strings.Cut(commands, "`")
	commands = strings.NewReplacer(`"`, "", "$", "").Replace(commands) // $repair is ./repair
	steps := strings.Split(commands, " && mv ")
	output = f.klog(steps[0], 0)
	for _, move := range steps[1:] {
		from, to, _ := strings.Cut(move, " ")
		if err := f.cfg.FS.Rename(from, to); err != nil {
			f.t.Fatal(err)
		}
	}
	return output
}

func TestAStartNeverCutsAcknowledgedBatches(t *testing.T) {
	for story, c := range map[string]struct {
		settings string
		killed   bool
	}{
		"after a clean stop":                    {"partitions=1", false},
		"after a kill":                          {"partitions=1", true},
		"after a clean stop with relaxed syncs": {"flush.ms=1000", false},
	} {
		t.Run(story, func(t *testing.T) {
			f := start(t, configured(t, c.settings))
			f.sendNumbered("t", 0, 10)
			f.stopAndFlip("t-0", 69+67)
			if c.killed {
				f.cfg.FS.Remove("data/clean-shutdown")
			}
			before := f.contentsOf("t-0")
			var err error
			for range 2 { // a supervisor tries again
				if _, err = Open(f.cfg); !errors.Is(err, segment.ErrIntactBatches) ||
					!strings.Contains(err.Error(), "klog recover data/t-0 --force") {
					t.Fatal(err)
				}
			}
			if !maps.Equal(before, f.contentsOf("t-0")) {
				t.Error("a refused start has changed the partition")
			}
			f.followSalvage(err.Error())
			f.boot(f.disk)
			if got := len(f.stored("t")) / 69; got != 9 || f.produce("t", unnumbered()).BaseOffset != 10 {
				t.Errorf("%d batches are left, or their offsets are reused", got)
			}
		})
	}
}

// The refused start must leave the index entry, which is the only proof of the outcome.
func TestAnAbortSurvivesItsDamagedMarker(t *testing.T) {
	f := startGroups(t)
	till := f.transactor("x", txn.V2)
	till.write(0, "cancelled")
	markerPos := len(f.stored("t"))
	till.end(false)
	till.write(0, "tea")
	till.end(true)
	f.stopAndFlip("t-0", markerPos+70)
	_, err := Open(f.cfg)
	if !errors.Is(err, segment.ErrIntactBatches) {
		t.Fatal(err)
	}
	f.followSalvage(err.Error())
	f.boot(f.disk)
	p := f.fetch(committedFetch(0, 0))
	if p.LastStableOffset != 4 || len(p.AbortedTransactions) != 1 ||
		p.AbortedTransactions[0].FirstOffset != 0 {
		t.Errorf("%+v", p)
	}
}

// withSegments returns a broker whose topic has four segments of one batch.
func withSegments(t *testing.T, settings ...string) *fixture {
	f := start(t, configured(t, append(settings, "segment.bytes=100")...))
	f.sendNumbered("t", 0, 4)
	return f
}

func (f *fixture) removeSegment(base int64) {
	for name := range f.contentsOf("t-0") {
		if strings.HasPrefix(name, segment.FileName(base, ".")) {
			f.cfg.FS.Remove("data/t-0/" + name)
		}
	}
}

func TestAStartDoesNotReuseTheOffsetsOfALostSegment(t *testing.T) {
	for _, bases := range [][]int64{{3}, {2, 3}, {1, 2, 3}} {
		for _, restores := range []bool{false, true} {
			f := withSegments(t)
			f.stop()
			backup := f.contentsOf("t-0")
			for _, base := range bases {
				f.removeSegment(base)
			}
			var err error
			for range 2 {
				if _, err = Open(f.cfg); err == nil || !strings.Contains(err.Error(), "3.log is missing") {
					t.Fatalf("without %v: %v", bases, err)
				}
			}
			wantEnd := bases[0]
			if restores {
				wantEnd = 4
				f.restore("t-0", backup)
			} else if output := f.followSalvage(err.Error()); !strings.Contains(output, "lost: ") {
				t.Errorf("without %v, the salvage prints %s", bases, output)
			}
			f.boot(f.disk)
			if got := f.produce("t", unnumbered()).BaseOffset; got != wantEnd {
				t.Errorf("without %v, restored %v: the next offset is %d", bases, restores, got)
			}
			f.stop()
			f.klog("verify data", 0)
		}
	}
}

// restore writes the segments and indexes of a backup into a directory of the data root.
func (f *fixture) restore(dir string, backup map[string]string) {
	f.t.Helper()
	for name, content := range backup {
		if !strings.HasSuffix(name, ".log") && !strings.HasSuffix(name, "index") {
			continue
		}
		err := atomicfile.Write(f.cfg.FS, path.Join("data", dir, name), []byte(content))
		if err != nil {
			f.t.Fatal(err)
		}
	}
}

func TestALostSegmentIsAFaultUntilItIsSalvaged(t *testing.T) {
	for base, lost := range map[int64]string{0: "first offset 0, last offset 0",
		1: "first offset 1, last offset 1", 2: "first offset 2, last offset 2"} {
		for _, killed := range []bool{false, true} {
			f := withSegments(t)
			if killed {
				f.disk = f.disk.Crash(nil)
				f.cfg.FS = vfs.FromHackpad(f.disk, vfs.Options{Durable: true})
			} else {
				f.stop()
			}
			f.klog("verify data", 0)
			f.removeSegment(base)
			file := segment.FileName(base, ".log")
			for range 2 { // a start does not accept the loss
				if output := f.klog("verify data", 1); !strings.Contains(output, file+": missing") {
					t.Errorf("segment %d: %s", base, output)
				}
				f.warnings.Reset()
				f.boot(f.disk)
				f.wantWarning("t-0: the segment " + file + " is missing")
				f.stop()
			}
			if output := f.followSalvage(f.warnings.String()); !strings.Contains(output, lost) {
				t.Errorf("segment %d: the salvage prints %s", base, output)
			}
			f.warnings.Reset()
			f.boot(f.disk)
			f.stop()
			f.klog("verify data", 0)
			if f.warnings.Len() > 0 {
				t.Errorf("segment %d: after the salvage: %s", base, &f.warnings)
			}
		}
	}
}

func TestAGapThatWasThereAtTheFirstStartIsNoFault(t *testing.T) {
	f := withSegments(t)
	f.stop()
	f.removeSegment(1)
	f.cfg.FS.Remove("data/t-0/segment-manifest")
	f.boot(f.disk)
	f.stop()
	f.klog("verify data", 0)
	if f.warnings.Len() > 0 {
		t.Error(&f.warnings)
	}
	f.removeSegment(2)
	f.klog("verify data", 1)
}

func TestRetentionEndsTheReportOfALostSegment(t *testing.T) {
	f := withSegments(t, "retention.bytes=69")
	f.stop()
	f.removeSegment(1)
	f.boot(f.disk)
	f.Clean()
	f.stop()
	f.klog("verify data", 0)
}

func TestAStartRefusesAnUnfinishedSalvage(t *testing.T) {
	f := withSegments(t)
	f.stop()
	atomicfile.Write(f.cfg.FS, "data/t-0/salvage.incomplete", nil)
	f.followSalvage(f.refusal("did not finish"))
	f.boot(f.disk)
	f.sendNumbered("t", 4, 5)
}

func TestDeletingATopicLeavesOtherPeoplesFiles(t *testing.T) {
	theirs := []string{firstSegment + ".bak", "notes.log", "notes.txt", "old"}
	f := withSegments(t)
	for _, name := range []string{theirs[0], theirs[1], theirs[2], "old/" + firstSegment,
		firstSegment + ".cut", firstSegment + ".cut.2", "leader-epoch-checkpoint.tmp"} {
		file := "data/t-0/" + name
		if err := errors.Join(f.cfg.FS.MkdirAll(path.Dir(file)),
			atomicfile.Write(f.cfg.FS, file, []byte("mine"))); err != nil {
			t.Fatal(err)
		}
	}
	ask[*kmsg.DeleteTopicsResponse](f,
		&kmsg.DeleteTopicsRequest{Version: 1, TopicNames: []string{"t"}, TimeoutMillis: 1000})
	f.wantWarning("t-0: the topic is deleted, but this directory stays")
	f.crash()
	left := slices.Sorted(maps.Keys(f.contentsOf("t-0")))
	if !slices.Equal(left, theirs) || len(f.contentsOf("t-0/old")) != 1 {
		t.Errorf("left: %q", left)
	}
	f.sendNumbered("t", 0, 1) // a new topic of that name starts at offset 0
}
