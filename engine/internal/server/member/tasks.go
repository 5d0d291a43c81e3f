package member

import (
	"cmp"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// Kafka's defaults.
const (
	checkpointIntervalMs = 5000    // replica.high.watermark.checkpoint.interval.ms
	cleanerIntervalMs    = 15_000  // log.cleaner.backoff.ms
	retentionIntervalMs  = 300_000 // log.retention.check.interval.ms
	expirationIntervalMs = 600_000 // producer.id.expiration.check.interval.ms
)

// FirstRetentionMs is how long after its start a broker first checks retention, whatever the
// interval.
//
// Source: LogManager.startup and log.initial.task.delay.ms, 4.1.0.
const FirstRetentionMs = 30_000

// TaskIntervals says how often a broker runs each background task on its replicas.
type TaskIntervals struct {
	CheckLagMs        int64 // a leader proposes to remove the followers that are out of sync
	CheckpointMs      int64 // the high watermark is saved
	RetentionMs       int64 // old segments are deleted
	CompactionMs      int64 // the cleaner runs
	ExpireProducersMs int64 // idle producers are forgotten
}

// IntervalsFor returns the intervals of a broker with these settings.
func IntervalsFor(s *meta.Settings) TaskIntervals {
	maxLagMs := cmp.Or(s.ReplicaLagTimeMaxMs, replica.DefaultLagTimeMaxMs)
	return TaskIntervals{
		CheckLagMs:        max(maxLagMs/2, 1),
		CheckpointMs:      checkpointIntervalMs,
		RetentionMs:       cmp.Or(s.CleanIntervalMs, retentionIntervalMs),
		CompactionMs:      cleanerIntervalMs,
		ExpireProducersMs: expirationIntervalMs,
	}
}
