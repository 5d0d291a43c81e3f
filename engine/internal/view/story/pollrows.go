package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// pollRows follows the consumers of Kafka mode: their reads, positions, commits and groups.
type pollRows struct {
	model      *model.Model
	tables     *tables
	actors     *actorRows
	partitions *partitionRows
	records    *recordRows
	groups     *groupRows
	reads      *readRows
}

func newPollRows(c *common) *pollRows {
	return &pollRows{
		model:      c.model,
		tables:     c.tables,
		actors:     c.actors,
		partitions: c.partitions,
		records:    c.records,
		groups:     c.groups,
		reads:      c.reads,
	}
}

// update shows what an event of a consumer or a group has changed. It ignores other events.
func (pr *pollRows) update(e *entry, p *partition, what any) {
	switch what := what.(type) {
	case event.ConsumerStarted:
		pr.actors.ensure(e, event.Actor{Role: event.CoordinatorRole})
		a := pr.actors.ensure(e, event.Actor{Role: event.ConsumerRole, Name: what.Name})
		pr.reads.reset(e, a)
		pr.tables.set(e, a.row(), "up", true)
		if what.IsMember {
			pr.groups.enrol(a, pr.model.Run(what.Consumer))
		}
	case event.ConsumerKilled:
		pr.consumerEnded(e, pr.actors.consumer(what.Consumer.Name))
	case event.ConsumerExited:
		pr.consumerEnded(e, pr.actors.consumer(what.Consumer.Name))
	case event.ConsumerThrew:
		if what.DropsPolled {
			pr.reads.forgetPolled(e, pr.actors.consumer(what.Consumer.Name))
		}
	case event.Positioned:
		pr.reads.noteSeek(p, what)
		pr.reads.setPosition(e, pr.actors.consumer(what.Consumer.Name), p, what.Offset)
	case event.Polled:
		pr.polled(e, what)
		return
	case event.Processed:
		pr.reads.showWork(e, pr.actors.consumer(what.Consumer.Name))
		pr.showTrouble(e, pr.model.Consumer(what.Consumer.Name))
		return
	case event.ProcessingFailed:
		pr.processingFailed(e, p, what)
	case event.Message:
		c, ok := what.Body.(event.Commit)
		if !ok {
			return
		}
		pr.showCommits(e, pr.model.Run(c.Consumer).Group)
	case event.OffsetsStored:
		pr.showCommits(e, pr.model.Group(what.Group))
		if what.Consumer.Run != 0 {
			pr.showSkipped(e, pr.actors.consumer(what.Consumer.Name))
		}
	case event.OffsetsReset, event.CoordinatorLoaded:
		reset, _ := what.(event.OffsetsReset)
		for i, offset := range reset.Offsets {
			pr.reads.sought[reset.Group+" "+reset.Partitions[i]] = offset
		}
		for _, g := range pr.model.AllGroups() {
			pr.showCommits(e, g)
		}
	case event.GroupChanged:
		pr.showCommits(e, pr.model.Group(what.Group.Name))
	case event.Membership:
		m := pr.actors.consumer(what.Member.Name).member
		if m != nil {
			m.isJoining = m.State == event.InJoin || m.State == event.InSync
			m.hasAsked = m.hasAsked || m.isJoining
		}
	case event.CoordinatorRestarted, event.RateChanged, event.CoordinatorFound, event.CoordinatorLost,
		event.CoordinatorMissing, event.CommitBlocked:
	default:
		return
	}
	pr.groups.show(e)
	for _, c := range pr.model.Consumers {
		pr.showTrouble(e, c)
	}
}

// polled adds the reads of a poll. A consumer that retries a record polls all that follow it again
// each second, only to drop them. Marking those as polled each time would soon fill the story.
func (pr *pollRows) polled(e *entry, poll event.Polled) {
	a := pr.actors.consumer(poll.Consumer.Name)
	p := pr.partitions.named(poll.Fetch.Partition)
	isRetry := pr.model.Run(poll.Consumer).IsStuckIn(p.Partition)
	for c := range pr.model.Delivered(poll.Fetch, poll.Position) {
		pr.reads.ensure(e, a, &recordCopy{Copy: c, record: pr.records.of(c.Record)}, !isRetry)
	}
	pr.reads.setPosition(e, a, p, poll.Position)
}

func (pr *pollRows) showCommits(e *entry, g *model.Group) {
	for _, p := range model.PartitionsOf(g.Topics) {
		at := position{g.Name, pr.partitions.named(p.Name)}
		if g.Committed(p) >= 0 {
			pr.groups.showCommit(e, at, g.Committed(p))
		} else {
			pr.tables.hide(e, at.commitRow())
		}
	}
}

// showTrouble updates what holds a consumer up. Its row gets these fields when it first needs one.
func (pr *pollRows) showTrouble(e *entry, c *model.Consumer) {
	var stuckOn any
	if stuck, ok := c.Stuck(); ok {
		stuckOn = pr.records.of(stuck.Record).id
	}
	lacksCoordinator := c.LacksCoordinator && !c.Ended()
	isBlocked := c.BlockedInCommit && !c.Ended()
	at := pr.actors.consumer(c.Name).row()
	if stuckOn != nil || lacksCoordinator || isBlocked || pr.tables.isShown(at) {
		pr.tables.show(e, at, "noCoordinator", lacksCoordinator, "stuckOn", stuckOn,
			"blockedInCommit", isBlocked)
	}
}

func (pr *pollRows) processingFailed(e *entry, p *partition, failure event.ProcessingFailed) {
	c := pr.model.Consumer(failure.Consumer.Name)
	a := pr.actors.consumer(c.Name)
	for _, released := range c.Released {
		r := a.reader.reads[released]
		if r.wasPolled {
			r.wasPolled = false
			pr.tables.set(e, r.row(), "polled", false)
		}
	}
	failed := a.reader.reads[c.Released[0]].row()
	switch failure.Policy {
	case event.RetryOnError:
		pr.reads.setPosition(e, a, p, failure.Position)
	case event.SkipOnError:
		pr.tables.set(e, failed, "skipped", true)
	case event.DeadLetterOnError:
		pr.tables.set(e, failed, "deadLettered", true)
	}
}

func (pr *pollRows) consumerEnded(e *entry, a *actor) {
	pr.tables.set(e, a.row(), "up", false)
	pr.reads.forgetPolled(e, a)
	pr.reads.forgetPositions(e, a)
	pr.showSkipped(e, a)
}

func (pr *pollRows) showSkipped(e *entry, a *actor) {
	for _, r := range pr.model.Consumer(a.name).Skipped {
		pr.tables.set(e, a.reader.reads[r].row(), "skipped", true)
	}
}
