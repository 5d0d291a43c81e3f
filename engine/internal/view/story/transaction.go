package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// What the coordinator knows of a transaction, and what its producers believe. Their messages are
// in txnmessages.go, the logs' part in stable.go, and the readers' in isolation.go.

// transaction is a row of the table transactions.
type transaction struct {
	txn.Description // but for its partitions
	owner           *actor
	author          *actor // whose records the last transaction has
	partitions      []*partition
	marked          []*partition
	offsets         string // none, added or marked
	pending         []pendingCommit
	isReloaded      bool // a restart has found it decided
}

// pendingCommit is a row of the table pendingCommits.
type pendingCommit struct {
	position
	offset int64
}

func (c pendingCommit) row(t *transaction) row {
	return row{"pendingCommits", c.group + "/" + c.partition.id + "/" + t.ID}
}

// transactor is a row of the table producers.
type transactor struct {
	*model.Producer
	count    int
	isZombie bool
	isTorn   bool // a late request has ended a part of its current transaction
}

var statuses = map[event.Phase]string{event.Initializing: "idle", event.Ready: "idle",
	event.InTransaction: "open", event.Committing: "committing", event.Aborting: "aborting",
	event.Abortable: "failed", event.Fatal: "fenced"}

func (s *Story) producerOf(name string) *actor {
	return s.actors[event.Actor{Role: event.ProducerRole, Name: name}]
}

// transactorStarted completes the event of a producer's start.
func (s *Story) transactorStarted(e *entry, run *model.Producer, isRestart bool) {
	a := e.from
	if a.txn = nil; run.TransactionalID == "" {
		s.hide(e, row{"producers", a.id})
		return
	}
	a.txn = &transactor{Producer: run}
	s.showProducer(e, a)
	s.followLastStable(e)
	e.weight = detail
	e.text = s.say("{0} starts with the transactional id {1}, a name that outlives any restart.",
		"{0} เริ่มทำงานด้วย transactional id {1} ซึ่งเป็นชื่อที่ไม่เปลี่ยนแม้จะ restart",
		a.title, run.TransactionalID)
	if t := s.transactions[run.TransactionalID]; t != nil && t.owner != a {
		e.text = s.say("{0} starts with the transactional id {1}, which {2} is using too.",
			"{0} เริ่มทำงานด้วย transactional id {1} ซึ่ง {2} ก็ใช้อยู่", a.title, t.ID, t.owner.title)
	} else if isRestart {
		e.text = s.say("{0} crashes and restarts, and keeps only its transactional id, {1}.",
			"{0} crash แล้วเริ่มใหม่ โดยเหลือแค่ transactional id คือ {1}", a.title, run.TransactionalID)
	}
}

// showProducer gives an event the changes in what a transactional producer believes.
func (s *Story) showProducer(e *entry, a *actor) {
	if e == nil || a == nil || a.txn == nil {
		return
	}
	var epoch any
	if a.txn.ID >= 0 {
		epoch = int64(a.txn.Epoch)
	}
	s.setProducerID(e, a, a.txn.ID)
	s.show(e, row{"producers", a.id}, "actor", a.id, "transactionalId", a.txn.TransactionalID,
		"epoch", epoch, "count", a.txn.count, "status", statuses[a.txn.Phase], "zombie", a.txn.isZombie)
}

