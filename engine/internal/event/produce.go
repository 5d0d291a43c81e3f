package event

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
	"kaenlog/engine/producer"
	"kaenlog/engine/trace"
)

// The events of a producer.
type (
	// ProducerStarted is a new run of a producer, before its first request.
	ProducerStarted struct {
		Name            string
		Acks            int16
		Idempotent      bool
		TransactionalID string
		Settings        meta.ProducerSettings // only in Kafka mode
		Given           []string              // in Kafka mode: the script's settings, as NAME=VALUE
		Owner           Consumer              // whose dead letters it sends, if any
	}

	// ProducerState is what a producer believes, after each change.
	ProducerState struct {
		Name      string
		ID        int64 // batch.NoProducerID without one
		Epoch     int16
		Sequences []Sequence
		Phase     Phase // "" without a transactional id
	}

	// RecordsQueued is an application handing records to its producer.
	RecordsQueued struct {
		Records     []Record
		Partitioned bool // the producer has chosen their partitions

		// Only Kafka mode has these. A record has no Partition there: see RecordBuffered.
		From, Topic string
		Load        bool // a steady load has sent them
	}

	// BatchCreated is a producer putting records into a batch for the Event's partition.
	BatchCreated struct {
		ID            int
		Records       []int
		TimesMs       []int64 // for each record
		Size          int64
		Producer      batch.Producer
		Transactional bool

		Send int // the number of the send that it belongs to
		Part int // from 1, if that has several batches

		// Only Kafka mode has these, and it has no Send. A batch is created when it is first sent.
		From, To string
	}

	// ProduceHandled is a Produce request that has got as far as it can without waiting.
	ProduceHandled struct {
		Produce
		Fate Fate
	}

	// ProduceEnded is a Produce request that was Pending, and is now Done or Lost.
	ProduceEnded struct{ Produce }
)

// Sequence is a producer's next sequence number in a partition.
type Sequence struct {
	Partition string
	Next      int32
}

// Record is what an application sends. It keeps its ID through retries and on every replica.
type Record struct {
	ID         int
	Partition  string
	Key, Value []byte
	Hash       int // of the key, if that chose the partition
}

// InitProducerID is the Body of a producer asking for its id.
type InitProducerID struct{ ID int64 }

// Produce is the Body of a Produce request.
type Produce struct {
	From, Broker  string
	CorrelationID int32
	Acks          int16
	FrameSize     int
	ClaimedSize   int32           // if the frame is not a request: what its length prefix says
	Batches       []ProducedBatch // none if the frame is not a request

	State     State
	Late      bool // it was delayed, so its producer waits for no response
	Delayed   bool // it is still in the network, and Lost so far
	Responded bool // the producer has the response
	Crashed   bool // it has set off a power cut

	Edited Edited // zero for a producer's own frame
}

// ProducedBatch is the part of a Produce request for one partition.
type ProducedBatch struct {
	ID int
	Progress
	Err        kerr.Code // once the request is Done
	BaseOffset int64     // -1 before
}

// Progress is how far a leader has come with a batch.
type Progress struct {
	Reached  Stage          // the last stage that it passed
	Judged   trace.Judged   // zero for a batch without a producer id
	Assigned trace.Assigned // zero before Assign
	Written  trace.Written  // zero if nothing was written
	Evicted  string         // the sequences that it pushed out of the window, or ""
}

// Verdict returns what the broker did with the batch: the name of a producer.Kind, or NONE if it
// did not get that far.
func (b Progress) Verdict() string {
	appended := producer.Append.String()
	switch {
	case b.Written.Size > 0:
		return appended
	case b.Judged.Verdict == "" || b.Judged.Verdict == appended:
		return "NONE"
	}
	return b.Judged.Verdict
}

// Stage is a step of the produce path.
type Stage int

// The stages, in the order in which a request passes them.
const (
	NoStage   Stage = iota
	Receive         // the frame was read
	Assign          // offsets were assigned
	PageCache       // the batch was written
	Sync            // fsync returned
	Publish         // the high watermark advanced
	Answer          // the client has the response
)

// StageNames lists the names of Receive to Answer.
const StageNames = "receive|assign|page-cache|sync|publish|answer"
