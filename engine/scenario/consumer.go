package scenario

import (
	"bytes"
	"math"
	"slices"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/kerr"
)

// pollOperations is what a polled record counts for, since it stays in memory until processed.
const pollOperations = 20

// defaultConsumer names the consumer of a script that starts none.
const defaultConsumer = "reader"

// consumer is a consumer of the script: a member, or else a group of its own name.
type consumer struct {
	name  string // quoted if necessary
	tally        // of all its runs

	// What a restart forgets.
	run       *sim.Consumer
	member    *sim.Member // nil without --group
	group     *ledger
	topics    []*meta.Topic             // the one that it started with, then those that it has named
	positions map[*meta.Partition]int64 // those of run
	unstable  map[*meta.Partition]bool  // without --group: where it has not found one at first
	polled    []polledRecord            // not processed yet
}

// tally is the work of a consumer or of a group.
type tally struct {
	processed      list
	lost, repeated int64
}

// ledger is what the script knows about a group, and the coordinator does not.
type ledger struct {
	tally
	seen   map[identity]bool // processed at least once
	topics []*meta.Topic     // that its consumers have read
}

type polledRecord struct {
	record
	partition *meta.Partition
}

// identity tells records apart. A log that has lost records reuses their offsets.
type identity struct {
	partition *meta.Partition
	offset    int64
	text      string
}

func (r polledRecord) identity() identity {
	return identity{r.partition, r.offset, syntax.RecordText(r.key, r.value)}
}

// committedAt returns the committed offset, or -1 for none.
func (c *consumer) committedAt(p *meta.Partition) int64 { return c.run.Committed(p) }

// assigned returns the partitions in which the consumer has a position.
func (c *consumer) assigned() []*meta.Partition {
	return slices.DeleteFunc(partitionsOf(c.topics), func(p *meta.Partition) bool {
		_, ok := c.positions[p]
		return !ok
	})
}

// owns reports whether a partition is the consumer's. It has no position there while the committed
// offset is unstable.
func (c *consumer) owns(p *meta.Partition) bool {
	if c.member != nil {
		return slices.Contains(c.member.Owned, p)
	}
	_, placed := c.positions[p]
	return placed || c.unstable[p]
}

func (c *consumer) addTopic(t *meta.Topic) {
	for _, topics := range []*[]*meta.Topic{&c.topics, &c.group.topics} {
		if !slices.Contains(*topics, t) {
			*topics = append(*topics, t)
		}
	}
}

// findConsumer returns nil if there is none of that name.
func (s *Session) findConsumer(name string) *consumer {
	if i := slices.IndexFunc(s.consumers, func(c *consumer) bool { return c.name == name }); i >= 0 {
		return s.consumers[i]
	}
	return nil
}

// consumerOf returns the consumer that a command names, or else the current one. It may be nil.
func (s *Session) consumerOf(c *command) *consumer {
	if c.Has("--from") {
		return s.findConsumer(c.Get("--from").Text)
	}
	return s.consumer
}

func (s *Session) startConsumer(c *command) *Error {
	return s.failure(c, s.restartConsumer(c.Get("NAME").Text, c))
}

// restartConsumer drops the consumer's memory without a commit, as a crash does, and starts it with
// the command's options.
func (s *Session) restartConsumer(name string, cmd *command) error {
	coordinator, err := s.cluster.StartCoordinator()
	if err != nil {
		return err
	}
	c, t := s.findConsumer(name), s.target().Partition.Topic
	switch {
	case c == nil:
		c = &consumer{name: name}
		s.consumers = append(s.consumers, c)
	case c.member != nil:
		c.member.Crash()
		s.printEffects()
	case s.isPartitioned():
		s.print("consumer", forgetsAll, name)
	default:
		s.print("consumer", forgets, name, c.positionText(t.Partitions()[0]))
	}
	lost, readsCommitted := s.dropPolled(c), cmd.Get("--isolation").Text == syntax.ReadCommitted
	if group := cmd.Get("--group"); group.Given() {
		c.member = coordinator.NewMember(name, group.Text, sim.MemberConfig{Topic: t,
			InstanceID: cmd.Get("--instance").Text, AutoCommit: cmd.Has("--auto-commit"),
			ReadsCommitted: readsCommitted})
		c.run = &c.member.Consumer
		s.printEffects()
	} else {
		s.tell().StartConsumer(name)
		c.member, c.run = nil, coordinator.NewConsumer(name)
		c.run.ReadCommitted, c.unstable = readsCommitted, map[*meta.Partition]bool{}
	}
	if s.tell().SetIsolation(name, readsCommitted); s.groups[c.run.Group] == nil {
		s.groups[c.run.Group] = &ledger{seen: map[identity]bool{}}
	}
	s.consumer, c.group, c.topics, c.positions = c, s.groups[c.run.Group], nil, c.run.Positions
	s.subscribe(c, t)
	s.printLost(c, lost)
	return nil
}

