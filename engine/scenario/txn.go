package scenario

import (
	"slices"

	"kaenlog/engine/internal/play/isolation"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/play/txntext"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/kerr"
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

	transactorCrashes = message{"{0} crashes, and forgets its transaction",
		"{0} crash จึงลืม transaction ที่เปิดไว้"}
	deliversBatch = message{"delivers the late batch {0} of {1}",
		"batch {0} ของ {1} ที่ค้างอยู่มาถึงแล้ว"}
	noTransactors = message{"no transactional producer has started yet",
		"ยังไม่มี transactional producer"}
	noteCommit = message{"commit stores a consumer's position; txn commit ends the transaction of {0}",
		"commit ใช้เก็บ position ของ consumer ถ้าจะจบ transaction ของ {0} ให้ใช้ txn commit"}
	noteNoRequest = message{"{0} has no effect, because no request goes to the coordinator",
		"{0} ไม่มีผล เพราะไม่มี request ไปที่ coordinator"}
)

func (s *Session) narrator() txntext.Narrator { return txntext.Narrator{Language: s.words} }

func transactionalID(c *command) string {
	if c.Has("--id") {
		return c.Get("--id").Text
	}
	return c.Get("NAME").Text
}

func (s *Session) canStartProducer(c *command, _ *sim.Replica) *Error {
	if !c.Has("--transactional") {
		return nil
	}
	ids := s.names("transactional id")
	if len(ids) == maxTransactionalIDs && !slices.Contains(ids, transactionalID(c)) {
		return s.impossible(c, errTransactionalIDs, maxTransactionalIDs)
	}
	return nil
}

// crashTransactor ends the last run of a producer that starts again.
func (s *Session) crashTransactor(name string) {
	if p := s.byName[name]; p != nil && p.Txn != nil {
		if p.Txn.Crash(); p.Txn.Phase == sim.InTransaction || p.Txn.Phase == sim.Abortable {
			s.print("producer", transactorCrashes, name)
		}
	}
}

func (s *Session) startTransactor(c *command) *Error {
	name := c.Get("NAME").Text
	t, err := s.cluster.NewTransactor(name, transactionalID(c))
	if err != nil {
		return s.failure(c, err)
	}
	defer s.describeProducer(s.adopt(t.Client, partition.AcksAll))
	return s.failure(c, s.noteCall(t.Init()))
}

// noteCall makes a call the one that expect sees.
func (s *Session) noteCall(call *sim.Call, err error) error {
	s.last.call, s.last.memberError = call, ""
	return err
}

// canSendInTransaction refuses a send of a transactional producer.
func (s *Session) canSendInTransaction(c *command, p *client) *Error {
	for _, name := range []string{"--seq", "--epoch", "--acks"} {
		if v := c.Get(name); v.Given() && v.N != -1 { // which is acks=all
			return s.impossible(c, errTransactorSets, p.name, name)
		}
	}
	return s.canCall(c, p, sim.CallSend)
}

func (s *Session) canCall(c *command, p *client, kind sim.CallKind) *Error {
	if why := s.narrator().WhyNot(p.Txn, kind); why != "" {
		return s.impossible(c, verbatim, why)
	}
	return nil
}

// offsetsSource returns the consumer of txn offsets. It may be nil.
func (s *Session) offsetsSource(c *command) *consumer {
	if c.Has("--consumer") {
		return s.findConsumer(c.Get("--consumer").Text)
	}
	return s.consumer
}

func (s *Session) canTxn(c *command, _ *sim.Replica) *Error {
	p, kind := s.sender(c), sim.CallKind(c.Get("argument").Text)
	switch {
	case p == nil && c.Has("--from"):
		return s.unknownName(c, "producer", c.Get("--from").Text, errNoProducer, errMeantProducer)
	case p == nil:
		return s.impossible(c, errNoTransactor)
	case p.Txn == nil:
		return s.impossible(c, errNotTransactional, p.name)
	}
	if err := s.canCall(c, p, kind); err != nil || kind != sim.CallOffsets {
		return err
	}
	switch from := s.offsetsSource(c); {
	case from == nil && c.Has("--consumer"):
		return s.unknownConsumer(c, c.Get("--consumer").Text)
	case from == nil:
		return s.impossible(c, errNoConsumers)
	case from.member != nil && from.member.Ended():
		return s.impossible(c, errEnded, from.name, from.member.Group)
	case from.member != nil && from.member.Frozen:
		return s.impossible(c, errFrozen, from.name, "txn offsets")
	}
	return nil
}

