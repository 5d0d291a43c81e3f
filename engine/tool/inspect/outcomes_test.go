package inspect_test

import (
	"errors"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	lt "kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs"
)

// history is a random log of three producers' transactions, all of which have ended.
type history struct {
	words     []string // see txnLog
	entries   entries
	committed []int64 // the offsets of the records that a read_committed consumer gets
}

func randomHistory(random *rand.Rand) (h history) {
	open := map[int64][]int64{}
	end := func(producer int64) {
		marker, records := int64(len(h.words)), open[producer]
		delete(open, producer)
		if random.IntN(2) == 0 {
			h.words = append(h.words, string(rune('0'+producer))+"+")
			h.committed = append(h.committed, records...)
			return
		}
		stable := marker + 1
		for _, others := range open {
			stable = min(stable, others[0])
		}
		h.words = append(h.words, string(rune('0'+producer))+"-")
		h.entries = append(h.entries, [4]int64{producer, records[0], marker, stable})
	}
	for range 12 {
		producer := 7 + random.Int64N(3)
		if open[producer] != nil && random.IntN(2) == 0 {
			end(producer)
			continue
		}
		open[producer] = append(open[producer], int64(len(h.words)))
		h.words = append(h.words, string(rune('0'+producer)))
	}
	for _, producer := range slices.Sorted(maps.Keys(open)) {
		end(producer)
	}
	slices.Sort(h.committed)
	return h
}

// readCommitted returns what a read_committed consumer gets from a partition directory.
func readCommitted(t *testing.T, fsys vfs.FS, dir string) []int64 {
	var log []byte
	files, err := fsys.ReadDir(dir)
	for _, f := range files {
		if strings.HasSuffix(f.Name, ".log") {
			log = append(log, get(t, fsys, dir+"/"+f.Name)...)
		}
	}
	var index abortEntryList
	if err == nil {
		err = inspect.Walk(&inspect.Target{FS: fsys, Name: dir, Entries: true}, false, &index)
	}
	if err != nil {
		t.Fatal(err)
	}
	offsets, _ := lt.ReadCommitted(log, index.aborted)
	return offsets
}

type abortEntryList struct {
	seen
	aborted []lt.Abort
}

func (c *abortEntryList) Detail(kind, _ string, fields ...inspect.Field) {
	if kind == "abortedTxn" {
		c.aborted = append(c.aborted,
			lt.Abort{ProducerID: fields[0].Value.(int64), FirstOffset: fields[1].Value.(int64)})
	}
}

func TestASalvageThatSucceedsChangesNoOutcome(t *testing.T) {
	restored := 0
	for seed := range uint64(300) {
		random := rand.New(rand.NewPCG(seed, 0))
		h := randomHistory(random)
		want, onlyAborts := h.committed, true
		for _, offset := range random.Perm(len(h.words))[:1+seed%3] {
			onlyAborts = onlyAborts && strings.HasSuffix(h.words[offset], "-")
			h.words[offset] += []string{"!", "?"}[random.IntN(2)]
			want = slices.DeleteFunc(want, func(kept int64) bool { return kept == int64(offset) })
		}
		log := strings.Join(slices.Insert(h.words, 1+random.IntN(len(h.words)-1), "|"), " ")
		fsys := filesOf(t, txnLog(log, h.entries...))
		_, err := inspect.Salvage(&inspect.Target{FS: fsys, Name: dir},
			&inspect.Target{FS: fsys, Name: "new"}, inspect.SalvageOptions{}, &seen{})
		if errors.Is(err, inspect.ErrOutcome) && !onlyAborts {
			continue
		} else if err != nil {
			t.Fatalf("%s: %v", log, err)
		}
		if got := readCommitted(t, fsys, "new"); !slices.Equal(got, want) {
			t.Errorf("%s: a consumer gets %v, want %v", log, got, want)
		}
		mustBeHealthy(t, fsys, "new")
		if onlyAborts {
			restored++
		}
	}
	if restored < 10 {
		t.Errorf("only %d logs had nothing but ABORT markers to restore", restored)
	}
}
