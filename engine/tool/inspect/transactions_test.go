package inspect_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	lt "kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs"
	"kaenlog/scripts/check/testtier"
)

func fileAt(base int64, suffix string) string { return dir + "/" + segment.FileName(base, suffix) }

// txnLog builds a partition from words, each of which takes one offset: "7" is a record of producer
// 7, "7+" its COMMIT and "7-" its ABORT, "." a plain message and "_" a missing offset. A trailing
// "!" damages the batch, and "?" its header too. "|" starts a segment. Entries are producer, first
// offset, marker and last stable offset, and go to the marker's segment.
func txnLog(words string, entries ...[4]int64) map[string][]byte {
	files, offset := map[string][]byte{}, int64(0)
	for part := range strings.SplitSeq(words, "|") {
		base, log := offset, []byte{}
		files[fileAt(base, ".index")], files[fileAt(base, ".timeindex")] = nil, nil
		for word := range strings.FieldsSeq(part) {
			b := txnBatch(offset, word)
			if log = append(log, b...); b != nil {
				files[fileAt(base, ".timeindex")] = lt.Pack(lt.Time+offset, int32(offset-base))
			}
			for _, e := range entries {
				if index := fileAt(base, ".txnindex"); e[2] == offset {
					files[index] = lt.Pack(files[index], int16(0), e)
				}
			}
			offset++
		}
		files[fileAt(base, ".log")] = log
	}
	return files
}

func txnBatch(offset int64, word string) (b []byte) {
	switch producer := int64(word[0] - '0'); {
	case word == "_":
	case word[0] == '.':
		b = lt.Old(offset)
	case strings.ContainsAny(word, "+-"):
		b = lt.Marker(offset, producer, word[1] == '+')
	default:
		b = lt.Transactional(offset, producer)
	}
	if strings.HasSuffix(word, "!") {
		b[len(b)-1]++
	} else if strings.HasSuffix(word, "?") {
		copy(b, slices.Repeat([]byte{0xEE}, len(b)))
	}
	return b
}

// details collects the details of one kind.
type details struct {
	seen
	kind  string
	found []string
}

func (d *details) Detail(kind, _ string, fields ...inspect.Field) {
	var values []string
	for _, f := range fields {
		values = append(values, fmt.Sprint(f.Value))
	}
	if kind == d.kind {
		d.found = append(d.found, strings.Join(values, " "))
	}
}

func (d *details) String() string { return strings.Join(d.found, ", ") }

func abortEntries(t *testing.T, fsys vfs.FS, target string) string {
	t.Helper()
	v := &details{kind: "abortedTxn"}
	err := inspect.Walk(&inspect.Target{FS: fsys, Name: target, Entries: true}, false, v)
	if err != nil {
		t.Fatal(err)
	}
	return v.String()
}

// repairAll repairs as klog recover --force does, and returns the changes of fate.
func repairAll(t *testing.T, fsys vfs.FS, target string) string {
	t.Helper()
	v := &details{kind: "transaction"}
	_, err := inspect.Repair(&inspect.Target{FS: fsys, Name: target, Label: target},
		inspect.RepairOptions{Partition: true, CutIntactBatches: true, Details: v})
	if err != nil {
		t.Fatal(err)
	}
	return v.String()
}

// salvageAll salvages to "new", and returns the changes of fate. It must need Force exactly if
// there are any.
func salvageAll(t *testing.T, fsys vfs.FS) string {
	t.Helper()
	salvage := func(force bool) (string, error) {
		v := &details{kind: "transaction"}
		_, err := inspect.Salvage(&inspect.Target{FS: fsys, Name: dir, Label: dir},
			&inspect.Target{FS: fsys, Name: "new", Label: "new"}, inspect.SalvageOptions{Force: force}, v)
		return v.String(), err
	}
	changes, err := salvage(false)
	if changes != "" {
		if _, left := fsys.Stat("new"); !errors.Is(err, inspect.ErrOutcome) || left == nil {
			t.Fatalf("%s, but without Force: %v", changes, err)
		}
		changes, err = salvage(true)
	}
	if err != nil {
		t.Fatal(err)
	}
	return changes
}

