package scenario

import (
	"fmt"
	"iter"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/layout"
	"kaenlog/engine/internal/play/isolation"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/play/txntext"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/textfmt"
	"kaenlog/engine/producer"
)

func (s *Session) canShow(c *command, r *sim.Replica) *Error {
	switch c.Get("argument").Text {
	case "index":
		return s.needUp(c, r)
	case "batch":
		if len(r.Segments()) == 0 {
			return s.impossibleAt(c, r, errNoBatch, c.Get("OFFSET").N)
		}
	}
	return nil
}

// show reads the files and not the broker, so that it also works on a damaged log while the broker
// is down.
func (s *Session) show(c *command) *Error {
	r := s.target()
	switch what := c.Get("argument").Text; {
	case (what == "log" || what == "files") && len(r.Segments()) == 0:
		s.printAt(r, "broker", noFiles)
	case what == "log":
		return s.failure(c, s.showLog(r))
	case what == "files":
		return s.failure(c, s.showFiles(r))
	case what == "index":
		return s.failure(c, s.showIndex(r))
	case what == "batch":
		return s.showBatch(c, r)
	case what == "replicas":
		return s.failure(c, s.showReplicas(r.Partition))
	case what == "partitions":
		return s.failure(c, s.showPartitions())
	case what == "offsets":
		return s.failure(c, s.showOffsets())
	case what == "transactions":
		return s.failure(c, s.showTransactions())
	case what == "groups":
		s.showGroups()
	case what == "consumers":
		s.showConsumers()
	default:
		s.showProducers(r)
	}
	return nil
}

// printTableOf prints a table about one partition, under its name if there are several.
func (s *Session) printTableOf(p *meta.Partition, t *textfmt.Table) {
	if s.isPartitioned() {
		s.print("partition", verbatim, p.Name())
	}
	s.printTable(t)
}

// batches yields the batches in a segment's bytes by position, damaged or not. The last may be the
// rest of the file that is not a whole batch, which can be shorter than a header.
func batches(data []byte) iter.Seq2[int, batch.Batch] {
	return func(yield func(int, batch.Batch) bool) {
		for pos := 0; pos < len(data); {
			size, err := batch.StoredSize(data[pos:], int64(len(data)-pos))
			if err != nil {
				size = int64(len(data) - pos)
			}
			if !yield(pos, data[pos:pos+int(size)]) {
				return
			}
			pos += int(size)
		}
	}
}

func (s *Session) showLog(r *sim.Replica) error {
	var list jsonenc.Array
	outcomes, err := s.storedOutcomes(r)
	if err != nil {
		return err
	}
	for _, segment := range r.Segments() {
		data, err := r.ReadFile(segment.Name())
		if err != nil {
			return err
		}
		s.printAt(r, "segment", segmentSize, segment.Name(), segment.Size)
		table := newTable("rrrrrll", "pos", "size", "offsets", "producer", "seq", "state", "records")
		for pos, b := range batches(data) {
			outcome := isolation.None
			if len(outcomes) > 0 && batch.CheckStored(b) == nil {
				outcome, outcomes = outcomes[0], outcomes[1:]
			}
			if table.Add(s.logRow(segment, pos, b, outcome)...); s.options.JSON {
				list.Add(storedJSON(segment, pos, b, outcome))
			}
			if s.overflows(table.Size() + len(list)) {
				return nil
			}
		}
		if len(data) > 0 {
			s.printTable(table)
		}
	}
	o := jsonenc.Object{"batches", list}
	if s.cluster.HasTransactions() {
		offsets, _ := r.Offsets() // a log that cannot be opened is restart's error
		s.printAt(r, "broker", hasStable, r.LastStable(), offsets.HighWatermark)
		o = append(o, "lastStable", r.LastStable())
	}
	s.describeAt(r.Partition, "log", func() jsonenc.Object { return o })
	return nil
}

// storedOutcomes returns the outcome of each intact batch in the files, if there are transactions.
func (s *Session) storedOutcomes(r *sim.Replica) ([]isolation.Outcome, error) {
	if !s.cluster.HasTransactions() {
		return nil, nil
	}
	var intact []batch.Batch
	for _, segment := range r.Segments() {
		data, err := r.ReadFile(segment.Name())
		if err != nil {
			return nil, err
		}
		for _, b := range batches(data) {
			if batch.CheckStored(b) == nil {
				intact = append(intact, b)
			}
		}
	}
	return isolation.Outcomes(intact), nil
}

