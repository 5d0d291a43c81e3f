package kafka

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

// Java's fetch.max.wait.ms and max.partition.fetch.bytes.
const fetchMaxWaitMs, partitionFetchBytes = 500, 1 << 20

// The errors of a fetch that Java retries, and only a fault rule gives.
const replicaNotAvailable, inconsistentTopicID kerr.Code = 9, 103

// fetcher is the part of a Loop that talks to the brokers.
type fetcher struct {
	net      *network
	cursors  map[*meta.Partition]*cursor
	fetching map[*Broker]bool
	buffer   []*FetchPart // with records or an error, oldest first
}

// cursor is the state of a position. Each seek or reset makes a new one.
//
// Source: SubscriptionState, 4.1.0.
type cursor struct {
	reset *event.Positioned // to come, once the leader has said where

	epoch     int32  // of the record before the position, or replica.NoEpoch
	leader    Leader // as of the last poll
	validates bool   // it has yet to compare that epoch with the leader's log

	query   *QueryPart // for the reset or the validation, until a poll has handled it
	replied bool
	retryMs int64
}

func (c *cursor) valid() bool { return c != nil && c.reset == nil && !c.validates }

// findPositions brings the cursors up to date. It reports whether the poll has to begin again.
//
// Source: ClassicKafkaConsumer.updateFetchPositions, 4.1.0.
func (l *Loop) findPositions() bool {
	var missing []*meta.Partition
	for _, p := range l.own() {
		c := l.cursors[p]
		if c == nil {
			missing = append(missing, p)
			continue
		}
		l.net.sawEpoch(p, c.epoch) // a commit may show that the metadata is out of date
		if leader := l.net.leader(p); leader != c.leader {
			c.leader, c.query, c.replied, c.retryMs = leader, nil, false, 0
			c.validates = c.validates || leader.Broker != nil && c.epoch != replica.NoEpoch
		}
		if c.replied {
			l.applyQuery(p, c)
			return true
		}
	}
	if missing == nil || !l.due(l.coordinatorMs) {
		return false
	}
	l.locate(missing)
	l.blockedMs = l.coordinatorMs
	return true
}

// applyQuery ends a reset or a validation.
//
// Source: SubscriptionState.maybeCompleteValidation and OffsetFetcherUtils, 4.1.0.
func (l *Loop) applyQuery(p *meta.Partition, c *cursor) {
	q := c.query
	switch c.query, c.replied = nil, false; {
	case q.Err == kerr.TopicAuthorizationFailed:
		l.throwFor(p, q.Err)
	case q.Err != kerr.None:
		l.retryLater(c)
	case c.reset != nil:
		c.reset.Offset = q.Offset
		l.position(p, *c.reset, replica.NoEpoch)
	case q.Offset >= l.Positions[p]:
		c.validates = false
	case l.Settings.NeverResets:
		l.throw(p, event.LogTruncationException, kerr.None)
	case q.Epoch == replica.NoEpoch:
		l.SeekToEnd(p, l.Settings.ResetToLatest, event.FromOutOfRange)
	default:
		l.position(p, event.Positioned{Offset: q.Offset, Origin: event.FromTruncation}, q.Epoch)
		l.cursors[p].leader = c.leader
	}
}

// retryLater holds a partition's requests back for a while, or until it has a new leader.
//
// Differs from Kafka: there a failed fetch is repeated without a pause.
func (l *Loop) retryLater(c *cursor) {
	c.retryMs = l.cluster.NowMs() + consumerBackoffMs
	l.net.refresh()
}

// collect takes up to max.poll.records from the buffer, and reports whether that had anything.
//
// Source: FetchCollector, 4.1.0.
func (l *Loop) collect() (found bool) {
	for left := l.Settings.MaxPollRecords; left > 0 && len(l.buffer) > 0 && !l.thrown.Fatal; {
		f := l.buffer[0]
		found = true
		switch c := l.cursors[f.Of]; {
		case !c.valid() || f.Offset != l.Positions[f.Of]: // it has moved on since it asked
		case f.Err != kerr.None && len(l.Polled) > 0:
			return true // an exception must not cost these records
		case f.Err != kerr.None:
			l.handleFetchError(f, c)
		default:
			polled, count := l.TakeRecords(f.Of, f.Fetch, left)
			l.cluster.Spend(max(f.Offset-f.Batches[0].BaseOffset(), 0)) // the records that it skips
			left, f.Offset = left-count, polled.Position
			for ; len(f.Batches) > 0 && f.Batches[0].BaseOffset() < f.Offset; f.Batches = f.Batches[1:] {
				if c.epoch = f.Batches[0].LeaderEpoch(); f.Batches[0].LastOffset() >= f.Offset {
					break
				}
			}
			if len(f.Batches) > 0 {
				return true
			}
		}
		l.buffer = l.buffer[1:]
	}
	return found
}

