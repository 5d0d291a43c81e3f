package kafka

import (
	"bytes"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// poisonRetryMs is how long an application pauses a partition before it tries a record again.
const poisonRetryMs = 1000

// errorHandler is the part of an application that deals with a record whose processing throws. It
// does nothing unless the consumer's settings have such a record.
type errorHandler struct {
	loop    *Loop
	origins []origin // one for each of the loop's Polled

	failures    map[*meta.Partition]failure // the record that it last went back to
	deadLetters *Sender                     // nil before the first dead letter
}

// origin is where a polled record is stored.
type origin struct {
	partition *meta.Partition
	offset    int64
	cursor    *cursor // under which it was polled
}

type failure struct {
	offset   int64
	attempts int
}

func newErrorHandler(l *Loop) *errorHandler {
	return &errorHandler{loop: l, failures: map[*meta.Partition]failure{}}
}

func (h *errorHandler) isActive() bool { return h.loop.Settings.OnError != "" }

// notePolled must follow each addition to Polled.
func (h *errorHandler) notePolled(p *meta.Partition, polled event.Polled) {
	if !h.isActive() {
		return
	}
	for r := range polled.Fetch.Records(polled.Position) {
		h.origins = append(h.origins, origin{partition: p, offset: r.Offset, cursor: h.loop.cursors[p]})
	}
}

// process works on up to limit of the polled records, and returns on how many. A record that throws
// is the only one of its call.
func (h *errorHandler) process(limit int64) (count int64) {
	l := h.loop
	if !h.isActive() {
		l.Process(limit, false)
		return limit
	}
	count = int64(slices.IndexFunc(l.Polled[:limit], h.throws))
	if count == 0 {
		h.handleFailure()
		return 1
	}
	if count < 0 {
		count = limit
	}
	l.Process(count, false)
	h.origins = h.origins[count:]
	return count
}

func (h *errorHandler) throws(r batch.NewRecord) bool {
	s := &h.loop.Settings
	isTombstone := r.Value == nil
	return isTombstone == s.FailsOnTombstone && bytes.Equal(r.Value, []byte(s.FailOn))
}

func (h *errorHandler) handleFailure() {
	l := h.loop
	record := l.Polled[0]
	at := h.origins[0]
	l.Polled = l.Polled[1:]
	h.origins = h.origins[1:]

	e := event.ProcessingFailed{
		Consumer: l.Self(),
		Offset:   at.offset,
		Policy:   l.Settings.OnError,
		Attempt:  1,
	}
	if h.isRetrying(at.partition, at.offset) {
		e.Attempt += h.failures[at.partition].attempts
	}
	if e.Policy == event.RetryOnError {
		h.failures[at.partition] = failure{offset: at.offset, attempts: e.Attempt}
		h.seekBack(at)
	}
	e.Position = l.Positions[at.partition]
	l.cluster.Emit(at.partition, e)
	if e.Policy == event.DeadLetterOnError {
		h.sendDeadLetter(record)
	}
}

// isRetrying reports whether the application has gone back to the record at an offset.
func (h *errorHandler) isRetrying(p *meta.Partition, offset int64) bool {
	last, ok := h.failures[p]
	return ok && last.offset == offset
}

// isStuckIn reports whether the next record that the application takes up in a partition is such a
// record.
func (h *errorHandler) isStuckIn(p *meta.Partition) bool {
	if len(h.failures) == 0 {
		return false
	}
	for _, at := range h.origins {
		if at.partition == p {
			return h.isRetrying(p, at.offset)
		}
	}
	return h.isRetrying(p, h.loop.Positions[p])
}

// seekBack drops the polled records of a partition, returns to an offset, and pauses the partition.
func (h *errorHandler) seekBack(to origin) {
	l := h.loop
	kept := 0
	for i, at := range h.origins {
		if at.partition != to.partition {
			l.Polled[kept] = l.Polled[i]
			h.origins[kept] = at
			kept++
		}
	}
	l.Polled = l.Polled[:kept]
	h.origins = h.origins[:kept]

	if l.cursors[to.partition] != to.cursor { // the script has moved the position since
		return
	}
	l.Positions[to.partition] = to.offset
	l.cursors[to.partition] = &cursor{
		epoch:     replica.NoEpoch,
		leader:    l.metadata.findLeader(to.partition),
		retryAtMs: l.cluster.NowMs() + poisonRetryMs,
	}
}

// sendDeadLetter sends a copy of a record with the application's own producer.
func (h *errorHandler) sendDeadLetter(record batch.NewRecord) {
	l := h.loop
	if h.deadLetters == nil || !h.deadLetters.takesRecords() {
		settings, _ := meta.ResolveProducer(nil) // the defaults are valid
		h.deadLetters = l.cluster.newSender(l.Name+event.DeadLetterSuffix, settings, l.Self(), nil)
		h.deadLetters.onIdle = l.network.scheduleTurn
	}
	topic := l.cluster.Metadata().Topic(l.Topic + event.DeadLetterSuffix)
	h.deadLetters.Send([]batch.NewRecord{record}, topic, nil, sim.Faults{})
	l.awaitsDeadLetter = true
}

// kill ends that producer along with the application.
func (h *errorHandler) kill() {
	if h.deadLetters != nil && h.deadLetters.takesRecords() {
		h.deadLetters.Kill()
	}
}
