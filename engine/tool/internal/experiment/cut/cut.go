// Package cut cuts the recovery demo's torn log at any of its bytes and lets the engine have what
// is left of the file: every cut recovered, or one cut and a batch appended behind it, with the
// torn tail cut off before or not.
//
//	every.go    what recovery keeps of the first n bytes, for each n
//	append.go   what becomes of a batch that is appended behind a cut
//
// Each length is a file of its own, that the engine opens and recovers; nothing is known of it
// beforehand. What the engine says of it is held against the bytes that were given to it.
package cut

import (
	"errors"
	"strconv"
	"sync"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/segment"
)

const readLimit = 1 << 20 // bytes, more than the log ever has

// The damaged log and the batch that is appended to it: made once, and written to by nobody.
var (
	made      sync.Once
	log, next []byte
	errMade   error
)

// Size tells how long the damaged log is, in bytes.
//
// Errors: the engine's own.
func Size() (int64, error) {
	made.Do(func() { log, next, errMade = demo.TornLog() })
	return int64(len(log)), errMade
}

// check refuses a length that is below the least one, or above the log's.
func check(field, text string, n, least int64) error {
	size, err := Size()
	if err == nil && (n < least || n > size) {
		err = &demo.FlagError{Field: field, JSON: field, Found: text,
			Allowed: "a whole number of bytes from " + strconv.FormatInt(least, 10) + " to " +
				strconv.FormatInt(size, 10)}
	}
	return err
}

// start starts a broker whose log consists of these bytes.
func start(b []byte) (*step.Cluster, error) {
	c := step.New(sim.Config{NowMs: sim.StartMs, IgnoreSyncs: true}) // it never crashes
	if err := c.Leader().Damage(0, b); err != nil {
		return nil, err
	}
	return c, c.Leader().Start()
}

// fault says that a recovery contradicts the bytes that were opened or those that are read
// afterwards: torn were those behind the last whole batch, size is the file's after it.
func fault(opened, read []byte, torn, size int64, r segment.Report) error {
	if size != r.Kept || torn != r.Dropped || r.Kept+torn != int64(len(opened)) {
		return errors.New("the file after recovery does not match the recovery report")
	}
	if string(read) != string(opened[:r.Kept]) {
		return errors.New("the batches read differ from those that recovery kept")
	}
	return nil
}
