package kafkaserver

import (
	"cmp"

	"kaenlog/engine/kafkaapi"
)

// memorySegmentBytes is the default segment.bytes in memory, where a file is copied as it grows.
const memorySegmentBytes = 8 << 20

// SetMemoryDefaults sets the sizes that suit a broker whose records are in memory.
func SetMemoryDefaults(cfg *kafkaapi.Config) {
	cfg.MaxLogBytes = cmp.Or(cfg.MaxLogBytes, cfg.Number("max.memory.bytes"))
	cfg.SegmentBytes = cmp.Or(cfg.SegmentBytes,
		max(memorySegmentBytes, cfg.Number("max.message.bytes")))
}

// LimitsOf returns the limits that a broker's settings ask of its server.
func LimitsOf(cfg *kafkaapi.Config) Limits {
	return Limits{
		Connections:   cfg.Number("max.connections"),
		IdleMs:        cfg.Number("connections.max.idle.ms"),
		FrameBytes:    cfg.Number("socket.request.max.bytes"),
		BufferedBytes: cfg.Number("queued.max.request.bytes"),
	}
}
