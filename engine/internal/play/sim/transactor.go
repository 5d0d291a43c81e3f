package sim

import "kaenlog/engine/internal/server/txn"

// Transactor is a Client with a transactional id. Its fields are what it believes.
//
// Source: TransactionManager, 4.1.0.
type Transactor struct {
	*Client
	TransactionalID string
	Version         txn.Version
	Phase           Phase
	Err             error // why it is Abortable or Fatal
}

// Phase is what a Transactor may do next.
type Phase string

// The phases.
const (
	Initializing  Phase = "initializing"
	Ready         Phase = "ready" // between transactions
	InTransaction Phase = "open"
	Committing    Phase = "committing"
	Aborting      Phase = "aborting"
	Abortable     Phase = "abortable" // a request has failed, so it can only abort
	Fatal         Phase = "fatal"     // it refuses every call
)