// dropPolled empties a consumer's memory, and returns the records that its group will never
// process: it has committed past them, and no other member has them.
func (s *Session) dropPolled(c *consumer) (lost []polledRecord) {
	if len(c.polled) == 0 {
		return nil
	}
	committed, held := map[*meta.Partition]int64{}, map[identity]bool{}
	for _, p := range partitionsOf(c.topics) {
		committed[p] = c.committedAt(p)
	}
	for _, other := range s.consumers {
		if other != c && other.group == c.group {
			s.cluster.Spend(pollOperations * int64(len(other.polled)))
			for _, r := range other.polled {
				held[r.identity()] = true
			}
		}
	}
	lost = slices.DeleteFunc(c.polled, func(r polledRecord) bool {
		return r.offset >= committed[r.partition] || c.group.seen[r.identity()] || held[r.identity()]
	})
	c.polled = nil
	c.lost += int64(len(lost))
	c.group.lost += int64(len(lost))
	return lost
}

func (s *Session) printLost(c *consumer, lost []polledRecord) {
	for _, r := range lost {
		s.tell().Skipped(c.name, r.partition, r.offset)
	}
	if len(lost) > 0 {
		s.print("LOST", losesRecords, len(lost), valuesOf(lost))
	}
	s.describeConsumer(c, nil, lost)
}

// subscribe makes a topic one of a consumer's own. Unless it is a member, it finds its position in
// each partition that is new to it.
func (s *Session) subscribe(c *consumer, t *meta.Topic) {
	if c.addTopic(t); c.member != nil {
		return
	}
	added := slices.DeleteFunc(slices.Clone(t.Partitions()), func(p *meta.Partition) bool {
		_, ok := c.positions[p]
		return ok
	})
	found := c.run.Locate(added)
	for _, e := range found {
		s.printPositioned(e)
	}
	if len(found) < len(added) {
		for _, p := range added {
			c.unstable[p] = true
		}
		s.printEffects()
	}
}

// byConsumer makes a command of a consumer. Without any, it starts the default one.
func byConsumer(run func(*Session, *command, *consumer) *Error, scope scope) runner {
	return runner{scope: scope, ready: (*Session).canAct, run: func(s *Session, c *command) *Error {
		if s.consumer == nil {
			if err := s.restartConsumer(defaultConsumer, c); err != nil {
				return s.failure(c, err)
			}
		}
		return run(s, c, s.consumerOf(c))
	}}
}

// ownTargets returns those of the command's targets that are the consumer's. One that is not a
// member makes them all its own.
func (s *Session) ownTargets(c *consumer) (own []*sim.Replica) {
	var last *meta.Topic
	for _, r := range s.step.targets {
		if t := r.Partition.Topic; t != last {
			s.subscribe(c, t)
			last = t
		}
		if c.owns(r.Partition) {
			own = append(own, r)
		}
	}
	return own
}

// poll reads its partitions in turn, until it has as many records as it wants.
func (s *Session) poll(cmd *command, c *consumer) *Error {
	if c.member != nil {
		if err := s.pollGroups(c.member.Poll); err != nil {
			return s.failure(cmd, err)
		}
	}
	targets, left := s.ownTargets(c), cmd.Number("N", math.MaxInt64)
	s.last.fetches, s.last.polledNone = nil, targets == nil
	var positions []string
	unstable := false
	for _, r := range targets {
		if _, ok := c.positions[r.Partition]; !ok {
			unstable = true
		} else if left > 0 && !s.step.overflow {
			left -= s.pollPartition(c, r, left)
		}
		position := c.positionText(r.Partition)
		if s.isPartitioned() {
			position = s.say(positionIn, position, r.Partition.Name())
		}
		positions = append(positions, position)
	}
	if unstable {
		s.last.polledNone, s.last.memberError = true, kerr.UnstableOffsetCommit.String()
	}
	if targets == nil {
		s.printEmptyPoll(c.member)
	} else if len(c.positions) > 0 {
		s.print("consumer", hasPosition, c.name, strings.Join(positions, ", "), len(c.polled))
	}
	s.describeConsumer(c, nil, nil)
	return nil
}