func mustBeHealthy(t *testing.T, fsys vfs.FS, target string) {
	t.Helper()
	if faultPositions(t, fsys, target) != "" {
		t.Errorf("%s: %q", target, walk(t, fsys, target, false).all)
	}
}

type entries = [][4]int64

func TestTransactionIndexIsComparedWithTheMarkers(t *testing.T) {
	for story, c := range map[string]struct {
		log     string
		entries entries
		rebuilt string // "" for a healthy log
	}{
		"complete":                      {"7 8 7- | 8- 7 7+ |", entries{{7, 0, 2, 1}, {8, 1, 3, 4}}, ""},
		"a marker without records":      {"7- _ 8- |", nil, ""},
		"the records were compacted":    {"_ _ 7- |", entries{{7, 0, 2, 3}}, ""},
		"some records were compacted":   {"_ 7 7- |", entries{{7, 0, 2, 3}}, ""},
		"a gap may have held a COMMIT":  {"7 _ 7 7- |", entries{{7, 2, 3, 4}}, ""},
		"killed before the entry":       {"7 7- 7 7-", entries{{7, 0, 1, 2}}, ""},
		"no entry":                      {"7 7- |", nil, "7 0 1 2"},
		"no entry in the last segment":  {"7 7- 8", nil, "7 0 1 2"},
		"the first of two is missing":   {"7 7- 7 7- |", entries{{7, 2, 3, 4}}, "7 0 1 2, 7 2 3 4"},
		"records in an earlier segment": {"8 7 | . | 7- |", nil, "7 1 3 0"},
		"the entry starts too late":     {"7 7 7- |", entries{{7, 1, 2, 3}}, "7 0 2 3"},
		"it covers a committed record":  {"7 7+ 7 7- |", entries{{7, 0, 3, 4}}, "7 2 3 4"},
		"another producer":              {"7 7- |", entries{{8, 0, 1, 2}}, "7 0 1 2"},
		"last stable offset too high":   {"8 7 7- | 8+", entries{{7, 1, 2, 3}}, "7 1 2 0"},
		"an entry for a COMMIT": {"7 7+ 7 7- |", entries{{7, 0, 1, 2}, {7, 2, 3, 4}},
			"7 2 3 4"},
	} {
		t.Run(story, func(t *testing.T) {
			files := txnLog(c.log, c.entries...)
			fsys := filesOf(t, files)
			if faults := faultPositions(t, fsys, dir); (faults == "") != (c.rebuilt == "") {
				t.Errorf("faults at %q", faults)
			}
			if changes := salvageAll(t, filesOf(t, files)) + repairAll(t, fsys, dir); changes != "" {
				t.Errorf("no marker is lost, but %s", changes)
			}
			if mustBeHealthy(t, fsys, dir); c.rebuilt == "" {
				unchanged(t, "repairing", files, allFiles(t, fsys))
			} else if got := abortEntries(t, fsys, dir); got != c.rebuilt {
				t.Errorf("rebuilt as %q, want %q", got, c.rebuilt)
			}
		})
	}
}

func TestEveryTruncationOfATransactionIndexIsRebuilt(t *testing.T) {
	testtier.Require(t, testtier.CI)
	whole := txnLog("7 | 7- 8 8- | .", [4]int64{7, 0, 1, 2}, [4]int64{8, 2, 3, 4})
	index := fileAt(1, ".txnindex")
	for size := range len(whole[index]) {
		for _, target := range []string{dir, fileAt(1, ".log")} {
			files := maps.Clone(whole)
			files[index] = whole[index][:size]
			fsys := filesOf(t, files)
			if faultPositions(t, fsys, target) == "" || faultPositions(t, fsys, index) == "" {
				t.Errorf("%d bytes are no fault", size)
			}
			salvageAll(t, fsys)
			repairAll(t, fsys, target)
			for _, result := range []string{dir, "new"} {
				if got := abortEntries(t, fsys, result); got != "7 0 1 2, 8 2 3 4" {
					t.Errorf("%d bytes, through %s: %s has %q", size, target, result, got)
				}
			}
		}
	}
}

