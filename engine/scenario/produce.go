package scenario

import (
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/jsonenc"
	"kaenlog/engine/internal/option"
	"kaenlog/engine/internal/sim"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/producer"
	"kaenlog/engine/trace"
)

// defaultProducer names the producer of a script that starts none.
const defaultProducer = "app"

// client is a producer of the script.
type client struct {
	*sim.Client
	name string // quoted if necessary
	acks int16
}

// sent is a batch that resend can repeat.
type sent struct {
	from   *client
	batch  batch.Batch
	acks   int16
	stored bool // the broker has appended it before
}

func (s *Session) newProducer(name string, idempotent bool, acks int16) *client {
	p := s.byName[name]
	if p == nil {
		p = &client{name: name}
		s.byName[name], s.producers = p, append(s.producers, p)
	}
	p.Client, p.acks, s.current = s.cluster.NewClient(idempotent), acks, p
	return p
}

func (s *Session) startProducer(c *command) *Error {
	acks := partition.AcksLeader
	if c.has("--acks") {
		acks = int16(c.get("--acks").n)
	} else if c.has("--idempotent") {
		acks = partition.AcksAll // as Kafka's clients require
	}
	name := c.get("NAME").text
	hadID := s.byName[name] != nil && s.byName[name].Idempotent()
	p := s.newProducer(name, c.has("--idempotent"), acks)
	switch {
	case !p.Idempotent():
		s.print("producer", startsPlain, name, acksText(acks))
	case hadID:
		s.print("producer", restartsWithID, name, p.Producer.ID, acksText(acks))
	default:
		s.print("producer", startsWithID, name, p.Producer.ID, acksText(acks))
	}
	s.describe("producer", p.json)
	return nil
}

func (s *Session) send(c *command) *Error {
	from, seq := c.get("--from"), c.get("--seq")
	p := s.current
	if from.param != nil {
		p = s.byName[from.text]
	}
	switch {
	case p == nil && from.param != nil:
		err := s.impossible(c, errNoProducer, from.text)
		var known []string
		for _, other := range s.producers {
			known = append(known, other.name)
		}
		if near := option.Near(from.text, known); near != nil {
			err = s.impossible(c, errMeantProducer, from.text, near[0])
		}
		return err
	case seq.param != nil && (p == nil || !p.Idempotent()):
		return s.impossible(c, errSeq)
	case p == nil:
		p = s.newProducer(defaultProducer, false, partition.AcksLeader)
	}
	for i := range c.batch {
		c.batch[i].Timestamp = s.cluster.NowMs()
	}
	next := p.Producer.BaseSequence
	if seq.param != nil {
		p.Producer.BaseSequence = int32(seq.n)
	}
	b, err := p.NextBatch(c.batch)
	if err != nil {
		return s.failure(c, err)
	}
	one := sent{from: p, batch: b, acks: p.acks}
	if c.has("--acks") {
		one.acks = int16(c.get("--acks").n)
	}
	s.sends = append(s.sends, one)
	if err := s.transmit(c, len(s.sends), sends); err != nil {
		return err
	}
	if seq.param != nil && s.last.produce.Written.Size == 0 {
		p.Producer.BaseSequence = next
	}
	s.describe("producer", p.json)
	return nil
}

func (s *Session) resend(c *command) *Error {
	n := int64(len(s.sends))
	if c.has("N") {
		n = c.get("N").n
	}
	switch {
	case len(s.sends) == 0:
		return s.impossible(c, errNothingSent)
	case n > int64(len(s.sends)):
		return s.impossible(c, errNoSuchSend, n, len(s.sends))
	}
	return s.transmit(c, int(n), resends)
}

