package partition_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/partition"
	"kaenlog/scripts/check/testtier"
)

var txnSeeds = flag.Int("txn.seeds", 24, "histories of TestRandomTransactions in the full tier")

// modelEntry is a record or a marker. Its position in the model is its offset.
type modelEntry struct {
	producer       int64 // -1 for a plain record
	key            string
	marker, commit bool
}

// txnModel is a log that is never cleaned, beside the real one.
type txnModel struct {
	*txnLog
	rnd     *rand.Rand
	entries []modelEntry
	cleaned int64 // compaction has not touched the offsets from here on
}

// markerOf returns the offset of the marker that decides a record, or the log end.
func (m *txnModel) markerOf(offset int64) int64 {
	id := m.entries[offset].producer
	for ; offset < int64(len(m.entries)); offset++ {
		if e := m.entries[offset]; e.marker && e.producer == id {
			break
		}
	}
	return offset
}

func (m *txnModel) check() {
	stable := m.HighWatermark()
	var committed []int64
	for i, e := range m.entries {
		switch offset := int64(i); {
		case e.marker || offset >= stable:
		case e.producer >= 0 && m.markerOf(offset) >= m.HighWatermark():
			stable = offset
		case e.producer < 0 || m.entries[m.markerOf(offset)].commit:
			committed = append(committed, offset)
		}
	}
	if got := m.LastStableOffset(); got != max(stable, m.Start()) {
		m.t.Fatalf("the last stable offset is %d, want %d", got, max(stable, m.Start()))
	}
	got := m.committed(1 + m.rnd.IntN(600))
	for _, offset := range got {
		if offset < stable && !slices.Contains(committed, offset) || m.entries[offset].producer >= 0 &&
			!m.entries[m.markerOf(offset)].commit {
			m.t.Fatalf("read_committed sees offset %d of %v", offset, m.entries)
		}
	}
	for i, offset := range committed {
		superseded := slices.ContainsFunc(committed[i+1:], func(later int64) bool {
			return later < m.cleaned && m.entries[later].key == m.entries[offset].key
		})
		if offset >= m.Start() && !superseded && !slices.Contains(got, offset) {
			m.t.Fatalf("read_committed misses offset %d of %v", offset, m.entries)
		}
	}
}

func (m *txnModel) step() {
	id, key := m.rnd.Int64N(3), string(rune('a'+m.rnd.IntN(4)))
	s := m.state(id)
	switch n := m.rnd.IntN(100); {
	case n < 30:
		m.must(m.try(partition.ProduceRules{}, id, s.Epoch, s.LastSequence+1, key).Err)
		m.entries = append(m.entries, modelEntry{producer: id, key: key})
	case n < 35:
		b, _ := batch.Append(nil, batch.NoProducer,
			[]batch.NewRecord{{Timestamp: m.nowMs, Key: []byte(key), Value: []byte("v")}})
		m.must(m.Append(b, 1).Err)
		m.entries = append(m.entries, modelEntry{producer: -1, key: key})
	case n < 55: // producer 0 keeps its epoch, as in version 1
		marker := partition.Marker{ProducerID: id, ProducerEpoch: s.Epoch + int16(min(id, 1)),
			Commit: m.rnd.IntN(2) == 0}
		m.must(m.AppendMarker(marker).Err)
		m.entries = append(m.entries, modelEntry{producer: id, marker: true, commit: marker.Commit})
	case n < 70:
		m.AdvanceHighWatermark(m.LogEnd() - m.rnd.Int64N(3))
	case n < 77:
		m.must(m.Roll())
	case n < 85:
		m.reopen(m.rnd.IntN(2) == 0)
	case n < 89:
		m.truncate()
	case n < 98:
		m.nowMs += 6
		r, err := m.Compact(partition.Compaction{DeleteRetentionMs: 10})
		m.must(err)
		m.cleaned = max(m.cleaned, r.End)
	default:
		m.must(m.AdvanceLogStart(m.Start() + m.rnd.Int64N(1+(m.HighWatermark()-m.Start())/2)))
		m.must(m.Retain(partition.Retention{Ms: -1, Bytes: -1}))
	}
}

func (m *txnModel) reopen(clean bool) {
	start, before := m.Start(), m.Producers()
	aborted, err := m.Aborted(start, m.LogEnd())
	m.must(err)
	m.stop(clean)
	m.verify()
	m.open(clean)
	m.must(m.AdvanceLogStart(start))
	byID := func(a, b partition.ProducerState) int { return int(a.ID - b.ID) }
	after := slices.SortedFunc(slices.Values(m.Producers()), byID)
	abortedAfter, err := m.Aborted(start, m.LogEnd())
	if slices.SortFunc(before, byID); !slices.Equal(before, after) || err != nil ||
		!slices.Equal(aborted, abortedAfter) {
		m.t.Fatalf("a restart turns %v %v into %v %v", before, aborted, after, abortedAfter)
	}
}

func (m *txnModel) truncate() {
	offset := max(m.LogEnd()-m.rnd.Int64N(6), m.HighWatermark())
	if offset > m.Start() {
		m.must(m.TruncateTo(offset))
		m.entries = m.entries[:m.LogEnd()]
	}
}

// After each step, read_committed sees the committed records that compaction has not superseded,
// and no other. A restart changes nothing, and klog verify passes.
func TestRandomTransactions(t *testing.T) {
	testtier.Require(t, testtier.CI)
	seeds := *txnSeeds
	if !testtier.Includes(testtier.Full) {
		seeds = 4
	}
	for seed := range uint64(seeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			cfg := []partition.Config{inScenario, inServe}[seed%2]
			cfg.SegmentBytes = 700
			m := &txnModel{txnLog: openTxnLog(t, cfg), rnd: rand.New(rand.NewPCG(seed, 0))}
			for range 150 {
				m.step()
				m.check()
			}
		})
	}
}
