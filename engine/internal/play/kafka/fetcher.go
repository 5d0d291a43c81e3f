package kafka

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// The Java consumer's defaults.
const (
	fetchMinBytes          = 1        // fetch.min.bytes
	fetchMaxBytes          = 50 << 20 // fetch.max.bytes
	fetchMaxWaitMs         = 500      // fetch.max.wait.ms
	maxPartitionFetchBytes = 1 << 20  // max.partition.fetch.bytes
)

// fetcher sends a Loop's requests to the partitions' leaders, and buffers the fetched records until
// a poll collects them.
type fetcher struct {
	loop       *Loop
	isFetching map[*Broker]bool // a Fetch request to the broker is in flight
	buffer     []*fetchPart     // the responses that have records or an error, oldest first
}

func newFetcher(l *Loop) *fetcher { return &fetcher{loop: l, isFetching: map[*Broker]bool{}} }

// sendRequests asks each leader for what its partitions need. A leader gets one fetch at a time,
// and none while the buffer has a response for one of its partitions.
//
// Source: AbstractFetch.prepareFetchRequests and OffsetFetcher, 4.1.0.
func (f *fetcher) sendRequests() {
	l := f.loop
	mayQuery := l.membership.mayUpdatePositions()
	for _, to := range l.cluster.brokers {
		mayFetch := !f.isFetching[to] && !f.hasBufferedFor(to)
		var validations, resets, fetches []*meta.Partition
		for _, p := range l.assignment() {
			c := l.cursors[p]
			isCandidate := c != nil && c.leader.broker == to && c.query == nil
			if !isCandidate || !l.wakeup.dueOrSchedule(c.retryAtMs) {
				continue
			}
			switch {
			case c.pendingReset != nil:
				resets = append(resets, p)
			case c.needsValidation:
				validations = append(validations, p)
			case mayFetch && l.membership.mayFetch(p):
				fetches = append(fetches, p)
			}
		}
		if mayQuery {
			f.sendQuery(to, validations)
			f.sendQuery(to, resets)
		}
		f.sendFetch(to, fetches)
	}
}

func (f *fetcher) hasBufferedFor(leader *Broker) bool {
	for _, part := range f.buffer {
		c := f.loop.cursors[part.partition]
		if c.isValid() && c.leader.broker == leader {
			return true
		}
	}
	return false
}

// hasRecords reports whether the buffer has any that a poll would return.
func (f *fetcher) hasRecords() bool {
	return slices.ContainsFunc(f.buffer, func(part *fetchPart) bool {
		return part.Err == kerr.None && !f.isObsolete(part)
	})
}

func (f *fetcher) isObsolete(part *fetchPart) bool {
	l := f.loop
	p := part.partition
	return !l.cursors[p].isValid() || part.Offset != l.Positions[p] || !l.membership.mayFetch(p)
}

// sendQuery sends one request for resets or for validations, if the broker is ready.
func (f *fetcher) sendQuery(to *Broker, partitions []*meta.Partition) {
	l := f.loop
	if partitions == nil || !l.network.readyOrConnect(to) {
		return
	}
	var parts []*queryPart
	for _, p := range partitions {
		c := l.cursors[p]
		query := event.OffsetQuery{
			Partition:   p.Name(),
			LeaderEpoch: c.leader.epoch,
			Epoch:       c.epoch,
			Validates:   c.needsValidation,
			Latest:      c.pendingReset != nil && c.pendingReset.Latest,
		}
		c.query = &queryPart{OffsetQuery: query, partition: p}
		parts = append(parts, c.query)
	}
	l.network.send(to, newQueryCall(parts), func(outcome event.Break) {
		for _, q := range parts {
			f.endQuery(to, q, outcome)
		}
	})
}

// endQuery leaves a response for the next poll to apply. Without a response, it retries later.
func (f *fetcher) endQuery(from *Broker, q *queryPart, outcome event.Break) {
	isAnswered := outcome == event.Unbroken
	if isAnswered {
		q.report(f.loop.Actor(), from)
	}
	c := f.loop.cursors[q.partition]
	if c == nil || c.query != q { // a rebalance, a seek or a new leader has made it obsolete
		return
	}
	if isAnswered {
		c.isQueryAnswered = true
	} else {
		c.forgetQuery()
		f.retryLater(c)
	}
}