// pollPartition fetches up to most records at the consumer's position, moves the position past
// them, and returns how many there were.
//
// Source: FetchCollector.collectFetch, 4.1.0.
func (s *Session) pollPartition(c *consumer, leader *sim.Replica, most int64) (count int64) {
	p := leader.Partition
	fetch := func() *sim.Fetch {
		f := &sim.Fetch{Consumer: c.name, Partition: p, Offset: c.positions[p], MaxBytes: math.MaxInt32,
			ReadCommitted: c.run.ReadCommitted}
		s.cluster.Fetch(f)
		return f
	}
	f := fetch()
	if kerr.CodeOf(f.Err) == kerr.OffsetOutOfRange {
		line, to := resets, c.run.Reset(p, sim.FromOutOfRange)
		if to.Latest && c.run.ReadCommitted {
			line = resetsToStable
		} else if to.Latest {
			line = resetsToEnd
		}
		s.printAt(leader, "consumer", line, f.Offset, to.Offset)
		f = fetch()
	}
	if n := len(f.Batches); n > 0 { // compaction may have removed the last records
		c.positions[p] = f.Batches[n-1].LastOffset() + 1
	}
	s.printFetchSent(f, func(yield func(record) bool) {
		for r := range recordsOf(f) {
			if r.isMarker || r.isDropped {
				if !yield(r) {
					return
				}
				continue
			}
			// A copy, or each poll would keep all that it has fetched in memory.
			r.key, r.value = bytes.Clone(r.key), bytes.Clone(r.value)
			c.polled = append(c.polled, polledRecord{r, p})
			s.cluster.Spend(pollOperations)
			if count++; !yield(r) || count == most || s.cluster.Operations() > maxOperations {
				c.positions[p] = r.offset + 1
				return
			}
		}
	})
	s.tell().Polled(c.name, p, int(count), c.positions[p])
	return count
}

func (s *Session) process(cmd *command, c *consumer) *Error {
	n := min(cmd.Number("N", math.MaxInt64), int64(len(c.polled)))
	var repeated []polledRecord
	var processed jsonenc.Array
	for _, r := range c.polled[:n] {
		isRepeat := c.group.seen[r.identity()]
		if isRepeat {
			repeated = append(repeated, r)
		}
		c.group.seen[r.identity()] = true
		if c.group.processed.add(c.processed.add(syntax.Quote(r.value))); s.options.JSON {
			processed.Add(s.locate(r.partition, append(r.json(), "repeated", isRepeat)))
		}
	}
	if n == 0 {
		s.print("consumer", processesNone, c.name)
	} else {
		s.print("consumer", processes, c.name, valuesOf(c.polled[:n]))
	}
	c.group.repeated += int64(len(repeated))
	if c.repeated += int64(len(repeated)); len(repeated) > 0 {
		s.print("REPEATED", repeatsRecords, len(repeated), valuesOf(repeated))
	}
	done := c.polled[:n]
	c.polled = c.polled[n:]
	s.tell().Processed(c.name, int(n))
	s.describeConsumer(c, processed, nil)
	return s.passOn(cmd, c, done)
}

// passOn does what --sms and --to ask for with the records that a consumer has processed.
func (s *Session) passOn(cmd *command, c *consumer, records []polledRecord) *Error {
	if len(records) > 0 && cmd.Has("--sms") {
		for _, r := range records {
			s.sms.add(syntax.Quote(r.value))
		}
		s.tell().SentSMS()
		s.print("SMS", sendsSMS, c.name, valuesOf(records))
	}
	if len(records) == 0 || !cmd.Has("--to") {
		return nil
	}
	send := cmd.Derived("send")
	for _, r := range records {
		send.Batch = append(send.Batch, batch.NewRecord{Key: r.key, Value: r.value})
	}
	first := s.cluster.Metadata().Topic(cmd.Get("--to").Text).Partitions()[0]
	s.step.targets = []*sim.Replica{s.cluster.LeaderOf(first)}
	return s.send(send)
}

func (s *Session) commit(_ *command, c *consumer) *Error {
	defer s.describeConsumer(c, nil, nil)
	if p := s.current; p != nil && p.Txn != nil && p.Txn.Phase == sim.InTransaction {
		defer s.print("note", noteCommit, p.name)
	}
	if c.member != nil {
		s.commitAsMember(c)
		return nil
	}
	for _, r := range s.ownTargets(c) {
		if _, ok := c.positions[r.Partition]; !ok {
			continue
		}
		done := c.run.Commit(r.Partition)
		if done.Err != nil {
			s.last.memberError = errorName(done.Err)
			s.printAt(r, "group", refusesOutsider, s.last.memberError, c.name)
		} else {
			s.printAt(r, "consumer", commits, c.name, done.Offsets[0], done.LogOffset)
		}
	}
	return nil
}

func (s *Session) seek(cmd *command, c *consumer) *Error {
	for _, r := range s.ownTargets(c) {
		p, to := r.Partition, cmd.Get("OFFSET")
		from := c.positionText(p)
		if to.Text == "earliest" || to.Text == "latest" {
			c.run.SeekToEnd(p, to.Text == "latest", sim.FromSeek)
		} else {
			c.run.SeekTo(p, to.N)
		}
		s.printAt(r, "consumer", seeks, c.name, from, c.positions[p])
	}
	s.describeConsumer(c, nil, nil)
	return nil
}
