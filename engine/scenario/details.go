package scenario

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/story"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/jsonenc"
)

// This file has the fields that a command adds to its step's JSON. They name topics and partitions
// only if there are several.

// describe sets a field of the step's JSON. build runs only if JSON is wanted.
func (s *Session) describe(name string, build func() jsonenc.Object) {
	if s.options.JSON {
		*s.step.field(name) = build()
	}
}

// describeAt is describe for a field about one partition.
func (s *Session) describeAt(p *meta.Partition, name string, build func() jsonenc.Object) {
	s.describe(name, func() jsonenc.Object { return s.locate(p, build()) })
}

// describeEach is describeAt for a field that a step can have for several partitions. The field
// name has the last, and the field plural lists them all.
func (s *Session) describeEach(p *meta.Partition, name, plural string,
	build func() jsonenc.Object) {
	if s.describeAt(p, name, build); s.options.JSON && s.isPartitioned() {
		last, field := *s.step.field(name), s.step.field(plural)
		all, _ := (*field).(jsonenc.Array)
		all.Add(last)
		*field = all
	}
}

// field returns the value of one of the step's own fields, which it adds if necessary.
func (st *step) field(name string) *any {
	for i := 0; i < len(st.detail); i += 2 {
		if st.detail[i] == name {
			return &st.detail[i+1]
		}
	}
	st.detail = append(st.detail, name, nil)
	return &st.detail[len(st.detail)-1]
}

// locate adds the topic and the partition to an object.
func (s *Session) locate(p *meta.Partition, o jsonenc.Object) jsonenc.Object {
	if !s.isPartitioned() {
		return o
	}
	return append(o, "topic", p.Topic.Name, "partition", int64(p.Index))
}

func (s *Session) describeProducer(p *client) {
	s.describe("producer", func() jsonenc.Object {
		nextSeq := func(at *meta.Partition) int64 { return int64(p.Producer(at).BaseSequence) }
		o := jsonenc.Object{"name", p.name, "id", p.ID, "acks", int64(p.acks),
			"epoch", int64(p.Epoch), "nextSeq", nextSeq(s.cluster.Leader().Partition)}
		if !s.isPartitioned() {
			return o
		}
		var all jsonenc.Array
		for _, at := range s.cluster.Metadata().Partitions() {
			all.Add(s.locate(at, jsonenc.Object{"nextSeq", nextSeq(at)}))
		}
		return append(o, "partitions", all)
	})
}

// requestJSON describes a batch, and its request so far.
func requestJSON(one *sentBatch, r *sim.Batch) jsonenc.Object {
	b := one.bytes
	return jsonenc.Object{"batch", one.number, "producer", one.from.name, "producerId", b.ProducerID(),
		"firstSeq", int64(b.BaseSequence()), "lastSeq", int64(b.LastSequence()), "broker", r.Node.Name,
		"acks", int64(r.Acks), "size", len(b), "error", requestError(r), "verdict", r.Verdict(),
		"baseOffset", r.Result.BaseOffset, "responded", r.Response != nil}
}

// sendJSON describes a batch of a send or a resend. Only the send has the records.
func (s *Session) sendJSON(c *command, one *sentBatch, r *sim.Batch) jsonenc.Object {
	o := requestJSON(one, r)
	if w := r.Written; w.Size > 0 {
		o = append(o, "written", jsonenc.Object{"file", w.File, "pos", w.Pos,
			"baseOffset", r.Assigned.Base, "lastOffset", r.Assigned.Last})
	}
	if c.Batch != nil {
		var records jsonenc.Array
		for i, record := range c.Batch {
			if one.went[i] == one.partition.Index && !s.overflows(len(records)) {
				records.Add(story.AppendRecord(nil, record.Key, record.Value))
			}
		}
		o = append(o, "records", records)
	}
	return o
}

func (r record) json() jsonenc.Object {
	return story.AppendRecord(jsonenc.Object{"offset", r.offset}, r.key, r.value)
}

func (s *Session) describeConsumer(c *consumer, processed jsonenc.Array, lost []polledRecord) {
	encode := func(records []polledRecord) (all jsonenc.Array) {
		for _, r := range records {
			all.Add(s.locate(r.partition, r.json()))
		}
		return all
	}
	s.describe("consumer", func() jsonenc.Object {
		first := c.topics[0].Partitions()[0]
		position, ok := c.positions[first]
		if !ok {
			position = -1
		}
		o := jsonenc.Object{"name", c.name, "position", position,
			"committed", c.committedAt(first), "polled", encode(c.polled), "processed", processed,
			"lost", encode(lost)}
		if c.member != nil {
			o = append(o, "group", c.member.Group)
		}
		if !s.isPartitioned() {
			return o
		}
		var all jsonenc.Array
		for _, p := range c.assigned() {
			all.Add(s.locate(p, jsonenc.Object{"position", c.positions[p], "committed", c.committedAt(p)}))
		}
		return append(o, "partitions", all)
	})
}
