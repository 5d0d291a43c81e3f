package scenario

import (
	"errors"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
)

var (
	usesEntry = message{"entry {0} of {1}: offset {2} is at position {3}",
		"ใช้ entry ที่ {0} จาก {1}: offset {2} อยู่ที่ตำแหน่ง {3}"}
	usesNoEntry = message{"no entry helps, so the scan starts at position 0",
		"ไม่มี entry ที่ใช้ได้ จึงเริ่มไล่จากตำแหน่ง 0"}
	scansOne  = message{"1 header, at position {0}", "1 header ที่ตำแหน่ง {0}"}
	scansMany = message{"{0} headers, from position {1} to {2}",
		"{0} header ตั้งแต่ตำแหน่ง {1} ถึง {2}"}
	findsBatch = message{"{0}, {1:byte} at position {2}", "{0}, {1} byte ที่ตำแหน่ง {2}"}
	readsBytes = message{"{0} bytes: index {1} + headers {2} + batch {3}",
		"{0} byte: index {1} + header {2} + batch {3}"}
	findsNothing = message{"OFFSET_OUT_OF_RANGE: no batch has offset {0}; log start {1}, log end {2}",
		"OFFSET_OUT_OF_RANGE: ไม่มี batch ที่มี offset {0} · log start {1}, log end {2}"}
	indexEntries = message{"{0}, entries: {1}", "{0} มี {1} entry"}
)

func (s *Session) lookup(c *command, r *sim.Replica) *Error {
	log, offset := r.Log(), c.Get("OFFSET").N
	found, err := r.Lookup(offset)
	s.last.lookup = nil
	if errors.Is(err, segment.ErrOffsetOutOfRange) {
		s.printAt(r, "broker", findsNothing, offset, log.Start(), log.LogEnd())
		return nil
	}
	if err != nil {
		s.printAt(r, "broker", verbatim, syntax.CodeName(kerr.CodeOf(err))+": "+err.Error())
		return nil
	}
	s.last.lookup = &found
	s.printLookup(r, found)
	s.describeAt(r.Partition, "lookup", func() jsonenc.Object { return lookupJSON(offset, found) })
	return nil
}

func bytesRead(k segment.Lookup) int64 { return k.IndexBytes + k.HeaderBytes + k.BatchBytes }

func (s *Session) printLookup(r *sim.Replica, k segment.Lookup) {
	s.printAt(r, "segment", segmentSize, segment.FileName(k.Base, segment.LogSuffix), k.SegmentBytes)
	if k.Entry < 0 {
		s.printAt(r, "index", usesNoEntry)
	} else {
		e := k.Entries[k.Entry]
		s.printAt(r, "index", usesEntry, k.Entry+1, len(k.Entries), e.Offset, e.Pos)
	}
	pos := k.Scanned[len(k.Scanned)-1]
	if len(k.Scanned) == 1 {
		s.printAt(r, "scan", scansOne, pos)
	} else {
		s.printAt(r, "scan", scansMany, len(k.Scanned), k.Scanned[0], pos)
	}
	s.printAt(r, "batch", findsBatch, s.words.Offsets(k.Batch.BaseOffset(), k.Batch.LastOffset()),
		len(k.Batch), pos)
	s.printAt(r, "read", readsBytes, bytesRead(k), k.IndexBytes, k.HeaderBytes, k.BatchBytes)
}

func lookupJSON(offset int64, k segment.Lookup) jsonenc.Object {
	var entries, scanned jsonenc.Array
	for _, e := range k.Entries {
		entries.Add(jsonenc.Object{"offset", e.Offset, "pos", e.Pos})
	}
	for _, pos := range k.Scanned {
		scanned.Add(pos)
	}
	return jsonenc.Object{"offset", offset, "file", segment.FileName(k.Base, segment.LogSuffix),
		"entries", entries, "entry", k.Entry, "scanned", scanned,
		"pos", k.Scanned[len(k.Scanned)-1], "size", len(k.Batch), "indexBytes", k.IndexBytes,
		"headerBytes", k.HeaderBytes, "batchBytes", k.BatchBytes, "segmentBytes", k.SegmentBytes}
}

// lookupValue returns one of the values that expect can check.
func lookupValue(k segment.Lookup, name string) int64 {
	switch name {
	case "batch-bytes":
		return int64(len(k.Batch))
	case "index-entries":
		return int64(len(k.Entries))
	}
	return bytesRead(k)
}

// showIndex asks the broker and not the files, which lack the active segment's newest entries.
func (s *Session) showIndex(r *sim.Replica) error {
	for _, each := range r.Segments() {
		entries, err := r.Log().Index(each.Base)
		if err != nil {
			return err
		}
		s.printAt(r, "index", indexEntries, segment.FileName(each.Base, segment.IndexSuffix),
			len(entries))
		table := newTable("rrr", "offset", "relative", "pos")
		for _, e := range entries {
			table.Add(itoa(e.Offset), itoa(e.Offset-each.Base), itoa(e.Pos))
		}
		if len(entries) > 0 {
			s.printTable(table)
		}
	}
	return nil
}