// transmit sends the nth batch, counted from 1, and tells what becomes of it.
func (s *Session) transmit(c *command, n int, verb message) *Error {
	one, wasUp := &s.sends[n-1], s.node().Up()
	b, seq := one.batch, ""
	if b.HasProducerID() {
		seq = ", seq " + producer.Range(b.BaseSequence(), b.LastSequence())
	}
	s.print("producer", verb, one.from.name, n, int64(b.Count()), seq, len(b), acksText(one.acks))
	faults := sim.Faults{DropRequest: c.get("--drop").text == "request",
		DropAck: c.get("--drop").text == "ack"}
	if c.has("--crash-after") {
		faults.CrashAfter = sim.Receive + sim.Stage(c.get("--crash-after").n)
	}
	r, err := one.from.Send(b, one.acks, faults)
	if err != nil {
		return s.failure(c, err)
	}
	s.last.produce, s.last.fetchError = r, ""
	switch {
	case faults.DropRequest:
		s.print("network", requestDropped)
	case !wasUp:
		s.print("broker", brokerDown)
	default:
		s.tellDecision(r, one)
		s.tellWrite(r)
	}
	if r.Reached == sim.NoStage {
		s.step.Emit(event{"request-lost", "correlationId", int64(r.CorrelationID)})
	}
	if r.Crashed && r.State != sim.Done {
		s.tellCrash(r.Unsynced, 0)
	}
	s.tellAck(r)
	if r.Crashed && r.State == sim.Done {
		s.tellCrash(r.Unsynced, 0)
	}
	one.stored = one.stored || r.Written.Size > 0
	s.describe("request", func() jsonenc.Object { return requestJSON(c, n, one, r) })
	return nil
}

// tellDecision says what the broker did with a batch, and why.
func (s *Session) tellDecision(r *sim.Request, one *sent) {
	j, verdict := r.Judged, r.Verdict()
	assigned := s.offsets(r.Assigned.Base, r.Assigned.Last)
	switch {
	case verdict == producer.Duplicate.String():
		s.print("broker", duplicate, producer.Range(j.FirstSeq, j.LastSeq),
			s.offsets(j.BaseOffset, j.LastOf))
	case verdict == producer.OutOfOrder.String():
		why := sequenceGap
		if j.Got < j.Expected {
			why = notInWindow
		}
		s.print("broker", why, verdict, int64(j.Expected), int64(j.Got))
	case r.Written.Size > 0 && j.Verdict != "":
		s.print("broker", appendsInOrder, assigned, int64(j.Got))
	case r.Written.Size > 0 && one.stored:
		s.print("broker", appendsAgain, assigned)
	case r.Written.Size > 0:
		s.print("broker", appends, assigned)
	case r.Reached == sim.Assign:
		s.print("broker", assigns, assigned)
	default:
		s.tellRefusal()
	}
	if r.Written.Size > 0 && j.Verdict != "" && !r.Crashed {
		if window := s.window(j.Producer); r.Evicted != "" {
			s.print("window", evicts, window, r.Evicted)
		} else {
			s.print("window", verbatim, window)
		}
	}
}

var refusals = []struct {
	code kerr.Code
	why  message
}{
	{kerr.InvalidRequiredAcks, refusesAcks},
	{kerr.MessageTooLarge, refusesMessageSize},
	{kerr.RecordListTooLarge, refusesSegmentSize},
	{kerr.KafkaStorageError, refusesTornTail}, // the simulated disk never fails otherwise
}

func (s *Session) tellRefusal() {
	for _, e := range s.step.events {
		refused, ok := e.(trace.Refused)
		if !ok {
			continue
		}
		why := refused.Reason
		for _, known := range refusals {
			if known.code == kerr.Code(refused.Code) {
				why = s.say(known.why)
			}
		}
		s.print("broker", verbatim, refused.Name+": "+why)
		return
	}
	s.print("broker", reads)
}

func (s *Session) tellWrite(r *sim.Request) {
	if r.Written.Size == 0 {
		return
	}
	s.tellRoll()
	how := writtenAndSynced
	if s.config.SkipSync || r.Reached < sim.Sync {
		how = writtenToCache
	}
	s.print("disk", how, r.Written.Size, r.Written.Pos, r.Assigned.Last+1)
}

func (s *Session) tellAck(r *sim.Request) {
	switch {
	case r.Acks == partition.AcksNone:
		s.print("ack", ackUnasked)
	case r.Response == nil && r.State == sim.Done:
		s.print("ack", ackDropped)
	case r.Response == nil:
		s.print("ack", ackMissing)
	case r.Result.Code == kerr.None:
		s.print("ack", ackSuccess, r.Result.BaseOffset)
	default:
		s.print("ack", ackError, codeName(r.Result.Code), int64(r.Result.Code))
	}
}

// window returns a producer's window as "[0..1 2..2]". The broker must be up.
func (s *Session) window(id int64) string {
	w, _ := s.node().Log().Window(id)
	return "[" + strings.Join(w.Ranges(), " ") + "]"
}

func (s *Session) offsets(first, last int64) string {
	if first == last {
		return "offset " + itoa(first)
	}
	return s.say(offsetRange, first, last)
}