func TestRecordsBelowTheLogStartNeedNoAbortEntry(t *testing.T) {
	files := txnLog("7 | 7- 8")
	files["log-start-offset-checkpoint"] = []byte("0\n2\norders 0 1\norders 1 0\n")
	mustBeHealthy(t, filesOf(t, files), dir)

	files = txnLog("7 | 7- 8")
	files[dir+"/00000000000000000001.start"] = nil // as klog serve saves it
	mustBeHealthy(t, filesOf(t, files), dir)
}

func TestSalvageReportsRecordsThatChangeTheirFate(t *testing.T) {
	for story, c := range map[string]struct {
		log           string
		entries       entries
		changes, want string
	}{
		"ABORT, then COMMIT": {"7 7 7-? 7 7+", entries{{7, 0, 2, 3}}, "", "7 0 2 3"},
		"COMMIT, then ABORT": {"7 7+? | 7 7-", entries{{7, 2, 3, 4}}, "7 0 0 committed aborted",
			"7 0 3 4"},
		"ABORT, then ABORT": {"7 7-! 7 7-", entries{{7, 0, 1, 2}, {7, 2, 3, 4}}, "",
			"7 0 1 2, 7 2 3 4"},
		"COMMIT, then COMMIT": {"7 7+! 7 7+", nil, "", ""},
		"the last ABORT": {"7 7-! 8 8-", entries{{7, 0, 1, 2}, {8, 2, 3, 4}}, "",
			"7 0 1 2, 8 2 3 4"},
		"the last COMMIT":               {"7 7+! .", nil, "7 0 0 committed open", ""},
		"perhaps the last COMMIT":       {"7 7+? .", nil, "7 0 0 unknown open", ""},
		"an ABORT without its entry":    {"7 7-! 7 7+", nil, "7 0 0 unknown committed", ""},
		"only records":                  {"7 8 7? 7- 8+", entries{{7, 0, 3, 1}}, "", "7 0 3 1"},
		"an ABORT that ended a segment": {"7 _ | 7 7+", entries{{7, 0, 1, 2}}, "", "7 0 1 2"},
		"two markers":                   {"7 7-? 7 7+? 7 8 7+ 8+", entries{{7, 0, 1, 2}}, "", "7 0 1 2"},
		"two ABORTs in one hole": {"7 8 8-? .? 7-? 7 7+", entries{{8, 1, 2, 0}, {7, 0, 4, 5}}, "",
			"8 1 2 0, 7 0 4 5"},
		"an ABORT alone in its segment": {"7 | 7-? | 7 7+", entries{{7, 0, 1, 2}}, "", "7 0 1 2"},
		"a COMMIT, and then an ABORT": {"7 7+? 7 7-? 7 7+", entries{{7, 2, 3, 4}},
			"7 0 0 committed aborted", "7 0 3 4"},
	} {
		t.Run(story, func(t *testing.T) {
			fsys := filesOf(t, txnLog(c.log, c.entries...))
			changes := salvageAll(t, fsys)
			if got := abortEntries(t, fsys, "new"); changes != c.changes || got != c.want {
				t.Errorf("changes %q, entries %q; want %q, %q", changes, got, c.changes, c.want)
			}
			mustBeHealthy(t, fsys, "new")
		})
	}
}

func TestWithoutIndexesTheEarlierFateIsUnknown(t *testing.T) {
	withoutIndexes := map[string][]byte{name: txnLog("7 7-? 7 7+")[name]}
	withoutSegment := txnLog("7 | 7- | 7 7+")
	delete(withoutSegment, fileAt(1, ".log"))
	for _, files := range []map[string][]byte{withoutIndexes, withoutSegment} {
		if got := salvageAll(t, filesOf(t, files)); got != "7 0 0 unknown committed" {
			t.Errorf("got %q", got)
		}
	}
}