func storedJSON(segment sim.Segment, pos int, b batch.Batch, of isolation.Outcome) jsonenc.Object {
	o := jsonenc.Object{"file", segment.Name(), "pos", pos, "size", len(b)}
	if batch.CheckStored(b) != nil {
		return append(o, "damaged", true)
	}
	o = append(o, "damaged", false, "baseOffset", b.BaseOffset(), "lastOffset", b.LastOffset())
	if marker := isolation.OfMarker(b); marker != isolation.None {
		return append(o, "marker", txntext.Decision(marker == isolation.Committed))
	} else if of != isolation.None {
		return append(o, "outcome", string(of))
	}
	return o
}

func (s *Session) logRow(segment sim.Segment, pos int, b batch.Batch,
	of isolation.Outcome) []string {
	row := []string{itoa(int64(pos)), itoa(int64(len(b))), "-", "-", "-", s.say(stateSynced), ""}
	if err := batch.CheckStored(b); err != nil {
		row[5], row[6] = s.say(stateDamaged), s.say(batchIs, s.say(damage(err)))
		return row
	}
	row[2] = itoa(b.BaseOffset()) + ".." + itoa(b.LastOffset())
	if b.IsControl() {
		row[3] = itoa(b.ProducerID())
	} else if b.HasProducerID() {
		row[3], row[4] = itoa(b.ProducerID()), producer.Range(b.BaseSequence(), b.LastSequence())
	}
	if int64(pos+len(b)) > segment.Synced {
		row[5] = "page cache"
	}
	var records []string
	for it := b.Records(); it.Next(); {
		text := syntax.RecordText(it.Record().Key, it.Record().Value)
		if b.IsControl() {
			text = "(" + txntext.Decision(isolation.OfMarker(b) == isolation.Committed) + " marker)"
		} else if b.Count() <= b.LastOffsetDelta() { // compaction has left gaps
			text = itoa(b.OffsetOf(it.Record())) + ":" + text
		}
		records = append(records, text)
	}
	if b.Count() == 0 {
		records = append(records, s.say(batchIsEmpty))
	}
	if of != isolation.None {
		records = append(records, "("+string(of)+")")
	}
	if s.isReplicated() {
		records = append(records, "(epoch "+itoa(int64(b.LeaderEpoch()))+")")
	}
	row[6] = strings.Join(records, " ")
	return row
}

func (s *Session) showFiles(r *sim.Replica) error {
	files, err := r.Files()
	table := newTable("lrl", "file", "bytes")
	for _, f := range files {
		row := []string{f.Name, itoa(f.Size), ""}
		if n := r.Active().Unsynced(); n > 0 && f.Name == r.Active().Name() {
			row[2] = s.say(unsyncedBytes, n)
		}
		table.Add(row...)
	}
	s.printTableOf(r.Partition, table)
	return err
}

// showProducers lists the script's producers, and the old ids that the broker still remembers.
func (s *Session) showProducers(r *sim.Replica) {
	if len(s.producers) == 0 {
		s.print("producer", noProducers)
		return
	}
	log := r.Log()
	table := newTable("lrrrl", "producer", "acks", "id", "next seq", "window")
	listed := map[int64]bool{}
	for _, p := range s.producers {
		row := []string{p.name, narration.Acks(p.acks), "-", "-", "-"}
		if id := p.ID; p.Idempotent() {
			row[2], row[3], listed[id] = itoa(id), itoa(int64(p.Sequences[r.Partition])), true
			if log != nil {
				row[4] = window(r, id)
			}
		}
		table.Add(row...)
	}
	if log == nil {
		s.printAt(r, "broker", noWindows)
	} else {
		for _, id := range log.ProducerIDs() {
			if !listed[id] {
				table.Add("-", "-", itoa(id), "-", window(r, id))
			}
		}
	}
	s.printTableOf(r.Partition, table)
}

