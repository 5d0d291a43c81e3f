package kafkaapi

import (
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/text/narration"
)

// Where a consumer starts in a partition explains what it repeats or skips. It asks with
// OffsetFetch. Without a valid offset it then sends ListOffsets, and fetches from an answer. None
// of these requests names a member, so only the client id connects them.

// reader is a client in a partition.
type reader struct {
	client string
	request.Partition
}

func readerOf(c call, p request.Partition) reader { return reader{c.client(), p} }

// reset is a reader that has no valid offset. What is unknown is -1.
type reset struct {
	from             int64 // the offset that was out of range
	earliest, latest int64 // as ListOffsets has told it since
}

// narrateStarts says what the members of a group are told about their own partitions, once in each
// generation. Tools send the same request, and get no line.
func (b *Broker) narrateStarts(c call, groupID string, offsets []group.Offset) {
	if b.cfg.Narrate == nil || len(offsets) == 0 {
		return
	}
	coordinator, _ := b.core.Coordinator() // it has given the offsets
	g, _ := coordinator.Describe(groupID)
	for _, m := range g.Members {
		if m.ClientID != nameOrEmpty(c.ClientID) {
			continue
		}
		assigned, name := assignedTo(m), b.nameOf(groupID, m.ID)
		for _, o := range offsets {
			p := b.core.Partition(partitionOf(b.core.Metadata().Topic(o.Topic), o.Index))
			if p == nil || o.Err != nil || !assigned[o.Partition] ||
				!b.starts.store(reader{printable(groupID) + name, p.ID()}, g.Generation) {
				continue
			}
			b.narrate(printable(groupID), "{0} asks where to start in {1} → {2}",
				"{0} ถามว่าจะเริ่มอ่าน {1} ตรงไหน → {2}", name, p.Name(), startText(b.words(), p, o.Offset))
			if o.Offset < 0 {
				b.resets.store(readerOf(c, p.ID()), reset{-1, -1, -1})
			}
		}
	}
}

func assignedTo(m group.Member) map[group.Partition]bool {
	if m.Consumer == nil {
		return m.Assigned()
	}
	assigned := map[group.Partition]bool{}
	for _, t := range m.Consumer.Assigned {
		for _, index := range t.Partitions {
			assigned[group.Partition{Topic: t.Topic, Index: index}] = true
		}
	}
	return assigned
}

func startText(words narration.Language, p *broker.Partition, committed int64) string {
	if committed < 0 {
		return words.Say("the group has no committed offset, so auto.offset.reset decides",
			"group ยังไม่มี offset ที่ commit ไว้ จึงขึ้นกับ auto.offset.reset")
	}
	text := words.Say("at offset {0}, which the group committed last",
		"offset {0} ตามที่ group commit ไว้ล่าสุด", committed)
	if end := p.Log.HighWatermark(); committed >= p.Log.Start() && committed < end {
		text += words.Say("; if anyone had processed {0} already, that work is repeated",
			" ถ้าเคย process {0} ไปแล้วก็จะทำซ้ำ", words.Offsets(committed, end-1))
	}
	return text
}

// noteListedOffset remembers what ListOffsets has told a reader without a valid offset. Some
// clients ask for both ends, so only the next fetch shows the choice.
func (b *Broker) noteListedOffset(r reader, timestamp, offset int64) {
	state, ok := b.resets.load(r)
	switch {
	case !ok:
		return
	case timestamp == broker.Earliest:
		state.earliest = offset
	case timestamp == broker.Latest:
		state.latest = offset
	}
	b.resets.store(r, state)
}

// narrateReset prints the first fetch of a reader that has moved to an end of the log.
func (b *Broker) narrateReset(c call, e *broker.FetchEntry) {
	r, words := readerOf(c, e.Partition), b.words()
	state, ok := b.resets.load(r)
	if !ok || e.Offset < 0 || e.Offset != state.earliest && e.Offset != state.latest {
		return
	}
	b.resets.forget(r)
	where := words.Say("the earliest", "ซึ่งเป็นต้น log (earliest)")
	if e.Offset != state.earliest {
		where = words.Say("the latest", "ซึ่งเป็นท้าย log (latest)")
	}
	p := b.core.Partition(e.Partition)
	if p == nil {
		return
	}
	if state.from < 0 {
		state.from = p.Log.Start()
	}
	if state.from < e.Offset {
		where += words.Say(", and skips {0}", " จึงข้าม {0}", words.Offsets(state.from, e.Offset-1))
	}
	b.narrate(p.Name(), "{0} starts at offset {1}, {2}", "{0} เริ่มอ่านที่ offset {1} {2}", c.client(),
		e.Offset, where)
}
