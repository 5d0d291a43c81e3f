package model

// What a group has achieved, from the senders' point of view. A record is handled once the group
// has processed it, or has stored it in a dead-letter topic.

// topicKey identifies the records whose order matters to each other.
type topicKey struct {
	topic *Topic
	key   string
}

// HasHandled reports whether the group has processed a record, or stored it in a dead-letter topic.
func (g *Group) HasHandled(r *Record) bool { return g.histories[r].isHandled() }

func (h History) isHandled() bool { return h.Times > 0 || h.IsDeadLettered }

// LatencyMs returns the time from a record's send until the group first handled it. An acknowledged
// record that is not handled yet counts until nowMs, unless compaction has removed it. Any other
// has no latency.
func (g *Group) LatencyMs(r *Record, nowMs int64) int64 {
	switch history := g.histories[r]; {
	case history.isHandled():
		return history.handledMs - r.SentMs
	case r.Acknowledged() && r.cleaned != Compacted:
		return nowMs - r.SentMs
	}
	return 0
}

// checkOrder must be called when the group first processes a record.
func (g *Group) checkOrder(r *Record) {
	if r.Key == nil || r.Topic == nil {
		return
	}
	key := topicKey{r.Topic, string(r.Key)}
	if r.ID < g.newestProcessed[key] {
		g.OutOfOrder = append(g.OutOfOrder, r)
		return
	}
	g.newestProcessed[key] = r.ID
}
