package story

import (
	"cmp"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/model"
)

// roles lists the actors from left to right.
var roles = []event.Role{event.ProducerRole, event.BrokerRole, event.CoordinatorRole,
	event.ConsumerRole}

// actor is a row of the table of that name, and what it is doing.
type actor struct {
	id, name string
	title    title
	role     event.Role
	handling *entry // the message that it has just received

	// Of a broker.
	logs     []*log
	starting *entry // until it has opened its logs
	parked   []*parked

	producerID int64
	txn        *transactor // nil unless it is a transactional producer
	asked      *entry      // its last request to the coordinator

	reader         reader
	readsCommitted bool
	member         *member // nil unless it is a consumer in a group
}

func (a *actor) row() row { return row{"actors", a.id} }

// ref returns the actor's id, or null.
func (a *actor) ref() any {
	if a == nil {
		return nil
	}
	return a.id
}

// ActorID returns the id of an actor's row.
func ActorID(a event.Actor) string { return string(a.Role) + ":" + a.Name }

// actor returns an actor. If it is new, the event makes its row.
func (s *Story) actor(e *entry, who event.Actor) *actor {
	a := s.actors[who]
	if a == nil {
		a = &actor{id: ActorID(who), name: cmp.Or(who.Name, string(who.Role)), role: who.Role,
			producerID: -1}
		a.title = s.titleOf(a.role, a.name)
		s.actors[who], s.cast = a, append(s.cast, a)
		s.add(e, a.row(), "role", string(a.role), "name", a.name, "up", true, "isolated", false,
			"producerId", nil)
	}
	return a
}

func (s *Story) broker(id replica.ID) *actor {
	return s.actors[event.Actor{Role: event.BrokerRole, Name: id.String()}]
}

func (s *Story) brokerIDs(set replica.Set) (ids []string) {
	for _, name := range set.Names() {
		ids = append(ids, ActorID(event.Actor{Role: event.BrokerRole, Name: name}))
	}
	return ids
}

// partition is a row of the table of that name.
type partition struct {
	*model.Partition
	id       string
	replicas []*log // by broker
	leader   *log
}

func (p *partition) row() row { return row{"partitions", p.id} }

func (s *Story) addPartition(e *entry, m *model.Partition) {
	if m.Index == 0 {
		var settings jsonenc.Object
		driver := s.model.Settings.ScenarioDriver()
		for _, setting := range m.Topic.Settings.InEffect(driver) {
			if key, _ := meta.Find(driver, setting.Name); key.Topic {
				settings = append(settings, setting.Name, setting.Text)
			}
		}
		s.add(e, row{"topics", m.Topic.Name}, "settings", settings)
	}
	p := &partition{Partition: m, id: m.Name}
	s.partitions[p.id], e.partitions = p, append(e.partitions, p)
	for _, r := range m.Replicas {
		l := &log{Log: r, id: r.Name + "/" + p.id, broker: s.broker(r.ID), partition: p,
			lost: map[model.Read]*recordCopy{}, windows: map[int64]window{}}
		p.replicas, l.broker.logs = append(p.replicas, l), append(l.broker.logs, l)
	}
	p.leader = p.replicas[m.Leader.ID]
	s.add(e, p.row(), "topic", m.Topic.Name, "index", int64(m.Index), "leader", p.leader.broker.id,
		"epoch", int64(m.Epoch), "isr", s.brokerIDs(m.ISR), "unreadable", s.whyClosed(p))
	for _, l := range p.replicas {
		s.add(e, l.row(), "actor", l.broker.id, "partition", p.id, "logStart", 0, "logEnd", 0,
			"highWatermark", 0, "swap", nil)
		if s.model.HasTransactions {
			s.set(e, l.row(), "lastStable", 0)
		}
		s.touch(e, l)
	}
	s.showRoles(e, p)
}

func (s *Story) showRoles(e *entry, p *partition) {
	for _, l := range p.replicas {
		if s.model.Settings.KafkaMode {
			s.show(e, l.row(), "role", string(l.Role()), "zombie", l.IsZombie())
		} else if s.model.IsReplicated() {
			s.show(e, l.row(), "role", string(l.Role()))
		}
	}
}

// whyClosed returns the field "unreadable" of a partition.
func (s *Story) whyClosed(p *partition) any {
	if p.Leaderless {
		return reason("leader-down", s.say("Nothing in {0} can be read while it has no leader.",
			"อ่าน {0} ไม่ได้เลยระหว่างที่ไม่มี leader", p.id))
	}
	if p.leader.Up {
		return nil
	}
	return reason(leaderDown, s.say("Nothing in {0} can be read while its leader, {1}, is down.",
		"อ่าน {0} ไม่ได้เลยระหว่างที่ leader คือ {1} ดับอยู่", p.id, p.leader.broker.title))
}

