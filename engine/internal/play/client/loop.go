package client

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
)

// DefaultLoopSettings adds Java's defaults to the settings that all consumers share.
func DefaultLoopSettings(shared meta.ConsumerSettings) event.LoopSettings {
	return event.LoopSettings{ConsumerSettings: shared, MaxPollRecords: 500, Rate: event.AtOnce,
		AutoCommitIntervalMs: AutoCommitIntervalMs, HeartbeatIntervalMs: 3000, RequestTimeoutMs: 30_000}
}
