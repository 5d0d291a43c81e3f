package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
	"kaenlog/engine/trace"
)

// dispatcher passes each event to the narrator of its subject.
type dispatcher struct {
	model         *model.Model
	actors        *actorRows
	partitions    *partitionRows
	logs          *logEntries
	groups        *groupRows
	appends       *appendNarrator
	segments      *segmentNarrator
	compaction    *compactionNarrator
	truncations   *truncationNarrator
	lookups       *lookupNarrator
	placements    *placementNarrator
	producers     *producerNarrator
	power         *powerNarrator
	cluster       *clusterNarrator
	replication   *replicationNarrator
	fetches       *fetchNarrator
	members       *memberNarrator
	consumers     *consumerNarrator
	coordinator   *coordinatorNarrator
	groupMessages *groupMessageNarrator
	commits       *commitNarrator
	transactions  *transactionNarrator
	transactors   *transactorNarrator
	txnMessages   *txnMessageNarrator
	network       *networkNarrator

	// These fields hold the state before the current event, if it is about a log or a group.
	logBefore   logSnapshot
	groupBefore group.State
}

func newDispatcher(c *common) *dispatcher {
	d := &dispatcher{
		model:         c.model,
		actors:        c.actors,
		partitions:    c.partitions,
		logs:          c.logs,
		groups:        c.groups,
		appends:       newAppendNarrator(c),
		segments:      newSegmentNarrator(c),
		compaction:    newCompactionNarrator(c),
		truncations:   newTruncationNarrator(c),
		lookups:       newLookupNarrator(c),
		placements:    newPlacementNarrator(c),
		cluster:       newClusterNarrator(c),
		replication:   newReplicationNarrator(c),
		fetches:       newFetchNarrator(c),
		groupMessages: newGroupMessageNarrator(c),
		commits:       newCommitNarrator(c),
		transactions:  newTransactionNarrator(c),
		network:       newNetworkNarrator(c),
	}
	assignments := newAssignmentNarrator(c)
	d.producers = newProducerNarrator(c, d.placements)
	d.power = newPowerNarrator(c, d.compaction)
	d.members = newMemberNarrator(c, assignments)
	d.consumers = newConsumerNarrator(c, assignments, d.members)
	d.coordinator = newCoordinatorNarrator(c, d.transactions)
	d.transactors = newTransactorNarrator(c, d.transactions)
	d.txnMessages = newTxnMessageNarrator(c, d.transactions)
	return d
}

// logOf returns the log that an event is about, or nil.
func (d *dispatcher) logOf(e event.Event) *log {
	p := d.partitions.named(e.Partition)
	if p == nil || e.Broker == "" {
		return nil
	}
	return p.replicas[d.model.Broker(e.Broker).ID]
}

// before saves what the narrators need to know about the state that an event will replace.
func (d *dispatcher) before(e event.Event) {
	if changed, ok := e.What.(event.GroupChanged); ok {
		d.groupBefore = d.groups.named(changed.Group.Name).State
	}
	l := d.logOf(e)
	if l != nil {
		d.logBefore = l.snapshot(e.What)
	}
}

// after describes an event that the model has applied.
func (d *dispatcher) after(e event.Event) {
	l := d.logOf(e)
	switch {
	case needsSettledLogs(e.What):
		d.logs.settle()
		d.observeCluster(e)
	case e.Broker == "":
		d.observeCluster(e)
	case l == nil:
		d.observeBroker(d.actors.broker(d.model.Broker(e.Broker).ID), e.What)
	default:
		d.observeLog(l, e.What)
	}
	if len(e.Logs) > 0 {
		d.logs.settle()
	} else {
		d.logs.flush()
	}
}

// needsSettledLogs reports whether the entries about logs must be complete before an event is
// described. Such an event changes no log, so the states that it lists result from earlier events.
func needsSettledLogs(what any) bool {
	switch what.(type) {
	case event.Message, event.Parked, event.GroupChanged, event.MemberEvent, event.Elected,
		event.TxnChanged, event.OffsetsMarked, event.Call, event.TxnFailed, event.Unstable:
		return true
	}
	return false
}

