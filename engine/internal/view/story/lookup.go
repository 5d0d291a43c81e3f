package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/jsonenc"
)

// lookupNarrator describes how a broker finds an offset, and keeps the table lookups.
type lookupNarrator struct {
	words  wording
	tables *tables
	logs   *logEntries

	current []row // the rows of the current step
	earlier []row // the rows of the last step that had entries
}

func newLookupNarrator(c *common) *lookupNarrator {
	return &lookupNarrator{
		words:  c.words,
		tables: c.tables,
		logs:   c.logs,
	}
}

// lookedUp describes a lookup that has succeeded.
func (n *lookupNarrator) lookedUp(l *log, k event.LookedUp) {
	e := n.logs.add("lookup", l)
	e.label = "lookup " + itoa(k.Offset)
	e.records = recordsOf(l.copiesIn(k.Offset, k.Batch.LastOffset()+1, 1))
	if k.Entry >= 0 {
		e.text = n.words.say(
			"{0} jumps by the index to offset {4}, and scans {3:batch header} to find offset {2}{1}.",
			"{0} ใช้ index กระโดดไปที่ offset {4} แล้วไล่อ่าน header {3} อันจนเจอ offset {2}{1}",
			l.broker.title, n.words.in(l.partition), k.Offset, len(k.Scanned),
			k.Entries[k.Entry].Offset)
		if len(k.Scanned) == 1 {
			e.text = n.words.say(
				"The index takes {0} straight to offset {2}{1}, so it scans 1 batch header.",
				"index พา {0} ไปถึง offset {2}{1} พอดี จึงอ่าน header แค่อันเดียว",
				l.broker.title, n.words.in(l.partition), k.Offset)
		}
	} else {
		e.text = n.words.say(
			"No index entry helps, so {0} scans {3:batch header} from the segment's start "+
				"to find offset {2}{1}.",
			"index ช่วยไม่ได้ {0} จึงไล่อ่าน header {3} อันจากต้น segment จนเจอ offset {2}{1}",
			l.broker.title, n.words.in(l.partition), k.Offset, len(k.Scanned))
	}
	n.addRow(e, l, k)
}

// addRow shows the path of a lookup through the index and the batches.
func (n *lookupNarrator) addRow(e *entry, l *log, k event.LookedUp) {
	var indexEntry any
	if k.Entry >= 0 {
		indexEntry = k.Entry
	}
	var entries jsonenc.Array
	for _, each := range k.Entries {
		entries.Add(jsonenc.Object{"offset", each.Offset, "pos", each.Pos})
	}
	var scanned []string
	var found any
	isScanned := map[int64]bool{}
	for _, pos := range k.Scanned {
		isScanned[pos] = true
	}
	for _, b := range l.From(k.Base) {
		if b.Segment != k.Base || b.Pos > k.Scanned[len(k.Scanned)-1] {
			break
		}
		if isScanned[b.Pos] {
			scanned = append(scanned, l.batchIDs[b])
			found = l.batchIDs[b]
		}
	}
	r := row{"lookups", n.tables.newID("l")}
	n.current = append(n.current, r)
	n.tables.set(e, r,
		"replica", l.id,
		"offset", k.Offset,
		"segment", l.segmentID(k.Base),
		"entries", entries,
		"entry", indexEntry,
		"scanned", scanned,
		"found", found,
		"bytesRead", event.BytesRead(k.Lookup),
		"segmentBytes", k.SegmentBytes,
		"indexBytes", k.IndexBytes,
		"headerBytes", k.HeaderBytes,
		"batchBytes", k.BatchBytes)
}

// endStep removes the rows of earlier steps, in the first entry of this one.
func (n *lookupNarrator) endStep(step []*entry) {
	if len(step) == 0 {
		return
	}
	for _, r := range n.earlier {
		n.tables.remove(step[0], r)
	}
	n.earlier = n.current
	n.current = nil
}
