package event

// ErrorPolicy is what an application does with a record whose processing throws.
type ErrorPolicy string

// The policies.
const (
	RetryOnError      ErrorPolicy = "retry"
	SkipOnError       ErrorPolicy = "skip"
	DeadLetterOnError ErrorPolicy = "dead-letter"
)

// DeadLetterSuffix ends the name of a topic's dead-letter topic, and that of the producer with
// which a consumer's application writes to it.
const DeadLetterSuffix = "-dlt"

// ProcessingFailed is an application's work on the oldest polled record throwing. That record is in
// the Event's partition, and is no longer polled. With RetryOnError, neither are the partition's
// later records, and the Position is back at Offset unless a seek has come in between.
type ProcessingFailed struct {
	Consumer Consumer
	Offset   int64
	Position int64
	Policy   ErrorPolicy
	Attempt  int // 1, unless the consumer has gone back to retry this record
}