// in names a partition in a sentence, unless it is the only one.
func (s *Story) in(p *partition) string {
	if len(s.partitions) == 1 {
		return ""
	}
	return s.say(" in {0}", " ใน {0}", p.ShortName())
}

func (s *Story) created(m *model.Partition) {
	e := s.last()
	if e == nil || e.kind != "create" {
		e = s.tell("create", s.broker(m.Leader.ID))
	}
	s.addPartition(e, m)
	s.showGroups(e)
	e.label = s.say("create", "สร้าง topic")
	e.text = s.say("The new topic {0} starts with {1:empty partition}.",
		"สร้าง topic {0} ซึ่งมี partition ว่าง {1} อัน", m.Topic.Name, len(e.partitions))
	if len(e.partitions) < len(m.Topic.Partitions) {
		e.label = "+ partition"
		e.text = s.say("The topic {0} gets {1:new partition}, and no record moves.",
			"topic {0} มี partition เพิ่ม {1} อัน โดย record เดิมไม่ย้ายไปไหน", m.Topic.Name, len(e.partitions))
	}
}

func (s *Story) isolated(a *actor, isolated bool) {
	e := s.tell("heal", a)
	e.label, e.text = s.say("reconnected", "ต่อกลับ"), s.say("{0} can reach the other brokers again.",
		"{0} กลับมาติดต่อ broker อื่นได้แล้ว", a.title)
	if isolated {
		e.kind, e.label = "isolate", s.say("isolated", "ขาดการติดต่อ")
		e.text = s.say("{0} is cut off from the other brokers, although clients still reach it.",
			"{0} ติดต่อ broker อื่นไม่ได้ แต่ client ยังติดต่อ {0} ได้", a.title)
	}
	s.set(e, a.row(), "isolated", isolated)
}

func (s *Story) elected(p *partition, elected event.Elected) {
	s.rest()
	old, now := p.leader, p.replicas[elected.Leader]
	e := s.tell("elect", now.broker)
	p.leader, e.partitions, e.label = now, []*partition{p}, s.say("elected", "เป็น leader")
	s.set(e, p.row(), "leader", now.broker.id, "epoch", int64(elected.Epoch),
		"isr", s.brokerIDs(elected.ISR), "unreadable", s.whyClosed(p))
	s.showRoles(e, p)
	s.showGroups(e)
	e.loss = s.say("{0} became the leader without it",
		"{0} ขึ้นเป็น leader โดยไม่มีสำเนา", now.broker.title)
	e.records = s.review(e, p)
	how, lacks := "", s.say(", and begins epoch {0}", " และเริ่ม epoch {0}", int64(elected.Epoch))
	if elected.Unclean {
		how = s.say(" from outside the ISR", " ทั้งที่อยู่นอก ISR")
	}
	if len(e.records) > 0 {
		e.weight = harm
		lacks = s.say(", but it does not have {0}", " แต่ไม่มี {0} อยู่ใน log", s.names(e.records))
	}
	e.text = s.say("{0} becomes the leader{1}{2}{3}.", "{0} ขึ้นเป็น leader{1}{2}{3}",
		now.broker.title, s.in(p), how, lacks)
	if old == now {
		e.label = "epoch " + itoa(int64(elected.Epoch))
		e.weight = detail
		e.text = s.say("{0} stays the leader{1}, and begins epoch {2} at offset {3}.",
			"{0} ยังเป็น leader{1} และเริ่ม epoch {2} ที่ offset {3}",
			now.broker.title, s.in(p), int64(elected.Epoch), elected.Offset)
	}
}

func (s *Story) isrChanged(p *partition, change event.ISRChanged) {
	joined := change.To &^ change.From
	if joined == 0 {
		s.rest()
	}
	e := s.tell("isr", p.leader.broker)
	e.partitions, e.label = []*partition{p}, "ISR "+change.To.String()
	s.set(e, p.row(), "isr", s.brokerIDs(change.To))
	s.showRoles(e, p)
	if joined != 0 {
		e.weight = outcome
		e.text = s.say("{0} has caught up{1}, and is an in-sync replica again.",
			"{0} ตามทันแล้ว{1} จึงกลับเข้า ISR", s.brokersTitle(joined), s.in(p))
		return
	}
	e.text = s.say("{0} drops {1} from the in-sync replicas{2}, for lagging more than {3}.",
		"{0} เอา {1} ออกจาก ISR{2} เพราะตามไม่ทันนานเกิน {3}", p.leader.broker.title,
		s.brokersTitle(change.From&^change.To), s.in(p),
		s.duration(p.Topic.Settings.ReplicaLagTimeMaxMs))
}
