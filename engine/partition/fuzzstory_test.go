package partition_test

import (
	"bytes"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
)

// story reads what happens to a partition from bytes: a turn is one byte that says what, and
// some that say with what. Bytes that are out read as 0.
type story struct {
	*session
	script []byte
}

func (s *story) byte() byte {
	if len(s.script) == 0 {
		return 0
	}
	b := s.script[0]
	s.script = s.script[1:]
	return b
}

// pick gives a number from 0 to n-1.
func (s *story) pick(n int) int { return int(s.byte()) % n }

func (s *story) acks() int16 { return []int16{1, 0, -1, 1, 0, 1, -1, 2}[s.pick(8)] }

// produce sends a batch. If together is set, the batch is only appended, and shares a later sync.
func (s *story) produce(together bool, acks int16, records []byte) {
	if together {
		s.compare(s.Append(records, acks), records, acks)
	} else {
		s.compare(s.Produce(records, acks), records, acks)
	}
}

// flush syncs and publishes all that was appended.
func (s *story) flush() {
	s.must(s.Flush(s.LogEnd()))
	s.AdvanceHighWatermark(s.FlushedEnd())
}

// next makes the batch that is due from a producer, moved by some sequences.
func (s *story) next(id int64, epoch int16, moved int32, n int) []byte {
	first := int32((int64(s.book.next(id, epoch)) + int64(moved)) & (1<<31 - 1))
	return numbered(id, epoch, first, n)
}

func (s *story) epochOf(id int64) int16 {
	if w := s.book.writers[id]; w != nil {
		return w.epoch
	}
	return 0
}

// turn lets one thing happen.
func (s *story) turn() {
	what := s.byte()
	together := what&0x80 != 0
	id := int64(s.pick(4)) - 1 // -1: a producer without an id
	epoch := s.epochOf(id)
	switch what % 12 {
	case 0, 1: // what is due
		n := 1 + s.pick(8)
		if id < 0 {
			s.produce(together, s.acks(), plain(n))
		} else {
			s.produce(together, s.acks(), s.next(id, epoch, 0, n))
		}
	case 2: // a batch that was sent before, whoever sent it
		if len(s.book.log) > 0 {
			b := bytes.Clone(s.book.log[len(s.book.log)-1-s.pick(len(s.book.log))].Batch)
			batch.Batch(b).Stamp(0, -1)
			s.produce(together, s.acks(), b)
		}
	case 3: // a gap, or half an overlap
		s.produce(together, s.acks(), s.next(id, epoch, int32(int8(s.byte())), 1+s.pick(5)))
	case 4: // a new epoch, from 0 or not
		s.produce(together, s.acks(), numbered(id, epoch+1, int32(s.pick(2)), 1+s.pick(3)))
	case 5: // a late one of an old epoch
		s.produce(together, s.acks(), s.next(id, epoch-1, 0, 1))
	case 6: // a large one
		s.produce(together, s.acks(), build(batch.NoProducer, 1, string(make([]byte, 4*int(s.byte())))))
	case 7: // a damaged one
		b := s.next(max(id, 0), epoch, 0, 2)
		at := s.pick(len(b))
		b[at] ^= 1 << s.pick(8)
		if s.pick(2) == 1 {
			fixCRC(b)
		}
		s.produce(together, s.acks(), b)
	case 8: // several batches without a producer id
		acks := s.acks()
		for range s.pick(4) {
			s.produce(together, acks, plain(1+s.pick(2)))
		}
	case 9: // bytes that are no batch
		var records []byte
		for range s.pick(16) {
			records = append(records, s.byte())
		}
		s.produce(together, partition.AcksLeader, records)
	case 10:
		s.flush()
	case 11:
		s.flush()
		s.restart()
	}
}

// nearTheEnd is a stored batch after which producer 2 has four sequences left before 0.
func nearTheEnd(t testing.TB) batch.Batch {
	b := batch.Batch(numbered(2, 0, 1<<31-9, 5))
	b.Stamp(0, 0)
	return b
}

// begin opens the partition over a segment that producer 2 has written nearly all of its
// sequences before, so that a story can get to where they wrap.
func (s *story) begin() {
	s.broker.Close()
	stored := nearTheEnd(s.t)
	name := s.dir + "/" + segment.FileName(0, segment.LogSuffix)
	f, err := s.fs.OpenAppend(name)
	if err != nil {
		s.t.Fatal(err)
	}
	if _, err := f.Append(stored); err != nil {
		s.t.Fatal(err)
	}
	if err := f.Close(); err != nil {
		s.t.Fatal(err)
	}
	s.book.store(stored)
	cfg := s.cfg
	s.broker = open(s.t, s.fs, s.dir, func(c *partition.Config) { *c = cfg })
}

// Invariants: those of FuzzProduce, over many restarts and with any acks, for batches that are
// mostly good. Three producers with ids and one without send them in order, twice, too early, too
// late, from old and new epochs and near the end of the sequences, too large or damaged.
func FuzzStory(f *testing.F) {
	for _, script := range storySeeds {
		f.Add(script, uint8(0))
		f.Add(script, uint8(sequencesWrap))
	}
	f.Fuzz(func(t *testing.T, script []byte, shape uint8) {
		if len(script) > 400 {
			return // a hundred turns
		}
		s := &story{session: newSession(t, shape), script: script}
		if shape&sequencesWrap != 0 {
			s.begin()
		}
		for len(s.script) > 0 {
			s.turn()
		}
		s.flush()
		s.holds("at the end")
		s.restart()
		s.holds("opened again")
	})
}

// storySeeds are scripts; a row is a turn.
var storySeeds = [][]byte{
	{},
	{
		0, 0, 2, 0, // a batch without an id
		0, 1, 2, 0,
		0, 1, 0, 1, // acks 0
		0x80, 3, 3, 0, // producer 2, together with
		2, 3, 0, 0, // the same once more
		4, 3, 0, 0, 1,
		5, 3, 0,
		3, 3, 1, 0, 0, // a gap
		3, 3, 255, 0, 0, // half an overlap
	},
	{0, 1, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0,
		2, 1, 4, 0, // the fifth back
		2, 1, 5, 0, // the sixth
	},
	{0, 2, 7, 0, 11, 0, 2, 2, 0, 0, 0, 2, 7, 0, 0, 2, 7, 0, 0, 2, 7, 0, 11, 0, 2, 2, 3, 0},
	{6, 0, 80, 0, 6, 0, 100, 0, 6, 0, 150, 0, 6, 0, 255, 0},
	{7, 1, 0, 0, 1, 0, 7, 1, 60, 1, 1, 0, 7, 1, 30, 2, 0, 1},
	{0x80, 0, 0, 3, 0, 1, 0, 10, 0, 8, 0, 2, 2, 1, 0},
	{0, 1, 0, 0, 9, 0, 8, 0, 0, 0, 4, 1, 2, 3, 4, 0, 1, 0, 0},
	{0, 3, 2, 0, 0, 3, 3, 0, 11, 0, 2, 3, 0, 0, 0, 3, 0, 0, 2, 3, 1, 0},
}
