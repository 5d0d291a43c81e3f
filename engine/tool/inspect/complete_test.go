package inspect_test

import (
	"maps"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	lt "kaenlog/engine/internal/storage/logtest"
)

func TestAClosedSegmentsTimeIndexEndsInItsLargestTimestamp(t *testing.T) {
	const times = stem + ".timeindex"
	active := map[string][]byte{name: lt.Log(0, 4), stem + ".index": nil, "meta.properties": nil}
	rolled, stopped := maps.Clone(active), maps.Clone(active)
	rolled[fileAt(12, ".log")], stopped[".kafka_cleanshutdown"] = nil, nil
	for story, index := range map[string][]byte{
		"missing":                nil,
		"empty":                  {},
		"without its last entry": timeIndex(5, 5),
		"the last one is zeroed": append(timeIndex(5, 5), make([]byte, 12)...),
		"never trimmed":          append(timeIndex(11, 11), make([]byte, 12)...),
	} {
		t.Run(story, func(t *testing.T) {
			with := func(files map[string][]byte) map[string][]byte {
				if files = maps.Clone(files); index != nil {
					files[times] = index
				}
				return files
			}
			mustBeHealthy(t, filesOf(t, with(active)), dir)
			for _, closed := range []map[string][]byte{rolled, stopped} {
				for _, target := range []string{dir, name} {
					fsys := filesOf(t, with(closed))
					if faultPositions(t, fsys, target) == "" ||
						index != nil && faultPositions(t, fsys, times) == "" {
						t.Errorf("no fault through %s", target)
					}
					if repairAll(t, fsys, target); string(get(t, fsys, times)) != string(timeIndex(11, 11)) {
						t.Errorf("through %s, rebuilt as %x", target, get(t, fsys, times))
					}
				}
			}
		})
	}
}

func TestACleanShutdownDoesNotCloseEveryLog(t *testing.T) {
	for _, other := range []string{"__cluster_metadata-0", "orders-0.1f-delete"} {
		files := map[string][]byte{".kafka_cleanshutdown": nil, "meta.properties": nil}
		for file, content := range map[string][]byte{name: lt.Batch(0), stem + ".timeindex": nil} {
			files[strings.Replace(file, dir, other, 1)] = content
		}
		mustBeHealthy(t, filesOf(t, files), other)
	}
}

func TestIndexesThatThisEngineNeverSyncedAreOnlyANote(t *testing.T) {
	files := map[string][]byte{name: lt.Log(0, 4), stem + ".index": nil, stem + ".timeindex": nil,
		fileAt(12, ".log"): nil}
	fsys := filesOf(t, files)
	mustBeHealthy(t, fsys, dir)
	if notes := walk(t, fsys, dir, false).notes; !strings.Contains(notes[1], "after a power cut") {
		t.Errorf("notes %q", notes)
	}
	if repairAll(t, fsys, dir); string(get(t, fsys, stem+".timeindex")) != string(timeIndex(11, 11)) {
		t.Error("not rebuilt")
	}
	if files[stem+".timeindex"] = timeIndex(5, 5); faultPositions(t, filesOf(t, files), dir) != "12" {
		t.Error("an index that lost only its last entry is no fault")
	}
}

func TestSegmentsThatNeedNoLastTimeEntry(t *testing.T) {
	stamped := func(offset, timestamp int64) []byte {
		return lt.Batch(offset, batch.NewRecord{Timestamp: timestamp})
	}
	for _, c := range [][2][]byte{
		{nil, nil},            // emptied by compaction
		{stamped(0, -1), nil}, // no timestamps
		{stamped(0, 0), make([]byte, 12)},
		{append(lt.Batch(0), stamped(3, lt.Time)...), timeIndex(2, 2)}, // the largest came first
	} {
		mustBeHealthy(t, filesOf(t, map[string][]byte{name: c[0], stem + ".index": nil,
			stem + ".timeindex": c[1], fileAt(9, ".log"): nil}), dir)
	}
}

func TestTheTimeIndexShowsThatAnOffsetIndexLostEntries(t *testing.T) {
	build := func(epochOf func(offset int64) int32) map[string][]byte {
		var log []byte
		for offset := range int64(20) {
			b := lt.Batch(offset, batch.NewRecord{Timestamp: lt.Time + offset, Value: make([]byte, 4096)})
			batch.Batch(b).Stamp(offset, epochOf(offset))
			log = append(log, b...)
		}
		fsys := filesOf(t, map[string][]byte{name: log, stem + ".index": nil, fileAt(20, ".log"): nil,
			"meta.properties": nil})
		repairAll(t, fsys, dir)
		return allFiles(t, fsys)
	}
	whole := build(func(int64) int32 { return 0 })
	for _, size := range []int{0, 5 * 8} {
		files := maps.Clone(whole)
		files[stem+".index"] = whole[stem+".index"][:size]
		fsys := filesOf(t, files)
		if faultPositions(t, fsys, dir) == "" {
			t.Errorf("%d bytes are no fault", size)
		}
		repairAll(t, fsys, dir)
		unchanged(t, "rebuilding", whole, allFiles(t, fsys))
	}
	// A broker that restarts after each batch writes no offset index entry at all.
	restarted := build(func(offset int64) int32 { return int32(offset) })
	restarted[stem+".index"] = nil
	mustBeHealthy(t, filesOf(t, restarted), dir)
	// So does klog serve, in one leader epoch.
	delete(whole, "meta.properties")
	whole[stem+".index"] = nil
	mustBeHealthy(t, filesOf(t, whole), dir)
}

func TestRepairKeepsTheIndexesThatShowDamageInAnOlderSegment(t *testing.T) {
	for _, log := range [][]byte{lt.Log(0, 2), lt.Log(0, 4)[:300]} {
		files := map[string][]byte{name: log, stem + ".index": nil,
			stem + ".timeindex": timeIndex(11, 11), fileAt(12, ".log"): nil}
		fsys := filesOf(t, files)
		repairAll(t, fsys, dir)
		unchanged(t, "repairing the last segment", files, allFiles(t, fsys))
	}
}

func TestAPartitionOfKafkasNeedsATopicID(t *testing.T) {
	notes := func(files map[string][]byte) string {
		return strings.Join(walk(t, filesOf(t, files), dir, false).notes, "\n")
	}
	files := map[string][]byte{name: lt.Batch(0)}
	if got := notes(files); strings.Contains(got, "partition.metadata") {
		t.Errorf("outside Kafka's root: %s", got)
	}
	files["meta.properties"] = nil
	if got := notes(files); !strings.Contains(got, "partition.metadata: missing, so Kafka sets") {
		t.Errorf("in Kafka's root: %s", got)
	}
	files[dir+"/partition.metadata"] = nil
	expect(t, walk(t, filesOf(t, files), dir, false), "begin", "batch", "fault 0 0 "+dir+
		"/partition.metadata: at byte 0: damaged: no topic id, so Kafka does not start; copy", "end")
}
