package story

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// transactor is a row of the table producers.
type transactor struct {
	*model.Producer
	count    int  // how many transactions it has begun
	isZombie bool // another producer has taken its transactional id
	isTorn   bool // a late request has ended a part of its current transaction
}

var statuses = map[event.Phase]string{
	event.Initializing:  "idle",
	event.Ready:         "idle",
	event.InTransaction: "open",
	event.Committing:    "committing",
	event.Aborting:      "aborting",
	event.Abortable:     "failed",
	event.Fatal:         "fenced",
}

// producerRows keeps each producer's id, and the table producers, which lists the transactional
// ones.
type producerRows struct {
	tables *tables
}

func newProducerRows(c *common) *producerRows {
	return &producerRows{
		tables: c.tables,
	}
}

func (pr *producerRows) setID(e *entry, a *actor, id int64) {
	switch {
	case id == a.producerID:
	case id == batch.NoProducerID:
		pr.tables.set(e, a.row(), "producerId", nil)
	default:
		pr.tables.set(e, a.row(), "producerId", id)
	}
	a.producerID = id
}

// show updates what a transactional producer believes. It ignores any other actor, and e and a may
// be nil.
func (pr *producerRows) show(e *entry, a *actor) {
	if e == nil || a == nil || a.txn == nil {
		return
	}
	var epoch any
	if a.txn.ID >= 0 {
		epoch = int64(a.txn.Epoch)
	}
	pr.setID(e, a, a.txn.ID)
	pr.tables.show(e, row{"producers", a.id},
		"actor", a.id,
		"transactionalId", a.txn.TransactionalID,
		"epoch", epoch,
		"count", a.txn.count,
		"status", statuses[a.txn.Phase],
		"zombie", a.txn.isZombie)
}
