package scenario

import (
	"maps"
	"slices"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/narration"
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
	turn map[*meta.Topic]int // the partition for the next records without a key
}

// sent is a send, which resend can repeat.
type sent struct {
	number     int // from 1, once it has batches
	from       *client
	transactor *sim.Transactor // the run of from that has made it; nil outside a transaction
	topic      *meta.Topic
	acks       int16
	batches    []*sentBatch // by partition
	went       []int32      // the partition of each record
}

// sentBatch is the part of a send for one partition.
type sentBatch struct {
	*sent
	partition *meta.Partition
	bytes     batch.Batch
	stored    bool // the broker has appended it before

	acknowledged bool // its producer has had a response without an error
}

func (s *sent) batchFor(p *meta.Partition) *sentBatch {
	return s.batches[slices.IndexFunc(s.batches, func(b *sentBatch) bool { return b.partition == p })]
}

// partitions returns those that get records.
func (s *sent) partitions() []*meta.Partition {
	return slices.DeleteFunc(slices.Clone(s.topic.Partitions()),
		func(p *meta.Partition) bool { return !slices.Contains(s.went, p.Index) })
}

// label names a batch by its send, and by a letter if that has several, as in 3b.
func (b *sentBatch) label() string {
	if len(b.batches) == 1 {
		return itoa(int64(b.number))
	}
	return itoa(int64(b.number)) + string(rune('a'+slices.Index(b.batches, b)))
}

func (s *Session) newProducer(name string, idempotent bool, acks int16) *client {
	return s.adopt(s.cluster.NewClient(name, idempotent), acks)
}

// adopt makes a new run of a producer the current one.
func (s *Session) adopt(run *sim.Client, acks int16) *client {
	p := s.byName[run.Name]
	if p == nil {
		p = &client{name: run.Name}
		s.byName[p.name], s.producers = p, append(s.producers, p)
	}
	p.Client, p.acks, s.current = run, acks, p
	p.turn = map[*meta.Topic]int{}
	return p
}

func (s *Session) startProducer(c *command) *Error {
	if s.crashTransactor(c.Get("NAME").Text); c.Has("--transactional") {
		return s.startTransactor(c)
	}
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
	s.describeProducer(p)
	return nil
}

// sender returns the producer of a send, or nil if it has not started.
func (s *Session) sender(c *command) *client {
	if from := c.Get("--from"); from.Given() {
		return s.byName[from.Text]
	}
	return s.current
}

func (s *Session) canSend(c *command, _ *sim.Replica) *Error {
	p := s.sender(c)
	if p == nil && c.Has("--from") {
		return s.unknownName(c, "producer", c.Get("--from").Text, errNoProducer, errMeantProducer)
	}
	if p != nil && p.Txn != nil {
		return s.canSendInTransaction(c, p)
	}
	for _, name := range []string{"--seq", "--epoch"} {
		if c.Has(name) && (p == nil || !p.Idempotent()) {
			return s.impossible(c, errNeedsID, name)
		}
	}
	return nil
}

func (s *Session) send(c *command) *Error {
	p := s.sender(c)
	if p == nil {
		p = s.newProducer(defaultProducer, false, partition.AcksLeader)
	}
	defer s.describeProducer(p)
	one := &sent{from: p, transactor: p.Txn, topic: s.target().Partition.Topic,
		acks: int16(c.Number("--acks", int64(p.acks)))}
	if p.Txn == nil || p.Txn.Err == nil { // or else it refuses the records
		one.went = s.choosePartitions(c, p)
	}
	if p.Txn != nil {
		return s.sendInTransaction(c, one)
	}
	return s.dispatch(c, one)
}

// dispatch makes the batches of a send, and transmits them for the first time.
func (s *Session) dispatch(c *command, one *sent) *Error {
	p := one.from
	epoch, sequences := p.Epoch, maps.Clone(p.Sequences)
	if err := s.encode(c, one); err != nil {
		return s.failure(c, err)
	}
	s.sends = append(s.sends, one)
	one.number = len(s.sends)
	if err := s.transmit(c, one, sends); err != nil {
		return err
	}
	if c.Has("--epoch") || c.Has("--seq") {
		p.undoOverride(one, epoch, sequences)
	}
	for _, b := range s.last.batches {
		if b.Verdict() == producer.Duplicate.String() {
			s.printAt(replicaOf(b), "note", notePayload)
		}
	}
	s.noteLikelyMistake(c)
	return nil
}

// choosePartitions returns the partition of each record, and says how it was chosen.
//
// Differs from Kafka: the Java client moves on after batch.size bytes, to a random partition.
func (s *Session) choosePartitions(c *command, p *client) []int32 {
	const keysShown = 8
	went, t := make([]int32, len(c.Batch)), s.target().Partition.Topic
	count, turn, keyless := len(t.Partitions()), p.turn[t], false
	var hashed []string
	s.tell().Partitioning(!c.Has("--partition"))
	for i, r := range c.Batch {
		switch {
		case c.Has("--partition") || count == 1:
			went[i] = s.target().Partition.Index
		case r.Key == nil:
			went[i], keyless = int32(turn), true
		default:
			went[i] = int32(sim.PartitionForKey(r.Key, count))
			if len(hashed) <= keysShown {
				text := s.brief(syntax.Quote(r.Key)) + " → " + itoa(int64(went[i]))
				if !slices.Contains(hashed, text) {
					hashed = append(hashed, text)
				}
			}
		}
	}
	if len(hashed) > keysShown {
		hashed[keysShown] = "…"
	}
	if hashed != nil {
		s.print("producer", hashesKeys, strings.Join(hashed, ", "))
	}
	if keyless {
		s.print("producer", takesTurn, turn)
		p.turn[t] = (turn + 1) % count
	}
	return went
}

// encode makes a batch for each partition that gets records, under --epoch and --seq if given.
func (s *Session) encode(c *command, one *sent) error {
	p := one.from
	if c.Has("--epoch") {
		epoch := int16(c.Get("--epoch").N)
		if epoch > p.Epoch {
			clear(p.Sequences)
		}
		p.Epoch = epoch
	}
	records, spacing := make([]batch.NewRecord, 0, len(c.Batch)), c.Get("--spacing").N
	for _, at := range one.partitions() {
		records = records[:0]
		for i, r := range c.Batch {
			if one.went[i] == at.Index {
				r.Timestamp = max(s.cluster.NowMs()-int64(len(c.Batch)-1-i)*spacing, 0)
				records = append(records, r)
			}
		}
		if c.Has("--seq") {
			p.Sequences[at] = int32(c.Get("--seq").N)
		}
		b, err := p.NextBatch(at, records)
		if err != nil {
			return err
		}
		one.batches = append(one.batches, &sentBatch{sent: one, partition: at, bytes: b})
	}
	return nil
}

// undoOverride returns to the epoch and the sequences from before a send with --epoch or --seq,
// except where the broker has appended its batch. The epoch never falls.
func (p *client) undoOverride(one *sent, epoch int16, sequences map[*meta.Partition]int32) {
	var stored []*meta.Partition
	for _, b := range one.batches {
		if b.stored {
			stored = append(stored, b.partition)
		}
	}
	if stored != nil && p.Epoch > epoch {
		epoch = p.Epoch
		clear(sequences)
	}
	for _, at := range stored {
		sequences[at] = p.Sequences[at]
	}
	p.Epoch, p.Sequences = epoch, sequences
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
