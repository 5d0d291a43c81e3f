package meta

import (
	"cmp"
	"errors"

	"kaenlog/engine/segment"
)

// Check returns an error if the settings contradict each other, or if one that was given can have
// no effect.
func (s Settings) Check(g Given) error {
	if s.MaxPartitions > 0 && s.Partitions > s.MaxPartitions {
		return errors.New(itoa(s.Partitions) + " partitions for a topic are more than " +
			"max.partitions, which is " + itoa(s.MaxPartitions))
	}
	if groups := s.Groups; groups.MinSessionTimeoutMs > groups.MaxSessionTimeoutMs {
		return errors.New("no session timeout is possible: group.min.session.timeout.ms is " +
			itoa(groups.MinSessionTimeoutMs) + ", and group.max.session.timeout.ms is " +
			itoa(groups.MaxSessionTimeoutMs))
	}
	intervalMs, sessionMs := s.Groups.ConsumerHeartbeatIntervalMs, s.Groups.ConsumerSessionTimeoutMs
	if intervalMs > 0 && intervalMs >= sessionMs {
		return errors.New("group.consumer.heartbeat.interval.ms is " + itoa(intervalMs) + ", and must " +
			"be less than group.consumer.session.timeout.ms, which is " + itoa(sessionMs))
	}
	if s.LimitsRetention() && !s.Deletes {
		return errors.New("retention.ms and retention.bytes have no effect with " +
			"cleanup.policy=compact; use cleanup.policy=compact,delete, or set them on a topic")
	}
	for _, name := range []string{"delete.retention.ms", "min.compaction.lag.ms",
		"min.cleanable.dirty.ratio"} {
		if g.Has(name) && !s.Compacts {
			return errors.New(name + " needs cleanup.policy=compact: set both on a topic, " +
				"or add that policy here to compact every topic")
		}
	}
	return nil
}

// Warning explains why valid settings will delete less than their user may expect, or returns "".
func (s Settings) Warning(g Given) string {
	segmentBytes := cmp.Or(s.SegmentBytes, segment.DefaultSegmentBytes)
	rollsAt := itoa(segmentBytes) + " bytes"
	if segmentBytes%(1<<20) == 0 {
		rollsAt = itoa(segmentBytes>>20) + " MiB"
	}
	switch {
	case !s.LimitsRetention() && !s.Compacts && g.Has("cleanup.policy"):
		return "nothing is deleted without retention.ms, retention.bytes or cleanup.policy=compact, " +
			"given here or set on a topic"
	case g.Has("segment.ms"):
	case s.Compacts && !g.Has("segment.bytes"):
		return "compaction skips the active segment, which rolls at " + rollsAt +
			"; set segment.bytes or segment.ms to compact sooner"
	case s.Retention.Bytes > 0 && s.Retention.Bytes < segmentBytes:
		return "retention.bytes deletes whole segments, which roll at " + rollsAt +
			"; lower segment.bytes to delete sooner"
	}
	return ""
}

// LimitsRetention reports whether retention has a limit on age or on size.
func (s Settings) LimitsRetention() bool { return s.Retention.Ms >= 0 || s.Retention.Bytes >= 0 }
