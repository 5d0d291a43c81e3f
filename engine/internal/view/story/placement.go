package story

import (
	"slices"

	"kaenlog/engine/internal/text/jsonenc"
)

// maxPlacedKeys is how many keys of a send the table placements lists.
const maxPlacedKeys = 8

// placement is where a key's hash led when its topic had count partitions.
type placement struct {
	count     int
	partition *partition
}

// showPlacement reports how a new send's records got their partitions. Those with the same key, and
// those without one, are listed once.
func (s *Story) showPlacement(e *entry) {
	queued := s.queued
	if s.queued = nil; len(queued) == 0 || len(queued) != len(e.records) {
		return // the story is full, or a demo has made the batches
	}
	records := slices.Clone(e.records) // into the order of queued
	slices.SortFunc(records, func(a, b *record) int { return a.ID - b.ID })
	topic := records[0].partition.Topic
	var keys jsonenc.Array
	seen := map[any]bool{}
	for i, r := range records {
		var key, hash, before any
		if r.Key != nil {
			key = string(r.Key)
		}
		if seen[key] {
			continue
		}
		by := "turn"
		if !s.isPartitioning {
			by = "sender"
		} else if r.Key != nil {
			by, hash = "hash", queued[i].Hash
			at, now := keyIn{topic, string(r.Key)}, placement{len(topic.Partitions), r.partition}
			if old, ok := s.placements[at]; ok && old.count != now.count {
				before = jsonenc.Object{"count", old.count, "partition", old.partition.id}
			}
			s.placements[at] = now
		}
		if seen[key] = true; len(seen) <= maxPlacedKeys {
			keys.Add(jsonenc.Object{"record", r.id, "by", by, "hash", hash,
				"partition", r.partition.id, "before", before})
		}
	}
	if s.model.IsPartitioned() {
		s.add(e, row{"placements", "last"}, "actor", e.from.id, "count", len(topic.Partitions),
			"keys", keys, "total", len(seen))
	}
}
