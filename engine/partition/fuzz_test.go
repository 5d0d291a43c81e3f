package partition_test

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

// The bits of a fuzzed partition's configuration.
const (
	batchesLarge  = 1 << iota // max.message.bytes is above segment.bytes
	madeRight                 // FuzzProduce corrects the batches' lengths and CRCs
	sequencesWrap             // FuzzStory starts with a producer near its last sequence
)

// session is one fuzzed partition, and the model that it is compared with.
type session struct {
	*broker
	book *book
}

func newSession(t *testing.T, shape uint8) *session {
	const segmentBytes = 700
	maxMessage := int64(500)
	if shape&batchesLarge != 0 {
		maxMessage = 1500
	}
	b, _ := openMemory(t, func(c *partition.Config) {
		c.SegmentBytes, c.MaxMessageBytes = segmentBytes, maxMessage
	})
	return &session{broker: b, book: newBook(maxMessage, segmentBytes)}
}

// compare checks the result of a batch, and the log end after it, against the model.
func (s *session) compare(r partition.Result, records []byte, acks int16) {
	code, base := s.book.produce(records, acks)
	if kerr.CodeOf(r.Err) != code || r.Base != base || s.LogEnd() != s.book.end {
		s.t.Fatalf("got %+v and log end %d; want code %d, base offset %d and log end %d, for\n%x",
			r, s.LogEnd(), code, base, s.book.end, records)
	}
}

// holds checks the partition as a whole: what a reader gets is what was acknowledged.
func (s *session) holds(when string) {
	t, l := s.t, s.book
	if s.LogEnd() != l.end || s.HighWatermark() != l.end || s.Start() != 0 || s.TornBytes() != 0 ||
		!slices.Equal(s.Segments(), l.bases) {
		t.Fatalf("%s: offsets %d to %d, high watermark %d, segments %d; want end %d, segments %d", when,
			s.Start(), s.LogEnd(), s.HighWatermark(), s.Segments(), l.end, l.bases)
	}
	got := s.stored()
	if len(got) != len(l.log) {
		t.Fatalf("%s: %d batches are stored, want %d", when, len(got), len(l.log))
	}
	next := int64(0)
	for i, b := range got {
		if !bytes.Equal(b, l.log[i].Batch) || b.BaseOffset() != next {
			t.Fatalf("%s: batch %d is stored at %d as\n%x, want at %d\n%x", when, i, b.BaseOffset(), b,
				next, l.log[i].Batch)
		}
		next = b.LastOffset() + 1
	}
	if ids := s.ProducerIDs(); len(ids) != len(l.writers) {
		t.Fatalf("%s: producers %d are known, want %d", when, ids, len(l.writers))
	}
	for id, w := range l.writers {
		want := fmt.Sprintf("epoch %d:", w.epoch)
		for _, b := range w.batches[max(0, len(w.batches)-5):] {
			want += fmt.Sprintf(" %d..%d", b.BaseSequence(), b.LastSequence())
		}
		if got := s.window(id); got != want {
			t.Fatalf("%s: the window of %d is %s, want %s", when, id, got, want)
		}
	}
}

// restart closes the partition and opens it again.
func (s *session) restart() {
	cfg := s.cfg
	s.broker = s.again(func(c *partition.Config) {
		c.SegmentBytes, c.MaxMessageBytes = cfg.SegmentBytes, cfg.MaxMessageBytes
	})
	s.book.restart()
}

// joinBatches makes an input of FuzzProduce, in which each batch follows its 16-bit size.
func joinBatches(batches ...[]byte) []byte {
	var input []byte
	for _, b := range batches {
		input = binary.BigEndian.AppendUint16(input, uint16(len(b)))
		input = append(input, b...)
	}
	return input
}

// splitBatches is the reverse of joinBatches. The last batch may be shorter than its size says.
func splitBatches(input []byte) [][]byte {
	var batches [][]byte
	for len(input) >= 2 {
		end := min(2+int(binary.BigEndian.Uint16(input)), len(input))
		batches = append(batches, bytes.Clone(input[2:end]))
		input = input[end:]
	}
	return batches
}

// Invariants, whatever bytes a client sends as its batches. The expected results come from book, a
// model of the partition:
//
//  1. Nothing panics.
//  2. Each batch gets the model's error code and base offset.
//  3. The log end moves by the batches that were accepted and by nothing else.
//  4. Reading the whole log gives the accepted batches in their order, byte for byte apart from
//     what is the broker's, at offsets without a hole; the segments are those of Kafka's rules.
//  5. The producers' windows are those of the accepted batches.
//  6. Closed and opened again, 4 holds, and 5 of the batches of the last segment.
func FuzzProduce(f *testing.F) {
	addProduceSeeds(f)
	f.Fuzz(func(t *testing.T, input []byte, shape uint8) {
		if len(input) > 1<<14 {
			return // a dozen batches do
		}
		s := newSession(t, shape)
		for _, records := range splitBatches(input) {
			if shape&madeRight != 0 && len(records) >= batch.HeaderSize {
				// Bytes that were changed at random then reach the checks after these two.
				put32(records, atLength, int32(len(records)-batch.LengthPrefix))
				fixCRC(records)
			}
			s.compare(s.send(records), records, partition.AcksLeader)
		}
		s.holds("after the last batch")
		s.restart()
		s.holds("opened again")
	})
}

func addProduceSeeds(f *testing.F) {
	add := func(shape uint8, batches ...[]byte) { f.Add(joinBatches(batches...), shape) }
	sized := func(valueBytes int) []byte {
		return build(batch.NoProducer, 1, string(make([]byte, valueBytes)))
	}
	stamped := func(maxTimestamp int64) []byte {
		b := plain(1)
		put64(b, 35, maxTimestamp)
		return b
	}
	seventh := numbered(1000, 0, 7, 1) // of a producer never seen
	changed := func(at int, bits byte) []byte {
		b := bytes.Clone(seventh)
		b[at] ^= bits
		return b
	}
	half := sized(280) // two fill a segment exactly
	if len(half) != 350 {
		f.Fatalf("half a segment is %d bytes", len(half))
	}
	var six [][]byte
	for i := range int32(6) {
		six = append(six, numbered(1000, 0, i, 1))
	}

	add(0)
	add(0, seventh)
	add(0, plain(2), nil, seventh[:60], plain(1))
	add(0, append(six, six[1], six[0], seventh, numbered(1000, 1, 0, 2), numbered(1000, 1, 0, 2))...)
	add(0, sized(500))
	add(batchesLarge, sized(800))
	add(0, half, half, half)
	add(madeRight, stamped(now-8*day), plain(1)) // so old that the next batch rolls
	add(madeRight, stamped(-7), plain(1))        // no timestamp, which makes no segment old
	add(madeRight, changed(atCount+3, 3), seventh)
	add(madeRight, changed(atAttributes+1, 1), seventh)    // compressed
	add(madeRight, changed(atAttributes+1, 0x20), seventh) // control
	add(madeRight, changed(atProducerID, 0x80), seventh)   // no producer id
}
