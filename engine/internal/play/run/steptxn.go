package run

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/view/model"
)

const maxTransactionalIDs = 12

var (
	errNotTransactional = message{
		"{0} has no transactional id: start it with producer {0} --transactional",
		"{0} ไม่มี transactional id ให้เริ่มด้วย producer {0} --transactional ก่อน"}
	errNoTransactor = message{
		"there is no transactional producer: start one with producer NAME --transactional",
		"ยังไม่มี transactional producer ให้เริ่มด้วย producer NAME --transactional ก่อน"}
	errTransactorSets = message{"{0} is transactional, and sets {1} itself: remove that option",
		"{0} เป็น transactional producer ซึ่งกำหนด {1} เอง ให้ลบ option นี้ออก"}
	errNoConsumers = message{"there is no consumer yet: start one with consumer NAME",
		"ยังไม่มี consumer ให้เริ่มด้วย consumer NAME ก่อน"}
	errTransactionalIDs = message{"the transactional ids exceed the limit of {0}: reuse one with --id",
		"จำนวน transactional id เกินขีดจำกัด {0} ให้ใช้ id เดิมซ้ำด้วย --id"}
	errFreezeProducer = message{"{0} is a producer, and freeze is for a group's members: " +
		"a producer hangs for as long as the script gives it no command",
		"{0} เป็น producer แต่ freeze ใช้กับ member ของ group " +
			"ถ้าจะให้ producer ค้าง ก็แค่ไม่ต้องสั่งอะไร"}
	errNothingDelayed = message{"no request is delayed: give --delay to a send or a txn before it",
		"ไม่มี request ค้างอยู่ ให้ใส่ --delay ที่ send หรือ txn ก่อน"}
)

func transactionalID(c *command) string {
	if c.Has("--id") {
		return c.Get("--id").Text
	}
	return c.Get("NAME").Text
}

func (s *stepMode) canStartProducer(c *command, _ *model.Log) *Error {
	if !c.Has("--transactional") {
		return nil
	}
	ids := s.names("transactional id")
	if len(ids) == maxTransactionalIDs && !slices.Contains(ids, transactionalID(c)) {
		return s.impossible(c, errTransactionalIDs, maxTransactionalIDs)
	}
	return nil
}

// canSendInTransaction refuses a send of a transactional producer.
func (s *stepMode) canSendInTransaction(c *command, p *step.Producer) *Error {
	for _, name := range []string{"--seq", "--epoch", "--acks"} {
		if v := c.Get(name); v.Given() && v.N != -1 { // which is acks=all
			return s.impossible(c, errTransactorSets, p.Name, name)
		}
	}
	return s.canCall(c, p, event.CallSend)
}

// canCall refuses a call that a script may not make. A producer that has failed refuses by itself,
// which is a result.
func (s *stepMode) canCall(c *command, p *step.Producer, kind event.CallKind) *Error {
	switch t := p.Txn; {
	case t.Waiting != nil && t.Waiting.Awaits == event.AwaitsAcks:
		return s.impossible(c, message{
			"{0} is still waiting for acks: heal or restart the replicas and replicate, or wait",
			"{0} ยังรอ ack อยู่ ให้ heal หรือ restart replica แล้ว replicate หรือใช้ wait"}, t.Name)
	case t.Waiting != nil:
		return s.impossible(c, message{
			"{0} is still waiting for markers: show transactions lists where they are missing",
			"{0} ยังรอ marker อยู่ ดูว่าขาดที่ partition ไหนได้ด้วย show transactions"}, t.Name)
	case kind == event.CallBegin && t.Phase == event.InTransaction:
		return s.impossible(c, message{
			"{0} is in a transaction already: put txn commit or txn abort before it",
			"{0} อยู่ใน transaction แล้ว ให้ txn commit หรือ txn abort ก่อน"}, t.Name)
	case kind != event.CallBegin && t.Phase == event.Ready:
		return s.impossible(c, message{
			"{0} is not in a transaction: put txn begin before it",
			"{0} ไม่ได้อยู่ใน transaction ให้ txn begin ก่อน"}, t.Name)
	}
	return nil
}

func (s *stepMode) canTxn(c *command, _ *model.Log) *Error {
	p, kind := s.sender(c), event.CallKind(c.Get("argument").Text)
	switch {
	case p == nil && c.Has("--from"):
		return s.unknownName(c, "producer", c.Get("--from").Text, errNoProducer, errMeantProducer)
	case p == nil:
		return s.impossible(c, errNoTransactor)
	case p.Txn == nil:
		return s.impossible(c, errNotTransactional, p.Name)
	}
	if err := s.canCall(c, p, kind); err != nil || kind != event.CallOffsets {
		return err
	}
	switch from := s.model.Consumer(c.Get("--consumer").Text); {
	case from == nil && c.Has("--consumer"):
		return s.unknownConsumer(c, c.Get("--consumer").Text)
	case from == nil:
		return s.impossible(c, errNoConsumers)
	case from.Ended():
		return s.impossible(c, errEnded, from.Name, from.Group.Name)
	case from.Frozen:
		return s.impossible(c, errFrozen, from.Name, "txn offsets")
	}
	return nil
}

func (s *stepMode) txn(c *command) *Error {
	p := s.sender(c)
	faults := step.TxnFaults{DropRequest: c.Get("--drop").Text == "request",
		DropAck: c.Get("--drop").Text == "ack", Delay: c.Has("--delay"),
		CrashAfter: step.CrashPoint(c.Get("--crash-after").Text)}
	var err error
	switch kind := event.CallKind(c.Get("argument").Text); kind {
	case event.CallBegin:
		err = s.last.called(p.Txn.Begin())
	case event.CallOffsets:
		from := s.model.Consumer(c.Get("--consumer").Text)
		err = s.last.called(p.Txn.SendOffsets(s.consumers[from.Name], faults))
	default:
		err = s.last.called(p.Txn.End(kind == event.CallCommit, faults))
	}
	return s.failure(c, err)
}

// sendInTransaction has the producer decide when a send goes out, which may be in a later command.
func (s *stepMode) sendInTransaction(c *command, one *step.Send) *Error {
	var call *step.Call
	var failed *Error
	call, err := s.producers[one.From].Txn.Send(one, func() []*sim.Batch {
		s.out.Effects()
		if before := s.last; call != nil && s.last.call != call { // expect has moved on
			defer func() { s.last = before }()
		}
		failed = s.transmit(c, one)
		s.last.call = call
		return s.last.batches
	})
	if err := s.last.called(call, err); err != nil {
		return s.failure(c, err)
	}
	return failed
}
