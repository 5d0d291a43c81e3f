package repairs

import (
	"math"
	"slices"
	"testing"

	"kaenlog/scripts/check/referee/recording"
)

// served is what a broker serves from one partition, as offsets.
type served struct {
	records   []int64 // to a consumer from the log start on
	committed []int64 // to one with read_committed
	byTime    []int64 // that a search for their own timestamp finds
	newWrite  int64   // where the idempotent producer's next batch is stored
}

func (s served) addTo(facts *recording.Facts, name string) {
	facts.Add(name+": records", ranges(s.records))
	facts.Add(name+": committed", ranges(s.committed))
	facts.Add(name+": found by time", ranges(s.byTime))
	facts.Add(name+": new write at", s.newWrite)
}

// outcome is what klog says about a repaired partition.
type outcome struct {
	damage
	reports []item  // of the repairs
	kept    []int64 // the records that dump lists, including markers
	end     int64
}

func (i item) covers(offset int64) bool {
	return offset >= i.FirstOffset && (i.LastOffset == nil || offset <= *i.LastOffset)
}

// predict applies the reports to the script.
func (o outcome) predict(t *testing.T, start int64) served {
	s := served{newWrite: o.end}
	stable := int64(math.MaxInt64)
	for _, i := range o.reports {
		if i.Now == "open" {
			stable = min(stable, i.FirstOffset)
		}
	}
	for _, b := range batches {
		for offset := max(b.offset, start); offset < b.end; offset++ {
			if !slices.Contains(o.kept, offset) {
				if !o.reportsLoss(offset) {
					t.Errorf("%s: offset %d is gone, and no report says so", o.name, offset)
				}
			} else if !b.isMarker() {
				s.records = append(s.records, offset)
				if o.fate(t, b) == "committed" && offset < stable {
					s.committed = append(s.committed, offset)
				}
			}
		}
	}
	s.byTime = s.records
	return s
}

func (o outcome) fate(t *testing.T, b logBatch) string {
	fate := "committed"
	if b.aborted {
		fate = "aborted"
	}
	for _, i := range o.reports {
		if i.Type == "transaction" && i.ProducerID == producerID(b.word) && i.covers(b.offset) {
			if i.Was != fate && i.Was != "unknown" {
				t.Errorf("%s: offset %d was %s, but is reported as %s", o.name, b.offset, fate, i.Was)
			}
			fate = i.Now
		}
	}
	return fate
}

func (o outcome) reportsLoss(offset int64) bool {
	if o.swapStep > 0 && offset < segments[active] {
		return compacted(offset)
	}
	return slices.ContainsFunc(o.reports, func(i item) bool {
		cutOff := i.Type == "recovered" && offset >= i.NextOffset
		return cutOff || (i.Type == "lost" || i.Type == "gap") && i.covers(offset)
	})
}

// compacted reports whether the cleaner may remove a record: it is aborted, or its key repeats.
func compacted(offset int64) bool {
	b := batches[slices.IndexFunc(batches, func(b logBatch) bool { return b.end > offset })]
	return !b.isMarker() && (b.aborted || string(recordAt(offset).Key) == "dup")
}

// nextSequence returns the sequence after the idempotent producer's last batch that was kept. If a
// snapshot remembers a batch that was lost, Kafka takes a write with it for a duplicate.
func (o outcome) nextSequence() (sequence int32) {
	for _, b := range batches {
		if b.word == "idempotent" && slices.Contains(o.kept, b.end-1) {
			sequence = b.sequence + recordsPerBatch
		}
	}
	return sequence
}