func (s *Session) txn(c *command) *Error {
	p := s.sender(c)
	defer s.describeProducer(p)
	faults := sim.TxnFaults{DropRequest: c.Get("--drop").Text == "request",
		DropAck: c.Get("--drop").Text == "ack", Delay: c.Has("--delay"),
		CrashAfter: sim.CrashPoint(c.Get("--crash-after").Text)}
	var err error
	switch kind := sim.CallKind(c.Get("argument").Text); kind {
	case sim.CallBegin:
		err = s.noteCall(p.Txn.Begin())
	case sim.CallOffsets:
		from := s.offsetsSource(c)
		err = s.noteCall(p.Txn.SendOffsets(from.run, from.assigned(), faults))
	default:
		err = s.noteCall(p.Txn.End(kind == sim.CallCommit, faults))
	}
	if err == nil && !s.last.call.Sent && s.last.call.Awaits == "" {
		s.noteUnusedFaults(c)
	}
	return s.failure(c, err)
}

// noteUnusedFaults points out the faults of a call that has ended without a request.
func (s *Session) noteUnusedFaults(c *command) {
	for _, name := range []string{"--drop", "--delay", "--crash-after"} {
		if c.Has(name) {
			s.printEffects()
			s.print("note", noteNoRequest, name)
		}
	}
}

// sendInTransaction has the producer decide when a send goes out, which may be in a later command.
func (s *Session) sendInTransaction(c *command, one *sent) *Error {
	var call *sim.Call
	var failed *Error
	call, err := one.from.Txn.Send(one.partitions(), func() []*sim.Batch {
		s.printEffects()
		if before := s.last; call != nil && s.last.call != call { // expect has moved on
			defer func() { s.last = before }()
		}
		if one.number == 0 {
			failed = s.dispatch(c, one)
		} else {
			failed = s.transmit(c, one, resends)
		}
		s.last.call = call
		return s.last.batches
	})
	if err := s.noteCall(call, err); err != nil {
		return s.failure(c, err)
	}
	return failed
}

func (s *Session) canDeliver(c *command, _ *sim.Replica) *Error {
	if s.cluster.Delayed() == 0 {
		return s.impossible(c, errNothingDelayed)
	}
	return nil
}

// deliver leaves for expect the batches that it has brought, or else an error of the coordinator.
func (s *Session) deliver(c *command) *Error {
	var batches []*sim.Batch
	var delivered jsonenc.Array
	refusal := noError
	for s.cluster.Delayed() > 0 && !s.overflows(0) {
		m, err := s.cluster.Deliver()
		entry := jsonenc.Object{"producer", m.From.Name}
		if r, ok := m.Body.(*sim.Request); ok {
			one := s.waiting[r]
			delete(s.waiting, r)
			for _, b := range r.Batches {
				s.printAt(replicaOf(b), "network", deliversBatch, one.batchFor(b.Partition).label(),
					m.From.Name)
			}
			s.printResult(r, one, m.Fate)
			s.track(c, r, one)
			s.last.send, batches = one, append(batches, r.Batches...)
			entry = append(entry, "request", "produce",
				"error", firstUnusual(r.Batches, requestError, noError))
		} else {
			entry = append(entry, "request", m.Type(), "error", errorName(m.Txn().Err))
			if refusal == noError {
				refusal = errorName(m.Txn().Err)
			}
		}
		if delivered.Add(entry); err == nil {
			err = s.cluster.Settle()
		}
		if s.printEffects(); err != nil {
			return s.failure(c, err)
		}
	}
	if s.last.call, s.last.memberError = nil, refusal; batches != nil {
		if s.last.batches, s.last.fetchIsLast = batches, false; refusal == noError {
			s.last.memberError = ""
		}
	}
	if s.options.JSON {
		*s.step.field("delivered") = delivered
	}
	return nil
}

