package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// The Java consumer's defaults.
const (
	consumerBackoffMs   = 100    // retry.backoff.ms
	apiTimeoutMs        = 60_000 // default.api.timeout.ms
	consumerMaxInFlight = 100    // requests on one connection
)

// pollTimeoutMs is the timeout that the application passes to poll.
const pollTimeoutMs = 100

// workPerRecord is the work that it takes to process one record. The unit is chosen so that the
// work of one millisecond equals the application's Rate.
const workPerRecord = 1000 * event.RateScale

// Loop is one run of a consumer's process: an application that polls, processes and commits, and
// the heartbeat thread beside it. The application survives a commit that fails because of a
// rebalance or a timeout. On any other exception it closes the consumer, and exits.
//
// Source: ClassicKafkaConsumer.poll and ConsumerCoordinator.poll, 4.1.0.
type Loop struct {
	*client.Consumer
	cluster  *Cluster
	network  *network
	metadata *metadataCache // the network's
	fetcher  *fetcher
	link     *coordinatorLink
	timer    *sim.Timer
	wakeup   wakeup
	hasEnded bool

	// The application.
	isInPoll         bool // it has no records, and waits for some
	polls            int  // how often it has come back to poll after a poll with records
	pollStartMs      int64
	blockedUntilMs   int64 // until then, it waits for the coordinator
	workDone         int64 // on the records that are still in Polled: see workPerRecord
	workUpdatedMs    int64 // the time up to which workDone is counted
	errorHandler     *errorHandler
	awaitsDeadLetter bool // it does nothing until that send's callback

	// If thrown.Fatal is set, the process ends with this exception at the end of the turn.
	thrown          event.ConsumerThrew
	thrownPartition *meta.Partition // nil unless the exception is about one

	// What it reads: see positions.go.
	selfAssigned []*meta.Partition // nil for a member
	cursors      map[*meta.Partition]*cursor

	// Its requests to the coordinator: see membership.go and commit.go.
	membership         membership
	coordinatorReadyMs int64          // until then, a back-off holds them up
	needsCommit        bool           // the application has yet to commit the records of its last poll
	awaited            *awaitedCommit // or nil
	isBlockedInCommit  bool           // as last reported
	offsetFetch        *offsetFetch   // from the request until a poll has handled its outcome
}

// NewLoop starts a consumer as the event describes it. It first polls during the next wait.
func (c *Cluster) NewLoop(e event.ConsumerStarted) *Loop {
	l := &Loop{cluster: c, wakeup: wakeup{cluster: c}, cursors: map[*meta.Partition]*cursor{}}
	l.Consumer = c.clients.StartConsumer(e, clientMode{l})
	l.membership = newMembership(l)
	l.errorHandler = newErrorHandler(l)
	l.fetcher = newFetcher(l)
	l.timer = c.NewTimer(sim.GroupsTurn, l.runTurn)
	l.network = newNetwork(c, l.Actor(), networkSettings{
		requestTimeoutMs: l.Settings.RequestTimeoutMs,
		maxInFlight:      consumerMaxInFlight,
		retryBackoffMs:   consumerBackoffMs,
	}, l.runTurn)
	l.metadata = l.network.metadata
	l.link = newCoordinatorLink(l)
	l.PostponeAutoCommit()
	l.Subscribe(c.Metadata().Topic(e.Topic))
	return l
}

// clientMode implements client.Mode.
type clientMode struct{ loop *Loop }

func (m clientMode) Send(x *client.Exchange) { m.loop.link.send(x) }

func (m clientMode) PartitionsGivenUp(partitions []*meta.Partition) {
	m.loop.offsetFetch = nil // another member may commit for them before they return
	for _, p := range partitions {
		delete(m.loop.cursors, p)
	}
}

// Ended reports whether the process is gone.
func (l *Loop) Ended() bool { return l.hasEnded }

// SetRate changes the application's speed, also for the record that it is working on.
func (l *Loop) SetRate(rate int64) {
	l.wake()
	l.Settings.Rate = rate
	l.cluster.Emit(nil, event.RateChanged{Consumer: l.Self(), Rate: rate})
}

// Kill ends the process, if it is running. It neither commits nor leaves its group.
func (l *Loop) Kill() {
	if l.hasEnded {
		return
	}
	l.stop()
	if l.IsMember {
		l.Member.Crash()
	}
	l.cluster.Emit(nil, event.ConsumerKilled{Consumer: l.Self()})
	l.errorHandler.kill()
}

// Close drops the records that are not processed yet, and closes the consumer. An auto-commit
// includes those records. A commit for which the application is waiting still goes out.
//
// Differs from Kafka: it takes no time, so it does not retry a commit that fails. But see closer.
func (l *Loop) Close() error {
	l.link.beginClose()
	l.stop()
	isFenced := l.IsMember && l.Member.Ended()
	if !isFenced && (l.AutoCommit || l.isWaitingForCommit()) {
		l.commitAll(func(kerr.Code) {})
	}
	l.membership.leave()
	l.cluster.Emit(nil, event.ConsumerExited{Consumer: l.Self()})
	return l.link.closer.err
}

func (l *Loop) stop() {
	l.hasEnded = true
	l.Polled = nil
	l.fetcher.buffer = nil
	l.timer.Stop()
	l.network.close()
	l.link.disconnect()
}

func (l *Loop) isFrozen() bool { return l.IsMember && l.Member.Frozen }

