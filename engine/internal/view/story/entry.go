package story

import (
	"slices"

	"kaenlog/engine/internal/text/jsonenc"
)

// The fates of a message.
const (
	delivered = "delivered"
	dropped   = "dropped" // the network lost it, or its addressee was down
	failed    = "error"   // a response with an error code
	waiting   = "waiting" // a request that the broker has parked
	delayed   = "held"    // a request that stays in the network
)

// entry is an event of the story: a message, or something that happens at one actor.
type entry struct {
	id       int // from 1; 0 until its step ends
	timeMs   int64
	kind     string
	from, to *actor // to is nil for a local event, and from too for the clock

	fate, err      string // of a message
	request, cause *entry // the request that a response answers; the message that led to this

	partitions  []*partition
	records     []*record
	label, text string
	weight      int
	isKey       bool
	changes     jsonenc.Array
	draft       *draft // takes its changes, if not nil

	refusal    string  // of a request: why the broker has written nothing
	landing    string  // of a request: the sentence of its append, about its partition
	isRetry    bool    // of a request: its producer has sent the batch before
	isDoubled  bool    // of a request: the broker has written its records a second time
	parked     *parked // of a request that waits
	wantsNoAck bool    // of a request with acks=0

	held    row    // of a request that stays in the network
	isLate  bool   // of a request: it was held, and arrives now
	isFirst bool   // of a request for a producer id: the producer has none yet
	subject string // of a transaction's request: what it asks to do

	loss     string      // why a record is lost, if the leader no longer has it after this event
	lastLoss string      // the end of that sentence, if this event takes the last copy from a follower
	idle     func() bool // if it reports true when the step ends, the event is left out
}

// row identifies a row of the state.
type row struct{ table, id string }

// add makes a row. Fields are names and values in turn.
func (s *Story) add(e *entry, r row, fields ...any) {
	s.rows = append(s.rows, r)
	s.set(e, r, fields...)
}

// set changes some fields of a row.
func (s *Story) set(e *entry, r row, fields ...any) { s.change(e, r, jsonenc.Object(fields)) }

func (s *Story) remove(e *entry, r row) { s.change(e, r, nil) }

// change encodes at once, so that even one huge step stays within the limit.
func (s *Story) change(e *entry, r row, fields any) {
	if s.full {
		return
	}
	if e.draft != nil {
		set, _ := fields.(jsonenc.Object)
		e.draft.add(r, set)
		return
	}
	before := len(e.changes)
	e.changes.Add(jsonenc.Object{"table", r.table, "id", r.id, "set", fields})
	s.spend(len(e.changes) - before)
}

// spend counts bytes of the current step against the limit.
func (s *Story) spend(bytes int) {
	s.pendingBytes += bytes
	s.full = int64(len(s.setup)+len(s.steps)+s.pendingBytes) > s.maxBytes
}

func (e *entry) json() jsonenc.Object {
	return jsonenc.Object{"id", e.id, "timeMs", e.timeMs, "kind", e.kind,
		"from", e.from.ref(), "to", e.to.ref(), "fate", orNull(e.fate), "error", orNull(e.err),
		"request", e.request.ref(), "cause", e.cause.ref(), "partitions", partitionIDs(e.partitions),
		"records", recordIDs(e.records), "label", e.label, "text", e.text,
		"weight", e.weight, "key", e.isKey, "changes", e.changes}
}

// concern adds a record and its partition to an event.
func (e *entry) concern(r *record) {
	if e.records = append(e.records, r); !slices.Contains(e.partitions, r.partition) {
		e.partitions = append(e.partitions, r.partition)
	}
}

// ref returns the event's id, or null if there is no event or it was left out.
func (e *entry) ref() any {
	if e == nil || e.id == 0 {
		return nil
	}
	return e.id
}

func orNull(text string) any {
	if text == "" {
		return nil
	}
	return text
}

func partitionIDs(all []*partition) (ids []string) {
	for _, p := range all {
		ids = append(ids, p.id)
	}
	return ids
}

func recordIDs(all []*record) (ids []string) {
	for _, r := range all {
		ids = append(ids, r.id)
	}
	return ids
}
