package segment

import (
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/kerr"
)

var errNoDescriptor = kerr.New(kerr.KafkaStorageError, "no file descriptor is free")

// Retry finishes a change that a full disk or a lack of file descriptors has interrupted, if there
// is one. Every method that writes does so first, so the changes stay in order (E1).
//
// Errors: as Roll.
// Concurrency: by the writer, as Append.
func (l *Log) Retry() error {
	if err := l.Writable(); err != nil || l.unfinished == nil {
		return err
	}
	return l.complete(*l.unfinished)
}

// complete runs a change that must not be left half done. After a transient error, Retry runs it
// again from its start.
func (l *Log) complete(change func() error) error {
	err := change()
	if l.unfinished = nil; oserr.Transient(err) {
		l.unfinished = &change
	}
	return l.breakUnlessTransient(err)
}

// undo completes the rollback of a change that has met a transient error, and returns that error.
func (l *Log) undo(cause error, rollback func() error) error {
	if err := l.complete(rollback); err != nil {
		return err
	}
	return l.breakUnlessTransient(cause)
}

// breakUnlessTransient returns what a caller is told about an error of the file system.
func (l *Log) breakUnlessTransient(err error) error {
	switch {
	case err == nil:
		return nil
	case !oserr.Transient(err):
		return l.breakBy(err)
	case oserr.DiskFull(err):
		return ErrDiskFull.WithCause(err)
	}
	return errNoDescriptor.WithCause(err)
}
