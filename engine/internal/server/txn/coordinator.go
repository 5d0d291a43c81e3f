// Package txn is the transaction coordinator as a state machine. A request and the time go in; an
// answer, events and the records for __transaction_state come out. It has no goroutine, clock or
// I/O.
//
//	Empty ──a partition──▶ Ongoing ──commit──▶ PrepareCommit ──all markers──▶ CompleteCommit
//	        is added          └──abort, fence──▶ PrepareAbort ──all markers──▶ CompleteAbort
//	                             or timeout
//
// The Prepare record is the decision: whatever fails afterwards, the markers follow. A complete
// transaction leads to Ongoing again, or to Empty by InitProducerId.
//
//	init.go, add.go, end.go   the requests of producers and leaders
//	markers.go                from the decision to its completion
//	deadline.go               timeouts and expiry
//	records.go                what is stored, and how a start reads it back
//
// Source: TransactionCoordinator, TransactionMetadata and TransactionStateManager, 4.1.0.
package txn

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"kaenlog/engine/kerr"
)

// The errors that a client can get.
var (
	ErrID       = kerr.New(kerr.InvalidRequest, "the transactional id is empty or too long")
	ErrTimeout  = kerr.New(kerr.InvalidTransactionTimeout, "invalid transaction timeout")
	ErrNotFound = kerr.New(kerr.TransactionalIDNotFound, "the transactional id does not exist")
	ErrFenced   = kerr.New(kerr.ProducerFenced, "the transactional id has another epoch")
	ErrState    = kerr.New(kerr.InvalidTxnState, "the transaction is in the wrong state")
	ErrLimit    = kerr.New(kerr.PolicyViolation, "there are too many transactional ids")

	ErrProducerID = kerr.New(kerr.InvalidProducerIDMapping,
		"the transactional id is unknown, or has another producer id")
	ErrConcurrent = kerr.New(kerr.ConcurrentTransactions,
		"the last transaction's markers are being written; try again")
	ErrNotAdded = kerr.New(kerr.TransactionAbortable,
		"the partition was not added to the transaction")
	ErrNoPartition  = kerr.New(kerr.UnknownTopicOrPartition, "the partition does not exist")
	ErrNotAttempted = kerr.New(kerr.OperationNotAttempted, "another partition was refused")
)

const (
	maxIDBytes = math.MaxInt16 // the longest string of a record's key

	// About what an id and a partition take beside their strings.
	idBytes, partitionBytes = 160, 24

	never = math.MaxInt64
)

// Config is what a Coordinator needs from its broker.
type Config struct {
	Settings
	NewProducerID func() (int64, error) // one that has never been used
	Exists        func(Partition) bool
}

// Output is what the calls since the last Take ask of the broker. It appends the records and makes
// them durable; only then may it pass on any result of those calls, the markers included.
type Output struct {
	Records []Record
	Events  []Event
}

// Coordinator holds all transactional ids.
//
// Concurrency: one goroutine at a time.
type Coordinator struct {
	cfg      Config
	byID     map[string]*transaction
	prepared map[string]*transaction
	bytes    int64 // of all transactions
	nextMs   int64 // no transaction has an earlier deadline
	out      Output
}

// transaction is a transactional id with its current transaction.
type transaction struct {
	Description
	version   Version // of the request that last added to it or ended it
	updatedMs int64

	// What tells a retry from a zombie, or -1.
	lastEpoch  int16 // that the producer itself has given up; a restart forgets it
	previousID int64 // until the next change after the producer id was replaced

	nextID    int64 // replaces the producer id when the transaction completes, or -1
	accounted int64 // its share of Coordinator.bytes
}

// New returns a coordinator without transactional ids. Replay gives it those of a log.
func New(cfg Config) *Coordinator {
	return &Coordinator{cfg: cfg, byID: map[string]*transaction{},
		prepared: map[string]*transaction{}, nextMs: never}
}

// Take returns the output so far, and forgets it.
func (c *Coordinator) Take() Output {
	out := c.out
	c.out = Output{}
	return out
}

// Describe returns a transactional id. One that does not exist is Dead, with an error.
func (c *Coordinator) Describe(id string) (Description, error) {
	if t := c.byID[id]; t != nil {
		return t.describe(), nil
	}
	d := Description{ID: id, Producer: NoProducer, State: Dead, StartMs: -1}
	if id == "" {
		return d, ErrID
	}
	return d, ErrNotFound
}

// List returns all transactional ids in order.
func (c *Coordinator) List() (all []Description) {
	for _, id := range slices.Sorted(maps.Keys(c.byID)) {
		all = append(all, c.byID[id].describe())
	}
	return all
}

func (t *transaction) describe() Description {
	d := t.Description
	d.Partitions = append([]Partition(nil), d.Partitions...)
	return d
}

func (t *transaction) isPrepared() bool {
	return t.State == PrepareCommit || t.State == PrepareAbort
}

// find returns the transaction of a request that names its producer id.
func (c *Coordinator) find(id string, producerID int64) (*transaction, error) {
	t := c.byID[id]
	if id == "" {
		return nil, ErrID
	} else if t == nil || t.Producer.ID != producerID {
		return nil, ErrProducerID
	}
	return t, nil
}

// checkBytes returns an error if the coordinator may not hold this much more.
func (c *Coordinator) checkBytes(more int) error {
	if most := c.cfg.MaxBytes; most > 0 && c.bytes+int64(more) > most {
		return ErrLimit.WithMsg(fmt.Sprintf("the transactional ids and their partitions would take "+
			"more than %d bytes; raise max.transactions.bytes", most))
	}
	return nil
}

func bytesOf(partitions []Partition) (n int) {
	for _, p := range partitions {
		n += partitionBytes + len(p.Topic)
	}
	return n
}

// account files a transaction by its state, and notes its size and deadline.
func (c *Coordinator) account(t *transaction) {
	bytes := int64(0)
	if t.State == Dead {
		delete(c.byID, t.ID)
	} else {
		c.byID[t.ID], bytes = t, int64(idBytes+len(t.ID)+bytesOf(t.Partitions))
		c.nextMs = min(c.nextMs, c.deadline(t))
	}
	if t.isPrepared() {
		c.prepared[t.ID] = t
	} else {
		delete(c.prepared, t.ID)
	}
	c.bytes, t.accounted = c.bytes+bytes-t.accounted, bytes
}
