package broker

import (
	"fmt"
	"hash/fnv"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/request"
)

// DiffersFromOriginal reports whether a batch that was acknowledged as a duplicate has other keys,
// values or headers than the stored one. It is false if cleaning has removed any of that one's.
func (b *Broker) DiffersFromOriginal(e request.Entry) bool {
	p, sent := b.Partition(e.Partition), batch.Batch(e.Records)
	if p == nil {
		return false
	}
	data, err := p.Log.Read(e.Base, 1)
	stored := batch.Batch(data)
	if err != nil || len(data) == 0 || stored.BaseOffset() != e.Base ||
		stored.Count() != sent.Count() {
		return false
	}
	var sums [2]uint64 // the two may differ in their codecs and timestamps
	for i, records := range [...]batch.Batch{sent, stored} {
		hash := fnv.New64a()
		err := b.cfg.Codec.Stored.Walk(records, func(it batch.Iter) error {
			for it.Next() {
				r := it.Record()
				for _, field := range [...][]byte{r.Key, r.Value, r.RawHeaders} {
					fmt.Fprintf(hash, "%t %d %s", field == nil, len(field), field)
				}
			}
			return it.Err()
		})
		if sums[i] = hash.Sum64(); err != nil {
			return false
		}
	}
	return sums[0] != sums[1]
}
