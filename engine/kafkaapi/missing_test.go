package kafkaapi

import (
	"errors"
	"maps"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

func (f *fixture) must(errs ...error) {
	f.t.Helper()
	if err := errors.Join(errs...); err != nil {
		f.t.Fatal(err)
	}
}

// kill ends the broker without a clean stop.
func (f *fixture) kill() {
	f.disk = f.disk.Crash(nil)
	f.cfg.FS = vfs.FromHackpad(f.disk, vfs.Options{Durable: true})
}

var endings = map[string]func(*fixture){"a stop": (*fixture).stop, "a kill": (*fixture).kill}

// refusal starts the broker twice, as a supervisor would, and returns why it does not start.
func (f *fixture) refusal(want string) string {
	f.t.Helper()
	var err error
	for range 2 {
		if _, err = Open(f.cfg); err == nil || !strings.Contains(err.Error(), want) {
			f.t.Fatalf("got %v, want a refusal with %q", err, want)
		}
	}
	return err.Error()
}

// follow runs the last command in a message, which is one call of klog, mv, rm or touch.
func (f *fixture) follow(message string) {
	f.t.Helper()
	quoted := strings.Split(message, "`")
	switch words := strings.Fields(quoted[len(quoted)-2]); words[0] {
	case "mv":
		f.must(f.cfg.FS.Rename(words[1], words[2]))
	case "rm":
		f.must(f.cfg.FS.Remove(words[1]))
	case "touch":
		f.must(atomicfile.Write(f.cfg.FS, words[1], nil))
	default:
		f.klog(strings.Join(words[1:], " "), 0)
	}
}

func (f *fixture) wantNoWarning() {
	f.t.Helper()
	if f.warnings.Len() > 0 {
		f.t.Errorf("it warned: %s", &f.warnings)
	}
}

func (f *fixture) wantOffsets(groupID string, want map[int32]int64) {
	f.t.Helper()
	if got := f.offsetsOf(groupID); !maps.Equal(got, want) {
		f.t.Errorf("the group %s is at %v, want %v", groupID, got, want)
	}
}

var keepsAnHour = []meta.Override{{Name: "retention.ms", Text: "3600000"}}

// withShop returns a broker whose topic t has a setting, and three partitions with a transaction
// each. The group g has read them all.
func withShop(t *testing.T) *fixture {
	f := startGroups(t)
	f.must(f.core.AlterTopic("t", func([]meta.Override) ([]meta.Override, error) {
		return keepsAnHour, nil
	}, false))
	till := f.transactor("till", txn.V2)
	for index := range int32(3) {
		till.write(index, "tea")
		till.end(true)
		f.commitCode(commitRequest("g", index, 2))
	}
	return f
}

func (f *fixture) wantShop(offsets map[int32]int64) {
	f.t.Helper()
	t := f.core.Metadata().Topic("t")
	if len(t.Partitions()) != 3 || len(t.Overrides()) != 1 || t.Overrides()[0] != keepsAnHour[0] {
		f.t.Errorf("the topic has %d partitions and %v", len(t.Partitions()), t.Overrides())
	}
	f.wantOffsets("g", offsets)
}

var allRead = map[int32]int64{0: 2, 1: 2, 2: 2}

// moveAway takes files out of the data root, and returns a function that puts them back.
func (f *fixture) moveAway(names ...string) (moveBack func()) {
	away := func(name string) string { return strings.ReplaceAll(name, "/", " ") }
	for _, name := range names {
		f.must(f.cfg.FS.Rename("data/"+name, away(name)))
	}
	return func() {
		for _, name := range names {
			f.must(f.cfg.FS.Rename(away(name), "data/"+name))
		}
	}
}

func TestAMissingPartitionStopsTheStartUntilItIsBackOrItsLossIsAccepted(t *testing.T) {
	for _, c := range []struct {
		away     string
		accepted map[int32]int64 // the group's offsets after the loss
	}{
		{"t-2", map[int32]int64{0: 2, 1: 2, 2: 0}},
		{"t-0", map[int32]int64{0: 0, 1: 2, 2: 2}},
		{"t-0 t-1 t-2", map[int32]int64{0: 0, 1: 0, 2: 0}},
		{"t-1/" + firstSegment, map[int32]int64{0: 2, 1: 0, 2: 2}},
		{"__consumer_offsets-0", nil},
		{"__transaction_state-0", allRead},
		{"__consumer_offsets-0 __transaction_state-0 t-0 t-1 t-2", nil},
	} {
		for ending, end := range endings {
			t.Run(c.away+" after "+ending, func(t *testing.T) {
				f := withShop(t)
				end(f)
				names := strings.Fields(c.away)
				first, _, _ := strings.Cut(names[0], "/")
				moveBack := f.moveAway(names...)
				f.refusal(first)
				moveBack()
				f.boot(f.disk)
				f.wantShop(allRead)
				f.wantNoWarning()

				end(f)
				f.moveAway(names...)
				f.klog("recover data --accept-loss --dry-run", 0)
				refusal := f.refusal(first)
				if output := f.klog("verify data", 1); !strings.Contains(output, refusal) {
					t.Errorf("the start says %q, and verify %s", refusal, output)
				}
				f.follow(refusal)
				f.klog("verify data", 0)
				f.boot(f.disk)
				f.crash()
				f.wantShop(c.accepted)
			})
		}
	}
}

func TestAnAcceptedLossLeavesNoTraceOfTheOldLog(t *testing.T) {
	f := withSegments(t)
	_, err := f.core.DeleteRecords(f.core.Partitions()[0].ID(), 1)
	f.must(err)
	f.stop()
	for base := range int64(4) {
		f.must(f.cfg.FS.Remove("data/t-0/" + segment.FileName(base, ".log")))
	}
	f.refusal("t-0")
	f.follow(f.klog("recover data/t-0 --salvage new", 1))
	f.boot(f.disk)
	f.sendNumbered("t", 0, 2) // the old producer state would take these for duplicates
	f.crash()
	if got := len(f.stored("t")) / 69; got != 2 {
		t.Errorf("%d batches are served", got)
	}
	f.stop()
	f.klog("verify data", 0)
}

func TestAcceptingALossIsOnlyForADataDirectory(t *testing.T) {
	f := withShop(t)
	f.stop()
	for command, want := range map[string]int{"data/t-0": 1, "nowhere": 1, "data": 0,
		"data --salvage new": 2} {
		f.klog("recover --accept-loss "+command, want)
	}
	f.boot(f.disk)
	f.wantShop(allRead)
}

func TestPartitionsAreRecordedHoweverTheyCame(t *testing.T) {
	for name, add := range map[string]func(*fixture){
		"t-3": func(f *fixture) { f.must(f.core.AddPartitions("t", 4, false)) },
		"u-0": func(f *fixture) { f.autoCreate("u") },
		"copied-1": func(f *fixture) {
			f.stop()
			f.must(f.cfg.FS.MkdirAll("data/copied-1"))
			f.restore("copied-1", f.contentsOf("t-1"))
			f.must(f.cfg.FS.SyncDir("data"))
			f.klog("verify data", 0)
			f.boot(f.disk)
		},
		"t-1": func(f *fixture) { // by a release that had no manifest
			f.stop()
			f.moveAway(kafkafmt.PartitionsFile)
			f.boot(f.disk)
		},
	} {
		f := withShop(t)
		add(f)
		f.wantNoWarning()
		f.kill()
		f.moveAway(name)
		f.refusal(name + ": the partition's log is missing")
	}
}

func TestAnOlderDirectoryStartsWithoutATopicAndErasesNothing(t *testing.T) {
	for _, away := range []string{"t-0 t-1 t-2", "t-2"} {
		f := withShop(t)
		f.stop()
		f.moveAway(kafkafmt.PartitionsFile)
		moveBack := f.moveAway(strings.Fields(away)...)
		f.boot(f.disk)
		f.wantWarning("t-2: its log is missing, but reached offset 1")
		f.create("other") // which rewrites both files
		f.must(f.core.DeleteTopic(f.core.Metadata().Topic("other").ID))
		f.stop()
		moveBack()
		f.boot(f.disk)
		f.wantShop(allRead)
	}
}

func TestAGroupSkipsNothingInThePartitionThatFillsAnOlderDirectorysGap(t *testing.T) {
	for _, end := range endings {
		f := withShop(t)
		end(f)
		f.moveAway(kafkafmt.PartitionsFile, "t-1")
		f.boot(f.disk)
		f.wantWarning(`t-1: the log ends at offset 0, but the group "g" was at 2`)
		f.wantShop(map[int32]int64{0: 2, 1: 0, 2: 2})
	}
}

func TestANewPartitionDoesNotInheritTheCommitOfAMissingOne(t *testing.T) {
	f := withShop(t)
	f.kill()
	f.moveAway(kafkafmt.PartitionsFile, "t-2")
	f.boot(f.disk)
	f.must(f.core.AddPartitions("t", 3, false))
	f.wantOffsets("g", map[int32]int64{0: 2, 1: 2})
}

func TestALostTopicsFileDoesNotExposeATopicToTheBrokersRetention(t *testing.T) {
	f := withShop(t)
	f.kill()
	f.moveAway(kafkafmt.TopicsFile)
	plain := f.cfg
	f.must(f.cfg.Set("retention.ms", "1"))
	withRetention := f.cfg
	f.refusal("topic-metadata: missing, or without the topic t")
	if output := f.klog("verify data", 0); !strings.Contains(output, "topic-metadata: missing") {
		t.Error(output)
	}

	f.cfg = start(t, Config{}).cfg
	f.cfg.Warn = plain.Warn
	f.boot(f.disk)
	f.wantWarning("so it has the broker's settings and a new id")
	f.stop()
	f.cfg = withRetention
	f.boot(f.disk)
	f.wantOffsets("g", allRead)
}

func TestTheCommandInARefusalLetsTheBrokerStart(t *testing.T) {
	for _, c := range []struct{ file, content string }{
		{kafkafmt.PartitionsFile, ""},
		{kafkafmt.PartitionsFile, "0\n2\nt-0\n"},
		{kafkafmt.PartitionsFile, "0\n1\n../t-0\n"},
		{kafkafmt.TopicsFile, "0\n1\nt"},
		{kafkafmt.ProducerIDFile, "many"},
		{"t-1/" + firstSegment, strings.Repeat("no batch ", 10)},
	} {
		f := withShop(t)
		f.kill()
		f.must(atomicfile.Write(f.cfg.FS, "data/"+c.file, []byte(c.content)))
		f.follow(f.refusal(c.file))
		f.boot(f.disk)
		f.stop()
		f.klog("verify data", 0)
	}
}

func TestAnEmptiedSegmentIsAFaultUntilItIsSalvaged(t *testing.T) {
	for base := range int64(3) {
		f := withSegments(t)
		f.stop()
		file := segment.FileName(base, ".log")
		f.must(atomicfile.Write(f.cfg.FS, "data/t-0/"+file, nil))
		for range 2 { // a start does not accept the loss
			if output := f.klog("verify data", 1); !strings.Contains(output, file+": empty, although") {
				t.Errorf("segment %d: %s", base, output)
			}
			f.warnings.Reset()
			f.boot(f.disk)
			f.wantWarning("t-0: the segment " + file + " is empty")
			f.fetch(fetchRequest("t", base))
			ask[*kmsg.ListOffsetsResponse](f, &kmsg.ListOffsetsRequest{Version: 5,
				Topics: []kmsg.ListOffsetsRequestTopic{{Topic: "t",
					Partitions: []kmsg.ListOffsetsRequestTopicPartition{{Timestamp: f.nowMs + 1}}}}})
			f.stop()
		}
		if output := f.followSalvage(f.warnings.String()); !strings.Contains(output, "lost: ") {
			t.Errorf("segment %d: the salvage prints %s", base, output)
		}
		f.warnings.Reset()
		f.boot(f.disk)
		f.wantNoWarning()
		f.sendNumbered("t", 4, 5)
	}
}

func TestVerifySaysThatTheNextStartFinishesADeletion(t *testing.T) {
	for _, gone := range []string{"", "t-0/" + firstSegment, "t-0", "t-0 t-1 t-2"} {
		f := withShop(t)
		f.must(f.core.Partitions()[0].Roll())
		marker := kafkafmt.DeletedTopicFile(f.core.Metadata().Topic("t").ID)
		f.kill()
		f.must(atomicfile.Write(f.cfg.FS, "data/"+marker, nil))
		f.moveAway(strings.Fields(gone)...)
		paths := []string{"data"}
		if strings.Contains(gone, "/") {
			paths = append(paths, "data/t-0")
		}
		for _, path := range paths {
			output := f.klog("verify "+path, 0)
			if !strings.Contains(output, "next start of klog serve finishes the deletion") ||
				strings.Contains(output, "salvage") {
				t.Errorf("without %q: %s", gone, output)
			}
		}
		f.boot(f.disk)
		f.wantOffsets("g", nil)
		f.kill()
		if output := f.klog("verify data", 0); strings.Contains(output, "t-0") ||
			strings.Contains(output, "delet") {
			t.Errorf("without %q, after the start: %s", gone, output)
		}
		f.wantNoWarning()
	}
}
