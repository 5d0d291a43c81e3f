package crashfs_test

import (
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/partition"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
	"kaenlog/scripts/check/testtier"
)

// The matrix for markers and the .txnindex files. The process dies, or one call fails, at every
// call of each story. Whatever is left, read_committed sees the committed records and no other.

var txnLogSettings = meta.Settings{Transactions: true}

// runTxnLog runs steps until one fails, and returns the log end after the last that has not. A
// record is its producer and "+" if it will be committed, or else "-". Its key is its offset, so
// compaction keeps it if it is committed. A marker is its producer and "c" or "a".
func runTxnLog(n node, steps string) (acknowledged int64, err error) {
	p := n.Log
	for step := range strings.FieldsSeq(steps) {
		id := int64(step[0] - '0')
		switch end := p.LogEnd(); step[1:] {
		case "+", "-":
			from := batch.Producer{ID: id}
			for _, s := range p.Producers() {
				if s.ID == id {
					from.Epoch, from.BaseSequence = s.Epoch, s.LastSequence+1
				}
			}
			err = p.Append(logtest.Keyed(from, 1, fmt.Append(nil, end), []byte("v")), 1).Err
		case "c", "a":
			err = p.AppendMarker(partition.Marker{ProducerID: id, Commit: step[1] == 'c',
				ProducerEpoch: p.ProducerEpoch(id) + 1}).Err
		default:
			err = txnLogChanges[step](p)
		}
		if err == nil && step != "stop" {
			err = n.Sync()
		}
		if err != nil {
			break
		}
		acknowledged = p.LogEnd()
		p.AdvanceHighWatermark(acknowledged)
	}
	return acknowledged, err
}

var txnLogChanges = map[string]func(*partition.Partition) error{
	"roll":     (*partition.Partition).Roll,
	"stop":     (*partition.Partition).Close,
	"truncate": func(p *partition.Partition) error { return p.TruncateTo(2) },
	"reset":    func(p *partition.Partition) error { return p.ResetTo(0) },
	"retain": func(p *partition.Partition) error {
		return errors.Join(p.AdvanceLogStart(3), p.Retain(partition.Retention{Ms: -1, Bytes: -1}))
	},
	"compact": func(p *partition.Partition) error {
		_, err := p.Compact(partition.Compaction{})
		return err
	},
}

const twoAborts = "1- 2- 1a roll 1+ 2a 1c roll"

var txnLogStories = []struct {
	name, before, steps string
	committed           []int64 // all such records
	shrinks             bool
}{
	{"appends, a roll and a stop", "1-", "2- 1a 1+ roll 2a 1c stop", []int64{3}, false},
	{"truncation", twoAborts, "truncate", []int64{3}, true},
	{"reset", twoAborts, "reset", []int64{3}, true},
	{"retention", twoAborts, "retain", []int64{3}, false},
	{"compaction of the records", twoAborts, "compact", []int64{3}, false},
	{"compaction of the entries", twoAborts + " compact", "compact", []int64{3}, false},
	{"compaction of the markers", twoAborts + " compact compact", "compact", []int64{3}, false},
}

// txnLogCrashes adds to nameCrashes those that keep only the .txnindex files' changes, or all
// others.
func txnLogCrashes(f *crashfs.FS) iter.Seq[*crashfs.FS] {
	return func(yield func(*crashfs.FS) bool) {
		for _, index := range []bool{true, false} {
			choice := make(crashfs.Choice, len(f.Pending()))
			for i, c := range f.Pending() {
				if strings.Contains(c.Name, ".txnindex") == index {
					choice[i] = crashfs.Whole
				}
			}
			if !yield(f.Crash(choice)) {
				return
			}
		}
		nameCrashes(f)(yield)
	}
}

type failOnFault struct {
	inspect.Visitor
	t *testing.T
	f *crashfs.FS
}

func (v failOnFault) Fault(fault *inspect.Fault) {
	if !strings.HasSuffix(fault.File, ".timeindex") { // which is a hint, and never synced
		v.t.Fatalf("%+v; %s", fault, v.f.Origin())
	}
}

func (failOnFault) Begin(*inspect.File)             {}
func (failOnFault) Batch(int64, batch.Batch, error) {}
func (failOnFault) Gap(string, int64, int64, int64) {}
func (failOnFault) Note(string, string)             {}
func (failOnFault) End(*inspect.Sum)                {}
func (failOnFault) Stop() bool                      { return false }