// called tells of a call that sends nothing, or has to wait. The others are told by their messages.
func (s *Story) called(c event.Call) {
	a := s.producerOf(c.Name)
	var e *entry
	switch {
	case c.Awaits != "":
		e = s.tellAlone("park", a, s.say("waits", "รอ"))
		e.text = s.say("{0} waits, and will ask again, because a marker is still to be written.",
			"{0} ต้องรอแล้วขอใหม่ เพราะยังเขียน marker ไม่ครบ", a.title)
		if c.Awaits == event.AwaitsAcks {
			e.text = s.say("{0} waits for the acks of its batches before it ends the transaction.",
				"{0} รอ ack ของทุก batch ให้ครบก่อนจะจบ transaction", a.title)
		}
	case c.Sent:
		e = s.lastKept()
	case c.Err != kerr.None:
		e = s.tellAlone("refuse", a, s.say("refused", "ปฏิเสธ"))
		e.text = s.say("{0} refuses the call itself, with {1}, because it can only abort.",
			"{0} ปฏิเสธคำสั่งนี้เองด้วย {1} เพราะตอนนี้ทำได้แค่ abort", a.title, c.Err.String())
		if c.Phase == event.Fatal {
			e.text = s.say("{0} refuses the call itself, because it has stopped for good after {1}.",
				"{0} ปฏิเสธคำสั่งนี้เอง เพราะหยุดทำงานถาวรไปแล้วหลังได้ {1}", a.title,
				c.Err.String())
		}
	case c.Kind == event.CallBegin:
		a.txn.count, a.txn.isTorn = a.txn.count+1, false
		e = s.tellAlone("begin", a, "begin")
		e.text = s.say("{0} begins a transaction: what it sends now counts together, or not at all.",
			"{0} เริ่ม transaction ทุกอย่างที่ส่งต่อจากนี้จะมีผลพร้อมกัน หรือไม่มีผลเลย", a.title)
	case c.Kind == event.CallOffsets:
		e = s.tellAlone("begin", a, s.say("no offsets", "ไม่มี offset"))
		e.text = s.say("The consumer has no position, so {0} has no offset to add.",
			"consumer ยังไม่มี position ทำให้ {0} ไม่มี offset ให้ใส่", a.title)
	default:
		e = s.tellAlone("begin", a, s.say("empty txn", "txn ว่าง"))
		e.text = s.say("{0} ends an empty transaction, which the coordinator never heard of.",
			"{0} จบ transaction ที่ว่างเปล่า ซึ่ง coordinator ไม่เคยรู้ว่ามี", a.title)
	}
	s.showProducer(e, a)
}

func (s *Story) transactionFailed(f event.TxnFailed) {
	a := s.producerOf(f.Name)
	e, name := s.tell("txn-failed", a), f.Err.String()
	s.showProducer(e, a)
	switch e.label = s.say("fenced", "โดน fence"); {
	case !f.Fatal:
		e.label = s.say("must abort", "ต้อง abort")
		e.text = s.say("After {1}, the transaction of {0} may lack a part, so it can only abort.",
			"เมื่อได้ {1} แล้ว transaction ของ {0} อาจไม่ครบ จึงทำได้แค่ abort", a.title, name)
	case a.txn.isZombie:
		e.weight = surprise
		e.text = s.say("{0} learns that {1} has replaced it, and stops for good.",
			"{0} รู้แล้วว่า {1} มาแทนที่ จึงหยุดทำงานถาวร", a.title,
			s.transactions[a.txn.TransactionalID].owner.title)
	default:
		e.text = s.say("{0} cannot recover from {1}, and does nothing more until it is restarted.",
			"{0} ไปต่อหลัง {1} ไม่ได้ และจะไม่ทำอะไรอีกจนกว่าจะ restart", a.title, name)
	}
}

// transactionChanged tells of what the coordinator has stored. A change that only carries out the
// last request has no event of its own.
func (s *Story) transactionChanged(change txn.Event) {
	now := change.Transaction
	t, request := s.transactions[now.ID], s.actors[event.Actor{Role: event.CoordinatorRole}].handling
	if t == nil {
		t = &transaction{owner: request.from, author: request.from, offsets: "none"}
		s.transactions[now.ID] = t
	}
	before, e := t.Description, s.lastKept()
	t.Description = now
	switch change.Kind {
	case txn.Initialized:
		if before.ID != "" && (t.owner != request.from || before.State == txn.Empty && request.isFirst) {
			e = s.fence(t, request.from, before)
		}
		s.transfer(e, t, request.from)
	case txn.PartitionsAdded:
		t.author = t.owner
		s.setPartitions(t, now.Partitions)
	case txn.Prepared:
		t.author = t.owner
		s.setPartitions(t, now.Partitions)
		e = s.prepared(t, change.Cause, request, before)
	case txn.Completed:
		e = s.completed(t)
	}
	s.showTransaction(e, t)
}

// transfer gives a transactional id to a producer.
func (s *Story) transfer(e *entry, t *transaction, to *actor) {
	if old := t.owner; old != to && old.txn != nil && old.txn.TransactionalID == t.ID {
		old.txn.isZombie = true
		s.showProducer(e, old)
	}
	t.owner = to
}

