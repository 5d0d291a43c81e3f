package kafka

import (
	"math"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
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

// Loop is the process around a Consumer in Kafka mode: an application that polls, works and
// commits, and the heartbeat thread beside it. It survives a commit that a rebalance or a timeout
// fails. On any other exception it closes the consumer, and exits.
//
// Source: ClassicKafkaConsumer.poll and ConsumerCoordinator.poll, 4.1.0.
type Loop struct {
	*client.Consumer
	cluster *Cluster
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

	nextHeartbeatMs int64 // of a member

	thrown   event.ConsumerThrew // a fatal exception on its way to the application
	thrownIn *meta.Partition
}

// NewLoop starts a consumer as the event describes it. It first polls during the next wait.
func (c *Cluster) NewLoop(e event.ConsumerStarted) (*Loop, error) {
	l := &Loop{cluster: c}
	consumer, err := c.clients.StartConsumer(e, clientMode{l})
	if err != nil {
		return nil, err
	}
	l.Consumer = consumer
	l.timer = c.NewTimer(sim.GroupsTurn, l.turn)
	l.cursors = map[*meta.Partition]*cursor{}
	l.fetching = map[*Broker]bool{}
	l.net = newNetwork(c, l.Actor(), networkSettings{maxInFlight: 100,
		requestTimeoutMs: l.Settings.RequestTimeoutMs, retryBackoffMs: consumerBackoffMs}, l.turn)
	if c.coordinatorTimer == nil {
		c.coordinatorTimer = c.NewTimer(sim.GroupsTurn, c.runCoordinator)
	}
	c.loops = append(c.loops, l)
	l.PostponeAutoCommit()
	l.Subscribe(c.Metadata().Topic(e.Topic))
	return l, nil
}

// Ended reports whether the process is gone.
func (l *Loop) Ended() bool { return l.ended }

// SetRate changes the application's speed, also for the record that it is working on.
func (l *Loop) SetRate(rate int64) {
	l.interrupt()
	l.Settings.Rate = rate
	l.cluster.Emit(nil, event.RateChanged{Consumer: l.Self(), Rate: rate})
}

// Kill ends the process, if it runs, without a commit or a word to the coordinator.
func (l *Loop) Kill() {
	if l.ended {
		return
	}
	if l.stop(); l.IsMember {
		l.Member.Crash()
	}
	l.cluster.Emit(nil, event.ConsumerKilled{Consumer: l.Self()})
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
		l.autoCommit()
		l.Member.Close()
	}
	l.cluster.Emit(nil, event.ConsumerExited{Consumer: l.Self()})
	return l.cluster.scheduleCoordinator()
}

func (l *Loop) stop() {
	l.ended, l.Polled, l.buffer = true, nil, nil
	l.cluster.loops = client.Without(l.cluster.loops, []*Loop{l})
	l.timer.Stop()
	l.net.close()
}

func (l *Loop) frozen() bool { return l.IsMember && l.Member.Frozen }

// interrupt gives the loop a turn after a change from outside, which it must precede if that
// concerns the speed.
func (l *Loop) interrupt() {
	if !l.ended {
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
		l.effort, l.LastPollMs = 0, nowMs
	case len(l.Polled) > 0:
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
	return l.cluster.scheduleCoordinator()
}

// beat is the heartbeat thread, which also leaves the group for an application that is too slow.
//
// Source: AbstractCoordinator.HeartbeatThread, 4.1.0.
func (l *Loop) beat() {
	for m := l.Member; m != nil && m.InGeneration(); {
		switch {
		case !l.inPoll && l.due(m.PollDeadlineMs()):
			m.LeaveAtPollDeadline()
		case l.due(max(l.nextHeartbeatMs, l.coordinatorMs)):
			if l.heartbeat() {
				l.nextHeartbeatMs = max(l.nextHeartbeatMs, l.coordinatorMs+1) // other requests go first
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
	case l.owesCommit && (l.Settings.CommitsBefore || len(l.Polled) == 0):
		return l.commitSync()
	case len(l.Polled) > 0:
		return l.work()
	}
	return l.poll()
}

func (l *Loop) work() bool {
	rate, count := l.Settings.Rate, int64(len(l.Polled))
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
	e := event.ConsumerThrew{Consumer: l.Self(), Err: err}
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
	l.inPoll, l.LastPollMs = true, l.cluster.NowMs()
	if l.keepUp() || l.commitIfDue() || l.findPositions() {
		return true
	}
	moved := l.collect()
	if l.inPoll = len(l.Polled) == 0; !l.inPoll {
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
	for _, t := range l.Topics {
		if known := l.net.partitions(t.Name); m == nil && client.Without(known, l.assigned) != nil {
			l.Subscribe(t)
		} else if err := l.net.topicError(t.Name); err == kerr.TopicAuthorizationFailed {
			l.throwFor(nil, err)
			return true
		}
	}
	if m == nil {
		return false
	}
	switch m.NoticeNewPartitions(l.partitionCount); {
	case m.State == event.Fenced:
		l.throwFor(nil, kerr.FencedInstanceID)
	case !l.due(l.coordinatorMs):
		return false
	case m.MustJoin():
		l.join()
	default:
		return l.handleGroupResponse()
	}
	return true
}

// commitIfDue sends an auto-commit, for which the application does not wait. It reports whether
// that has failed.
func (l *Loop) commitIfDue() (failed bool) {
	if !l.AutoCommit || l.IsMember && l.Member.JoinReason != "" || !l.due(l.coordinatorMs) {
		return false
	}
	nowMs, err := l.cluster.NowMs(), kerr.None
	if nowMs >= l.NextAutoCommitMs {
		l.PostponeAutoCommit()
		if err = l.autoCommit(); fault.Retriable(err) ||
			nowMs < l.coordinatorMs && l.NextAutoCommitMs <= l.coordinatorMs {
			l.NextAutoCommitMs = l.coordinatorMs + 1 // other requests go first
		}
	}
	if l.Settings.AutoCommitIntervalMs < pollTimeoutMs {
		l.due(nowMs + pollTimeoutMs)
	} else {
		l.due(l.NextAutoCommitMs)
	}
	return err != kerr.None
}

// throw raises a fatal exception, about a partition or nil.
func (l *Loop) throw(p *meta.Partition, exception string, err kerr.Code) {
	if !l.thrown.Fatal {
		l.thrownIn, l.thrown = p, event.ConsumerThrew{Consumer: l.Self(), Exception: exception,
			Fatal: true, Err: err, Offset: l.Positions[p]}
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
