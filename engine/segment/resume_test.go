package segment_test

import (
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

var (
	afterKill      = segment.Config{IndexIntervalBytes: 150, RestartAsKafka: true}
	afterCleanStop = segment.Config{IndexIntervalBytes: 150, RestartAsKafka: true, CleanStop: true}
)

// addStamped appends a batch of 100 bytes for each timestamp, given as a distance from now.
func addStamped(t *testing.T, l *segment.Log, times ...int64) {
	t.Helper()
	for _, ms := range times {
		add(t, l, sized(t, l.End(), now+ms, 100))
	}
}

// wantIndexes compares the first segment's index files with pairs of numbers: offset and position,
// and distance from now and offset.
func wantIndexes(t *testing.T, fsys vfs.FS, offsets, times [][2]int32) {
	t.Helper()
	var index, timeIndex []byte
	for _, e := range offsets {
		index = append(index, logtest.Pack(e[0], e[1])...)
	}
	for _, e := range times {
		timeIndex = append(timeIndex, logtest.Pack(now+int64(e[0]), e[1])...)
	}
	wantBytes(t, "index", get(t, fsys, file(0, segment.IndexSuffix)), index)
	wantBytes(t, "time index", get(t, fsys, file(0, segment.TimeIndexSuffix)), timeIndex)
}

// stoppedTwice returns a log of eight batches whose indexes show a stop after the fourth.
func stoppedTwice(t *testing.T) vfs.FS {
	fsys := memory(t)
	l := open(t, fsys, afterKill)
	addStamped(t, l, 0, 1, 2, 3)
	shut(t, l)
	wantIndexes(t, fsys, [][2]int32{{2, 200}}, [][2]int32{{2, 2}, {3, 3}})
	l = open(t, fsys, afterCleanStop)
	addStamped(t, l, 4, 5, 6, 7)
	shut(t, l)
	return fsys
}

func TestACleanStopCompletesTheTimeIndexAndAStartContinuesIt(t *testing.T) {
	fsys := stoppedTwice(t)
	for range 2 {
		wantIndexes(t, fsys, [][2]int32{{2, 200}, {6, 600}},
			[][2]int32{{2, 2}, {3, 3}, {6, 6}, {7, 7}})
		shut(t, open(t, fsys, afterCleanStop))
	}
}

func TestAStartAfterAKillRebuildsTheIndexesAndCountsFromThere(t *testing.T) {
	fsys := stoppedTwice(t)
	l := open(t, fsys, afterKill)
	addStamped(t, l, 0, 0, 0)
	shut(t, l)
	wantIndexes(t, fsys, [][2]int32{{2, 200}, {4, 400}, {6, 600}, {10, 1000}},
		[][2]int32{{2, 2}, {4, 4}, {6, 6}, {7, 7}})
}

func TestByDefaultCloseAddsNoTimeEntry(t *testing.T) {
	fsys := memory(t)
	l := open(t, fsys, segment.Config{})
	addStamped(t, l, 0)
	shut(t, l)
	wantIndexes(t, fsys, nil, nil)
}

func TestAStartAfterACleanStopScansAllOnlyIfSomethingIsWrong(t *testing.T) {
	const log, index, times = segment.LogSuffix, segment.IndexSuffix, segment.TimeIndexSuffix
	cut := func(n int) func([]byte) []byte { return func(b []byte) []byte { return b[:len(b)-n] } }
	for story, c := range map[string]struct {
		suffix             string
		damage             func([]byte) []byte
		scanned, end, torn int64
	}{
		"nothing is wrong":          {log, cut(0), 0, 8, 0},
		"a torn tail":               {log, cut(1), 7, 7, 99},
		"a lost batch":              {log, cut(100), 7, 7, 0},
		"the indexed batch is lost": {log, cut(200), 6, 6, 0},
		"half an offset entry":      {index, cut(4), 8, 8, 0},
		"a lost time entry":         {times, cut(12), 8, 8, 0},
		"preallocated zeros": {index, func(b []byte) []byte {
			return append(b, make([]byte, 8)...)
		}, 8, 8, 0},
		"an entry for another batch": {index, func(b []byte) []byte {
			return logtest.Overwrite(b, 12, int32(700))
		}, 8, 8, 0},
	} {
		t.Run(story, func(t *testing.T) {
			fsys := stoppedTwice(t)
			put(t, fsys, file(0, c.suffix), c.damage(get(t, fsys, file(0, c.suffix))))
			var scanned int64
			l, err := segment.Open(fsys, dir, afterCleanStop, func(batch.Batch) { scanned++ })
			if err != nil {
				t.Fatal(err)
			}
			if scanned != c.scanned || l.End() != c.end || l.TornBytes() != c.torn {
				t.Errorf("scanned %d batches, log end %d, %d torn bytes", scanned, l.End(), l.TornBytes())
			}
			shut(t, l)
		})
	}
}
