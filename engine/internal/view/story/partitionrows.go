package story

import (
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/model"
)

// partition is a row of the table partitions.
type partition struct {
	*model.Partition
	id       string
	replicas []*log // by broker
	leader   *log
}

func (p *partition) row() row { return row{"partitions", p.id} }

// partitionRows keeps the tables topics and partitions, and the role of each replica.
type partitionRows struct {
	model  *model.Model
	words  wording
	tables *tables
	actors *actorRows

	byName map[string]*partition

	// roleFields returns the fields that show a replica's role, or nil. The mode sets it.
	roleFields func(*log) []any
}

func newPartitionRows(c *common) *partitionRows {
	return &partitionRows{
		model:      c.model,
		words:      c.words,
		tables:     c.tables,
		actors:     c.actors,
		byName:     map[string]*partition{},
		roleFields: func(*log) []any { return nil },
	}
}

// named returns a partition, or nil.
func (pr *partitionRows) named(name string) *partition { return pr.byName[name] }

func (pr *partitionRows) allNamed(all []string) (found []*partition) {
	for _, p := range all {
		found = append(found, pr.named(p))
	}
	return found
}

func (pr *partitionRows) logOf(l *model.Log) *log {
	return pr.named(l.Partition.Name).replicas[l.ID]
}

// add creates the rows of a partition and its replicas, and adds the partition to the entry.
func (pr *partitionRows) add(e *entry, m *model.Partition) *partition {
	if m.Index == 0 {
		pr.addTopic(e, m.Topic)
	}
	p := &partition{Partition: m, id: m.Name}
	pr.byName[p.id] = p
	e.partitions = append(e.partitions, p)
	for _, r := range m.Replicas {
		l := newLog(r, pr.actors.broker(r.ID), p)
		p.replicas = append(p.replicas, l)
		l.broker.logs = append(l.broker.logs, l)
	}
	p.leader = p.replicas[m.Leader.ID]
	pr.tables.add(e, p.row(),
		"topic", m.Topic.Name,
		"index", int64(m.Index),
		"leader", p.leader.broker.id,
		"epoch", int64(m.Epoch),
		"isr", brokerIDs(m.ISR),
		"unreadable", pr.whyUnreadable(p))
	for _, l := range p.replicas {
		pr.tables.add(e, l.row(),
			"actor", l.broker.id,
			"partition", p.id,
			"logStart", 0,
			"logEnd", 0,
			"highWatermark", 0,
			"swap", nil)
		if pr.model.HasTransactions {
			pr.tables.set(e, l.row(), "lastStable", 0)
		}
	}
	pr.showRoles(e, p)
	return p
}

func (pr *partitionRows) addTopic(e *entry, topic *model.Topic) {
	pr.tables.add(e, row{"topics", topic.Name}, "settings", pr.settingsOf(topic))
}

func (pr *partitionRows) settingsOf(topic *model.Topic) (settings jsonenc.Object) {
	driver := pr.model.Settings.ScenarioDriver()
	for _, setting := range topic.Settings.InEffect(driver) {
		key, _ := meta.Find(driver, setting.Name)
		if key.Topic {
			settings = append(settings, setting.Name, setting.Text)
		}
	}
	return settings
}

func (pr *partitionRows) showRoles(e *entry, p *partition) {
	for _, l := range p.replicas {
		fields := pr.roleFields(l)
		if fields != nil {
			pr.tables.show(e, l.row(), fields...)
		}
	}
}

// leaderDown is the code for a partition in which no record is readable.
const leaderDown = "leader-down"

// whyUnreadable returns the field "unreadable" of a partition.
func (pr *partitionRows) whyUnreadable(p *partition) any {
	if p.Leaderless {
		return reason(leaderDown, pr.words.say(
			"Nothing in {0} can be read while it has no leader.",
			"อ่าน {0} ไม่ได้เลยระหว่างที่ไม่มี leader",
			p.id))
	}
	if p.leader.Up {
		return nil
	}
	return reason(leaderDown, pr.words.say(
		"Nothing in {0} can be read while its leader, {1}, is down.",
		"อ่าน {0} ไม่ได้เลยระหว่างที่ leader คือ {1} ดับอยู่",
		p.id, p.leader.broker.title))
}