func (l *Loop) handleFetchError(f *FetchPart, c *cursor) {
	switch f.Err {
	case kerr.OffsetOutOfRange:
		if l.Settings.NeverResets {
			l.throw(f.Of, event.OffsetOutOfRangeException, f.Err)
			return
		}
		l.SeekToEnd(f.Of, l.Settings.ResetToLatest, event.FromOutOfRange)
		reset := l.cursors[f.Of]
		reset.leader, reset.retryMs = c.leader, l.cluster.NowMs()+1 // also without latency, time passes
	case kerr.NotLeaderOrFollower, kerr.FencedLeaderEpoch, kerr.UnknownLeaderEpoch,
		kerr.KafkaStorageError, kerr.OffsetNotAvailable, kerr.UnknownTopicOrPartition,
		kerr.UnknownTopicID, kerr.UnknownServerError, replicaNotAvailable, inconsistentTopicID:
		if f.LeaderEpoch == c.leader.Epoch {
			l.retryLater(c)
		}
	default:
		l.throwFor(f.Of, f.Err)
	}
}

// sendRequests asks each leader for what its partitions need. It gets one fetch at a time, and none
// while the buffer has records of one of its partitions.
//
// Source: AbstractFetch.prepareFetchRequests and OffsetFetcher, 4.1.0.
func (l *Loop) sendRequests() {
	for _, n := range l.cluster.brokers {
		mayFetch := !l.fetching[n] && !slices.ContainsFunc(l.buffer, func(f *FetchPart) bool {
			return l.cursors[f.Of].valid() && l.cursors[f.Of].leader.Broker == n
		})
		var validations, resets, fetches []*meta.Partition
		for _, p := range l.own() {
			switch c := l.cursors[p]; {
			case c == nil || c.leader.Broker != n || c.query != nil || !l.due(c.retryMs):
			case c.reset != nil:
				resets = append(resets, p)
			case c.validates:
				validations = append(validations, p)
			case mayFetch:
				fetches = append(fetches, p)
			}
		}
		l.sendQuery(n, validations)
		l.sendQuery(n, resets)
		l.sendFetch(n, fetches)
	}
}

func (l *Loop) sendQuery(n *Broker, partitions []*meta.Partition) {
	if partitions == nil || !l.net.ready(n) {
		return
	}
	var parts []*QueryPart
	for _, p := range partitions {
		c := l.cursors[p]
		c.query = &QueryPart{Of: p, OffsetQuery: event.OffsetQuery{Partition: p.Name(),
			LeaderEpoch: c.leader.Epoch, Epoch: c.epoch, Validates: c.validates,
			Latest: c.reset != nil && c.reset.Latest}}
		parts = append(parts, c.query)
	}
	l.net.send(n, NewOffsetQuery(parts), func(broken event.Break) {
		for _, q := range parts {
			if broken == event.Unbroken {
				q.Report(l.Actor(), n)
			}
			if c := l.cursors[q.Of]; c != nil && c.query == q {
				if c.replied = broken == event.Unbroken; !c.replied {
					c.query = nil
					l.retryLater(c)
				}
			}
		}
	})
}

func (l *Loop) sendFetch(n *Broker, partitions []*meta.Partition) {
	if partitions == nil || !l.net.ready(n) {
		return
	}
	var parts []*FetchPart
	for _, p := range partitions {
		parts = append(parts, &FetchPart{Of: p, Fetch: event.Fetch{Consumer: l.Name,
			Broker: n.Name, Partition: p.Name(), Offset: l.Positions[p], IsPoll: true,
			LeaderEpoch: l.cursors[p].leader.Epoch, ReadCommitted: l.ReadCommitted,
			MinBytes: 1, MaxBytes: partitionFetchBytes, MaxWaitMs: fetchMaxWaitMs}})
	}
	l.fetching[n] = true
	l.net.send(n, NewFetch(parts), func(broken event.Break) {
		if l.fetching[n] = false; broken == event.Unbroken {
			l.receiveFetch(n, parts)
		}
	})
}

func (l *Loop) receiveFetch(n *Broker, parts []*FetchPart) {
	hasNews := func(f *FetchPart) bool { return f.Err != kerr.None || f.Batches != nil }
	// A broker does not wait for an offset above its high watermark. Java would spin.
	spins := !parts[0].TimedOut && !slices.ContainsFunc(parts, hasNews)
	for _, f := range parts {
		if hasNews(f) {
			f.Report(l.Actor(), n)
			l.net.hint(f.Of, f.Hint, n)
			l.buffer = append(l.buffer, f)
		} else if c := l.cursors[f.Of]; spins && c != nil {
			c.retryMs = l.cluster.NowMs() + consumerBackoffMs
		}
	}
}