func (s *Session) showBatch(c *command, r *sim.Replica) *Error {
	offset := c.Get("OFFSET").N
	found, err := findBatch(r, offset)
	if err != nil {
		return s.failure(c, err)
	}
	if found == nil {
		return s.impossibleAt(c, r, errNoBatch, offset)
	}
	s.printAt(r, "segment", batchPlace, found.file, len(found.bytes), found.pos)
	if err := batch.CheckStored(found.bytes); err != nil {
		s.printAt(r, "batch", damage(err))
	}
	table := newTable("rlll", "pos", "field", "bytes", "value")
	var list jsonenc.Array
	for f := range fields(found.bytes) {
		const shown = 8
		pos, hex := found.pos+f.From, hexText(found.bytes[f.From:][:min(f.Size, shown)])
		if f.Size > shown {
			hex += " …"
		}
		if table.Add(itoa(int64(pos)), f.Name, hex, fieldText(f)); s.options.JSON {
			list.Add(fieldJSON(int64(found.pos), f))
		}
		if s.overflows(table.Size() + len(list)) {
			return nil
		}
	}
	s.printTable(table)
	s.describeAt(r.Partition, "batch", func() jsonenc.Object {
		return batchJSON(found.file, int64(found.pos), found.bytes, list)
	})
	return nil
}

// AppendBatch appends the JSON that "show batch" has for the bytes at pos of a file. They may be
// damaged, or only the start of a batch: fields are listed as far as they can be read. Compressed
// records are one field, and a message of magic 0 or 1 has only the fields that all formats share.
func AppendBatch(dst []byte, file string, pos int64, b batch.Batch) []byte {
	var list jsonenc.Array
	const posMagic = 16
	old := len(b) > posMagic && (b.Magic() == 0 || b.Magic() == 1)
	for f := range fields(b) {
		if !old || f.From < batch.LengthPrefix || f.Name == "magic" {
			list.Add(fieldJSON(pos, f))
		}
		if !old && f.From+f.Size == batch.HeaderSize && b.Codec() != batch.CodecNone {
			list.Add(fieldJSON(pos, layout.Field{Name: "compressedRecords", From: batch.HeaderSize,
				Size: len(b) - batch.HeaderSize, Value: b.Codec().String()}))
			break
		}
	}
	return jsonenc.Append(dst, batchJSON(file, pos, b, list))
}

func batchJSON(file string, pos int64, b []byte, fields jsonenc.Array) jsonenc.Object {
	return jsonenc.Object{"file", file, "pos", pos, "hex", fmt.Sprintf("%x", b), "fields", fields}
}

func fieldJSON(batchPos int64, f layout.Field) jsonenc.Object {
	return jsonenc.Object{"name", f.Name, "pos", batchPos + int64(f.From), "size", f.Size,
		"value", fieldText(f)}
}

// storedBatch is a batch in a file.
type storedBatch struct {
	file  string
	pos   int
	bytes batch.Batch
}

// findBatch returns the batch that holds an offset, or nil. A damaged batch that follows the
// offsets before it counts too, whatever its header says.
func findBatch(r *sim.Replica, offset int64) (*storedBatch, error) {
	segments := r.Segments()
	i := len(segments) - 1
	for i > 0 && segments[i].Base > offset {
		i--
	}
	data, err := r.ReadFile(segments[i].Name())
	next := segments[i].Base
	for pos, b := range batches(data) {
		first, last := next, next
		if len(b) >= batch.HeaderSize {
			first, last = b.BaseOffset(), b.LastOffset()
		}
		if first <= offset && offset <= last || offset == next && batch.CheckStored(b) != nil {
			return &storedBatch{segments[i].Name(), pos, b}, nil
		}
		next = last + 1
	}
	return nil, err
}

// fields yields a batch's fields, as far as they can be read.
func fields(b batch.Batch) iter.Seq[layout.Field] {
	return func(yield func(layout.Field) bool) {
		w := layout.Walk{Bytes: b}
		for records := w.Header(); ; records-- {
			for _, f := range w.Fields {
				if !yield(f) {
					return
				}
			}
			if records <= 0 || w.Err != nil {
				return
			}
			w.Fields, w.Owner = w.Fields[:0], w.Owner[:0]
			w.Record()
		}
	}
}

// fieldAt returns the name of the field at a position of a segment, or "?", and how many fields
// come before it in its batch.
func fieldAt(data []byte, at int) (name string, walked int64) {
	for pos, b := range batches(data) {
		if at >= pos+len(b) {
			continue
		}
		for f := range fields(b) {
			if at < pos+f.From+f.Size {
				return f.Name, walked
			}
			walked++
		}
		break
	}
	return "?", walked
}

func fieldText(f layout.Field) string {
	switch v := f.Value.(type) {
	case int64:
		return itoa(v)
	case string:
		return syntax.Quote([]byte(v))
	}
	return "null"
}

func hexText(b []byte) string { return fmt.Sprintf("% x", b) }
