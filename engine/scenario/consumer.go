package scenario

import (
	"bytes"
	"math"
	"slices"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/kerr"
)

// defaultConsumer names the consumer of a script that starts none.
const defaultConsumer = "reader"

var (
	startsAtBeginning = message{"{0} has no committed offset, so it starts at the log start, {1}",
		"{0} ยังไม่เคย commit จึงเริ่มที่ log start คือ offset {1}"}
	forgets = message{"{0} restarts, and forgets its position, {1}",
		"{0} restart จึงลืม position เดิมคือ {1}"}
	startsAtCommit = message{"{0} starts at its committed offset, {1}",
		"{0} เริ่มที่ offset {1} ซึ่ง commit ไว้"}
	losesRecords = message{"{0:record} committed but never processed: {1}",
		"มี {0} record ที่ commit ไปแล้วแต่ยังไม่ได้ process: {1}"}
	resets = message{"finds position {0} out of range, and resets to the log start, {1}",
		"position {0} อยู่นอกช่วงของ log จึงกลับไปเริ่มที่ log start คือ offset {1}"}
	hasPosition = message{"{0} is at position {1}, with {2:record} to process",
		"{0} อยู่ที่ position {1} มี {2} record รอ process"}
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
	position  int64
	polled    []record // not processed yet
	committed int64    // -1 for none

	// What the script knows about all its runs.
	processed      list
	seen           map[identity]bool // processed at least once
	lost, repeated int64
}

// identity tells records apart. A log that has lost records reuses their offsets.
type identity struct {
	offset int64
	text   string
}

func (r record) identity() identity { return identity{r.offset, syntax.RecordText(r.key, r.value)} }

func (c *consumer) actual(name string) string {
	switch name {
	case "position":
		return itoa(c.position)
	case "committed":
		return itoa(c.committed)
	case "lost":
		return itoa(c.lost)
	case "repeated":
		return itoa(c.repeated)
	}
	return c.processed.String()
}

func (s *Session) coordinator() (c *sim.Coordinator, err error) {
	if s.offsets == nil {
		s.offsets, err = s.cluster.NewCoordinator()
	}
	return s.offsets, err
}

func (s *Session) startConsumer(c *command) *Error {
	return s.failure(c, s.restartConsumer(c.Get("NAME").Text))
}

// restartConsumer drops the consumer's memory without a commit, as a crash does.
func (s *Session) restartConsumer(name string) error {
	coordinator, err := s.coordinator()
	if err != nil {
		return err
	}
	commits, err := coordinator.Committed(name, s.node().Partition)
	if err != nil {
		return err
	}
	committed := commits[0]
	i := slices.IndexFunc(s.consumers, func(c *consumer) bool { return c.name == name })
	if i >= 0 {
		s.print("consumer", forgets, name, s.consumers[i].position)
	} else {
		i = len(s.consumers)
		s.consumers = append(s.consumers, &consumer{name: name, seen: map[identity]bool{}})
	}
	c := s.consumers[i]
	lost := slices.DeleteFunc(c.polled, func(r record) bool {
		return r.offset >= committed || c.seen[r.identity()]
	})
	s.consumer, c.polled, c.position, c.committed = c, nil, committed, committed
	if committed < 0 {
		offsets, _ := s.node().Offsets() // a log that cannot be opened is restart's error
		c.position = offsets.Start
		s.print("consumer", startsAtBeginning, name, c.position)
	} else {
		s.print("consumer", startsAtCommit, name, committed)
	}
	if c.lost += int64(len(lost)); len(lost) > 0 {
		s.print("LOST", losesRecords, len(lost), valuesOf(lost))
	}
	s.describeConsumer(nil, lost)
	return nil
}

// withConsumer makes a command that needs a current consumer start the default one.
func withConsumer(run func(*Session, *command) *Error) func(*Session, *command) *Error {
	return func(s *Session, c *command) *Error {
		if s.consumer == nil {
			if err := s.restartConsumer(defaultConsumer); err != nil {
				return s.failure(c, err)
			}
		}
		return run(s, c)
	}
}

// poll fetches at the consumer's position, and moves the position past the records that it returns.
//
// Source: FetchCollector.collectFetch, with auto.offset.reset=earliest, 4.1.0.
func (s *Session) poll(cmd *command) *Error {
	c := s.consumer
	f := &sim.Fetch{Consumer: c.name, Offset: c.position, MaxBytes: math.MaxInt32}
	if s.sendFetch(f); kerr.CodeOf(f.Err) == kerr.OffsetOutOfRange {
		s.print("consumer", resets, c.position, f.Offsets.Start)
		c.position = f.Offsets.Start
		f = &sim.Fetch{Consumer: c.name, Offset: c.position, MaxBytes: math.MaxInt32}
		s.sendFetch(f)
	}
	if f.State == sim.Lost {
		s.print("broker", brokerDown)
	}
	if n := len(f.Batches); n > 0 { // compaction may have removed the last records
		c.position = f.Batches[n-1].LastOffset() + 1
	}
	left := cmd.Number("N", math.MaxInt64)
	s.printFetch(f, func(yield func(record) bool) {
		for r := range recordsFrom(f.Batches, f.Offset) {
			// A copy, or each poll would keep all that it has fetched in memory.
			c.polled = append(c.polled, record{r.offset, bytes.Clone(r.key), bytes.Clone(r.value)})
			if left--; !yield(r) || left == 0 {
				c.position = r.offset + 1
				return
			}
		}
	})
	s.print("consumer", hasPosition, c.name, c.position, len(c.polled))
	s.describeConsumer(nil, nil)
	return nil
}

func (s *Session) process(cmd *command) *Error {
	c := s.consumer
	n := min(cmd.Number("N", math.MaxInt64), int64(len(c.polled)))
	var repeated []record
	var processed jsonenc.Array
	for _, r := range c.polled[:n] {
		isRepeat := c.seen[r.identity()]
		if isRepeat {
			repeated = append(repeated, r)
		}
		c.seen[r.identity()] = true
		if c.processed.add(syntax.Quote(r.value)); s.options.JSON {
			processed.Add(append(r.json(), "repeated", isRepeat))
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
	s.describeConsumer(processed, nil)
	return nil
}

func (s *Session) commit(cmd *command) *Error {
	c := s.consumer
	at, err := s.offsets.Commit(c.name, s.node().Partition, c.position)
	if err != nil {
		return s.failure(cmd, err)
	}
	c.committed = c.position
	s.print("consumer", commits, c.name, c.position, at)
	s.describeConsumer(nil, nil)
	return nil
}

func valuesOf(records []record) string {
	var values list
	for _, r := range records {
		values.add(syntax.Quote(r.value))
	}
	return values.String()
}

func (s *Session) describeConsumer(processed jsonenc.Array, lost []record) {
	encode := func(records []record) (all jsonenc.Array) {
		for _, r := range records {
			all.Add(r.json())
		}
		return all
	}
	s.describe("consumer", func() jsonenc.Object {
		c := s.consumer
		return jsonenc.Object{"name", c.name, "position", c.position, "committed", c.committed,
			"polled", encode(c.polled), "processed", processed, "lost", encode(lost)}
	})
}

func (s *Session) showConsumers() {
	if len(s.consumers) == 0 {
		s.print("consumer", noProducers)
		return
	}
	table := newTable("lrrrrl", "consumer", "position", "committed", "lost", "repeated", "processed")
	for _, c := range s.consumers {
		committed := "-"
		if c.committed >= 0 {
			committed = itoa(c.committed)
		}
		table.Add(c.name, itoa(c.position), committed, itoa(c.lost), itoa(c.repeated),
			c.processed.String())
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
