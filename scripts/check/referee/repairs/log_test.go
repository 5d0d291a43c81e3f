package repairs

import (
	"fmt"
	"strings"

	"kaenlog/engine/batch"
)

// script is the log of every partition, one batch for each word. A and B are transactional
// producers, and "+" and "-" their COMMIT and ABORT markers. A codec's name is a plain batch
// with that codec. "|" is where Kafka rolls. Transactions overlap each other and the rolls, and a
// producer's next marker may be the same kind, the other kind or absent.
const script = `
	plain idempotent gzip A B A- idempotent |
	B+ A lz4 A+ B B- zstd |
	A snappy A- A B A- B |
	B+ A idempotent A+ plain B B-`

const (
	topic           = "orders"
	recordsPerBatch = 2
	logStart        = 2 // DeleteRecords removes the first batch
	idempotentID    = 1000

	// Records are stamped in 2100. Then a marker, which has the broker's clock, is never the largest
	// timestamp of a segment, and the idempotent producer never expires.
	firstTimestamp = 4102444800000
)

// logBatch is one word of the script.
type logBatch struct {
	word        string
	offset, end int64
	segment     int64 // its base offset
	sequence    int32 // of an idempotent batch
	aborted     bool
}

func (b logBatch) isMarker() bool { return strings.ContainsAny(b.word, "+-") }

// producer returns "A" or "B", or "" outside a transaction.
func (b logBatch) producer() string {
	if producerID(b.word[:1]) < 0 {
		return ""
	}
	return b.word[:1]
}

// producerID returns the id that a new cluster gives a transactional producer, or -1.
func producerID(name string) int64 { return int64(strings.Index("AB", name)) }

var batches, segments = parseScript()

func parseScript() (all []logBatch, bases []int64) {
	offset, sequence := int64(0), int32(0)
	for words := range strings.SplitSeq(script, "|") {
		bases = append(bases, offset)
		for word := range strings.FieldsSeq(words) {
			b := logBatch{word: word, offset: offset, segment: bases[len(bases)-1], sequence: sequence}
			if offset += recordsPerBatch; b.isMarker() {
				offset = b.offset + 1
			} else if word == "idempotent" {
				sequence += recordsPerBatch
			}
			b.end = offset
			all = append(all, b)
		}
	}
	aborts := map[string]bool{}
	for i := len(all) - 1; i >= 0; i-- {
		if b := &all[i]; b.isMarker() {
			aborts[b.producer()] = b.word[1] == '-'
		} else {
			b.aborted = aborts[b.producer()]
		}
	}
	return all, bases
}

func logEnd() int64 { return batches[len(batches)-1].end }

func timestampAt(offset int64) int64 { return firstTimestamp + 10*offset }

// recordAt returns the record at an offset. Every second key repeats, for compaction to remove.
func recordAt(offset int64) batch.NewRecord {
	key := fmt.Sprintf("k%02d", offset)
	if offset%2 == 0 {
		key = "dup"
	}
	return batch.NewRecord{Timestamp: timestampAt(offset), Key: []byte(key),
		Value: fmt.Appendf(nil, "v%02d", offset)}
}

// ranges formats ascending offsets as "2..5 7".
func ranges(offsets []int64) string {
	var parts []string
	for i := 0; i < len(offsets); i++ {
		first := offsets[i]
		for i+1 < len(offsets) && offsets[i+1] == offsets[i]+1 {
			i++
		}
		parts = append(parts, strings.TrimSuffix(fmt.Sprint(first, "..", offsets[i]),
			fmt.Sprint("..", first)))
	}
	return strings.Join(parts, " ")
}
