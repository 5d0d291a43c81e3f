package producer_test

import (
	"testing"

	"kaenlog/engine/producer"
)

func TestExpireKeepsTheOtherWindowsAndTheirOrder(t *testing.T) {
	const count = 1000 // several chunks
	table := producer.NewTable()
	for id := range int64(count) {
		table.Update(id, 0, producer.Appended{LastOffset: id, TimestampMs: id % 4})
	}
	idle := func(_, newestMs int64) bool { return newestMs <= 2 }
	if expired := table.ExpireIf(idle); len(expired) != 750 {
		t.Fatalf("%d expired", len(expired))
	}
	for id := range int64(count) {
		table.Update(count+id, 0, producer.Appended{LastOffset: count + id})
	}
	previous := int64(-1)
	for _, id := range table.IDs() {
		w, _ := table.Window(id)
		if id <= previous || id < count && id%4 != 3 || w.Len() != 1 || w.At(0).LastOffset != id {
			t.Fatalf("producer %d after %d has %+v", id, previous, w)
		}
		previous = id
	}
	if table.Len() != 250+count {
		t.Errorf("%d producers", table.Len())
	}
}
