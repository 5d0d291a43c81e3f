package cluster

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"kaenlog/scripts/check/referee/lessons"
)

// consumer is one run of a Java consumer.
type consumer struct {
	name, id, group, topic string
	subscribes, ended      bool
	generation             int64           // at its last poll
	positions              map[int32]int64 // of the partitions that it owned at its last poll
	first                  map[int32]int64 // the first position that it had in each
	inHand                 map[int64]bool  // polled and not yet processed, by timestamp
}

// place is a record at an offset.
type place struct{ timestamp, offset int64 }

// work is the processing of one record.
type work struct {
	by *consumer
	place
}

var assignors = map[string]string{"range": "Range", "roundrobin": "RoundRobin",
	"cooperative-sticky": "CooperativeSticky"}

// assignorClasses translates a list of assignors to Java's class names.
func assignorClasses(names string) string {
	var classes []string
	for name := range strings.SplitSeq(names, ",") {
		classes = append(classes, "org.apache.kafka.clients.consumer."+assignors[name]+"Assignor")
	}
	return strings.Join(classes, ",")
}

func (p *player) consumer(s step) {
	name, settings := s.subject(), maps.Clone(p.plan.consumer)
	maps.Copy(settings, s.settings())
	if settings["group.protocol"] == "consumer" {
		dropClassicSettings(settings)
	}
	if old := p.consumerNamed(name); old != nil && !old.ended {
		p.killConsumer(old)
	}
	c := &consumer{name: name, id: p.newClient(name, settings), topic: p.topicOf(s),
		group: cmp.Or(s.options["--group"], name) + p.suffix, first: map[int32]int64{},
		inHand: map[int64]bool{}, subscribes: s.has("--group")}
	start := command{Op: "consumer", Client: c.id, Settings: settings, Topic: c.topic,
		Rate: perSecond(cmp.Or(s.options["--rate"], "-1"))}
	if settings["group.id"] = c.group; !s.has("--group") {
		start.Partitions = len(p.partitionsOf(c.topic))
	}
	if s.has("--commit") || settings["enable.auto.commit"] == "false" {
		settings["enable.auto.commit"] = "false"
		start.Commit = cmp.Or(s.options["--commit"], "after")
	}
	if s.has("--instance") {
		settings["group.instance.id"] = s.options["--instance"]
	}
	const strategy = "partition.assignment.strategy"
	if names, ok := settings[strategy]; ok {
		settings[strategy] = assignorClasses(names)
	}
	if s.has("--fail-on") {
		start.Poison = &poison{
			Value:           lessons.Decode(s.options["--fail-on"]),
			OnError:         cmp.Or(s.options["--on-error"], "retry"),
			DeadLetterTopic: strings.TrimSuffix(c.topic, p.suffix) + "-dlt" + p.suffix,
		}
	}
	p.consumers = append(p.consumers, c)
	p.call(start)
}

// consumerNamed returns the latest run of a consumer, or nil.
func (p *player) consumerNamed(name string) *consumer {
	for _, c := range slices.Backward(p.consumers) {
		if c.name == name {
			return c
		}
	}
	return nil
}

func (p *player) consumerWithID(id string) *consumer {
	return p.consumers[slices.IndexFunc(p.consumers, func(c *consumer) bool { return c.id == id })]
}

func (p *player) rate(s step) {
	for _, c := range p.consumers {
		if !c.ended && (c.name == s.subject() || c.group == s.subject()+p.suffix) {
			p.call(command{Op: "rate", Client: c.id, Rate: perSecond(s.args[1])})
		}
	}
}

func (p *player) leave(s step) {
	c := p.consumerNamed(s.subject())
	c.ended = true
	p.call(command{Op: "leave", Client: c.id})
}

func (p *player) freezeOrThaw(s step) {
	p.call(command{Op: s.name, Client: p.consumerNamed(s.subject()).id})
}

// killConsumer cuts a consumer off before it closes, so that it can neither commit nor leave.
func (p *player) killConsumer(c *consumer) {
	p.call(command{Op: "events"})
	c.ended = true
	p.proxy.update(func() { delete(p.proxy.clients, c.id) })
	p.call(command{Op: "kill", Client: c.id})
}

func (p *player) noteConsumer(e event) {
	switch c := p.consumerWithID(e.Client); e.Kind {
	case "polled":
		c.inHand[e.Timestamp] = true
		c.reach(e.Partition, e.Offset)
	case "processed":
		delete(c.inHand, e.Timestamp)
		p.processed = append(p.processed, work{c, place{e.Timestamp, e.Offset}})
		p.stamped(e.Timestamp).noteHandled(c.group, e.AtMs)
	case "dead-letter":
		delete(c.inHand, e.Timestamp)
		p.stamped(e.Timestamp).noteHandled(c.group, e.AtMs)
	case "dropped":
		delete(c.inHand, e.Timestamp)
	case "positions":
		c.positions = e.Positions
		c.generation = e.Generation
		for index, offset := range e.Positions {
			c.reach(index, offset)
		}
	}
}

