package event

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
)

// The events of a producer in Kafka mode. From is its name, and the Event has the partition once
// that is chosen. A record is RecordsQueued, then RecordBuffered, then in a BatchCreated when it is
// first sent. It ends in exactly one Completed, which a failure can bring at any of those points.
type (
	// LoadChanged is an application starting to send at a steady rate or, with 0, stopping.
	LoadChanged struct {
		From, Topic string
		Rate        int64 // see RateScale
	}

	// SendBlocked is a record finding buffer.memory used up. Later ones wait behind it, without
	// another such event until none is left waiting.
	SendBlocked struct {
		From   string
		Record int
	}

	// RecordBuffered is a record joining its partition's last batch in the producer's buffer.
	RecordBuffered struct {
		From   string
		Record int
		Hash   int // of the key, if that chose the partition

		// Of the batch. It is full at Limit, which is also its share of buffer.memory.
		First       int // record
		Size, Limit int64
		Acks        int16
	}

	// BatchFilled is a batch, known by its first record, having no room for the next one.
	BatchFilled struct{ First int }

	// BatchResent is a retry leaving the producer.
	BatchResent struct {
		From, To string
		Batch    int
	}

	// Retrying is a batch returning to the buffer after an error.
	Retrying struct {
		From, Broker string
		Batch        int
		Exception    Exception
		Attempts     int64 // that have failed
		Left         int64 // the retries that remain after the coming one
		Split        bool  // it was too large, and splitting it at batch.size has left it whole
	}

	// EpochBumped is an idempotent producer raising its epoch, since it can no longer continue the
	// partition's sequence. The outstanding batches get new sequences: see BatchRenumbered.
	EpochBumped struct {
		From  string
		Epoch int16
		Err   kerr.Code // the cause; RequestTimedOut is a batch that has expired
	}

	// BatchRenumbered is a batch about to be sent again with a new epoch and sequence, by which no
	// broker can recognise it.
	BatchRenumbered struct {
		From     string
		Batch    int
		Producer batch.Producer
	}

	// Completed is the callbacks of a batch's records, or of one record that got into no batch. A
	// batch that has both invalid and valid records has one for each kind.
	Completed struct {
		From       string
		Records    []int
		Batch      int   // 0 if they were never sent
		BaseOffset int64 // of the first record; -1 with acks=0, and with an exception
		Exception  Exception
	}
)

// Exception is a Java exception, with the facts for its message. The zero value is none.
type Exception struct {
	Name   string    // as in "TimeoutException"
	Err    kerr.Code // the code that Java maps it to
	Origin ExceptionOrigin

	Broker      string // for BrokerError, ConnectionLost and NoResponse
	Size, Limit int64  // the bytes needed and the setting's value, for NoMemory and what follows it
	Ms          int64  // the time waited, for NoResponse, BatchExpired, NoMetadata and NoMemory
}

// ExceptionOrigin says how an Exception arose.
type ExceptionOrigin int

// The origins.
const (
	BrokerError      ExceptionOrigin = iota + 1 // a response had the code
	ConnectionLost                              // the connection closed before the response
	NoResponse                                  // request.timeout.ms has passed
	BatchExpired                                // delivery.timeout.ms has passed
	NoMetadata                                  // max.block.ms has passed without metadata
	NoMemory                                    // max.block.ms has passed without room in the buffer
	OverRequestSize                             // the record exceeds max.request.size
	OverBufferMemory                            // the record, or batch.size, exceeds buffer.memory
)
