package model

import "bytes"

// readSet tells reads apart as an application could: by partition, offset, key and value. It can
// have millions, so it copies a key and a value only where a log has lost a record and used its
// offset again.
type readSet struct {
	first  map[place]*Record
	reused map[reusedPlace]bool
}

type place struct {
	partition *Partition
	offset    int64
}

type reusedPlace struct {
	place
	key, value         string
	nullKey, nullValue bool
}

func newReadSet() readSet { return readSet{map[place]*Record{}, map[reusedPlace]bool{}} }

func (r Read) place() place { return place{r.Record.Batch.Partition, r.Offset} }

func (r Read) reusedPlace() reusedPlace {
	key, value := r.Record.Key, r.Record.Value
	return reusedPlace{r.place(), string(key), string(value), key == nil, value == nil}
}

func (s readSet) has(r Read) bool {
	same := func(a, b []byte) bool { return bytes.Equal(a, b) && (a == nil) == (b == nil) }
	first := s.first[r.place()]
	return first != nil &&
		(same(first.Key, r.Record.Key) && same(first.Value, r.Record.Value) || s.reused[r.reusedPlace()])
}

func (s readSet) add(r Read) {
	if s.first[r.place()] == nil {
		s.first[r.place()] = r.Record
	} else if !s.has(r) {
		s.reused[r.reusedPlace()] = true
	}
}