func TestACutReportsRecordsThatChangeTheirFate(t *testing.T) {
	for story, c := range map[string]struct {
		log           string
		entries       entries
		target        string
		changes, want string
	}{
		"a torn ABORT":         {"7 | 7 7-!", entries{{7, 0, 2, 3}}, dir, "", "7 0 2 3"},
		"a torn COMMIT, alone": {"7 | 7+!", nil, dir, "7 0 0 committed open", ""},
		"markers behind the damage": {"7 8 9 9+ .! 7+ 8-", entries{{8, 1, 6, 7}}, dir,
			"7 0 0 committed open, 8 1 1 aborted open", ""},
		"an ABORT that never reached the disk": {"7 _", entries{{7, 0, 1, 2}}, dir,
			"7 0 0 aborted open", ""},
		"a rolled segment's ABORT": {"7 7-! | 7 7+", entries{{7, 0, 1, 2}}, name,
			"", "7 0 1 2"},
		"a rolled segment's COMMIT": {"7 7+! | . | 7 7-", entries{{7, 3, 4, 5}}, name,
			"7 0 0 committed aborted", "7 0 4 5"},
		"outside any transaction": {"7 7- .!", entries{{7, 0, 1, 2}}, dir, "", "7 0 1 2"},
	} {
		t.Run(story, func(t *testing.T) {
			files := txnLog(c.log, c.entries...)
			files[fileAt(2, ".snapshot")] = lt.Snapshot(7)
			fsys := filesOf(t, files)
			changes := repairAll(t, fsys, c.target)
			if got := abortEntries(t, fsys, dir); changes != c.changes || got != c.want {
				t.Errorf("changes %q, entries %q; want %q, %q", changes, got, c.changes, c.want)
			}
			if _, err := fsys.Stat(fileAt(2, ".snapshot")); err == nil && c.target == name {
				t.Error("a snapshot that includes the lost marker stayed")
			}
			mustBeHealthy(t, fsys, dir)
		})
	}
}

// Invariants: whatever the log and its transaction index hold, a salvage and a cut leave no fault.
func FuzzTransactions(f *testing.F) {
	f.Add([]byte{0, 1, 2, 9, 3, 4, 6, 0, 5}, lt.Aborted(7, 0, 2))
	f.Add([]byte{0, 8, 0, 7, 1, 9, 2, 5}, lt.Aborted(7, 2, 6))
	for n := range int64(100) {
		choices := sha256.Sum256(lt.Pack(n))
		f.Add(choices[:16], lt.Aborted(7+n%2, n%3, 2+n%5))
	}
	words := strings.Fields("7 8 7- 8- 7+ 8+ 7-! 8? _ |")
	f.Fuzz(func(t *testing.T, choices, index []byte) {
		log := "7"
		for _, n := range choices[:min(len(choices), 64)] {
			log += " " + strings.Replace(words[int(n)%len(words)], "|", "| 7", 1)
		}
		files := txnLog(log)
		files[fileAt(0, ".txnindex")] = index
		fsys := filesOf(t, files)
		salvageAll(t, fsys)
		mustBeHealthy(t, fsys, "new")
		for _, file := range slices.Sorted(maps.Keys(files)) {
			if strings.HasSuffix(file, ".log") {
				repairAll(t, fsys, file)
			}
		}
		mustBeHealthy(t, fsys, dir)
	})
}

func TestALogStartThatKafkaWouldIgnoreIsReported(t *testing.T) {
	for checkpoint, want := range map[string]bool{"0\n0\n": true, "0\n1\norders 0 1\n": false} {
		files := txnLog(". .")
		files[dir+"/00000000000000000001.start"], files["meta.properties"] = nil, nil
		files["log-start-offset-checkpoint"] = []byte(checkpoint)
		got := fmt.Sprint(walk(t, filesOf(t, files), dir, false).notes)
		if strings.Contains(got, "Kafka ignores this file") != want {
			t.Errorf("%q: %s", checkpoint, got)
		}
	}
}

func TestAnEmptyTopicsFileIsAFault(t *testing.T) {
	for text, healthy := range map[string]bool{"": false, "0\n1\norders id\n": false,
		"0\n1\norders AQIDBAUGBwgJCgsMDQ4PEA\n": true} {
		fsys := filesOf(t, map[string][]byte{"topic-metadata": []byte(text)})
		if got := faultPositions(t, fsys, "topic-metadata"); (got == "") != healthy {
			t.Errorf("%q: faults at %q", text, got)
		}
	}
}
