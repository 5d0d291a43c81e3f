package lessons

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/scripts/check/referee/realkafka"
)

// startMs is where the clock of every script starts.
const startMs = 1700000000000

// classes is a partition that Kafka's UnifiedLog and Cleaner work on, under the script's clock.
type classes struct {
	t         *testing.T
	driver    *realkafka.LogDriver
	path      string
	options   realkafka.LogOptions
	log       *realkafka.Log // nil while it is down
	producers int64
}

func openClasses(t *testing.T, driver *realkafka.LogDriver, topic string,
	settings map[string]string) *classes {
	settings["min.cleanable.dirty.ratio"] = "0" // compact is a forced pass
	c := &classes{t: t, driver: driver, path: filepath.Join(t.TempDir(), topic+"-0"),
		options: realkafka.LogOptions{Settings: settings, NowMs: startMs}}
	c.restart()
	return c
}

func (c *classes) dir() string { return c.path }

func (c *classes) state() realkafka.LogState {
	s, err := c.log.State()
	must(c.t, err)
	return s
}

func (c *classes) offsets() (start, highWatermark, end int64) {
	s := c.state()
	return s.LogStart, s.HighWatermark, s.LogEnd
}

func (c *classes) newProducerID() int64 {
	c.producers++
	return c.producers
}

// committed is always -1: a script that commits needs a broker.
func (c *classes) committed(string) int64 { return -1 }

// code returns the error code that a broker would send for err.
func (c *classes) code(err error) int16 {
	if refusal, ok := errors.AsType[*realkafka.Refusal](err); ok {
		return refusal.Code
	}
	must(c.t, err)
	return 0
}

func (c *classes) produce(b []byte, _ int16, sync bool) (code int16, baseOffset int64) {
	appended, err := c.log.Append(b, 0)
	if err != nil {
		return c.code(err), -1
	}
	if sync {
		must(c.t, c.log.Flush())
	}
	must(c.t, c.log.SetHighWatermark(realkafka.LogEnd))
	return 0, appended.BaseOffset
}

func (c *classes) read(offset int64, maxBytes int32) readResult {
	data, err := c.log.Read(offset, maxBytes, false)
	return readResult{code: c.code(err), data: data, highWatermark: c.state().HighWatermark}
}

func (c *classes) setTime(ms int64) {
	if c.options.NowMs = ms; c.log != nil {
		must(c.t, errors.Join(c.log.SetTime(ms), c.log.ExpireProducers()))
	}
}

func (c *classes) stop(clean bool) {
	c.options.Clean, c.options.RecoveryPoint = clean, c.state().RecoveryPoint
	if clean {
		must(c.t, c.log.Close())
	} else {
		must(c.t, c.log.Kill())
	}
	c.log = nil
}

// crash kills Kafka, and discards what it has not synced: all but keep bytes of the batches from
// its recovery point on.
func (c *classes) crash(keep int64) {
	c.stop(false)
	file := lastSegment(c.t, c.path)
	data, err := os.ReadFile(file)
	must(c.t, err)
	size, synced := int64(len(data)), int64(0)
	for synced < size && batch.Batch(data[synced:]).BaseOffset() < c.options.RecoveryPoint {
		synced += batch.Batch(data[synced:]).Size()
	}
	must(c.t, os.Truncate(file, min(synced+keep, size)))
}

func (c *classes) restart() {
	if c.log != nil {
		c.stop(true)
	}
	log, err := c.driver.Open(c.path, c.options)
	must(c.t, err)
	c.log = log
	// Whatever has survived is on disk, and the only replica has it.
	must(c.t, errors.Join(log.Flush(), log.SetHighWatermark(realkafka.LogEnd)))
}

func (c *classes) compact() realkafka.Pass {
	pass, err := c.log.Compact(true)
	must(c.t, err)
	return pass
}

// compactAndCrash leaves the files as they are after a step of the swap. Kafka's cleaner cannot be
// stopped there, so it finishes, and its renames are then undone.
//
// Source: LogCleanerTest.testRecoveryAfterCrash and LocalLog.replaceSegments, 4.1.0.
func (c *classes) compactAndCrash(after string) {
	suffixes, ok := map[string]struct{ copy, old string }{"cleaned": {".cleaned", ""},
		"swap": {".swap", ""}, "deleted": {".swap", ".deleted"}}[after]
	before, segments := c.t.TempDir(), c.state().Segments
	must(c.t, os.CopyFS(before, os.DirFS(c.path)))
	if pass := c.compact(); !ok || !pass.Ran || len(c.state().Segments) != 2 {
		c.t.Fatal("only a crash within a swap of all the older segments can be played")
	}
	c.stop(false)
	for i, base := range names(c.t, before, ".log")[:len(segments)-1] {
		for _, kind := range []string{".log", ".index", ".timeindex"} {
			file := filepath.Join(c.path, base+kind)
			if i == 0 {
				must(c.t, os.Rename(file, file+suffixes.copy))
			}
			must(c.t, os.Rename(filepath.Join(before, base+kind), file+suffixes.old))
		}
	}
}
