package main

import (
	"bytes"
	"fmt"
	"io"
	"sync"
	"time"
)

const (
	maxQueuedBytes = 1 << 20
	drainTime      = time.Second // for a reader to take the last lines
)

// lineQueue is a server's output stream. Writing to it never blocks, so a reader that stalls cannot
// stall a request. When too much is queued, it skips lines, and later says how many.
//
// Concurrency: Write may be called from many goroutines.
type lineQueue struct {
	timestamps bool // each Write begins with its time; set it before the first

	wake chan struct{}
	done chan struct{}

	mu      sync.Mutex
	queued  []byte
	skipped int // after the queued lines
	pending int // lines that were neither written nor reported as skipped
	closed  bool
}

// newLineQueue starts copying to w. notice is the format of a line that reports skipped ones, with
// %s for the message.
func newLineQueue(w io.Writer, notice string) *lineQueue {
	q := &lineQueue{wake: make(chan struct{}, 1), done: make(chan struct{})}
	go q.copyTo(w, notice)
	return q
}

// Write implements io.Writer for whole lines.
func (q *lineQueue) Write(p []byte) (int, error) {
	lines := bytes.Count(p, []byte{'\n'})
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.closed {
		return 0, io.ErrClosedPipe
	}
	if q.pending += lines; q.skipped > 0 || len(q.queued) >= maxQueuedBytes {
		q.skipped += lines
	} else {
		q.queued = append(q.stamp(q.queued), p...)
	}
	select {
	case q.wake <- struct{}{}:
	default:
	}
	return len(p), nil
}

func (q *lineQueue) copyTo(w io.Writer, notice string) {
	defer close(q.done)
	var text []byte
	for range q.wake {
		q.mu.Lock()
		lines := q.pending
		text, q.queued = q.queued, text[:0]
		if q.skipped > 0 {
			text, q.skipped = fmt.Appendf(q.stamp(text), notice+"\n", skippedText(q.skipped)), 0
		}
		q.mu.Unlock()
		if len(text) > 0 {
			w.Write(text) // the server goes on if its reader has left
		}
		q.mu.Lock()
		q.pending -= lines
		q.mu.Unlock()
	}
}

func (q *lineQueue) stamp(text []byte) []byte {
	if !q.timestamps {
		return text
	}
	return time.Now().AppendFormat(text, "2006-01-02T15:04:05.000Z07:00 ")
}

func skippedText(lines int) string {
	return fmt.Sprintf("skipped %d lines of output, because they were not read in time", lines)
}

// close waits briefly for the queued lines to be written, and returns how many were not.
func (q *lineQueue) close() (skipped int) {
	q.mu.Lock()
	q.closed = true
	close(q.wake)
	q.mu.Unlock()
	select {
	case <-q.done:
	case <-time.After(drainTime):
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.pending
}
