package run

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/partition"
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
	errAwaitsAcks = message{
		"{0} is still waiting for acks: heal or restart the replicas and replicate, or wait",
		"{0} ยังรอ ack อยู่ ให้ heal หรือ restart replica แล้ว replicate หรือใช้ wait"}
	errAwaitsMarkers = message{
		"{0} is still waiting for markers: show transactions lists where they are missing",
		"{0} ยังรอ marker อยู่ ดูว่าขาดที่ partition ไหนได้ด้วย show transactions"}
	errInTransaction = message{
		"{0} is in a transaction already: put txn commit or txn abort before it",
		"{0} อยู่ใน transaction แล้ว ให้ txn commit หรือ txn abort ก่อน"}
	errNotInTransaction = message{
		"{0} is not in a transaction: put txn begin before it",
		"{0} ไม่ได้อยู่ใน transaction ให้ txn begin ก่อน"}
)

// transactionalID returns the --id of a producer command, or else the producer's name.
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

func (s *stepMode) startTransactor(c *command, name string) *Error {
	t, err := s.step.NewTransactor(name, transactionalID(c))
	if err != nil {
		return s.failure(c, err)
	}
	s.producers[name] = t.Producer
	call, err := t.Init()
	s.last.called(call)
	return s.failure(c, err)
}

// canSendInTransaction checks a send of a transactional producer.
func (s *stepMode) canSendInTransaction(c *command, t *step.Transactor) *Error {
	for _, option := range []string{"--seq", "--epoch", "--acks"} {
		value := c.Get(option)
		// A send may repeat acks=all, which the producer uses anyway.
		if value.Given() && value.N != int64(partition.AcksAll) {
			return s.impossible(c, errTransactorSets, t.Name, option)
		}
	}
	return s.canCall(c, t, event.CallSend)
}

// canCall returns an error if the producer is still in another call, or if this one is out of
// order. It allows the calls of a producer that has failed, whose refusal a script can expect.
func (s *stepMode) canCall(c *command, t *step.Transactor, kind event.CallKind) *Error {
	switch {
	case t.Waiting != nil && t.Waiting.Awaits == event.AwaitsAcks:
		return s.impossible(c, errAwaitsAcks, t.Name)
	case t.Waiting != nil:
		return s.impossible(c, errAwaitsMarkers, t.Name)
	case kind == event.CallBegin && t.Phase == event.InTransaction:
		return s.impossible(c, errInTransaction, t.Name)
	case kind != event.CallBegin && t.Phase == event.Ready:
		return s.impossible(c, errNotInTransaction, t.Name)
	}
	return nil
}

func (s *stepMode) canTxn(c *command, _ *model.Log) *Error {
	p := s.producerOf(c)
	switch {
	case p == nil && c.Has("--from"):
		return s.unknownName(c, "producer", c.Get("--from").Text, errNoProducer, errMeantProducer)
	case p == nil:
		return s.impossible(c, errNoTransactor)
	case p.Txn == nil:
		return s.impossible(c, errNotTransactional, p.Name)
	}
	kind := callKindOf(c)
	if err := s.canCall(c, p.Txn, kind); err != nil {
		return err
	}
	if kind == event.CallOffsets {
		return s.canSendOffsets(c)
	}
	return nil
}

// canSendOffsets checks the consumer whose positions "txn offsets" would commit.
func (s *stepMode) canSendOffsets(c *command) *Error {
	name := c.Get("--consumer").Text
	from := s.model.Consumer(name)
	switch {
	case from == nil && c.Has("--consumer"):
		return s.unknownConsumer(c, name)
	case from == nil:
		return s.impossible(c, errNoConsumers)
	case from.Ended():
		return s.impossible(c, errEnded, from.Name, from.Group.Name)
	case from.Frozen:
		return s.impossible(c, errFrozen, from.Name, "txn offsets")
	}
	return nil
}

func callKindOf(c *command) event.CallKind { return event.CallKind(c.Get("argument").Text) }

func (s *stepMode) txn(c *command) *Error {
	call, err := s.startCall(c)
	s.last.called(call)
	return s.failure(c, err)
}

// startCall starts the call that a txn command names.
func (s *stepMode) startCall(c *command) (*step.Call, error) {
	t := s.producerOf(c).Txn
	faults := step.TxnFaults{
		DropRequest: c.Get("--drop").Text == "request",
		DropAck:     c.Get("--drop").Text == "ack",
		Delay:       c.Has("--delay"),
		CrashAfter:  step.CrashPoint(c.Get("--crash-after").Text),
	}
	kind := callKindOf(c)
	switch kind {
	case event.CallBegin:
		return t.Begin()
	case event.CallOffsets:
		from := s.model.Consumer(c.Get("--consumer").Text)
		return t.SendOffsets(s.consumers[from.Name], faults)
	default:
		return t.End(kind == event.CallCommit, faults)
	}
}

// sendInTransaction hands a send to a transactional producer. If that has to wait for the markers
// of its previous transaction, it transmits the batches during a later command.
func (s *stepMode) sendInTransaction(c *command, t *step.Transactor, send *step.Send) *Error {
	var call *step.Call // nil until Send has returned
	var transmitErr *Error
	transmit := func() []*sim.Batch {
		s.out.Effects()
		resultsBefore := s.last
		hasNewerResults := call != nil && s.last.call != call

		transmitErr = s.transmit(c, send)
		batches := s.last.batches
		s.last.call = call
		if hasNewerResults { // expect must still see those of the later command
			s.last = resultsBefore
		}
		return batches
	}

	call, err := t.Send(send, transmit)
	s.last.called(call)
	if err != nil {
		return s.failure(c, err)
	}
	return transmitErr
}