// wake schedules a turn, so that the loop notices a change. If the change affects the application's
// speed, call wake first, because it counts the work so far at the current speed.
func (l *Loop) wake() {
	if !l.hasEnded {
		l.accountForTime()
		l.network.scheduleTurn()
	}
}

// accountForTime records what the application has done since the last call.
func (l *Loop) accountForTime() {
	nowMs := l.cluster.NowMs()
	switch {
	case l.isFrozen(): // it has done nothing
	case l.isInPoll:
		l.workDone = 0
		l.LastPollMs = nowMs
	case l.mustCommit() || l.awaitsDeadLetter: // it has waited
	case len(l.Polled) > 0 && l.Settings.Rate > 0:
		startMs := max(l.workUpdatedMs, l.blockedUntilMs)
		workedMs := max(nowMs-startMs, 0)
		l.workDone += l.Settings.Rate * workedMs
	}
	l.workUpdatedMs = nowMs
}

// runTurn does all that the process can do now, and sets the timer for its next deadline.
func (l *Loop) runTurn() error {
	if l.isFrozen() {
		return nil
	}
	l.cluster.Spend(1)
	l.wakeup.reset()
	l.accountForTime()
	l.link.beginTurn()
	l.membership.runBackground()
	for l.wakeup.dueOrSchedule(l.blockedUntilMs) {
		progressed := l.stepApplication()
		if !progressed || l.cluster.Exhausted() {
			break
		}
	}
	if l.thrown.Fatal {
		l.cluster.Emit(l.thrownPartition, l.thrown)
		return l.Close()
	}
	l.membership.runBackground() // a poll may have moved the thread's deadlines
	l.timer.Set(l.wakeup.atMs)
	return nil
}

// mayAskCoordinator reports whether a request can go to the coordinator now. If not, it sees to it
// that the loop gets another turn.
func (l *Loop) mayAskCoordinator() bool {
	return l.wakeup.dueOrSchedule(l.coordinatorReadyMs) && l.link.readyOrFind()
}

// mustCommit reports whether the application's next step is its own commit.
func (l *Loop) mustCommit() bool {
	return l.needsCommit && (l.Settings.CommitsBefore || len(l.Polled) == 0)
}

// stepApplication takes the application's next step. Like each of the steps, it reports whether
// anything has happened, in which case another step may follow at once.
func (l *Loop) stepApplication() (progressed bool) {
	switch {
	case l.thrown.Fatal:
		return false
	case l.awaitsDeadLetter:
		l.awaitsDeadLetter = !l.errorHandler.deadLetters.isIdle()
		return !l.awaitsDeadLetter
	case l.mustCommit():
		return l.commitSync()
	case len(l.Polled) > 0:
		return l.processRecords()
	}
	return l.poll()
}

// processRecords finishes the records for which the application has worked long enough. If there
// are none, it schedules a turn for the next.
func (l *Loop) processRecords() (progressed bool) {
	rate := l.Settings.Rate
	count := int64(len(l.Polled))
	if rate != event.AtOnce {
		count = min(count, l.workDone/workPerRecord)
	}
	if count > 0 {
		count = l.errorHandler.process(count)
		if rate != event.AtOnce {
			l.workDone -= count * workPerRecord
		}
		return true
	}
	if rate > 0 {
		workLeft := workPerRecord - l.workDone
		leftMs := (workLeft + rate - 1) / rate // rounded up
		l.wakeup.schedule(l.cluster.NowMs() + leftMs)
	}
	return false
}

// poll is one pass through the consumer's poll(). If a stage may have blocked the application, or
// changed what the earlier stages have to do, the pass ends there and the next begins at the top.
func (l *Loop) poll() (progressed bool) {
	if !l.isInPoll {
		l.polls++
		l.pollStartMs = l.cluster.NowMs()
	}
	l.isInPoll = true
	l.LastPollMs = l.cluster.NowMs()

	l.checkTopics()
	if l.thrown.Fatal {
		return true
	}
	progressed, mayRead := l.membership.stepInPoll()
	if !mayRead {
		return progressed
	}
	hasFailed := l.autoCommitIfDue()
	if hasFailed {
		return true
	}
	progressed = l.updatePositions()
	if progressed {
		return true
	}

	progressed = l.fetcher.collect()
	if len(l.Polled) > 0 {
		l.isInPoll = false
		l.needsCommit = !l.AutoCommit
	}
	l.fetcher.sendRequests() // the next records are fetched while the application works
	return progressed
}

// throw raises a fatal exception, unless there is one already. p may be nil.
func (l *Loop) throw(p *meta.Partition, exception string, code kerr.Code) {
	if l.thrown.Fatal {
		return
	}
	l.thrownPartition = p
	l.thrown = event.ConsumerThrew{
		Consumer:  l.Self(),
		Exception: exception,
		Fatal:     true,
		Err:       code,
		Offset:    l.Positions[p],
	}
}

// throwFor raises the exception for an error that the consumer cannot handle. p may be nil.
func (l *Loop) throwFor(p *meta.Partition, code kerr.Code) {
	exception := event.KafkaException
	switch code {
	case kerr.TopicAuthorizationFailed, kerr.GroupAuthorizationFailed,
		kerr.InconsistentGroupProtocol, kerr.FencedInstanceID:
		exception = event.ExceptionName(code)
	default:
		if p != nil && code != kerr.CorruptMessage {
			exception = "IllegalStateException"
		}
	}
	l.throw(p, exception, code)
}
