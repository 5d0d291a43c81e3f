package inspect_test

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

var segmentSuffixes = []string{".log", ".index", ".timeindex", ".txnindex"}

// kafkaSwapStates returns the directory before and after each rename by which Kafka's cleaner
// replaces the old segments with cleaned's segment 0. The swap is committed in state 4.
func kafkaSwapStates(files, cleaned map[string][]byte, old ...int64) []map[string][]byte {
	files = maps.Clone(files)
	for _, suffix := range segmentSuffixes {
		files[fileAt(0, suffix+".cleaned")] = cleaned[fileAt(0, suffix)]
	}
	states := []map[string][]byte{maps.Clone(files)}
	rename := func(base int64, from, to string) {
		for _, suffix := range segmentSuffixes {
			if content, ok := files[fileAt(base, suffix+from)]; ok {
				delete(files, fileAt(base, suffix+from))
				files[fileAt(base, suffix+to)] = content
				states = append(states, maps.Clone(files))
			}
		}
	}
	rename(0, ".cleaned", ".swap")
	for _, base := range old {
		rename(base, "", ".deleted")
	}
	rename(0, ".swap", "")
	return states
}

func offsetsOf(s *seen) (offsets string) {
	for _, line := range s.all {
		if fields := strings.Fields(line); fields[0] == "batch" {
			offsets += fields[2][:1]
		}
	}
	return offsets
}

func TestEveryStepOfKafkasSwapIsReadAsKafkaLoadsIt(t *testing.T) {
	aborted := [4]int64{7, 1, 3, 4}
	before := txnLog("8 7 8+ | 7- 8 | 8+ | 9", aborted)
	for story, c := range map[string]struct{ cleaned, swapped, final string }{
		"all old segments overlap it": {"_ 7 _ 7- 8 8+", "13456", "13456"},
		"the last one is beyond it":   {"_ 7 _ 7- _ _", "1356", "136"},
	} {
		for i, files := range kafkaSwapStates(before, txnLog(c.cleaned, aborted), 0, 3, 5) {
			t.Run(fmt.Sprint(story, " ", i), func(t *testing.T) {
				want := c.final
				if i < 4 {
					want = "0123456"
				} else if _, kept := files[fileAt(5, ".log")]; kept {
					want = c.swapped
				}
				fsys := filesOf(t, files)
				repairAll(t, fsys, dir)
				unchanged(t, "repairing", files, allFiles(t, fsys))
				salvageAll(t, fsys)
				for _, target := range []string{dir, "new"} {
					mustBeHealthy(t, fsys, target)
					got, entries := offsetsOf(walk(t, fsys, target, false)), abortEntries(t, fsys, target)
					if got != want || entries != "7 1 3 4" {
						t.Errorf("%s has offsets %s and entries %q, want %s", target, got, entries, want)
					}
				}
			})
		}
	}
}

func TestTheIndexesOfAKafkaSwapAreRebuiltUnderTheirNames(t *testing.T) {
	cleaned := txnLog("_ 7 7-", [4]int64{7, 1, 2, 3})
	broken := maps.Clone(cleaned)
	broken[stem+".timeindex"], broken[stem+".txnindex"] = nil, nil
	before := txnLog("7 7 7- | 8", [4]int64{7, 0, 2, 3})
	before["meta.properties"] = nil
	want := kafkaSwapStates(before, cleaned, 0)[4:]
	for i, files := range kafkaSwapStates(before, broken, 0)[4:] {
		fsys := filesOf(t, files)
		if faults := faultPositions(t, fsys, dir); faults != "0 0" {
			t.Errorf("step %d: faults at %q", i, faults)
		}
		repairAll(t, fsys, dir)
		unchanged(t, fmt.Sprint("step ", i), want[i], allFiles(t, fsys))
	}
}

func TestAnEmptyKafkaSwapReplacesOnlyItsOwnSegment(t *testing.T) {
	files := kafkaSwapStates(txnLog("7 | 7 | 7"), nil, 0, 1)[4]
	if got := offsetsOf(walk(t, filesOf(t, files), dir, false)); got != "12" {
		t.Errorf("offsets %s", got)
	}
}

func TestADamagedKafkaSwapIsAFault(t *testing.T) {
	states := kafkaSwapStates(txnLog("7 7 7 | 7"), txnLog("_ 7 7!"), 0)
	for state, want := range map[int]string{4: "0123", 5: "13"} { // 5 has no old segment
		fsys := filesOf(t, states[state])
		salvageAll(t, fsys)
		got := offsetsOf(walk(t, fsys, "new", false))
		if got != want || faultPositions(t, fsys, dir) == "" {
			t.Errorf("state %d: salvaged offsets %s, want %s and a fault", state, got, want)
		}
	}
}

func TestAStraySwapIsOnlyMentioned(t *testing.T) {
	files := txnLog("7 7 | 7")
	files[name+".swap"] = txnLog("_ 7")[name]
	fsys := filesOf(t, files)
	salvageAll(t, fsys)
	mentioned := slices.ContainsFunc(walk(t, fsys, dir, false).notes, func(note string) bool {
		return strings.Contains(note, ".swap: leftover")
	})
	if !mentioned || !bytes.Equal(get(t, fsys, "new"+name[len(dir):]), files[name]) {
		t.Errorf("mentioned: %v; salvaged %q", mentioned, walk(t, fsys, "new", false).all)
	}
}
