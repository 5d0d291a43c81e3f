package main

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
)

// cleanupOptions are klog serve's settings for retention and compaction.
type cleanupOptions struct {
	deletes, compacts bool // cleanup.policy
	retention         partition.Retention
	compaction        partition.Compaction
	intervalMs        int64
}

const (
	policySetting   = "cleanup.policy"
	intervalSetting = "log.retention.check.interval.ms"
)

func (c *cleanupOptions) retentionSettings() []setting {
	return []setting{
		numberFrom(-1, "retention.ms", &c.retention.Ms, -1, math.MaxInt64,
			"no limit; delete a segment whose newest record is older"),
		numberFrom(-1, "retention.bytes", &c.retention.Bytes, -1, math.MaxInt64,
			"no limit; delete old segments down to this size"),
	}
}

func (c *cleanupOptions) compactionSettings() []setting {
	return []setting{
		numberFrom(0, "delete.retention.ms", &c.compaction.DeleteRetentionMs, 86_400_000,
			math.MaxInt64, "how long compaction keeps a tombstone"),
		numberFrom(0, "min.compaction.lag.ms", &c.compaction.MinLagMs, 0, math.MaxInt64,
			"0, how old a segment must be for compaction"),
		{"min.cleanable.dirty.ratio", "0.5", "the share of new bytes that starts a compaction",
			c.setRatio},
	}
}

func (c *cleanupOptions) settings() []setting {
	return slices.Concat(
		[]setting{{policySetting, "delete", "or use compact or compact,delete", c.setPolicy}},
		c.retentionSettings(), c.compactionSettings(),
		[]setting{number(intervalSetting, &c.intervalMs, 15_000, math.MaxInt32,
			"how often retention and compaction run")})
}

func (c *cleanupOptions) setPolicy(text string) error {
	c.deletes, c.compacts = false, false
	for word := range strings.SplitSeq(strings.ToLower(text), ",") {
		switch strings.TrimSpace(word) {
		case "delete":
			c.deletes = true
		case "compact":
			c.compacts = true
		default:
			return errors.New("use delete, compact or compact,delete")
		}
	}
	return nil
}

func (c *cleanupOptions) setRatio(text string) error {
	ratio, err := strconv.ParseFloat(text, 64)
	if err != nil || !(ratio >= 0 && ratio < 1) {
		return errors.New("use a number from 0 up to, but not including, 1")
	}
	// To the engine, zero means a pass even if nothing is dirty.
	c.compaction.MinDirtyRatio = max(ratio, math.SmallestNonzeroFloat64)
	return nil
}

// applyCleanup passes the settings to the broker, and refuses those that the policy would ignore.
func (o *brokerOptions) applyCleanup() error {
	c := &o.cleanup
	limited := c.retention.Ms >= 0 || c.retention.Bytes >= 0
	if limited && !c.deletes {
		return errors.New("retention.ms and retention.bytes have no effect with " +
			"cleanup.policy=compact; use cleanup.policy=compact,delete")
	}
	for _, s := range c.compactionSettings() {
		if o.given[s.name] && !c.compacts {
			return errors.New(s.name + " has no effect without cleanup.policy=compact")
		}
	}
	if limited {
		o.broker.Retention = &c.retention
	}
	if c.compacts {
		o.broker.Compaction = &c.compaction
	}
	return nil
}

// cleanupWarning explains why valid settings will delete less than their user may expect.
func (o *brokerOptions) cleanupWarning() string {
	b, segmentBytes := &o.broker, o.segmentBytes()
	switch {
	case b.Retention == nil && b.Compaction == nil &&
		(o.given[policySetting] || o.given[intervalSetting]):
		return "warning: nothing is deleted without retention.ms, retention.bytes or " +
			"cleanup.policy=compact"
	case b.SegmentMs > 0:
	case b.Compaction != nil && b.SegmentBytes == 0:
		return "warning: compaction skips the active segment, which rolls at " +
			sizeText(segmentBytes) + "; set segment.bytes or segment.ms to compact sooner"
	case b.Retention != nil && b.Retention.Bytes > 0 && b.Retention.Bytes < segmentBytes:
		return "warning: retention.bytes deletes whole segments, which roll at " +
			sizeText(segmentBytes) + "; lower segment.bytes to delete sooner"
	}
	return ""
}

func (o *brokerOptions) segmentBytes() int64 {
	if o.dir != "" {
		return cmp.Or(o.broker.SegmentBytes, segment.DefaultSegmentBytes)
	}
	return cmp.Or(o.broker.SegmentBytes, max(memorySegmentBytes, o.broker.MaxMessageBytes))
}

func sizeText(n int64) string {
	if n%(1<<20) == 0 {
		return strconv.FormatInt(n>>20, 10) + " MiB"
	}
	return strconv.FormatInt(n, 10) + " bytes"
}

// clean runs retention and compaction at each interval until ctx ends.
func (o *brokerOptions) clean(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Duration(o.cleanup.intervalMs) * time.Millisecond):
			o.server.Broker.Clean()
		}
	}
}