func (c *consumer) reach(index int32, offset int64) {
	if _, has := c.first[index]; !has && offset >= 0 {
		c.first[index] = offset
	}
}

// asked returns the consumer that an expect line is about, or the newest one of its group.
func (p *player) asked(s step) *consumer {
	for _, c := range slices.Backward(p.consumers) {
		if c.name == s.options["--from"] || c.group == s.options["--group"]+p.suffix ||
			!s.has("--from") && !s.has("--group") {
			return c
		}
	}
	p.t.Fatalf("line %d: there is no consumer", s.Line)
	return nil
}

// asks reports whether an expect line covers a run of a consumer.
func (p *player) asks(s step, c *consumer) bool {
	if s.has("--group") {
		return c.group == p.asked(s).group
	}
	return c.name == p.asked(s).name
}

func (p *player) processedValues(s step) any {
	var values []string
	for _, w := range p.processed {
		if p.asks(s, w.by) {
			values = append(values, encode(p.stamped(w.timestamp).Value))
		}
	}
	return values
}

func (p *player) repeated(s step) any {
	count, seen := int64(0), map[place]bool{}
	for _, w := range p.processed {
		if w.by.group == p.asked(s).group {
			if seen[w.place] && p.asks(s, w.by) {
				count++
			}
			seen[w.place] = true
		}
	}
	return count
}

// handledBy reports, by timestamp, whether a group has processed or dead-lettered each record.
func (p *player) handledBy(group string) map[int64]bool {
	handled := map[int64]bool{}
	for _, r := range p.records {
		handled[r.Timestamp] = r.isHandledBy(group)
	}
	return handled
}

// skipped lists the stored records between the group's first position and where it will go on,
// that it has not processed and is not about to. In a partition that is newer than the group, they
// count from offset 0.
func (p *player) skipped(s step) any {
	var values []string
	group := p.asked(s).group
	for _, of := range p.selected(s) {
		next, err := p.fetchCommit(group, of)
		if err != nil {
			return err
		}
		p.call(command{Op: "events"}) // or the commit could be newer than the work that we know of
		handled := p.handledBy(group)
		first := next
		for _, c := range slices.Backward(p.consumers) {
			if offset, has := c.first[of.index]; has && c.group == group && c.topic == of.topic {
				if first = offset; !c.ended {
					next = max(next, c.positions[of.index])
					maps.Copy(handled, c.inHand)
				}
			}
		}
		readsIt := func(c *consumer) bool { return c.group == group && c.topic == of.topic }
		if slices.ContainsFunc(of.consumersBefore, readsIt) {
			first = 0
		}
		log, _ := p.log(p.lastLeader(of), of)
		for _, r := range log {
			if id := r.Timestamp.UnixMilli(); first <= r.Offset && r.Offset < next && !handled[id] {
				values, handled[id] = append(values, encode(r.Value)), true
			}
		}
	}
	return values
}

// consumed is target for a consumer's offsets, where the default topic is its own.
func (p *player) consumed(s step) *partition {
	if s.has("--topic") {
		return p.target(s)
	}
	return p.partitionsOf(p.asked(s).topic)[number(s.options["--partition"])]
}

func (p *player) position(s step) any {
	if offset, owns := p.asked(s).positions[p.consumed(s).index]; owns {
		return offset
	}
	return int64(-1)
}

func (p *player) assigned(s step) any {
	var indexes []string
	for _, of := range p.selected(s) {
		owns := func(c *consumer) bool { return p.asks(s, c) && c.owns(of) }
		if slices.ContainsFunc(p.consumers, owns) {
			indexes = append(indexes, fmt.Sprint(of.index))
		}
	}
	return indexes
}

func (c *consumer) owns(of *partition) bool {
	_, has := c.positions[of.index]
	return has && c.topic == of.topic && !c.ended
}

func (p *player) lag(s step) any {
	c, lag := p.asked(s), int64(0)
	for _, of := range p.selected(s) {
		if of.topic == c.topic && (!s.has("--from") || c.owns(of)) {
			end, err := p.kafka.HighWatermark(p.lastLeader(of), of.topic, of.index)
			if err != nil {
				return err
			}
			committed, err := p.fetchCommit(c.group, of)
			if err != nil {
				return err
			}
			lag += end - max(committed, 0)
		}
	}
	return lag
}
