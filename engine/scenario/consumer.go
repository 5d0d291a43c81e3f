package scenario

import (
	"bytes"
	"math"
	"slices"
	"strings"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/story"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/kerr"
)

// pollOperations is what a polled record counts for, since it stays in memory until processed.
const pollOperations = 20

// defaultConsumer names the consumer of a script that starts none.
const defaultConsumer = "reader"

var (
	startsAtBeginning = message{"{0} has no committed offset, so it starts at the log start, {1}",
		"{0} ยังไม่เคย commit จึงเริ่มที่ log start คือ offset {1}"}
	forgets = message{"{0} restarts, and forgets its position, {1}",
		"{0} restart จึงลืม position เดิมคือ {1}"}
	forgetsAll = message{"{0} restarts, and forgets its positions",
		"{0} restart จึงลืม position เดิมทั้งหมด"}
	startsAtCommit = message{"{0} starts at its committed offset, {1}",
		"{0} เริ่มที่ offset {1} ซึ่ง commit ไว้"}
	losesRecords = message{"{0:record} committed but never processed: {1}",
		"มี {0} record ที่ commit ไปแล้วแต่ยังไม่ได้ process: {1}"}
	resets = message{"finds position {0} out of range, and resets to the log start, {1}",
		"position {0} อยู่นอกช่วงของ log จึงกลับไปเริ่มที่ log start คือ offset {1}"}
	hasPosition = message{"{0} is at position {1}, with {2:record} to process",
		"{0} อยู่ที่ position {1} มี {2} record รอ process"}
	positionIn    = message{"{0} in {1}", "{0} ใน {1}"}
	processes     = message{"{0} processes {1}", "{0} process {1}"}
	processesNone = message{"{0} has nothing to process; poll fetches more",
		"{0} ไม่มี record รอ process ต้อง poll ก่อน"}
	repeatsRecords = message{"{0:record} processed before: {1}", "มี {0} record ที่ process ซ้ำ: {1}"}
	commits        = message{"{0} commits position {1}, as record {2} of " + sim.OffsetsDir,
		"{0} commit position {1} เก็บเป็น record ที่ {2} ของ " + sim.OffsetsDir}
	noCommits = message{"nothing has been committed yet", "ยังไม่มีการ commit"}
)

