package transcript

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/model"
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

func (w *Writer) printLookedUp(l *model.Log, e event.LookedUp) {
	switch e.Err {
	case kerr.None:
		w.printLookup(l, e.Lookup)
		w.describeAt(l.Partition, "lookup",
			func() jsonenc.Object { return lookupJSON(e.Offset, e.Lookup) })
	case kerr.OffsetOutOfRange:
		w.printAt(l, "broker", findsNothing, e.Offset, l.Start, l.End)
	default:
		w.printAt(l, "broker", verbatim, syntax.CodeName(e.Err)+": "+e.Reason)
	}
}

func (w *Writer) printLookup(r *model.Log, k segment.Lookup) {
	w.printAt(r, "segment", segmentSize, segment.FileName(k.Base, segment.LogSuffix), k.SegmentBytes)
	if k.Entry < 0 {
		w.printAt(r, "index", usesNoEntry)
	} else {
		e := k.Entries[k.Entry]
		w.printAt(r, "index", usesEntry, k.Entry+1, len(k.Entries), e.Offset, e.Pos)
	}
	pos := k.Scanned[len(k.Scanned)-1]
	if len(k.Scanned) == 1 {
		w.printAt(r, "scan", scansOne, pos)
	} else {
		w.printAt(r, "scan", scansMany, len(k.Scanned), k.Scanned[0], pos)
	}
	w.printAt(r, "batch", findsBatch, w.words.Offsets(k.Batch.BaseOffset(), k.Batch.LastOffset()),
		len(k.Batch), pos)
	w.printAt(r, "read", readsBytes, event.BytesRead(k), k.IndexBytes, k.HeaderBytes, k.BatchBytes)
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
