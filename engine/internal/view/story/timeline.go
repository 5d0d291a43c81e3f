package story

import (
	"slices"

	"kaenlog/engine/internal/text/jsonenc"
)

// sizeLimit bounds the size of a story's JSON. A story that reaches it takes no more entries.
type sizeLimit struct {
	maxBytes     int64
	endedBytes   int // the size of the setup and of the steps that have ended
	pendingBytes int // the least that the current step will take
	isReached    bool
}

// spend counts bytes of the current step against the limit.
func (l *sizeLimit) spend(bytes int) {
	l.pendingBytes += bytes
	l.check(l.pendingBytes)
}

// check sets isReached if a step of this size does not fit.
func (l *sizeLimit) check(stepBytes int) {
	if int64(l.endedBytes+stepBytes) > l.maxBytes {
		l.isReached = true
	}
}

// timeline holds the entries in order. Those of the current step can still change, and are encoded
// when the step ends.
type timeline struct {
	limit   *sizeLimit
	startMs int64 // when the story of the current cluster began
	nowMs   int64

	setup       jsonenc.Array // the changes that come before the first step
	steps       jsonenc.Array
	lastPartPos int      // where the entries of the last Part begin in steps
	ended       []*entry // the entries in steps

	pending    []*entry // the entries of the current step
	counted    int      // how many of pending dropIdle has counted against the limit
	setupIndex int      // where the current cluster's setup entry is in pending
	busy       []*actor // the actors that are handling a message
}

// add adds an entry to the step. Its cause is the message that its actor is handling, if any.
func (t *timeline) add(kind string, at *actor) *entry {
	e := &entry{timeMs: t.nowMs, kind: kind, from: at, weight: usual}
	if at != nil {
		e.cause = at.handling
	}
	t.pending = append(t.pending, e)
	return e
}

// addUncaused adds an entry that no message has caused.
func (t *timeline) addUncaused(kind string, at *actor, label string) *entry {
	e := t.add(kind, at)
	e.cause = nil
	e.label = label
	return e
}

// addSetup adds the first entry of a cluster.
func (t *timeline) addSetup(nowMs int64) *entry {
	t.startMs = nowMs
	t.nowMs = nowMs
	t.setupIndex = len(t.pending)
	return t.add("setup", nil)
}

// mergeIntoSetup removes the entries after the setup entry, and moves their changes to it. It
// returns the setup entry.
func (t *timeline) mergeIntoSetup() *entry {
	setup := t.pending[t.setupIndex]
	for _, e := range t.pending[t.setupIndex+1:] {
		setup.takeChanges(e)
	}
	t.pending = t.pending[:t.setupIndex+1]
	return setup
}

// last returns the step's last entry, or nil.
func (t *timeline) last() *entry {
	if len(t.pending) == 0 {
		return nil
	}
	return t.pending[len(t.pending)-1]
}

// beforeLast returns the entry before the last one. The step must have at least two.
func (t *timeline) beforeLast() *entry { return t.pending[len(t.pending)-2] }

// lastKept returns the step's last entry that cannot be left out as idle, or nil.
func (t *timeline) lastKept() *entry {
	for _, v := range slices.Backward(t.pending) {
		if v.idle == nil {
			return v
		}
	}
	return nil
}

// contains reports whether any entry of the step matches.
func (t *timeline) contains(matches func(*entry) bool) bool {
	return slices.ContainsFunc(t.pending, matches)
}

// moveToEnd makes a message the step's last entry, unless its receiver has acted since it arrived.
// It reports whether the message is last.
func (t *timeline) moveToEnd(message *entry) bool {
	for i, e := range slices.Backward(t.pending) {
		if e.from == message.to {
			break
		}
		if e == message {
			t.pending = slices.Delete(t.pending, i, i+1)
			t.pending = append(t.pending, message)
			return true
		}
	}
	return false
}

// receive makes a message the cause of what its receiver does next.
func (t *timeline) receive(message *entry) {
	message.to.handling = message
	t.busy = append(t.busy, message.to)
}

// clearCauses notes that no message so far is the cause of what happens next.
func (t *timeline) clearCauses() {
	for _, a := range t.busy {
		a.handling = nil
	}
	t.busy = t.busy[:0]
}

// dropIdle frees the entries that will be left out, and counts the others against the limit. That
// bounds the memory of a long wait.
func (t *timeline) dropIdle() {
	const leastEntryBytes = 150 // the names of its fields, and their shortest values
	from := min(t.counted, len(t.pending))
	kept := slices.DeleteFunc(t.pending[from:], (*entry).isIdle)
	t.counted = from + len(kept)
	t.pending = t.pending[:t.counted]
	t.limit.spend(leastEntryBytes * len(kept))
}

// takeSetup makes the first cluster's setup entry the state before the first step.
func (t *timeline) takeSetup() {
	if t.setup != nil || len(t.pending) == 0 || t.limit.isReached {
		return
	}
	t.setup = t.pending[0].changes
	t.pending = t.pending[1:]
	t.limit.endedBytes += len(t.setup)
}

// numberEntries assigns ids to the entries of the step that are not idle, and returns them.
func (t *timeline) numberEntries() []*entry {
	t.takeSetup()
	step := make([]*entry, 0, len(t.pending))
	for _, e := range t.pending {
		if !e.isIdle() {
			step = append(step, e)
			e.id = len(t.ended) + len(step)
		}
	}
	return step
}

// endPart encodes the result of numberEntries. A part that exceeds the limit is left out whole.
func (t *timeline) endPart(part Part, step []*entry) {
	resolveWeights(step)
	if !part.IsOpen {
		chooseKey(step)
	}
	var encoded jsonenc.Array
	for _, e := range step {
		encoded.Add(e.json())
		e.changes = nil
		e.idle = nil
	}
	t.limit.check(len(encoded))
	if !t.limit.isReached {
		t.appendPart(part, encoded)
		t.ended = append(t.ended, step...)
	}
	t.pending = nil
	t.counted = 0
	t.limit.pendingBytes = 0
}

func (t *timeline) appendPart(part Part, encoded jsonenc.Array) {
	if part.Continues {
		open := t.steps[:len(t.steps)-len("]")]
		if len(encoded) > 0 && open[len(open)-1] != '[' {
			open = append(open, ',')
		}
		open = append(open, encoded...)
		t.steps = append(open, ']')
	} else {
		t.steps.Add(encoded)
	}
	t.lastPartPos = len(t.steps) - len("]") - len(encoded)
	t.limit.endedBytes = len(t.setup) + len(t.steps)
}

func (t *timeline) lastPart() jsonenc.Array {
	return t.steps[t.lastPartPos : len(t.steps)-len("]")]
}

func (t *timeline) json() jsonenc.Object {
	t.takeSetup()
	return jsonenc.Object{"setup", t.setup, "steps", t.steps, "complete", !t.limit.isReached}
}
