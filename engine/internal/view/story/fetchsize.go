package story

import (
	"math"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/kerr"
)

// showSize shows a fetch that sets max bytes or min bytes, and what decided the size of its
// response. Any other fetch, and one that fails, removes the row.
func (n *fetchNarrator) showSize(e *entry, f event.Fetch) {
	r := row{"fetches", "last"}
	var minBytes, maxBytes, outcome any
	least := min(f.MinBytes, f.MaxBytes)
	if f.HasMinBytes {
		minBytes = least
	}
	if f.MaxBytes < math.MaxInt32 {
		maxBytes = f.MaxBytes
	}
	if minBytes == nil && maxBytes == nil || f.Err != kerr.None || e.fate == dropped {
		n.tables.hide(e, r)
		return
	}
	l := e.partitions[0].replicas[n.model.Broker(f.Broker).ID]
	consumer := e.from
	bytes := 0
	if e.request != nil {
		consumer = e.to
		for _, b := range f.Batches {
			bytes += len(b)
		}
		switch {
		case bytes > f.MaxBytes:
			outcome = "oversized"
		case bytes > 0 && isFull(l, f):
			outcome = "full"
		case minBytes == nil:
			outcome = "all"
		case bytes < least:
			outcome = "expired"
		default:
			outcome = "enough"
		}
	}
	fields := []any{
		"actor", consumer.id,
		"replica", l.id,
		"offset", f.Offset,
		"minBytes", minBytes,
		"maxBytes", maxBytes,
		"bytes", bytes,
		"outcome", outcome,
	}
	// Every change has the whole row, so that a picture can look ahead.
	n.tables.showWhole(e, r, fields...)
}

// isFull reports whether a response with batches has left out one that could be read.
func isFull(l *log, f event.Fetch) bool {
	readable := f.Offsets.HighWatermark
	if f.ReadCommitted {
		readable = f.LastStable
	}
	rest := l.From(f.End())
	return len(rest) > 0 && rest[0].Last < readable
}
