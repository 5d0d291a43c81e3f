package transcript

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/trace"
)

// fact is an event as the JSON lists it: its type, then names and values in turn.
type fact []any

// isListed reports whether the JSON lists an event. It leaves out the batches that recovery finds
// intact, which would make every restart as large as the log, and the idle fetches of followers.
func (w *Writer) isListed(what any) bool {
	switch e := what.(type) {
	case trace.BatchChecked:
		return !e.OK
	case event.Replicated:
		return !e.Idle
	case event.Message:
		_, ok := e.Body.(event.TxnMessage)
		return ok
	case event.Positioned:
		return w.model.Run(e.Consumer).IsMember
	case event.Committed:
		return w.model.Run(e.Consumer).IsMember
	case trace.Event, event.Elected, event.ISRChanged, event.ProduceEnded, event.FetchEnded,
		event.GroupChanged, event.MemberEvent, event.CoordinatorRestarted, event.TxnChanged,
		event.OffsetsMarked, event.Call, event.TxnFailed, event.Unstable:
		return true
	}
	return false
}

// isAppendDetail reports whether an event is one of those that every append has, and that only the
// JSON reads. They are most of what a long command would keep in memory.
func isAppendDetail(what any) bool {
	switch what.(type) {
	case trace.Assigned, replica.Copying, trace.Written, trace.MarkerWritten:
		return true
	}
	return false
}

// appendEvent adds an event to a list. It names its broker and its partition, each only if there
// are several.
func (w *Writer) appendEvent(all *jsonenc.Array, number int, e event.Event) {
	if traced, ok := e.What.(trace.Event); ok {
		all.AddEntry(trace.Entry{Step: number, Event: traced})
	} else {
		f := w.factOf(e.What)
		all.Add(jsonenc.Object{"step", number, "type", f[0]})
		all.Extend(jsonenc.Object(f[1:]))
	}
	if e.Broker != "" && w.model.IsReplicated() {
		all.Extend(jsonenc.Object{"broker", e.Broker})
	}
	if e.Partition != "" {
		all.Extend(w.locate(w.model.Partition(e.Partition), nil))
	}
}

func (w *Writer) factOf(what any) fact {
	switch e := what.(type) {
	case event.Elected:
		return fact{"elected", "leader", e.Leader.String(), "leaderEpoch", int64(e.Epoch),
			"offset", e.Offset, "isr", e.ISR.Names(), "unclean", e.Unclean}
	case event.ISRChanged:
		return fact{"isr-changed", "from", e.From.Names(), "to", e.To.Names()}
	case event.Replicated:
		return fact{"replica-fetched", "follower", e.Request.From.String(), "offset", e.Request.Offset,
			"lastEpoch", int64(e.Request.LastEpoch), "batches", e.Batches,
			"highWatermark", e.Offsets.HighWatermark}
	case event.ProduceEnded:
		return fact{"produce-ended", "correlationId", int64(e.CorrelationID)}
	case event.FetchEnded:
		return fact{"fetch-ended", "offset", e.Offset}
	case event.GroupChanged:
		return groupFact(e)
	case event.MemberEvent:
		return w.memberFact(e)
	case event.Positioned:
		return fact{"positioned", "member", e.Consumer.Name, "offset", e.Offset,
			"reason", string(e.Origin)}
	case event.Committed:
		return fact{"committed", "group", w.model.Run(e.Consumer).Group.Name, "member", e.Consumer.Name,
			"auto", e.Auto, "partitions", e.Partitions, "error", e.Err.String()}
	case event.CoordinatorRestarted:
		return fact{"coordinator-restarted"}
	case event.Message:
		return messageFact(e)
	case event.TxnChanged:
		t := e.Transaction
		f := fact{"txn-state", "id", t.ID, "state", string(t.State), "producer", t.Producer.ID,
			"epoch", int64(t.Producer.Epoch)}
		if e.Cause != txn.NoCause {
			f = append(f, "reason", txnCauses[e.Cause])
		}
		return f
	case event.OffsetsMarked:
		return fact{"offsets-marked", "id", e.ID, "commit", e.Commit, "offset", e.Offset}
	case event.Call:
		return fact{"txn-call", "call", string(e.Kind), "producer", e.Name, "error", e.Outcome()}
	case event.TxnFailed:
		return fact{"txn-failed", "producer", e.Name, "fatal", e.Fatal, "error", e.Err.String()}
	case event.Unstable:
		return fact{"offset-unstable", "member", e.Consumer.Name}
	}
	return what.(fact)
}

var (
	groupEventTypes = [...]string{group.MemberAdded: "member-added",
		group.MemberReplaced: "member-replaced", group.MemberRemoved: "member-removed",
		group.RebalanceStarted: "rebalance-started", group.GenerationStarted: "generation-started",
		group.Assigned: "group-stable", group.GroupDeleted: "group-deleted"}

	causeNames = [...]string{group.Joined: "joined", group.Rejoined: "rejoined",
		group.SubscriptionChanged: "rejoined", group.Left: "left",
		group.SessionExpired: "session-expired", group.NotRejoined: "not-rejoined",
		group.NotSynced: "not-synced", group.Requested: "requested", group.Idle: "idle"}
	txnCauses = [...]string{txn.Requested: "requested", txn.Fenced: "fenced",
		txn.TimedOut: "timed-out"}
	fateNames = [...]string{event.Delivered: "delivered", event.Dropped: "dropped",
		event.Unreachable: "unreachable", event.Delayed: "delayed"}
)

func groupFact(e event.GroupChanged) fact {
	f := fact{groupEventTypes[e.Kind], "group", e.Group.Name, "generation", int64(e.Group.Generation)}
	if e.Subject.ID != "" {
		f = append(f, "member", e.Subject.Member.Name)
	}
	if e.Cause != group.NoCause {
		f = append(f, "reason", causeNames[e.Cause])
	}
	if e.Kind != group.GenerationStarted {
		return f
	}
	var names []string
	for _, share := range e.Group.Members {
		names = append(names, share.Member.Name)
	}
	return append(f, "members", names)
}

func (w *Writer) memberFact(e event.MemberEvent) fact {
	f := fact{string(e.Kind), "group", w.model.Run(e.Member).Group.Name, "member", e.Member.Name}
	switch e.Kind {
	case event.Taken, event.Revoked, event.PartitionsLost:
		return append(f, "partitions", e.Partitions)
	case event.Joining:
		return append(f, "reason", string(e.Reason))
	case event.Dismissed:
		return append(f, "error", e.Err.String())
	}
	return f
}

func messageFact(m event.Message) fact {
	body := m.Body.(event.TxnMessage)
	f := fact{string(body.API), "id", body.ID, "from", m.From.String(), "to", m.To.String(),
		"response", m.Request != 0, "fate", fateNames[m.Fate]}
	if m.Request == 0 {
		return append(f, "producer", body.Producer.ID, "epoch", int64(body.Producer.Epoch))
	}
	return append(f, "error", body.Err.String())
}