func (s *Story) fence(t *transaction, by *actor, before txn.Description) *entry {
	e, old := s.tellCoordinator("fence", "epoch "+itoa(int64(t.Producer.Epoch))), t.owner.title
	if t.owner == by {
		old = s.oldTitle(old)
	}
	e.text = s.say("The coordinator raises the epoch to {1}, which shuts out {0} and its epoch {2}.",
		"coordinator ขึ้น epoch เป็น {1} ทำให้ {0} ที่ยังถือ epoch {2} ใช้ id นี้ไม่ได้อีก",
		old, int64(t.Producer.Epoch), int64(before.Producer.Epoch))
	if t.State == txn.PrepareAbort {
		e.label = s.say("fence, abort", "fence, abort")
		e.text = s.say("The coordinator aborts what {0} left open, and shuts it out with a new epoch.",
			"coordinator สั่ง abort งานที่ {0} เปิดค้างไว้ และขึ้น epoch ใหม่เพื่อกันไม่ให้เขียนอีก", old)
	}
	return e
}

func (s *Story) prepared(t *transaction, cause txn.Cause, request *entry,
	before txn.Description) (e *entry) {
	switch cause {
	case txn.Fenced:
		e = s.fence(t, request.from, before)
		s.transfer(e, t, request.from)
	case txn.TimedOut:
		s.rest()
		e = s.tellCoordinator("txn-timeout", s.say("timeout", "หมดเวลา"))
		e.text = s.say("The transaction of {0} times out after {1}, so the coordinator aborts it.",
			"transaction ของ {0} เปิดค้างจนครบ {1} จึงโดน coordinator สั่ง abort",
			t.author.title, s.duration(int64(t.TimeoutMs)))
	default:
		decision := event.Decision(t.State == txn.PrepareCommit)
		e = s.tellCoordinator("transaction", s.say("will {0}", "จะ {0}", decision))
		e.text = s.say("The coordinator stores the decision to {0} on its disk, so no crash can undo it.",
			"coordinator เขียนลง disk ว่าจะ {0} ต่อจากนี้ถึง crash ก็เปลี่ยนผลไม่ได้แล้ว", decision)
		if p := request.from.txn; request.isLate {
			if p != nil && p.Phase == event.InTransaction {
				p.isTorn = true
			}
			e.weight = harm
			e.text = s.say(
				"The epoch is still {1}, so the late {0} ends the transaction that is open now.",
				"epoch ยังเป็น {1} อยู่ {0} ที่มาช้าจึงไปปิด transaction ที่เปิดอยู่ตอนนี้",
				decision, int64(before.Producer.Epoch))
		}
	}
	e.partitions = t.partitions
	return e
}

func (s *Story) completed(t *transaction) *entry {
	e := s.tellCoordinator("transaction", "aborted")
	e.weight = outcome
	e.text = s.say("The abort is complete: the records stay in the log, but none of them counts.",
		"abort เสร็จแล้ว record ยังอยู่ใน log แต่ไม่มีผลสักตัว")
	if t.State == txn.CompleteCommit {
		e.label = "committed"
		e.text = s.say(
			"The commit is complete: every marker is written, and the whole transaction counts.",
			"commit เสร็จแล้ว marker ลงครบ ทุกอย่างใน transaction จึงมีผล")
	} else if t.partitions == nil && t.offsets == "none" {
		e.text = s.say("The coordinator knows of no partition to mark, so the abort is complete at once.",
			"coordinator ไม่มี partition ที่ต้องเขียน marker การ abort จึงเสร็จทันที")
	}
	switch p, decision := t.author.txn, event.Decision(t.State == txn.CompleteCommit); {
	case p == nil || !p.isTorn:
	case p.Phase == event.InTransaction:
		e.text = s.say("The late {1} is complete, but {0} believes its transaction is still open.",
			"{1} ที่มาช้าทำเสร็จแล้ว ทั้งที่ {0} ยังเชื่อว่า transaction เปิดอยู่", t.author.title, decision)
	default:
		e.weight = harm
		e.text = s.say("The transaction is torn: the {0} covers only what came after the late request.",
			"transaction ขาดเป็นสองท่อน เพราะ {0} มีผลแค่กับส่วนที่ส่งหลัง request ที่มาช้า", decision)
	}
	e.partitions, t.isReloaded = t.partitions, false
	s.setPartitions(t, nil)
	return e
}

