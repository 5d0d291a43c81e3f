package scenario

import (
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/partition"
	"kaenlog/engine/producer"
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
	p.Client, p.acks, s.current = s.cluster.NewClient(name, idempotent), acks, p
	return p
}

func (s *Session) startProducer(c *command) *Error {
	acks := partition.AcksLeader
	if c.Has("--acks") {
		acks = int16(c.Get("--acks").N)
	} else if c.Has("--idempotent") {
		acks = partition.AcksAll // as Kafka's clients require
	}
	name := c.Get("NAME").Text
	hadID := s.byName[name] != nil && s.byName[name].Idempotent()
	p := s.newProducer(name, c.Has("--idempotent"), acks)
	switch {
	case !p.Idempotent():
		s.print("producer", startsPlain, name, narration.Acks(acks))
	case hadID:
		s.print("producer", restartsWithID, name, p.ID, narration.Acks(acks))
	default:
		s.print("producer", startsWithID, name, p.ID, narration.Acks(acks))
	}
	if p.Idempotent() && acks != partition.AcksAll {
		s.print("note", noteAcks)
	}
	s.describe("producer", func() jsonenc.Object { return p.json(s.node().Partition) })
	return nil
}

func (s *Session) send(c *command) *Error {
	from := c.Get("--from")
	p := s.current
	if from.Given() {
		p = s.byName[from.Text]
	}
	switch {
	case p == nil && from.Given():
		err := s.impossible(c, errNoProducer, from.Text)
		var known []string
		for _, other := range s.producers {
			known = append(known, other.name)
		}
		if near := option.Near(from.Text, known); near != nil {
			err = s.impossible(c, errMeantProducer, from.Text, near[0])
		}
		return err
	case c.Has("--seq") && (p == nil || !p.Idempotent()):
		return s.impossible(c, errNeedsID, "--seq")
	case c.Has("--epoch") && (p == nil || !p.Idempotent()):
		return s.impossible(c, errNeedsID, "--epoch")
	case p == nil:
		p = s.newProducer(defaultProducer, false, partition.AcksLeader)
	}
	for i := range c.Batch {
		earlier := int64(len(c.Batch)-1-i) * c.Get("--spacing").N
		c.Batch[i].Timestamp = max(s.cluster.NowMs()-earlier, 0)
	}
	at := s.node().Partition
	epoch, sequences := p.Epoch, maps.Clone(p.Sequences)
	overridden := p.override(c, at)
	b, err := p.NextBatch(at, c.Batch)
	if err != nil {
		return s.failure(c, err)
	}
	one := sent{from: p, batch: b, acks: p.acks}
	if c.Has("--acks") {
		one.acks = int16(c.Get("--acks").N)
	}
	s.sends = append(s.sends, one)
	if err := s.transmit(c, len(s.sends), sends); err != nil {
		return err
	}
	if overridden && s.last.produce.Written.Size == 0 {
		p.Epoch, p.Sequences = epoch, sequences
	}
	p.Epoch = max(p.Epoch, epoch)
	if s.last.produce.Verdict() == producer.Duplicate.String() {
		s.print("note", notePayload)
	}
	s.noteLikelyMistake(c)
	s.describe("producer", func() jsonenc.Object { return p.json(s.node().Partition) })
	return nil
}

// override applies --epoch and --seq, and reports whether the command has either.
func (p *client) override(c *command, at *meta.Partition) bool {
	if c.Has("--epoch") {
		epoch := int16(c.Get("--epoch").N)
		if epoch > p.Epoch {
			clear(p.Sequences)
		}
		p.Epoch = epoch
	}
	if c.Has("--seq") {
		p.Sequences[at] = int32(c.Get("--seq").N)
	}
	return c.Has("--epoch") || c.Has("--seq")
}

// hyphenOptions are the options with one hyphen that the transcript remarks on. A transcript never
// changes, so other slips get a Note instead.
var hyphenOptions = []string{"-from", "-acks", "-seq", "-epoch", "-drop", "-crash-after", "-keep",
	"-spacing"}

// noteLikelyMistake points out the first record that looks like a slip in quoting. It cannot be an
// error, because any text is a valid value.
func (s *Session) noteLikelyMistake(c *command) {
	for _, r := range c.Batch {
		value := string(r.Value)
		switch {
		case strings.HasPrefix(value, "{") && strings.Contains(value, ":") &&
			!strings.ContainsAny(value, `"'`):
			s.print("note", noteJSON)
		case strings.HasPrefix(value, "'") && !strings.HasSuffix(value, "'"),
			strings.HasPrefix(value, "‘") && !strings.HasSuffix(value, "’"):
			s.print("note", noteApostrophe)
		case slices.Contains(hyphenOptions, value):
			s.print("note", noteHyphen, value)
		default:
			continue
		}
		return
	}
}

func (s *Session) resend(c *command) *Error {
	n := int64(len(s.sends))
	if c.Has("N") {
		n = c.Get("N").N
	}
	switch {
	case len(s.sends) == 0:
		return s.impossible(c, errNothingSent)
	case n > int64(len(s.sends)):
		return s.impossible(c, errNoSuchSend, n, len(s.sends))
	}
	return s.transmit(c, int(n), resends)
}

// transmit sends the nth batch, counted from 1, and prints the outcome.
func (s *Session) transmit(c *command, n int, verb message) *Error {
	one, wasUp := &s.sends[n-1], s.node().Up()
	b, seq := one.batch, ""
	if b.HasProducerID() {
		seq = ", seq " + producer.Range(b.BaseSequence(), b.LastSequence())
		if epoch := b.ProducerEpoch(); max(epoch, one.from.Epoch) > 0 {
			seq = ", epoch " + itoa(int64(epoch)) + seq
		}
	}
	if b.HasProducerID() && b.ProducerID() != one.from.ID {
		seq = s.say(oldID, b.ProducerID()) + seq
	}
	s.print("producer", verb, one.from.name, n, int64(b.Count()), seq, len(b),
		narration.Acks(one.acks))
	faults := sim.Faults{DropRequest: c.Get("--drop").Text == "request",
		DropAck: c.Get("--drop").Text == "ack", Keep: c.Get("--keep").N}
	if c.Has("--crash-after") {
		faults.CrashAfter = sim.Receive + sim.Stage(c.Get("--crash-after").N)
	}
	r, err := one.from.Send(b, one.acks, faults)
	if err != nil {
		return s.failure(c, err)
	}
	s.last.produce, s.last.fetchIsLast, s.step.explained = r, false, len(s.step.events)
	if r.State == sim.Pending {
		s.waiting[r] = n
	}
	if r.Written.Size > 0 {
		s.origins[origin{r.Partition.Epoch, r.Assigned.Base}] = n
	}
	switch {
	case faults.DropRequest:
		s.print("network", verbatim, s.words.RequestDropped())
	case !wasUp:
		s.print("broker", brokerDown)
	default:
		s.printDecision(r, one)
		s.printWrite(r)
	}
	if r.Reached == sim.NoStage {
		s.emit(event{"request-lost", "correlationId", int64(r.CorrelationID)})
	}
	if r.Crashed && r.State != sim.Done {
		s.printCrash(r.Unsynced, r.Kept)
	}
	s.print("ack", verbatim, s.ack(r))
	if r.Crashed && r.State == sim.Done {
		s.printCrash(r.Unsynced, r.Kept)
	}
	one.stored = one.stored || r.Written.Size > 0
	s.describe("request", func() jsonenc.Object { return s.sendJSON(c, n, r) })
	return nil
}
