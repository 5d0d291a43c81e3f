package step

import (
	"bytes"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/frameedit"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/wire/layout"
)

// headerVersion is that of every frame that a producer sends, and that a broker reads.
const headerVersion = 2

// Frame is a Produce request as its producer has encoded it.
type Frame struct {
	Bytes         []byte
	HeaderVersion int16
	From          string       // the producer's name
	Request       *sim.Request // that has carried it; nil if it was only made

	partition       *meta.Partition // of its first batch
	isTransactional bool
	batches         []sim.Outgoing // its own, and those that edits have made of them
	layout          *layout.Walk   // nil until it is needed
}

// LastFrame returns the last frame that a producer has made, or nil. An edited copy does not count.
func (c *Cluster) LastFrame() *Frame { return c.lastFrame }

// KeepFrame makes a frame for partition 0 of sim.Topic the LastFrame, without sending it.
func (c *Producer) KeepFrame(frame []byte, headerVersion int16) {
	c.cluster.lastFrame = &Frame{Bytes: frame, HeaderVersion: headerVersion, From: c.Name,
		partition: c.cluster.Leader().Partition}
}

// Layout returns the frame's fields. The caller must not change them.
func (f *Frame) Layout() *layout.Walk {
	if f.layout == nil {
		f.layout = &layout.Walk{Bytes: f.Bytes}
		f.layout.Frame(f.HeaderVersion)
	}
	return f.layout
}

// EditedFrame is a copy of a Frame with edits, which SendEdited sends.
type EditedFrame struct {
	frameedit.Copy
	original *Frame

	// request is what the broker will read, or nil if it can read none. The events name a request's
	// batches before it arrives.
	request *request.Produce
	behind  int // the bytes after that request
}

// Edit returns a copy with edits, all of which must fit.
func (f *Frame) Edit(edits []frameedit.Edit) *EditedFrame {
	e := &EditedFrame{Copy: frameedit.Apply(f.Bytes, edits), original: f}
	in := bytes.NewReader(e.Bytes)
	if req, err := request.NewReader(in, nil).Next(); err == nil {
		e.request, e.behind = req, in.Len()
	}
	return e
}

// IsTransactional reports whether a transactional producer has made the frame, or the edits have
// made it ask for a transaction. Only a Transactor can take part in one.
func (e *EditedFrame) IsTransactional() bool {
	if e.original.isTransactional {
		return true
	}
	hasFlag := func(entry request.Entry) bool {
		return len(entry.Records) >= batch.HeaderSize && batch.Batch(entry.Records).IsTransactional()
	}
	return e.request != nil && e.request.TransactionalID != nil &&
		slices.ContainsFunc(e.request.Entries, hasFlag)
}