// consumer is a consumer of the script, in a group of its own name.
type consumer struct {
	name string // quoted if necessary

	// What a restart forgets.
	topics    []*meta.Topic             // the one that it started with, then those that it has named
	positions map[*meta.Partition]int64 // none for a partition that it has not seen yet
	polled    []polledRecord            // not processed yet

	// What the script knows about all its runs.
	committed      map[*meta.Partition]int64
	processed      list
	seen           map[identity]bool // processed at least once
	lost, repeated int64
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
func (c *consumer) committedAt(p *meta.Partition) int64 {
	if offset, ok := c.committed[p]; ok {
		return offset
	}
	return -1
}

// assigned returns the partitions in which the consumer has a position.
func (c *consumer) assigned() []*meta.Partition {
	return slices.DeleteFunc(partitionsOf(c.topics), func(p *meta.Partition) bool {
		_, ok := c.positions[p]
		return !ok
	})
}

func (c *consumer) actual(name string, p *meta.Partition) (text string, why unknown) {
	switch name {
	case "position":
		if position, ok := c.positions[p]; ok {
			return itoa(position), why
		}
		return "", unknown{needs: "poll --topic " + p.Topic.Name}
	case "committed":
		return itoa(c.committedAt(p)), why
	case "lost":
		return itoa(c.lost), why
	case "repeated":
		return itoa(c.repeated), why
	}
	return c.processed.String(), why
}

func (s *Session) coordinator() (c *sim.Coordinator, err error) {
	if s.offsets == nil {
		s.offsets, err = s.cluster.NewCoordinator()
	}
	return s.offsets, err
}

func (s *Session) startConsumer(c *command) *Error {
	return s.failure(c, s.restartConsumer(c.Get("NAME").Text, s.target().Partition.Topic))
}

// restartConsumer drops the consumer's memory without a commit, as a crash does.
func (s *Session) restartConsumer(name string, t *meta.Topic) error {
	i := slices.IndexFunc(s.consumers, func(c *consumer) bool { return c.name == name })
	switch {
	case i < 0:
		i = len(s.consumers)
		s.consumers = append(s.consumers, &consumer{name: name, seen: map[identity]bool{},
			committed: map[*meta.Partition]int64{}})
	case s.isPartitioned():
		s.print("consumer", forgetsAll, name)
	default:
		s.print("consumer", forgets, name, s.consumers[i].positions[t.Partitions()[0]])
	}
	c := s.consumers[i]
	s.tell().StartConsumer(name)
	lost := slices.DeleteFunc(c.polled, func(r polledRecord) bool {
		return r.offset >= c.committedAt(r.partition) || c.seen[r.identity()]
	})
	s.consumer, c.topics, c.positions, c.polled = c, nil, map[*meta.Partition]int64{}, nil
	if err := s.subscribe(t); err != nil {
		return err
	}
	for _, r := range lost {
		s.tell().Skipped(name, r.partition, r.offset)
	}
	if c.lost += int64(len(lost)); len(lost) > 0 {
		s.print("LOST", losesRecords, len(lost), valuesOf(lost))
	}
	s.describeConsumer(nil, lost)
	return nil
}

// subscribe makes a topic one of the current consumer's own, and finds its position in each
// partition that is new to it.
func (s *Session) subscribe(t *meta.Topic) error {
	c := s.consumer
	if !slices.Contains(c.topics, t) {
		c.topics = append(c.topics, t)
	}
	added := slices.DeleteFunc(slices.Clone(t.Partitions()), func(p *meta.Partition) bool {
		_, ok := c.positions[p]
		return ok
	})
	coordinator, err := s.coordinator()
	if err != nil || len(added) == 0 {
		return err
	}
	commits, err := coordinator.Committed(c.name, added...)
	for i, offset := range commits {
		leader, line, origin := s.cluster.LeaderOf(added[i]), startsAtCommit, story.FromCommit
		if offset < 0 {
			offsets, _ := leader.Offsets() // a log that cannot be opened is restart's error
			offset, line, origin = offsets.Start, startsAtBeginning, story.FromLogStart
		}
		c.positions[added[i]] = offset
		s.tell().Seek(c.name, added[i], offset, origin)
		s.printAt(leader, "consumer", line, c.name, offset)
	}
	return err
}

// withConsumer makes a command that needs a current consumer start the default one.
func withConsumer(run func(*Session, *command) *Error) func(*Session, *command) *Error {
	return func(s *Session, c *command) *Error {
		if s.consumer == nil {
			if err := s.restartConsumer(defaultConsumer, s.target().Partition.Topic); err != nil {
				return s.failure(c, err)
			}
		}
		return run(s, c)
	}
}

// subscribeToTargets subscribes to the topics that the command acts on.
func (s *Session) subscribeToTargets() error {
	for _, r := range s.step.targets {
		if err := s.subscribe(r.Partition.Topic); err != nil {
			return err
		}
	}
	return nil
}

// poll reads its partitions in turn, until it has as many records as it wants.
func (s *Session) poll(cmd *command) *Error {
	if err := s.subscribeToTargets(); err != nil {
		return s.failure(cmd, err)
	}
	c, left := s.consumer, cmd.Number("N", math.MaxInt64)
	s.last.fetches = nil
	var positions []string
	for _, r := range s.step.targets {
		if left > 0 && !s.step.overflow {
			left -= s.pollPartition(r, left)
		}
		position := itoa(c.positions[r.Partition])
		if s.isPartitioned() {
			position = s.say(positionIn, position, r.Partition.Name())
		}
		positions = append(positions, position)
	}
	s.print("consumer", hasPosition, c.name, strings.Join(positions, ", "), len(c.polled))
	s.describeConsumer(nil, nil)
	return nil
}

// pollPartition fetches up to most records at the consumer's position, moves the position past
// them, and returns how many there were.
//
// Source: FetchCollector.collectFetch, with auto.offset.reset=earliest, 4.1.0.
func (s *Session) pollPartition(leader *sim.Replica, most int64) (count int64) {
	c, p := s.consumer, leader.Partition
	fetch := func() *sim.Fetch {
		f := &sim.Fetch{Consumer: c.name, Partition: p, Offset: c.positions[p], MaxBytes: math.MaxInt32}
		s.cluster.Fetch(f)
		return f
	}
	f := fetch()
	if kerr.CodeOf(f.Err) == kerr.OffsetOutOfRange {
		s.printAt(leader, "consumer", resets, c.positions[p], f.Offsets.Start)
		c.positions[p] = f.Offsets.Start
		s.tell().Seek(c.name, p, f.Offsets.Start, story.FromOutOfRange)
		f = fetch()
	}
	if n := len(f.Batches); n > 0 { // compaction may have removed the last records
		c.positions[p] = f.Batches[n-1].LastOffset() + 1
	}
	s.printFetchSent(f, func(yield func(record) bool) {
		for r := range recordsFrom(f.Batches, f.Offset) {
			// A copy, or each poll would keep all that it has fetched in memory.
			c.polled = append(c.polled,
				polledRecord{record{r.offset, bytes.Clone(r.key), bytes.Clone(r.value)}, p})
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

func (s *Session) process(cmd *command) *Error {
	c := s.consumer
	n := min(cmd.Number("N", math.MaxInt64), int64(len(c.polled)))
	var repeated []polledRecord
	var processed jsonenc.Array
	for _, r := range c.polled[:n] {
		isRepeat := c.seen[r.identity()]
		if isRepeat {
			repeated = append(repeated, r)
		}
		c.seen[r.identity()] = true
		if c.processed.add(syntax.Quote(r.value)); s.options.JSON {
			processed.Add(s.locate(r.partition, append(r.json(), "repeated", isRepeat)))
		}
	}
	if n == 0 {
		s.print("consumer", processesNone, c.name)
	} else {
		s.print("consumer", processes, c.name, valuesOf(c.polled[:n]))
	}
	if c.repeated += int64(len(repeated)); len(repeated) > 0 {
		s.print("REPEATED", repeatsRecords, len(repeated), valuesOf(repeated))
	}
	c.polled = c.polled[n:]
	s.tell().Processed(c.name, int(n))
	s.describeConsumer(processed, nil)
	return nil
}

func (s *Session) commit(cmd *command) *Error {
	if err := s.subscribeToTargets(); err != nil {
		return s.failure(cmd, err)
	}
	c := s.consumer
	for _, r := range s.step.targets {
		position := c.positions[r.Partition]
		at, err := s.offsets.Commit(c.name, r.Partition, position)
		if err != nil {
			return s.failure(cmd, err)
		}
		c.committed[r.Partition] = position
		s.printAt(r, "consumer", commits, c.name, position, at)
	}
	s.describeConsumer(nil, nil)
	return nil
}

func valuesOf(records []polledRecord) string {
	var values list
	for _, r := range records {
		values.add(syntax.Quote(r.value))
	}
	return values.String()
}

// showConsumers has a row for each consumer and partition. The totals are in a consumer's first.
func (s *Session) showConsumers() {
	if len(s.consumers) == 0 {
		s.print("consumer", noProducers)
		return
	}
	table := newTable("lrrrrl", "consumer", "position", "committed", "lost", "repeated", "processed")
	for _, c := range s.consumers {
		totals := []string{itoa(c.lost), itoa(c.repeated), c.processed.String()}
		for _, p := range c.assigned() {
			committed := "-"
			if c.committedAt(p) >= 0 {
				committed = itoa(c.committedAt(p))
			}
			table.Add(append([]string{s.tag(p) + c.name, itoa(c.positions[p]), committed}, totals...)...)
			totals = make([]string, len(totals))
		}
	}
	s.printTable(table)
}

func (s *Session) showOffsets() error {
	coordinator, err := s.coordinator()
	if err != nil {
		return err
	}
	all, err := coordinator.Commits()
	if len(all) == 0 {
		s.print("offsets", noCommits)
		return err
	}
	s.print("offsets", verbatim, sim.OffsetsDir)
	table := newTable("rlr", "offset", "key", "value")
	for _, c := range all {
		table.Add(itoa(c.LogOffset), c.Group+" "+c.Topic+" "+itoa(c.Partition), itoa(c.Offset))
	}
	s.printTable(table)
	return err
}
