package segment

import (
	"fmt"
	"math"

	"kaenlog/engine/trace"
)

// Kafka's defaults for the sizes of a log.
const (
	DefaultSegmentBytes       = 1 << 30
	DefaultSegmentMs          = 7 * 24 * 60 * 60 * 1000
	DefaultIndexBytes         = 10 << 20
	DefaultIndexIntervalBytes = 4096
)

// Config is what a log needs to know; zero sizes mean Kafka's defaults.
type Config struct {
	SegmentBytes       int64  // segment.bytes, at most 2147483647
	SegmentMs          int64  // segment.ms
	IndexBytes         int64  // segment.index.bytes: the largest size of an index file
	IndexIntervalBytes int64  // index.interval.bytes
	Label              string // goes before file names in the trace; "" for none
	Trace              trace.Sink

	// RollByTimestamp measures SegmentMs as Kafka does: from the first batch's timestamp to that of
	// the batch to append. By default it is measured to the broker's clock.
	RollByTimestamp bool

	// RestartAsKafka makes the files after a restart equal Kafka's. Close completes the active
	// segment's time index, and the index interval is counted from the restart or a truncation. A
	// segment without timestamps ages from its file's modification time, so the broker's clock must
	// be the file system's. Open observes no older segment, so a partition ignores this if
	// it has neither snapshots nor transactions.
	RestartAsKafka bool

	// CleanStop says that the active segment's indexes are as Close left them with RestartAsKafka.
	// If the log agrees with them, Open keeps them, reads only the end of the segment, and observes
	// no batch.
	CleanStop bool

	// CutIntactBatches gives TruncateTail Kafka's rule: it cuts at the first damage, even if intact
	// batches follow. That suits a log that a replica can restore, or whose power failed while
	// several batches were unsynced.
	CutIntactBatches bool

	// KeepManifest lists the segments in a file, so that Open and klog verify notice a lost one. A
	// log that has the file keeps it up to date even without this.
	KeepManifest bool
}

func (c Config) withDefaults() (Config, error) {
	for _, d := range []struct {
		field *int64
		value int64
	}{
		{&c.SegmentBytes, DefaultSegmentBytes},
		{&c.SegmentMs, DefaultSegmentMs},
		{&c.IndexBytes, DefaultIndexBytes},
		{&c.IndexIntervalBytes, DefaultIndexIntervalBytes},
	} {
		if *d.field == 0 {
			*d.field = d.value
		}
	}
	if c.SegmentBytes < 1 || c.SegmentBytes > math.MaxInt32 {
		return c, fmt.Errorf("invalid segment.bytes %d: use 1 to %d", c.SegmentBytes, math.MaxInt32)
	}
	const least = 2 * timeIndexEntrySize // one entry, and one kept free for the roll
	if c.IndexBytes < least || c.SegmentMs < 0 || c.IndexIntervalBytes < 0 {
		return c, fmt.Errorf("invalid configuration: segment.index.bytes (%d) must be at least %d, "+
			"and segment.ms (%d) and index.interval.bytes (%d) must not be negative",
			c.IndexBytes, least, c.SegmentMs, c.IndexIntervalBytes)
	}
	return c, nil
}

func (c Config) emit(e trace.Event) {
	if c.Trace != nil {
		c.Trace.Emit(e)
	}
}

// Reconfigure applies cfg's SegmentBytes, SegmentMs, IndexBytes and IndexIntervalBytes from the
// next append on. The active segment keeps its index interval.
//
// Errors: a value that Open would refuse; nothing has changed then.
// Concurrency: beside any call.
// Source: UnifiedLog.updateConfig, 4.1.0.
func (l *Log) Reconfigure(cfg Config) error {
	next := l.cfg
	next.SegmentBytes, next.SegmentMs = cfg.SegmentBytes, cfg.SegmentMs
	next.IndexBytes, next.IndexIntervalBytes = cfg.IndexBytes, cfg.IndexIntervalBytes
	next, err := next.withDefaults()
	if err == nil {
		l.reconfigured.Store(&next)
	}
	return err
}

// limits returns the configuration with the values that Reconfigure can change.
func (l *Log) limits() *Config {
	if cfg := l.reconfigured.Load(); cfg != nil {
		return cfg
	}
	return &l.cfg
}
