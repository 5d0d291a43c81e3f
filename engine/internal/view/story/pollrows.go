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
	case event.Positioned:
		pr.reads.setPosition(e, pr.actors.consumer(what.Consumer.Name), p, what.Offset)
	case event.Polled:
		a := pr.actors.consumer(what.Consumer.Name)
		for c := range pr.model.Delivered(what.Fetch, what.Position) {
			pr.reads.ensure(e, a, &recordCopy{Copy: c, record: pr.records.of(c.Record)}, true)
		}
		pr.reads.setPosition(e, a, pr.partitions.named(what.Fetch.Partition), what.Position)
		return
	case event.Processed:
		pr.reads.showWork(e, pr.actors.consumer(what.Consumer.Name))
		return
	case event.Message:
		c, ok := what.Body.(event.Commit)
		if !ok {
			return
		}
		for _, at := range pr.partitions.allNamed(c.Partitions) {
			g := pr.model.Run(c.Consumer).Group
			if g.Committed(at.Partition) >= 0 {
				pr.groups.showCommit(e, position{g.Name, at}, g.Committed(at.Partition))
			}
		}
	case event.Membership:
		m := pr.actors.consumer(what.Member.Name).member
		if m != nil {
			m.isJoining = m.State == event.InJoin || m.State == event.InSync
			m.hasAsked = m.hasAsked || m.isJoining
		}
	case event.GroupChanged, event.CoordinatorRestarted, event.RateChanged:
	default:
		return
	}
	pr.groups.show(e)
}

func (pr *pollRows) consumerEnded(e *entry, a *actor) {
	pr.tables.set(e, a.row(), "up", false)
	pr.reads.forgetPolled(e, a)
	pr.reads.forgetPositions(e, a)
	for _, r := range pr.model.Consumer(a.name).Skipped {
		pr.tables.set(e, a.reader.reads[r].row(), "skipped", true)
	}
}
