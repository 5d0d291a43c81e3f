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

// entry is one item of the story: a message, or something that happens at one actor.
type entry struct {
	id         int // counts from 1, and is 0 until the step ends
	timeMs     int64
	kind       string
	from       *actor // nil for the clock and for routine traffic
	to         *actor // nil unless the entry is a message
	cause      *entry // the message that led to this entry
	partitions []*partition
	records    []*record
	label      string
	text       string
	weight     int
	isKey      bool
	changes    jsonenc.Array
	draft      *draft // if not nil, the entry is a placeholder, and its changes go to this draft

	// Only a message has these fields.
	fate    string
	err     string
	request *entry // the request that this response answers
	requestDetails

	// If this entry takes a record from the leader, loss is the clause that explains why. If it takes
	// the last copy from a follower, lastLoss is added to that explanation.
	loss     string
	lastLoss string

	// If idle reports true when the step ends, the entry is left out. It may be nil.
	idle func() bool
}

// requestDetails is what later entries need to know about a request.
type requestDetails struct {
	refusal    string  // why the broker has refused it
	landing    string  // the sentence for its append, which explains the choice of partition
	manner     string  // how it is sent: whether again, and with which acks or new producer id
	subject    string  // what a transaction's request asks to do
	parked     *parked // nil unless it has had to wait for its response
	held       row     // its row while it is held up in the network
	isEdited   bool    // a script has chosen the bytes of its frame
	isRetry    bool    // its producer has sent the batch before
	isDoubled  bool    // the broker has written its records a second time
	wantsNoAck bool    // it has acks=0
	isLate     bool    // it arrives after it was held up
	isFirst    bool    // it asks for a producer id, and the producer has none yet
}

func (e *entry) isIdle() bool { return e.idle != nil && e.idle() }

// takeChanges moves the encoded changes of another entry to the end of this one's.
func (e *entry) takeChanges(from *entry) {
	if len(e.changes) == 0 {
		e.changes = from.changes
	} else if len(from.changes) > 0 {
		e.changes = append(e.changes, ',')
		e.changes = append(e.changes, from.changes...)
	}
	from.changes = nil
}

func (e *entry) json() jsonenc.Object {
	return jsonenc.Object{
		"id", e.id,
		"timeMs", e.timeMs,
		"kind", e.kind,
		"from", e.from.ref(),
		"to", e.to.ref(),
		"fate", orNull(e.fate),
		"error", orNull(e.err),
		"request", e.request.ref(),
		"cause", e.cause.ref(),
		"partitions", partitionIDs(e.partitions),
		"records", recordIDs(e.records),
		"label", e.label,
		"text", e.text,
		"weight", e.weight,
		"key", e.isKey,
		"changes", e.changes,
	}
}

// concern adds a record and its partition to the entry.
func (e *entry) concern(r *record) {
	e.records = append(e.records, r)
	if !slices.Contains(e.partitions, r.partition) {
		e.partitions = append(e.partitions, r.partition)
	}
}

// ref returns the entry's id, or null if there is no entry or it was left out.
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