// setPartitions notes the partitions that need a marker. None of them has it yet.
func (s *Story) setPartitions(t *transaction, all []txn.Partition) {
	t.partitions, t.marked, t.offsets = nil, nil, "none"
	if slices.ContainsFunc(all, func(p txn.Partition) bool { return meta.IsInternal(p.Topic) }) {
		t.offsets = "added"
	}
	for _, p := range s.model.Partitions {
		if slices.Contains(all, txn.Partition{Topic: p.Topic.Name, Index: p.Index}) {
			t.partitions = append(t.partitions, s.partitions[p.Name])
		}
	}
}

func (s *Story) showTransaction(e *entry, t *transaction) {
	var deadline any
	if t.State == txn.Ongoing {
		deadline = t.StartMs + int64(t.TimeoutMs)
	}
	s.show(e, row{"transactions", t.ID}, "state", string(t.State), "producer", t.owner.id,
		"producerId", t.Producer.ID, "epoch", int64(t.Producer.Epoch),
		"partitions", partitionIDs(t.partitions), "marked", partitionIDs(t.marked),
		"offsets", t.offsets, "deadlineMs", deadline)
}

// reloaded completes the event of the coordinator's start.
func (s *Story) reloaded(e *entry, all []txn.Description) {
	for _, loaded := range all {
		t := s.transactions[loaded.ID]
		t.Description = loaded
		s.setPartitions(t, loaded.Partitions)
		s.showTransaction(e, t)
		switch t.State {
		case txn.PrepareCommit, txn.PrepareAbort:
			t.isReloaded, e.partitions = true, t.partitions
			e.text = s.say(
				"The coordinator restarts, finds its decision to {0} on disk, and carries it out.",
				"coordinator เปิดขึ้นมา พบใน disk ว่าตัดสินใจ {0} ไปแล้ว จึงทำต่อให้จบ",
				event.Decision(t.State == txn.PrepareCommit))
		case txn.Ongoing:
			if e.partitions == nil {
				e.text = s.say("The coordinator starts, and finds on its disk that the transaction of {0} "+
					"is still open.", "coordinator เปิดขึ้นมาและพบใน disk ว่า transaction ของ {0} ยังเปิดอยู่",
					t.owner.title)
			}
		}
	}
}

// addPending notes offsets that the coordinator has stored for a transaction.
func (s *Story) addPending(e *entry, c event.TxnMessage) {
	t := s.transactions[c.ID]
	for i, p := range s.partitionsOf(c.Partitions) {
		added := pendingCommit{position{c.Group, p}, c.Offsets[i]}
		t.pending = append(slices.DeleteFunc(t.pending,
			func(old pendingCommit) bool { return old.position == added.position }), added)
		s.show(e, added.row(t), "group", added.group, "partition", p.id, "offset", added.offset,
			"transaction", t.ID)
	}
}

// offsetsMarked tells of the marker in the coordinator's own log.
func (s *Story) offsetsMarked(m event.OffsetsMarked) {
	t := s.transactions[m.ID]
	e := s.tellCoordinator("transaction", s.say("mark offsets", "marker ของ offset"))
	var counted []string
	for _, c := range t.pending {
		s.hide(e, c.row(t))
		e.partitions = append(e.partitions, c.partition)
		offset := s.model.Group(c.group).Committed(c.partition.Partition)
		if offset >= 0 {
			s.showCommit(e, c.position, offset)
		}
		if offset == c.offset {
			counted = append(counted, itoa(offset)+s.in(c.partition))
		}
	}
	switch {
	case t.pending == nil:
		e.text = s.say("The coordinator writes a marker in its own log, where no offset is pending.",
			"coordinator เขียน marker ลง log ของตัวเอง ซึ่งไม่มี offset รออยู่")
	case !m.Commit:
		e.text = s.say("The abort drops the pending offsets, so the records will be read again.",
			"abort ทำให้ offset ที่พักไว้ไม่มีผล consumer จึงจะอ่าน record เดิมอีกรอบ")
	case counted == nil:
		e.text = s.say("The coordinator marks the pending offsets as committed, but a later commit wins.",
			"coordinator เขียน commit marker ให้ offset ที่รออยู่ แต่ commit ที่มาทีหลังมีผลเหนือกว่า")
	default:
		e.text = s.say("A commit marker in the coordinator's own log makes {1} {0} count, together with "+
			"the records.", "commit marker ใน log ของ coordinator ทำให้ offset {0} มีผลพร้อมกับ record",
			s.list(counted), plural(len(counted), "offset", "offsets"))
	}
	t.pending, t.offsets = nil, "marked"
	s.showTransaction(e, t)
	s.showGroups(e)
}
