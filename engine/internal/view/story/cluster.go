package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
)

// clusterNarrator describes new partitions, elections, changes of the ISR and isolated brokers.
type clusterNarrator struct {
	words      wording
	timeline   *timeline
	tables     *tables
	actors     *actorRows
	partitions *partitionRows
	records    *recordRows
	logs       *logEntries
	groups     *groupRows
}

func newClusterNarrator(c *common) *clusterNarrator {
	return &clusterNarrator{
		words:      c.words,
		timeline:   c.timeline,
		tables:     c.tables,
		actors:     c.actors,
		partitions: c.partitions,
		records:    c.records,
		logs:       c.logs,
		groups:     c.groups,
	}
}

// created describes a new partition. Partitions that are created together share an entry.
func (n *clusterNarrator) created(m *model.Partition) {
	e := n.timeline.last()
	if e == nil || e.kind != "create" {
		e = n.timeline.add("create", n.actors.broker(m.Leader.ID))
	}
	p := n.partitions.add(e, m)
	for _, l := range p.replicas {
		n.logs.touch(e, l)
	}
	n.groups.show(e)
	e.label = n.words.say("create", "สร้าง topic")
	e.text = n.words.say(
		"The new topic {0} starts with {1:empty partition}.",
		"สร้าง topic {0} ซึ่งมี partition ว่าง {1} อัน",
		m.Topic.Name, len(e.partitions))
	if len(e.partitions) < len(m.Topic.Partitions) {
		e.label = "+ partition"
		e.text = n.words.say(
			"The topic {0} gets {1:new partition}, and no record moves.",
			"topic {0} มี partition เพิ่ม {1} อัน โดย record เดิมไม่ย้ายไปไหน",
			m.Topic.Name, len(e.partitions))
	}
}

func (n *clusterNarrator) isolated(a *actor, isolated bool) {
	e := n.timeline.add("heal", a)
	e.label = n.words.say("reconnected", "ต่อกลับ")
	e.text = n.words.sayShared(e, report.Reconnected)
	if isolated {
		e.kind = "isolate"
		e.label = n.words.say("isolated", "ขาดการติดต่อ")
		e.text = n.words.sayShared(e, report.CutOffFromBrokers)
	}
	n.tables.set(e, a.row(), "isolated", isolated)
}

func (n *clusterNarrator) elected(p *partition, elected event.Elected) {
	n.timeline.clearCauses()
	old := p.leader
	now := p.replicas[elected.Leader]
	e := n.timeline.add("elect", now.broker)
	p.leader = now
	e.partitions = []*partition{p}
	e.label = n.words.say("elected", "เป็น leader")
	n.tables.set(e, p.row(),
		"leader", now.broker.id,
		"epoch", int64(elected.Epoch),
		"isr", brokerIDs(elected.ISR),
		"unreadable", n.partitions.whyUnreadable(p))
	n.partitions.showRoles(e, p)
	n.groups.show(e)
	e.loss = n.words.say(
		"{0} became the leader without it",
		"{0} ขึ้นเป็น leader โดยไม่มีสำเนา",
		now.broker.title)
	e.records = n.records.review(e, p)
	how := ""
	lacks := n.words.say(", and begins epoch {0}", " และเริ่ม epoch {0}", int64(elected.Epoch))
	if elected.Unclean {
		how = n.words.say(" from outside the ISR", " ทั้งที่อยู่นอก ISR")
	}
	if len(e.records) > 0 {
		e.weight = harm
		lacks = n.words.say(", but it does not have {0}", " แต่ไม่มี {0} อยู่ใน log", n.words.names(e.records))
	}
	e.text = n.words.say(
		"{0} becomes the leader{1}{2}{3}.",
		"{0} ขึ้นเป็น leader{1}{2}{3}",
		now.broker.title, n.words.in(p), how, lacks)
	if old == now {
		e.label = "epoch " + itoa(int64(elected.Epoch))
		e.weight = detail
		e.text = n.words.say(
			"{0} stays the leader{1}, and begins epoch {2} at offset {3}.",
			"{0} ยังเป็น leader{1} และเริ่ม epoch {2} ที่ offset {3}",
			now.broker.title, n.words.in(p), int64(elected.Epoch), elected.Offset)
	}
}

func (n *clusterNarrator) isrChanged(p *partition, change event.ISRChanged) {
	joined := change.To &^ change.From
	if joined == 0 {
		n.timeline.clearCauses()
	}
	e := n.timeline.add("isr", p.leader.broker)
	e.partitions = []*partition{p}
	e.label = "ISR " + change.To.String()
	n.tables.set(e, p.row(), "isr", brokerIDs(change.To))
	n.partitions.showRoles(e, p)
	if joined != 0 {
		e.weight = outcome
		e.text = n.words.sayShared(e, report.ISRGrows, n.words.brokersTitle(joined), change.To.String())
		return
	}
	e.text = n.words.sayShared(e, report.ISRDropsLagging,
		n.words.brokersTitle(change.From&^change.To),
		change.To.String(),
		n.words.duration(p.Topic.Settings.ReplicaLagTimeMaxMs))
}
