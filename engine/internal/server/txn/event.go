package txn

// Event is a change that the coordinator has stored, for a driver to narrate.
type Event struct {
	Kind   EventKind
	TimeMs int64
	Cause  Cause       // of Prepared
	Added  []Partition // of PartitionsAdded: those that are new
	Before Producer    // NoProducer for a new transactional id
	Began  bool        // of PartitionsAdded: they are the transaction's first

	Transaction Description // afterwards
}

// EventKind is a kind of Event.
type EventKind int

// The kinds, in the order of a transaction.
const (
	Initialized     EventKind = iota // the state is Empty, and any older epoch is fenced
	PartitionsAdded                  // Ongoing
	Prepared                         // PrepareCommit or PrepareAbort
	Completed                        // CompleteCommit or CompleteAbort
	Expired                          // Dead: the id was not used for too long
)

// Cause is the reason why a transaction ends.
type Cause int

// The causes.
const (
	NoCause   Cause = iota
	Requested       // by EndTxn
	Fenced          // by InitProducerId with the same transactional id
	TimedOut
)
