package txn

import (
	"fmt"
	"math"
	"strconv"
)

// lastUsableEpoch is the highest that a producer gets. The one above it is kept for a marker.
const lastUsableEpoch = math.MaxInt16 - 1

// Init handles an InitProducerId request. A running producer sends its current
// id and epoch, and a new one sends NoProducer. An open transaction is aborted
// first, and the request gets ErrConcurrent until its markers are written.
func (c *Coordinator) Init(id string, timeoutMs int32, current Producer,
	nowMs int64) (Producer, error) {
	t, err := c.findToInit(id, timeoutMs, current)
	if err != nil {
		return NoProducer, err
	}
	if t.State == Ongoing { // its producer may still be running
		if err := c.abort(t, Fenced, nowMs); err != nil {
			return NoProducer, err
		}
	}
	if t.isPrepared() {
		return NoProducer, ErrConcurrent // ask again after the markers
	}
	next, err := c.nextProducer(t, current) // a higher epoch
	if err != nil {
		return NoProducer, err
	}
	before := t.Producer
	t.lastEpoch = current.Epoch
	if before == NoProducer {
		t.lastEpoch = -1
	}
	t.Producer, t.State, t.TimeoutMs, t.StartMs = next, Empty, timeoutMs, -1
	c.store(t, Event{Kind: Initialized, Before: before}, nowMs)
	return next, nil
}

// findToInit returns the id's transaction, or a new one that is not stored yet.
func (c *Coordinator) findToInit(id string, timeoutMs int32,
	current Producer) (*transaction, error) {
	t, mostIDs, mostMs := c.byID[id], c.cfg.MaxIDs, c.cfg.MaxTimeoutMs
	switch {
	case id == "" || len(id) > maxIDBytes:
		return nil, ErrID
	case timeoutMs <= 0:
		return nil, ErrTimeout.WithMsg("transaction.timeout.ms must be positive")
	case mostMs > 0 && int64(timeoutMs) > mostMs:
		return nil, ErrTimeout.WithMsg("transaction.timeout.ms is above " +
			strconv.FormatInt(mostMs, 10) + "; lower it, or raise transaction.max.timeout.ms")
	case t == nil && mostIDs > 0 && int64(len(c.byID)) >= mostIDs:
		return nil, ErrLimit.WithMsg(fmt.Sprintf("the number of transactional ids is at its limit of "+
			"%d; reuse ids, or raise max.transactional.ids", mostIDs))
	case t == nil:
		return &transaction{ID: id, Producer: NoProducer, State: Empty,
			version: V1, nextID: -1}, c.checkBytes(idBytes + len(id))
	case current == NoProducer, current.ID == t.Producer.ID, t.replaced(current):
		return t, nil
	}
	return nil, ErrFenced
}

// replaced reports whether p ran out of epochs, and may have missed the answer with its new id.
func (t *transaction) replaced(p Producer) bool {
	return p.ID == t.previousID && p.ID != -1 && p.Epoch >= lastUsableEpoch
}

// nextProducer returns the answer to an InitProducerId request between transactions.
func (c *Coordinator) nextProducer(t *transaction, current Producer) (Producer, error) {
	switch {
	case t.Producer == NoProducer:
	case current != NoProducer && current.Epoch != t.Producer.Epoch:
		if current.Epoch != t.lastEpoch || t.lastEpoch == -1 {
			return NoProducer, ErrFenced
		} else if t.Producer.Epoch <= lastUsableEpoch {
			return t.Producer, nil // a retry
		}
	case t.Producer.Epoch < lastUsableEpoch:
		return Producer{t.Producer.ID, t.Producer.Epoch + 1}, nil
	}
	id, err := c.cfg.NewProducerID()
	return Producer{ID: id}, err
}
