package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/view/model"
)

// transaction is a row of the table transactions.
type transaction struct {
	txn.Description              // its Partitions are not kept up to date
	owner           *actor       // the producer that has the transactional id
	author          *actor       // the producer that wrote the last transaction
	partitions      []*partition // those that need a marker
	marked          []*partition // those that have their marker
	offsets         string       // none, added or marked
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

// transactionNarrator describes what the coordinator stores about transactions, and keeps the
// tables transactions and pendingCommits.
type transactionNarrator struct {
	model        *model.Model
	words        wording
	timeline     *timeline
	tables       *tables
	actors       *actorRows
	partitions   *partitionRows
	producerRows *producerRows
	groups       *groupRows

	byID map[string]*transaction
}

func newTransactionNarrator(c *common) *transactionNarrator {
	return &transactionNarrator{
		model:        c.model,
		words:        c.words,
		timeline:     c.timeline,
		tables:       c.tables,
		actors:       c.actors,
		partitions:   c.partitions,
		producerRows: c.producerRows,
		groups:       c.groups,
		byID:         map[string]*transaction{},
	}
}

// find returns the row of a transactional id, or nil.
func (n *transactionNarrator) find(id string) *transaction { return n.byID[id] }

// changed describes what the coordinator has stored. A change that only carries out the last
// request has no entry of its own.
func (n *transactionNarrator) changed(change txn.Event) {
	now := change.Transaction
	t := n.find(now.ID)
	request := n.actors.find(event.Actor{Role: event.CoordinatorRole}).handling
	if t == nil {
		t = &transaction{owner: request.from, author: request.from, offsets: "none"}
		n.byID[now.ID] = t
	}
	before := t.Description
	e := n.timeline.lastKept()
	t.Description = now
	switch change.Kind {
	case txn.Initialized:
		isRestart := before.State == txn.Empty && request.isFirst
		if before.ID != "" && (t.owner != request.from || isRestart) {
			e = n.fence(t, request.from, before)
		}
		n.transfer(e, t, request.from)
	case txn.PartitionsAdded:
		t.author = t.owner
		n.setPartitions(t, now.Partitions)
	case txn.Prepared:
		t.author = t.owner
		n.setPartitions(t, now.Partitions)
		e = n.prepared(t, change.Cause, request, before)
	case txn.Completed:
		e = n.completed(t)
	}
	n.show(e, t)
}

// transfer makes a producer the owner of a transactional id, and the previous owner a zombie.
func (n *transactionNarrator) transfer(e *entry, t *transaction, to *actor) {
	old := t.owner
	if old != to && old.txn != nil && old.txn.TransactionalID == t.ID {
		old.txn.isZombie = true
		n.producerRows.show(e, old)
	}
	t.owner = to
}

// fence adds the entry of a new epoch that shuts out the id's previous owner.
func (n *transactionNarrator) fence(t *transaction, by *actor, before txn.Description) *entry {
	e := n.actors.addCoordinatorEntry("fence", "epoch "+itoa(int64(t.Producer.Epoch)))
	old := t.owner.title
	if t.owner == by {
		old = n.words.oldTitle(old)
	}
	e.text = n.words.say(
		"The coordinator raises the epoch to {1}, which shuts out {0} and its epoch {2}.",
		"coordinator ขึ้น epoch เป็น {1} ทำให้ {0} ที่ยังถือ epoch {2} ใช้ id นี้ไม่ได้อีก",
		old, int64(t.Producer.Epoch), int64(before.Producer.Epoch))
	if t.State == txn.PrepareAbort {
		e.label = n.words.say("fence, abort", "fence, abort")
		e.text = n.words.say(
			"The coordinator aborts what {0} left open, and shuts it out with a new epoch.",
			"coordinator สั่ง abort งานที่ {0} เปิดค้างไว้ และขึ้น epoch ใหม่เพื่อกันไม่ให้เขียนอีก",
			old)
	}
	return e
}

// prepared adds the entry of a decision to commit or abort.
func (n *transactionNarrator) prepared(t *transaction, cause txn.Cause, request *entry,
	before txn.Description) (e *entry) {
	switch cause {
	case txn.Fenced:
		e = n.fence(t, request.from, before)
		n.transfer(e, t, request.from)
	case txn.TimedOut:
		n.timeline.clearCauses()
		e = n.actors.addCoordinatorEntry("txn-timeout", n.words.say("timeout", "หมดเวลา"))
		e.text = n.words.say(
			"The transaction of {0} times out after {1}, so the coordinator aborts it.",
			"transaction ของ {0} เปิดค้างจนครบ {1} จึงโดน coordinator สั่ง abort",
			t.author.title, n.words.duration(int64(t.TimeoutMs)))
	default:
		decision := event.Decision(t.State == txn.PrepareCommit)
		e = n.actors.addCoordinatorEntry("transaction", n.words.say("will {0}", "จะ {0}", decision))
		e.text = n.words.say(
			"The coordinator stores the decision to {0} on its disk, so no crash can undo it.",
			"coordinator เขียนลง disk ว่าจะ {0} ต่อจากนี้ถึง crash ก็เปลี่ยนผลไม่ได้แล้ว",
			decision)
		p := request.from.txn
		if request.isLate {
			if p != nil && p.Phase == event.InTransaction {
				p.isTorn = true
			}
			e.weight = harm
			e.text = n.words.say(
				"The epoch is still {1}, so the late {0} ends the transaction that is open now.",
				"epoch ยังเป็น {1} อยู่ {0} ที่มาช้าจึงไปปิด transaction ที่เปิดอยู่ตอนนี้",
				decision, int64(before.Producer.Epoch))
		}
	}
	e.partitions = t.partitions
	return e
}

// completed adds the entry of a transaction that has all its markers.
func (n *transactionNarrator) completed(t *transaction) *entry {
	e := n.actors.addCoordinatorEntry("transaction", "aborted")
	e.weight = outcome
	e.text = n.words.say(
		"The abort is complete: the records stay in the log, but none of them counts.",
		"abort เสร็จแล้ว record ยังอยู่ใน log แต่ไม่มีผลสักตัว")
	if t.State == txn.CompleteCommit {
		e.label = "committed"
		e.text = n.words.say(
			"The commit is complete: every marker is written, and the whole transaction counts.",
			"commit เสร็จแล้ว marker ลงครบ ทุกอย่างใน transaction จึงมีผล")
	} else if t.partitions == nil && t.offsets == "none" {
		e.text = n.words.say(
			"The coordinator knows of no partition to mark, so the abort is complete at once.",
			"coordinator ไม่มี partition ที่ต้องเขียน marker การ abort จึงเสร็จทันที")
	}
	p := t.author.txn
	decision := event.Decision(t.State == txn.CompleteCommit)
	switch {
	case p == nil || !p.isTorn:
	case p.Phase == event.InTransaction:
		e.text = n.words.say(
			"The late {1} is complete, but {0} believes its transaction is still open.",
			"{1} ที่มาช้าทำเสร็จแล้ว ทั้งที่ {0} ยังเชื่อว่า transaction เปิดอยู่",
			t.author.title, decision)
	default:
		e.weight = harm
		e.text = n.words.say(
			"The transaction is torn: the {0} covers only what came after the late request.",
			"transaction ขาดเป็นสองท่อน เพราะ {0} มีผลแค่กับส่วนที่ส่งหลัง request ที่มาช้า",
			decision)
	}
	e.partitions = t.partitions
	t.isReloaded = false
	n.setPartitions(t, nil)
	return e
}

// setPartitions notes the partitions that need a marker. None of them has it yet.
func (n *transactionNarrator) setPartitions(t *transaction, all []txn.Partition) {
	t.partitions = nil
	t.marked = nil
	t.offsets = "none"
	if slices.ContainsFunc(all, func(p txn.Partition) bool { return meta.IsInternal(p.Topic) }) {
		t.offsets = "added"
	}
	for _, p := range n.model.Partitions {
		if slices.Contains(all, txn.Partition{Topic: p.Topic.Name, Index: p.Index}) {
			t.partitions = append(t.partitions, n.partitions.named(p.Name))
		}
	}
}

func (n *transactionNarrator) show(e *entry, t *transaction) {
	var deadline any
	if t.State == txn.Ongoing {
		deadline = t.StartMs + int64(t.TimeoutMs)
	}
	n.tables.show(e, row{"transactions", t.ID},
		"state", string(t.State),
		"producer", t.owner.id,
		"producerId", t.Producer.ID,
		"epoch", int64(t.Producer.Epoch),
		"partitions", partitionIDs(t.partitions),
		"marked", partitionIDs(t.marked),
		"offsets", t.offsets,
		"deadlineMs", deadline)
}

// reloaded completes the entry of the coordinator's start.
func (n *transactionNarrator) reloaded(e *entry, all []txn.Description) {
	for _, loaded := range all {
		t := n.find(loaded.ID)
		t.Description = loaded
		n.setPartitions(t, loaded.Partitions)
		n.show(e, t)
		switch t.State {
		case txn.PrepareCommit, txn.PrepareAbort:
			t.isReloaded = true
			e.partitions = t.partitions
			e.text = n.words.say(
				"The coordinator restarts, finds its decision to {0} on disk, and carries it out.",
				"coordinator เปิดขึ้นมา พบใน disk ว่าตัดสินใจ {0} ไปแล้ว จึงทำต่อให้จบ",
				event.Decision(t.State == txn.PrepareCommit))
		case txn.Ongoing:
			if e.partitions == nil {
				e.text = n.words.say(
					"The coordinator starts, and finds on its disk that the transaction of {0} is still open.",
					"coordinator เปิดขึ้นมาและพบใน disk ว่า transaction ของ {0} ยังเปิดอยู่",
					t.owner.title)
			}
		}
	}
}

// addPending notes offsets that the coordinator has stored for a transaction.
func (n *transactionNarrator) addPending(e *entry, c event.TxnMessage) {
	t := n.find(c.ID)
	for i, p := range n.partitions.allNamed(c.Partitions) {
		added := pendingCommit{position{c.Group, p}, c.Offsets[i]}
		t.pending = slices.DeleteFunc(t.pending, func(old pendingCommit) bool {
			return old.position == added.position
		})
		t.pending = append(t.pending, added)
		n.tables.show(e, added.row(t),
			"group", added.group,
			"partition", p.id,
			"offset", added.offset,
			"transaction", t.ID)
	}
}

// offsetsMarked describes the marker in the coordinator's own log.
func (n *transactionNarrator) offsetsMarked(m event.OffsetsMarked) {
	t := n.find(m.ID)
	e := n.actors.addCoordinatorEntry("transaction", n.words.say("mark offsets", "marker ของ offset"))
	var counted []string
	for _, c := range t.pending {
		n.tables.hide(e, c.row(t))
		e.partitions = append(e.partitions, c.partition)
		offset := n.model.Group(c.group).Committed(c.partition.Partition)
		if offset >= 0 {
			n.groups.showCommit(e, c.position, offset)
		}
		if offset == c.offset {
			counted = append(counted, itoa(offset)+n.words.in(c.partition))
		}
	}
	switch {
	case t.pending == nil:
		e.text = n.words.say(
			"The coordinator writes a marker in its own log, where no offset is pending.",
			"coordinator เขียน marker ลง log ของตัวเอง ซึ่งไม่มี offset รออยู่")
	case !m.Commit:
		e.text = n.words.say(
			"The abort drops the pending offsets, so the records will be read again.",
			"abort ทำให้ offset ที่พักไว้ไม่มีผล consumer จึงจะอ่าน record เดิมอีกรอบ")
	case counted == nil:
		e.text = n.words.say(
			"The coordinator marks the pending offsets as committed, but a later commit wins.",
			"coordinator เขียน commit marker ให้ offset ที่รออยู่ แต่ commit ที่มาทีหลังมีผลเหนือกว่า")
	default:
		e.text = n.words.say(
			"A commit marker in the coordinator's own log makes {1} {0} count, together with the records.",
			"commit marker ใน log ของ coordinator ทำให้ offset {0} มีผลพร้อมกับ record",
			n.words.list(counted), plural(len(counted), "offset", "offsets"))
	}
	t.pending = nil
	t.offsets = "marked"
	n.show(e, t)
	n.groups.show(e)
}
