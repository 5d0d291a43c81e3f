package sim

import "kaenlog/engine/segment"

// Lookup reports how this broker's log finds an offset.
//
// Errors: ErrDown; those of segment.Log.Lookup.
func (n *Node) Lookup(offset int64) (segment.Lookup, error) {
	if !n.Up() {
		return segment.Lookup{}, ErrDown
	}
	n.cluster.work += n.logBytes // the most that it can read, also if it fails
	return n.Log().Lookup(offset)
}
