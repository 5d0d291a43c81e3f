package client

import (
	"math"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

const (
	consumerBackoffMs = 100    // retry.backoff.ms
	apiTimeoutMs      = 60_000 // default.api.timeout.ms
	pollTimeoutMs     = 100    // what the application passes to poll

	recordEffort = 1000 * event.RateScale // so that a millisecond's effort is the rate
)

// DefaultLoopSettings adds Java's defaults to the settings that all consumers share.
func DefaultLoopSettings(shared meta.ConsumerSettings) event.LoopSettings {
	return event.LoopSettings{ConsumerSettings: shared, MaxPollRecords: 500, Rate: event.AtOnce,
		AutoCommitIntervalMs: AutoCommitIntervalMs, HeartbeatIntervalMs: 3000, RequestTimeoutMs: 30_000}
}

// Loop is the process around a Consumer in Kafka mode: an application that polls, works and
// commits, and the heartbeat thread beside it. It survives a commit that a rebalance or a timeout
// fails. On any other exception it closes the consumer, and exits.
//
// Source: ClassicKafkaConsumer.poll and ConsumerCoordinator.poll, 4.1.0.
type Loop struct {
	*Consumer
	fetcher

	timer  *sim.Timer
	wakeMs int64 // the earliest time that this turn has found not yet due
	ended  bool

	assigned []*meta.Partition // unless it is a member

	inPoll           bool  // it has no records, and waits for some
	owesCommit       bool  // for the records of the last poll
	effort, effortMs int64 // spent on unfinished records, until that time

	blockedMs     int64 // until then, the application waits for the coordinator
	coordinatorMs int64 // until then, no request goes to the coordinator
	giveUpMs      int64 // of a commit that is being retried, or 0

	thrown   event.ConsumerThrew // a fatal exception on its way to the application
	thrownIn *meta.Partition
}

func (p *Pool) newLoop(c *Consumer) *Loop {
	l := &Loop{Consumer: c}
	l.timer = p.cluster.NewTimer(sim.GroupsTurn, l.turn)
	l.cursors, l.fetching = map[*meta.Partition]*cursor{}, map[*sim.Node]bool{}
	l.net = newNetwork(p.cluster, c.actor(), networkSettings{maxInFlight: 100,
		requestTimeoutMs: c.Settings.RequestTimeoutMs, retryBackoffMs: consumerBackoffMs}, l.turn)
	if p.groups == nil {
		p.groups = p.cluster.NewTimer(sim.GroupsTurn, p.runCoordinator)
	}
	c.postponeAutoCommit()
	return l
}

// Ended reports whether the process is gone.
func (l *Loop) Ended() bool { return l.ended }

// SetRate changes the application's speed, also for the record that it is working on.
func (l *Loop) SetRate(rate int64) {
	l.interrupt()
	l.Settings.Rate = rate
	l.cluster.Emit(nil, event.RateChanged{Consumer: l.id(), Rate: rate})
}

// Kill ends the process, if it runs, without a commit or a word to the coordinator.
func (l *Loop) Kill() {
	if l.ended {
		return
	}
	if l.stop(); l.IsMember {
		l.Member.Crash()
	}
	l.cluster.Emit(nil, event.ConsumerKilled{Consumer: l.id()})
}

// Close drops the unfinished work, and closes the consumer. An auto-commit covers that work too.
//
// Errors: only failures of the simulation.
//
// Differs from Kafka: it takes no time, so it does not retry that commit.
func (l *Loop) Close() error {
	if l.stop(); !l.IsMember {
		l.autoCommit()
	} else if !l.Member.Ended() {
		l.Member.close()
	}
	l.cluster.Emit(nil, event.ConsumerExited{Consumer: l.id()})
	return l.pool.watchCoordinator()
}

func (l *Loop) stop() {
	l.ended, l.polled, l.buffer = true, nil, nil
	l.timer.Stop()
	l.net.close()
}

func (l *Loop) frozen() bool { return l.IsMember && l.Member.Frozen }

// interrupt gives the loop a turn after a change from outside, which it must precede if that
// concerns the speed. Step mode has no loop, so l may be nil.
func (l *Loop) interrupt() {
	if l != nil && !l.ended {
		l.passTime()
		l.net.poke()
	}
}

// passTime accounts for the time since its last call.
func (l *Loop) passTime() {
	nowMs := l.cluster.NowMs()
	switch {
	case l.frozen():
	case l.inPoll:
		l.effort, l.lastPollMs = 0, nowMs
	case len(l.polled) > 0:
		l.effort += max(l.Settings.Rate, 0) * max(nowMs-max(l.effortMs, l.blockedMs), 0)
	}
	l.effortMs = nowMs
}

// due reports whether a time has come. If not, the loop gets a turn then.
func (l *Loop) due(atMs int64) bool {
	if atMs > l.cluster.NowMs() {
		l.wakeMs = min(l.wakeMs, atMs)
		return false
	}
	return true
}

// turn does all that the process can do at this moment.
func (l *Loop) turn() error {
	if l.frozen() {
		return nil
	}
	l.cluster.Spend(1)
	l.wakeMs = math.MaxInt64
	l.passTime()
	l.beat()
	for l.due(l.blockedMs) && l.step() && !l.cluster.Exhausted() {
	}
	if l.thrown.Fatal {
		l.cluster.Emit(l.thrownIn, l.thrown)
		return l.Close()
	}
	l.beat() // a poll may have moved its deadlines
	l.timer.Set(l.wakeMs)
	return l.pool.watchCoordinator()
}

// beat is the heartbeat thread, which also leaves the group for an application that is too slow.
//
// Source: AbstractCoordinator.HeartbeatThread, 4.1.0.
func (l *Loop) beat() {
	for m := l.Member; m != nil && (m.State == event.InSync || m.State == event.Stable); {
		switch {
		case !l.inPoll && l.due(m.pollDeadline()):
			m.timeOut()
		case l.due(max(m.nextHeartbeatMs, l.coordinatorMs)):
			if m.heartbeat() {
				m.nextHeartbeatMs = max(m.nextHeartbeatMs, l.coordinatorMs+1) // other requests go first
				l.net.poke()
			}
		default:
			return
		}
	}
}

// step is the application's next action. It reports whether another can follow at once.
func (l *Loop) step() bool {
	switch {
	case l.thrown.Fatal:
		return false
	case l.owesCommit && (l.Settings.CommitsBefore || len(l.polled) == 0):
		return l.commitSync()
	case len(l.polled) > 0:
		return l.work()
	}
	return l.poll()
}

func (l *Loop) work() bool {
	rate, count := l.Settings.Rate, int64(len(l.polled))
	if rate != event.AtOnce {
		count = min(count, l.effort/recordEffort)
		l.effort -= count * recordEffort
	}
	if count > 0 {
		l.Process(count, false)
	} else if rate > 0 {
		l.due(l.cluster.NowMs() + (recordEffort-l.effort+rate-1)/rate)
	}
	return count > 0
}

func (l *Loop) commitSync() bool {
	if l.blockedMs = l.coordinatorMs; !l.due(l.blockedMs) {
		return false
	}
	err := l.commitAll(false)
	if l.owesCommit = l.retriesCommit(err, apiTimeoutMs); l.owesCommit || err == kerr.None {
		return true
	}
	e := event.ConsumerThrew{Consumer: l.id(), Err: err}
	switch {
	case err == kerr.UnknownMemberID || err == kerr.IllegalGeneration:
		e.Exception = event.CommitFailedException
	case err == kerr.RebalanceInProgress:
		e.Exception = event.RebalanceInProgressException
	case fault.Retriable(err):
		e.Exception = event.CommitTimeoutException
	default:
		l.throwFor(nil, err)
		return false
	}
	l.cluster.Emit(nil, e)
	return true
}

// retriesCommit waits for a commit's outcome, and reports whether to send it again.
func (l *Loop) retriesCommit(err kerr.Code, timeoutMs int64) bool {
	if l.blockedMs = l.coordinatorMs; l.giveUpMs == 0 {
		l.giveUpMs = l.cluster.NowMs() + timeoutMs
	}
	if !fault.Retriable(err) || l.cluster.NowMs() >= l.giveUpMs {
		l.giveUpMs = 0
	}
	return l.giveUpMs != 0
}

// poll joins, commits if that is due, finds positions, and takes records. The next ones are fetched
// while the application works. It reports whether anything has happened.
func (l *Loop) poll() bool {
	l.inPoll, l.lastPollMs = true, l.cluster.NowMs()
	if l.keepUp() || l.commitIfDue() || l.findPositions() {
		return true
	}
	moved := l.collect()
	if l.inPoll = len(l.polled) == 0; !l.inPoll {
		l.owesCommit = !l.AutoCommit
	}
	l.sendRequests()
	return moved
}

// keepUp takes one step towards the partitions that the consumer should have, if there is any.
//
// Differs from Kafka: a consumer without a group assigns itself the new partitions that it sees.
func (l *Loop) keepUp() bool {
	m := l.Member
	for _, t := range l.topics {
		if known := l.net.partitions(t.Name); m == nil && without(known, l.assigned) != nil {
			l.Subscribe(t)
		} else if err := l.net.topicError(t.Name); err == kerr.TopicAuthorizationFailed {
			l.throwFor(nil, err)
			return true
		}
	}
	if m == nil {
		return false
	}
	switch m.noticeNewPartitions(); {
	case m.State == event.Fenced:
		l.throwFor(nil, kerr.FencedInstanceID)
	case !l.due(l.coordinatorMs):
		return false
	case m.mustRejoin():
		m.join()
	default:
		return m.receive()
	}
	return true
}

// commitIfDue sends an auto-commit, for which the application does not wait. It reports whether
// that has failed.
func (l *Loop) commitIfDue() (failed bool) {
	if !l.AutoCommit || l.IsMember && l.Member.rejoin != "" || !l.due(l.coordinatorMs) {
		return false
	}
	nowMs, err := l.cluster.NowMs(), kerr.None
	if nowMs >= l.nextAutoCommitMs {
		l.postponeAutoCommit()
		if err = l.autoCommit(); fault.Retriable(err) ||
			nowMs < l.coordinatorMs && l.nextAutoCommitMs <= l.coordinatorMs {
			l.nextAutoCommitMs = l.coordinatorMs + 1 // other requests go first
		}
	}
	if l.Settings.AutoCommitIntervalMs < pollTimeoutMs {
		l.due(nowMs + pollTimeoutMs)
	} else {
		l.due(l.nextAutoCommitMs)
	}
	return err != kerr.None
}

// throw raises a fatal exception, about a partition or nil.
func (l *Loop) throw(p *meta.Partition, exception string, err kerr.Code) {
	if !l.thrown.Fatal {
		l.thrownIn, l.thrown = p, event.ConsumerThrew{Consumer: l.id(), Exception: exception,
			Fatal: true, Err: err, Offset: l.positions[p]}
	}
}

// throwFor raises the exception for an error that the consumer cannot handle.
func (l *Loop) throwFor(p *meta.Partition, err kerr.Code) {
	exception := event.KafkaException
	switch {
	case err == kerr.TopicAuthorizationFailed, err == kerr.GroupAuthorizationFailed,
		err == kerr.InconsistentGroupProtocol, err == kerr.FencedInstanceID:
		exception = event.ExceptionName(err)
	case p != nil && err != kerr.CorruptMessage:
		exception = "IllegalStateException"
	}
	l.throw(p, exception, err)
}