// observeCluster describes an event of a client, the network, the coordinator or the controller.
func (d *dispatcher) observeCluster(e event.Event) {
	p := d.partitions.named(e.Partition)
	switch what := e.What.(type) {
	case event.Message:
		d.observeMessage(p, what)
	case event.Parked:
		d.observeParked(what.Request)
	case event.TimedOut:
		d.producers.timedOut(d.network.request(what.MessageID))
	case event.PartitionCreated:
		d.cluster.created(d.model.Partition(e.Partition))
	case event.Elected:
		d.cluster.elected(p, what)
	case event.ISRChanged:
		d.cluster.isrChanged(p, what)
	case event.ProducerStarted:
		start, isRestart := d.producers.started(what)
		d.transactors.started(start, d.model.Producer(what.Name), isRestart)
	case event.RecordsQueued:
		d.placements.recordsQueued(what)
	case event.ConsumerStarted:
		d.consumers.started(what)
	case event.Subscribed:
		if what.AtStart {
			d.consumers.skipped(d.actors.consumer(what.Consumer.Name))
		}
	case event.ConsumerExited:
		d.consumers.exited(d.actors.consumer(what.Consumer.Name))
	case event.Positioned:
		d.consumers.positioned(p, what)
	case event.Unstable:
		d.consumers.unstable(p, what)
	case event.Polled:
		d.fetches.polled(p, what)
	case event.Processed:
		d.consumers.processed(what)
	case event.Committed:
		d.commits.committed(what)
	case event.MemberEvent:
		d.members.changed(what)
	case event.GroupChanged:
		d.coordinator.groupChanged(what, d.groupBefore)
	case event.CoordinatorRestarted:
		d.coordinator.restarted(what)
	case event.Compacted:
		d.compaction.offsetsCompacted(what.Kept, what.Superseded)
	case event.TxnChanged:
		d.transactions.changed(what.Event)
	case event.OffsetsMarked:
		d.transactions.offsetsMarked(what)
	case event.Call:
		d.transactors.called(what)
	case event.TxnFailed:
		d.transactors.failed(what)
	}
}

// observeMessage describes a request or a response.
func (d *dispatcher) observeMessage(p *partition, m event.Message) {
	if d.network.isLeftOut(m) {
		return
	}
	e := d.network.open(m)
	switch body := m.Body.(type) {
	case event.Produce:
		d.producers.produce(e, m, body)
	case event.InitProducerID:
		d.producers.initProducerID(e, body)
	case event.Fetch:
		d.fetches.fetch(e, body)
	case event.ReplicaFetch:
		d.replication.fetch(e, m, p, body)
	case event.Commit:
		d.commits.commit(e, body)
	case event.JoinGroup:
		d.groupMessages.joinGroup(e, body)
	case event.SyncGroup:
		d.groupMessages.syncGroup(e, body)
	case event.Heartbeat:
		d.groupMessages.heartbeat(e, body)
	case event.LeaveGroup:
		d.groupMessages.leaveGroup(e, body)
	case event.OffsetFetch:
		d.commits.offsetFetch(e, body)
	case event.TxnMessage:
		d.txnMessages.describe(e, m, body)
	}
	d.network.close(e, m)
}

// observeParked describes a request that has to wait for its response.
func (d *dispatcher) observeParked(m event.Message) {
	request := d.network.park(m)
	fetch, isFetch := m.Body.(event.Fetch)
	switch {
	case request.to.role == event.CoordinatorRole:
		d.coordinator.parked(m, request)
	case isFetch:
		d.fetches.parked(request, fetch)
	default:
		d.producers.parked(request)
	}
}

// observeBroker describes an event of a whole broker.
func (d *dispatcher) observeBroker(a *actor, what any) {
	switch what := what.(type) {
	case event.FrameRefused:
		d.producers.refusedFrame(a, what)
	case event.Isolation:
		d.cluster.isolated(a, what.Isolated)
	case event.Starting:
		d.power.starting(a)
	case event.Started:
		d.power.started(a)
	case event.Stopped:
		d.power.stopped(a)
	case event.PowerCut:
		d.power.crashed(a, d.producers.unanswered)
	}
}

// observeLog describes an event of one replica.
func (d *dispatcher) observeLog(l *log, e any) {
	before := d.logBefore
	switch e := e.(type) {
	case replica.Truncated:
		d.truncations.truncated(l, e)
	case event.Damaged:
		d.truncations.damaged(l, before)
	}
	if before.segments == 0 { // the log is being created
		return
	}
	switch e := e.(type) {
	case trace.Judged:
		d.appends.judged(l, e)
	case trace.Refused:
		d.appends.refused(l, e)
	case trace.Written:
		d.appends.written(l)
	case trace.Synced:
		d.appends.synced(l, e.UpTo, before)
	case trace.Published:
		d.appends.published(l, e.HighWatermark, before)
	case trace.Rolled:
		d.segments.rolled(l, before)
	case trace.SegmentDeleted:
		if e.Reason == "truncation" {
			d.truncations.extend(l)
		} else {
			d.segments.deleted(l, e, before)
		}
	case trace.Truncated:
		d.truncations.fileCut(l, before)
	case trace.SwapStep:
		d.compaction.swapAdvanced(l, e.Step)
	case trace.SegmentSwapped:
		d.compaction.begin(l)
	case trace.SwapDiscarded:
		d.compaction.swapDiscarded(l)
	case trace.SnapshotWritten:
		d.appends.snapshotWritten(l, e)
	case trace.ProducerExpired:
		d.appends.producerExpired(l, e.Producer)
	case event.Rewritten:
		d.compaction.finish(l, before)
	case event.Compacted:
		if e.Skipped && l.Up {
			d.segments.kept(l, l.WhyNotCompacted())
		}
	case event.Retained:
		if !e.Deleted {
			d.segments.kept(l, l.WhyRetained())
		}
	case event.LookedUp:
		if e.Err == kerr.None {
			d.lookups.lookedUp(l, e)
		}
	case event.Replicated:
		d.replication.fetched(l, e)
		d.logs.settle()
	}
}