// sendFetch sends one Fetch request, if the broker is ready.
func (f *fetcher) sendFetch(to *Broker, partitions []*meta.Partition) {
	l := f.loop
	if partitions == nil || !l.network.readyOrConnect(to) {
		return
	}
	var parts []*fetchPart
	for _, p := range partitions {
		part := &fetchPart{
			partition:     p,
			Consumer:      l.Name,
			Broker:        to.Name,
			Partition:     p.Name(),
			Offset:        l.Positions[p],
			IsPoll:        true,
			LeaderEpoch:   l.cursors[p].leader.epoch,
			ReadCommitted: l.ReadCommitted,
			MinBytes:      fetchMinBytes,
			MaxBytes:      maxPartitionFetchBytes,
			MaxWaitMs:     fetchMaxWaitMs,
		}
		if l.errorHandler.isStuckIn(p) && !l.Settings.CommitsBefore {
			// It needs one batch, since the backlog behind that would be dropped again, uncommitted.
			// A broker exceeds such a limit only for the first partition that has records.
			part.MaxBytes = 1
			parts = slices.Insert(parts, 0, part)
		} else {
			parts = append(parts, part)
		}
	}
	f.isFetching[to] = true
	l.network.send(to, newFetchCall(parts), func(outcome event.Break) {
		f.isFetching[to] = false
		if outcome == event.Unbroken {
			f.receiveFetch(to, parts)
		}
	})
}

// receiveFetch reports and buffers the parts of a response that have records or an error.
func (f *fetcher) receiveFetch(from *Broker, parts []*fetchPart) {
	l := f.loop
	hasNews := false
	for _, part := range parts {
		if part.isNews() {
			hasNews = true
			part.report(l.Actor(), from)
			l.metadata.applyHint(part.partition, part.hint, from)
			f.buffer = append(f.buffer, part)
		}
	}
	if hasNews || parts[0].TimedOut {
		return
	}
	// The broker has answered early with nothing, as it does for an offset above its high watermark.
	// Java would fetch again in a busy loop, but this consumer backs off.
	for _, part := range parts {
		if c, ok := l.cursors[part.partition]; ok {
			c.retryAtMs = l.cluster.NowMs() + consumerBackoffMs
		}
	}
}

// retryLater holds a partition's requests back for retry.backoff.ms, or until it has a new leader.
//
// Differs from Kafka: there a failed fetch is repeated without a pause.
func (f *fetcher) retryLater(c *cursor) {
	c.retryAtMs = f.loop.cluster.NowMs() + consumerBackoffMs
	f.loop.metadata.requestUpdate()
}

// collect moves up to max.poll.records from the buffer to Polled, and handles the errors on the
// way. It reports whether the buffer had anything.
//
// Source: FetchCollector, 4.1.0.
func (f *fetcher) collect() (progressed bool) {
	l := f.loop
	room := l.Settings.MaxPollRecords
	for room > 0 && len(f.buffer) > 0 && !l.thrown.Fatal {
		progressed = true
		part := f.buffer[0]
		c := l.cursors[part.partition]
		switch {
		case f.isObsolete(part): // it is dropped
		case part.Err != kerr.None && len(l.Polled) > 0:
			return true // the error waits for the next poll, or an exception would lose these records
		case part.Err != kerr.None:
			f.handleError(part, c)
		default:
			room -= f.takeRecords(part, c, room)
			if len(part.Batches) > 0 {
				return true // the rest stays in the buffer
			}
		}
		f.buffer = f.buffer[1:]
	}
	return progressed
}

// takeRecords moves up to limit records of a response to Polled, and returns their number. It drops
// the batches that have been read to their end.
func (f *fetcher) takeRecords(part *fetchPart, c *cursor, limit int64) int64 {
	polled, count := f.loop.TakeRecords(part.partition, part.Fetch, limit)
	f.loop.errorHandler.notePolled(part.partition, polled)
	skippedRecords := max(part.Offset-part.Batches[0].BaseOffset(), 0)
	f.loop.cluster.Spend(skippedRecords)

	part.Offset = polled.Position
	for len(part.Batches) > 0 && part.Batches[0].BaseOffset() < part.Offset {
		started := part.Batches[0]
		c.epoch = started.LeaderEpoch()
		if started.LastOffset() >= part.Offset {
			break
		}
		part.Batches = part.Batches[1:]
	}
	return count
}

func (f *fetcher) handleError(part *fetchPart, c *cursor) {
	l := f.loop
	p := part.partition
	switch {
	case part.Err == kerr.OffsetOutOfRange && l.Settings.NeverResets:
		l.throw(p, event.OffsetOutOfRangeException, part.Err)
	case part.Err == kerr.OffsetOutOfRange:
		l.SeekToEnd(p, l.Settings.ResetToLatest, event.FromOutOfRange)
		// The reset waits for 1 ms, so that time passes if the error repeats without network latency.
		resetting := l.cursors[p]
		resetting.leader = c.leader
		resetting.retryAtMs = l.cluster.NowMs() + 1
	case isRetriableFetchError(part.Err):
		if part.LeaderEpoch == c.leader.epoch { // a new leader is tried at once
			f.retryLater(c)
		}
	default:
		l.throwFor(p, part.Err)
	}
}
