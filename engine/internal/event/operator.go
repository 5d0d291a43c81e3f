package event

import "kaenlog/engine/internal/server/meta"

// These events report what a script does to a running cluster in Kafka mode.
type (
	// TopicAltered reports that the controller has stored new settings for a topic. Each broker
	// applies them when its metadata arrives.
	TopicAltered struct {
		Topic     string
		Changed   []meta.Override // empty if the topic already had these values as its own
		Settings  meta.Settings   // all of the topic's, after the change
		Overrides []meta.Override // all that it has of its own
	}

	// Slowed reports how much longer each fetch of a broker's followers takes from now on.
	Slowed struct {
		DelayMs  int64 // 0 when the broker is healed
		TimesOut bool  // the delay reaches the request timeout, so no fetch succeeds
	}

	// ProducerKilled reports the end of a producer's process, after its loads have stopped.
	ProducerKilled struct {
		Name string

		// Records lists those that will never get a callback, in ascending order. A broker may have
		// stored those that were sent, or may still do so.
		Records []int
	}
)