// printTxnEvent reports an event if it is a transaction's.
func (s *Session) printTxnEvent(e sim.Event) {
	for _, l := range s.narrator().Lines(e) {
		if l.Broker != "" && s.isReplicated() {
			l.Who += " " + l.Broker
		}
		if l.Partition != nil {
			l.Text = s.tag(l.Partition) + l.Text
		}
		s.print(l.Who, verbatim, l.Text)
	}
}

// describeTransactions adds the step's calls to its JSON, and the ids that it has changed.
func (s *Session) describeTransactions() {
	if !s.cluster.HasTransactions() {
		return
	}
	var ids []string
	var completed, changed jsonenc.Array
	for _, e := range s.step.events {
		switch e := e.Event.(type) {
		case sim.TxnEvent:
			ids = append(ids, e.Transaction.ID)
		case sim.Call:
			o := jsonenc.Object{"call", string(e.Kind), "producer", e.Transactor.Name,
				"id", e.Transactor.TransactionalID, "error", e.Outcome(), "sent", e.Sent,
				"producerId", e.Producer.ID, "epoch", int64(e.Producer.Epoch)}
			if e.Waited {
				completed.Add(o)
			} else {
				*s.step.field("txn") = o
			}
		}
	}
	if completed != nil {
		*s.step.field("txnCompleted") = completed
	}
	for _, t := range s.cluster.Coordinator().Transactions() {
		if s.step.allTransactions || slices.Contains(ids, t.ID) {
			changed.Add(jsonenc.Object{"id", t.ID, "state", string(t.State), "producerId", t.Producer.ID,
				"epoch", int64(t.Producer.Epoch), "partitions", txntext.Names(t.Partitions)})
		}
	}
	if changed != nil {
		*s.step.field("transactions") = changed
	}
}

func (s *Session) showTransactions() error {
	if !s.cluster.HasTransactions() {
		s.print("txn", noTransactors)
		return nil
	}
	coordinator := s.cluster.Coordinator()
	s.step.allTransactions = true
	s.printTable(txntext.States(coordinator.Transactions(), s.cluster.NowMs()))
	records, err := coordinator.TransactionRecords()
	s.print("txn", verbatim, sim.TransactionsDir)
	s.printTable(txntext.Log(records))
	return err
}

// transactionState returns the coordinator's state for the current producer.
func (s *Session) transactionState() (txn.State, unknown) {
	if s.current == nil || s.current.Txn == nil {
		return "", unknown{notTransactional: true}
	}
	return s.cluster.Coordinator().Transaction(s.current.Txn.TransactionalID).State, unknown{}
}

// transactionValues lists a log's markers, or its readable or aborted values. It stops once the
// list is longer than limit.
func transactionValues(r *sim.Replica, name string, limit int) (string, error) {
	offsets, _ := r.Offsets() // Batches reports its error
	batches, err := r.Batches()
	lastStable := r.LastStable()
	var found list
	for i, outcome := range isolation.Outcomes(batches) {
		switch marker := isolation.OfMarker(batches[i]); {
		case found.Len() > limit:
		case name == "markers" && marker != isolation.None:
			found.add(txntext.Decision(marker == isolation.Committed))
		case name == "aborted" && outcome == isolation.Aborted,
			name == "readable" && outcome != isolation.Aborted && batches[i].BaseOffset() < lastStable:
			for record := range recordsFrom(batches[i:i+1], offsets.Start) {
				found.add(syntax.Quote(record.value))
			}
		}
	}
	return found.String(), err
}

// refusesTransaction reports whether a leader's error is about a transaction.
func refusesTransaction(code kerr.Code) bool {
	return slices.Contains([]kerr.Code{kerr.InvalidProducerEpoch, kerr.ConcurrentTransactions,
		kerr.TransactionAbortable, kerr.InvalidTxnState}, code)
}
