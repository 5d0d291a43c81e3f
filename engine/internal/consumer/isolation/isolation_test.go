package isolation

import (
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/partition"
)

// logOf builds a batch at each offset. A word is a producer's digit, followed by c or a for its
// marker; "-" is a batch outside transactions.
func logOf(t *testing.T, words string) (log []batch.Batch) {
	for offset, word := range strings.Fields(words) {
		from := batch.Producer{ID: int64(word[0] - '0')}
		if word == "-" {
			from = batch.NoProducer
		}
		b, err := batch.Append(nil, from, []batch.NewRecord{{Value: []byte(word)}})
		if err != nil {
			t.Fatal(err)
		}
		if len(word) > 1 {
			b = kafkafmt.NewMarker(from.ID, 0, 0, word[1] == 'c', 0)
		} else if word != "-" {
			kafkafmt.SetTransactional(b)
		}
		batch.Batch(b).Stamp(int64(offset), 0)
		log = append(log, b)
	}
	return log
}

func TestAConsumerDropsFromEachListedOffsetToTheAbortMarker(t *testing.T) {
	log := logOf(t, "1 1c 1 2 - 1 1a 1 2a 1c")
	list := []partition.AbortedTransaction{{ProducerID: 2, FirstOffset: 3},
		{ProducerID: 1, FirstOffset: 2}}
	for from := range log { // a fetch may start inside a transaction
		var got []int
		overlapping := slices.DeleteFunc(slices.Clone(list), func(a partition.AbortedTransaction) bool {
			return a.ProducerID == 1 && from > 6
		})
		for i, dropped := range Dropped(log[from:], overlapping) {
			if dropped {
				got = append(got, from+i)
			}
		}
		want := slices.DeleteFunc([]int{2, 3, 5}, func(offset int) bool { return offset < from })
		if !slices.Equal(got, want) {
			t.Errorf("from offset %d it drops %v, want %v", from, got, want)
		}
	}
}

func TestTheNextMarkerOfItsProducerDecidesOnABatch(t *testing.T) {
	want := []Outcome{Committed, Aborted, None, None, None, Open, None}
	if got := Outcomes(logOf(t, "1 2 - 1c 1a 1 2a")); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOnlyAMarkerBelowTheHighWatermarkMovesTheLastStableOffset(t *testing.T) {
	log := logOf(t, "- 1 2 1c 2a")
	for highWatermark, want := range []int64{0, 1, 1, 1, 2, 5} {
		if got := LastStable(log, 0, int64(highWatermark)); got != want {
			t.Errorf("at high watermark %d it is %d, want %d", highWatermark, got, want)
		}
	}
}