// reopenTxnLog recovers a disk, and checks it again after a stop and a power cut. It returns where
// the log ends.
func reopenTxnLog(t *testing.T, f *crashfs.FS, committed []int64) (end int64) {
	for i, after := 0, f; i < 2; i, after = i+1, f.Crash(nil) {
		n, err := start(disk(after), txnLogSettings, nil)
		if err == nil {
			_, err = n.Log.TruncateTail()
		}
		if err != nil {
			t.Fatalf("%v; %s", err, after.Origin())
		}
		p, stable := n.Log, n.Log.LastStableOffset()
		data, err := p.View(true).Fetch(nil, p.Start(), 1<<20, true)
		found, listErr := p.Aborted(p.Start(), stable)
		var aborted []logtest.Abort
		for _, a := range found {
			aborted = append(aborted, logtest.Abort(a))
		}
		got, _ := logtest.ReadCommitted(data, aborted)
		want := slices.DeleteFunc(slices.Clone(committed), func(o int64) bool { return o >= stable })
		if end = p.LogEnd(); errors.Join(err, listErr, n.Close()) != nil || !slices.Equal(got, want) ||
			end == 6 && stable != end {
			t.Fatalf("%v: it sees %v below %d of %d; %s", err, got, stable, end, after.Origin())
		}
		err = inspect.Walk(&inspect.Target{FS: disk(after), Name: where}, false,
			failOnFault{t: t, f: after})
		if err != nil {
			t.Fatal(err)
		}
	}
	return end
}

func TestMarkersAndTheirIndexSurviveEveryCrash(t *testing.T) {
	testtier.Require(t, testtier.Full)
	for _, s := range txnLogStories {
		t.Run(s.name, func(t *testing.T) {
			ends := map[string]int64{}
			for _, dies := range []bool{true, false} {
				for n, more := 0, true; more; n += stride {
					f := crashfs.New()
					fsys := vfstest.Wrap(disk(f))
					node, err := start(fsys, txnLogSettings, nil)
					if err == nil {
						_, err = runTxnLog(node, s.before)
					}
					if err != nil {
						t.Fatal(err)
					}
					before, happened := node.Log.LogEnd(), interrupt(f, fsys, n, dies)
					acknowledged, err := runTxnLog(node, s.steps)
					if more = happened(); !more && err != nil {
						t.Fatal(err)
					}
					for after := range txnLogCrashes(f) {
						key := look(t, after)
						if _, ok := ends[key]; !ok {
							ends[key] = reopenTxnLog(t, after, s.committed)
						}
						if !s.shrinks && ends[key] < max(before, acknowledged) {
							t.Fatalf("call %d: the log ends at %d; %s", n, ends[key], after.Origin())
						}
					}
					// A restart without a power cut, unless the error asks for one (A7).
					if dies || !strings.Contains(fmt.Sprint(err), "reboot before opening") &&
						!slices.ContainsFunc(f.Pending(), isAdriftName) {
						reopenTxnLog(t, f, s.committed)
					}
				}
			}
			t.Log(len(ends), "distinct crashes")
		})
	}
}

// klog serve repairs a torn tail as klog recover does, and trusts the index after a clean stop.
func TestADataRootForgetsTheEntryOfATornMarker(t *testing.T) {
	f := crashfs.New()
	b := withTopic(t, disk(f))
	n := node{b.Partitions()[0], b}
	first := n.Log.LogEnd()
	if _, err := runTxnLog(n, "1- 1a 2+"); err != nil {
		t.Fatal(err)
	}
	if err := n.Log.AppendMarker(partition.Marker{ProducerID: 2}).Err; err != nil {
		t.Fatal(err)
	}
	for seed := range uint64(12) {
		after := f.CrashSeed(seed)
		for range 2 {
			b, err := openRoot(t, disk(after))
			if err != nil {
				t.Fatalf("%v; %s", err, after.Origin())
			}
			p := b.Partitions()[0].Log
			want := []partition.AbortedTransaction{{ProducerID: 1, FirstOffset: first},
				{ProducerID: 2, FirstOffset: first + 2}}[:p.LogEnd()-first-2]
			got, err := p.Aborted(0, p.LogEnd())
			if errors.Join(err, b.Close()) != nil || !slices.Equal(got, want) ||
				p.InTransaction(2, 0) != (len(want) == 1) {
				t.Fatalf("%v, %v in a log of %d; %s", err, got, p.LogEnd(), after.Origin())
			}
		}
	}
}
