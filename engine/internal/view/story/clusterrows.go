package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/trace"
)

// clusterRows follows the controller and the brokers of Kafka mode, and which leader each client
// knows.
type clusterRows struct {
	model      *model.Model
	words      wording
	tables     *tables
	actors     *actorRows
	partitions *partitionRows
	records    *recordRows
	logRows    *logRows
	windows    *windowRows
	brokers    *brokerRows
	groups     *groupRows
}

func newClusterRows(c *common) *clusterRows {
	return &clusterRows{
		model:      c.model,
		words:      c.words,
		tables:     c.tables,
		actors:     c.actors,
		partitions: c.partitions,
		records:    c.records,
		logRows:    c.logRows,
		windows:    c.windows,
		brokers:    c.brokers,
		groups:     c.groups,
	}
}

// update shows what an event of the controller or a broker has changed. It also notes in the entry
// why the event may have cost records.
func (cr *clusterRows) update(e *entry, ev event.Event) {
	p := cr.partitions.named(ev.Partition)
	b := cr.model.Broker(ev.Broker)
	switch what := ev.What.(type) {
	case event.Started, event.Stopped, event.Killed, event.PowerCut, event.Wiped:
		cr.powerChanged(e, b, what)
		cr.show(e)
	case event.PartitionChanged:
		p.leader = p.replicas[p.Leader.ID]
		e.loss = cr.words.say(
			"{0} became the leader without it",
			"{0} ขึ้นเป็น leader โดยไม่มีสำเนา",
			cr.words.brokerTitle(p.Leader.Name))
		cr.tables.set(e, p.row(), "unreadable", cr.partitions.whyUnreadable(p))
		cr.show(e)
		cr.groups.show(e)
	case event.PartitionCreated, event.Learned, event.Isolation, event.Stopping, event.BrokerChanged,
		event.ControllerPower:
		cr.show(e)
		cr.groups.show(e)
	case event.Slowed:
		cr.tables.set(e, cr.actors.broker(b.ID).row(), "slowMs", what.DelayMs)
	case event.TopicAltered:
		t := cr.model.Topic(what.Topic)
		if t != nil { // __consumer_offsets has no row
			cr.tables.set(e, row{"topics", t.Name}, "settings", cr.partitions.settingsOf(t))
		}
	case event.OffsetsLogChanged, event.ConsumerStarted, event.OffsetsReset:
		cr.showCoordinator(e)
	case event.LeaderLearned:
		a := cr.actors.ensure(e, what.Client)
		leader := cr.actors.find(event.Actor{Role: event.BrokerRole, Name: what.Leader})
		cr.tables.show(e, row{"routes", a.id + "/" + p.id},
			"actor", a.id,
			"partition", p.id,
			"leader", leader.ref())
	case trace.Written:
		l := p.replicas[b.ID]
		if !l.IsCopying() && !l.Leads() {
			e.loss = cr.words.say(
				"{0} wrote it when it was no longer the leader",
				"{0} เขียนไว้ตอนที่ไม่ได้เป็น leader แล้ว",
				cr.words.brokerTitle(b.Name))
		}
	case trace.Truncated, trace.SegmentDeleted, replica.Truncated:
		e.loss = cr.words.say("{0} cut it off its log", "{0} ตัดออกจาก log", cr.words.brokerTitle(b.Name))
	}
}

// reviewLogs updates the records and the windows of the logs that an event has changed.
func (cr *clusterRows) reviewLogs(e *entry, ev event.Event) {
	p := cr.partitions.named(ev.Partition)
	if p != nil {
		cr.records.review(e, p)
	}
	for _, state := range ev.Logs {
		l := cr.partitions.logOf(cr.model.Log(state.Broker, state.Partition))
		cr.records.review(e, l.partition)
		if state.AllWindows {
			cr.windows.showAll(e, l)
		}
		for _, w := range state.Windows {
			cr.windows.show(e, l, w.ProducerID)
		}
	}
}

// powerChanged updates the logs of a broker that has started, gone down or lost its disk.
func (cr *clusterRows) powerChanged(e *entry, b *model.Broker, what any) {
	a := cr.actors.broker(b.ID)
	e.loss = cr.words.say("{0} lost it from its disk", "หายไปจาก disk ของ {0}", a.title)
	if _, isCut := what.(event.PowerCut); isCut {
		e.loss = cr.words.say("{0} lost power before it was on disk", "{0} ไฟดับก่อนจะเขียนลง disk", a.title)
	}
	cr.brokers.setUp(e, a, b.Up)
	for _, l := range a.logs {
		if b.Up || b.Wiped {
			l.swapStep = ""
		}
		cr.tables.set(e, l.row(), "swap", orNull(l.swapStep))
		for _, c := range l.copiesBetween(l.Start, l.End) {
			cr.logRows.updateCopy(c)
		}
		cr.records.review(e, l.partition)
	}
}

// show updates what the controller has decided, and what the brokers believe.
func (cr *clusterRows) show(e *entry) {
	cr.tables.show(e, row{"controllers", "controller"}, "up", !cr.model.ControllerDown)
	cr.showCoordinator(e)
	for _, b := range cr.model.Brokers {
		cr.tables.show(e, cr.actors.broker(b.ID).row(),
			"isolated", b.Isolated,
			"cutOff", b.CutOff,
			"fenced", b.Fenced,
			"stopping", b.Stopping,
			"stopped", b.Stopped,
			"killed", b.Killed)
	}
	for _, each := range cr.model.Partitions {
		p := cr.partitions.named(each.Name)
		cr.tables.show(e, p.row(),
			"leader", p.leader.broker.id,
			"leaderless", p.Leaderless,
			"epoch", int64(p.Epoch),
			"isr", brokerIDs(p.ISR),
			"elr", brokerIDs(p.ELR))
		cr.partitions.showRoles(e, p)
	}
}

// showCoordinator updates the row of the groups' log, once a group uses it.
func (cr *clusterRows) showCoordinator(e *entry) {
	if !cr.model.UsesOffsetsLog() {
		return
	}
	log := cr.model.OffsetsLog
	var broker any
	if log.Leader != nil {
		broker = cr.actors.broker(log.Leader.ID).id
	}
	cr.tables.show(e, row{"coordinators", "groups"},
		"broker", broker,
		"replicas", brokerIDs(log.Replicas),
		"isr", brokerIDs(log.ISR))
}
