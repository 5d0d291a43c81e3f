package partition

import "kaenlog/engine/segment"

// Lookup reports how a read finds the batch with an offset: see segment.Log.Lookup.
func (p *Partition) Lookup(offset int64) (segment.Lookup, error) { return p.log.Lookup(offset) }

// Index returns the offset index of the segment with an offset: see segment.Log.Index.
func (p *Partition) Index(offset int64) ([]segment.IndexEntry, error) { return p.log.Index(offset) }
