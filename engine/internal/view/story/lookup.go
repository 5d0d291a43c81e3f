package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/jsonenc"
)

// lookedUp tells how a broker has found an offset, and adds the path to the state.
func (s *Story) lookedUp(l *log, k event.LookedUp) {
	e := s.tellAt("lookup", l)
	e.label = "lookup " + itoa(k.Offset)
	e.records = recordsOf(s.copiesIn(l, k.Offset, k.Batch.LastOffset()+1, 1))
	read := event.BytesRead(k.Lookup)
	var entry any
	if k.Entry >= 0 {
		entry = k.Entry
		e.text = s.say("{0} jumps by the index to offset {4}, and scans {3:batch header} to find "+
			"offset {2}{1}.", "{0} ใช้ index กระโดดไปที่ offset {4} แล้วไล่อ่าน header {3} อันจนเจอ offset {2}{1}",
			l.broker.title, s.in(l.partition), k.Offset, len(k.Scanned), k.Entries[k.Entry].Offset)
		if len(k.Scanned) == 1 {
			e.text = s.say("The index takes {0} straight to offset {2}{1}, so it scans 1 batch header.",
				"index พา {0} ไปถึง offset {2}{1} พอดี จึงอ่าน header แค่อันเดียว",
				l.broker.title, s.in(l.partition), k.Offset)
		}
	} else {
		e.text = s.say(
			"No index entry helps, so {0} scans {3:batch header} from the segment's start "+
				"to find offset {2}{1}.",
			"index ช่วยไม่ได้ {0} จึงไล่อ่าน header {3} อันจากต้น segment จนเจอ offset {2}{1}",
			l.broker.title, s.in(l.partition), k.Offset, len(k.Scanned))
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
			scanned, found = append(scanned, s.batchIDs[b]), s.batchIDs[b]
		}
	}
	r := row{"lookups", s.newID("l")}
	s.lookups = append(s.lookups, r)
	s.set(e, r, "replica", l.id, "offset", k.Offset, "segment", l.segmentID(k.Base),
		"entries", entries, "entry", entry, "scanned", scanned, "found", found, "bytesRead", read,
		"segmentBytes", k.SegmentBytes, "indexBytes", k.IndexBytes, "headerBytes", k.HeaderBytes,
		"batchBytes", k.BatchBytes)
}

// endLookups has a step's first event remove the lookups of earlier steps.
func (s *Story) endLookups(first *entry) {
	for _, r := range s.shownLookups {
		s.remove(first, r)
	}
	s.shownLookups, s.lookups = s.lookups, nil
}
