package demo

import (
	"strings"

	"kaenlog/engine/internal/text/textfmt"
)

// translate rewrites a section in English, line for line, from the values measured for the Thai
// text. A line without a template has no words, such as a hex dump.
func (s *Section) translate() {
	table := textfmt.Table{Align: englishAlign[s.ID]}
	var rows []*Line
	for i := range s.Lines {
		l := &s.Lines[i]
		key := s.ID + "." + l.ID
		if l.ID == "last-valid" && len(l.Values) == 0 {
			key += "-none"
		}
		template, ok := english[key]
		if !ok {
			continue
		}
		l.Text = textfmt.Fill(template, l.text)
		switch {
		case l.ID == "title":
			s.Title, l.Text = l.Text, "== "+l.Text+" =="
		case strings.Contains(template, "\t"):
			table.Add(strings.Split(l.Text, "\t")...)
			rows = append(rows, l)
		}
	}
	for text := range table.Lines() {
		rows[0].Text, rows = text, rows[1:]
	}
}

// text returns the line's value of this name as text.
func (l *Line) text(name string) string {
	for _, v := range l.Values {
		if v.Name == name {
			return textOf(v.V)
		}
	}
	panic("demo: line " + l.ID + " has no value " + name)
}

// englishAlign has the column alignment of each section's table.
var englishAlign = map[string]string{"offsets": "rrrrr", "acks": "rlrr", "window": "rlrl"}

// english has the templates by section and line. Tabs separate the cells of a table.
var english = map[string]string{
	"frame.title": "One frame: the first {routeBytes} bytes are enough to route it",
	"frame.size": "The frame is {frameBytes} bytes: a {lengthBytes}-byte length and " +
		"{payloadBytes} bytes of payload.",
	"frame.field-client-id": "  {from}..    client_id       " +
		"NULLABLE_STRING: an i16 length, then the bytes",

	"header-v2.title": "The trap in header v2",
	"header-v2.sizes": "Header v1 is {v1Bytes} bytes long and header v2 is {v2Bytes}.",
	"header-v2.difference": "The difference of {bytes:byte} is an empty TAG_BUFFER " +
		"(the unsigned varint {tagValue}).",
	"header-v2.payloads":      "The whole payload is {v1Bytes} bytes with v1 and {v2Bytes} with v2.",
	"header-v2.rendered-page": "Kafka's protocol page shows v2 just like v1, with no TAG_BUFFER,",
	"header-v2.json-source":   "but RequestHeader.json declares flexibleVersions 2+. Trust the JSON.",
	"header-v2.varints":       "Protocol varints are unsigned; record varints use zigzag encoding.",
	"header-v2.decoded":       "Decoding v2 gives correlation_id {correlationId}, acks {acks}.",

	"length-check.title":    "Check the length before allocating memory",
	"length-check.too-long": "A frame that claims {size} bytes is refused: {error}",
	"length-check.short":    "A frame that claims {announced} bytes but has {actual}: {error}",
	"length-check.check-first": "The other side chooses the length, so check it before " +
		"you allocate.",

	"offsets.title":      "The broker assigns offsets, with one response per batch",
	"offsets.acks":       "This section uses acks={acks}.",
	"offsets.table-head": "batch\trecords\tbase_offset\tlog end after\terror",
	"offsets.row":        "{batch}\t{records}\t{baseOffset}\t{logEnd}\t{error}",
	"offsets.log-end":    "The log end offset is now {logEnd}.",
	"offsets.per-batch":  "base_offset belongs to the batch. Each record adds its offset_delta.",

	"acks.title":         "acks changes when the broker responds, never what it writes",
	"acks.table-head":    "acks\tresponse\tlog end before\tafter",
	"acks.row-no-answer": "{acks}\tnone is sent\t{logEndBefore}\t{logEndAfter}",
	"acks.row-ok":        "{acks}\tok, base_offset {baseOffset}\t{logEndBefore}\t{logEndAfter}",
	"acks.row-error":     "{acks}\t{error}\t{logEndBefore}\t{logEndAfter}",
	"acks.acks-0":        "acks=0 writes to disk like the others. The producer is just not told.",
	"acks.acks-2":        "acks=2 is invalid. It is refused before the write, so the log end stays.",
	"acks.gate":          "acks=-1 returns {error}, because the replica check in",
	"acks.gate-next":     "chapters 1 to 7 always says \"not ready\". Chapter 8 adds real replicas.",

	"torn-tail.title":    "A torn tail: truncate to the last complete batch",
	"torn-tail.before":   "Before the damage, the file is {bytes} bytes.",
	"torn-tail.torn":     "Half a batch adds {tornBytes} bytes, which makes {bytes}.",
	"torn-tail.reopened": "After reopening, the log end offset is {logEnd}.",
	"torn-tail.still-long": "But the file is still {bytes} bytes, and O_APPEND writes at " +
		"its very end.",
	"torn-tail.why-cut":         "Without truncation, the next batch would land after the garbage.",
	"torn-tail.scanned":         "Recovery scans {batches:batch}.",
	"torn-tail.last-valid":      "The last complete batch ends at offset {offset}.",
	"torn-tail.last-valid-none": "No batch is complete.",
	"torn-tail.kept":            "It keeps {keptBytes} bytes and drops {droppedBytes}.",
	"torn-tail.size-after":      "The file is now {bytes} bytes.",
	"torn-tail.appendable":      "The next batch is appended at offset {offset}, with no gap.",
	"torn-tail.kafka-rule": "Kafka's rule is the same: a batch must fit in the file " +
		"and match its CRC.",

	"semantics.title":         "Three delivery guarantees",
	"semantics.at-most-once":  "  at most once    a message may be lost, but is never sent twice",
	"semantics.at-least-once": "  at least once   a message is never lost, but may be sent twice",
	"semantics.exactly-once":  "  exactly once    a message is processed once and only once",
	"semantics.difference":    "The first two are about delivery. The third is about processing.",

	"window.title":      "The dedup window: {batches} batches per producer per partition",
	"window.producer":   "The producer has id {producer} and epoch {epoch}.",
	"window.table-head": "seq\tverdict\tbase_offset\twindow after",
	"window.row":        "{seq}\t{verdict}\t{baseOffset}\t{window}",
	"window.log-end":    "The log end offset is {logEnd}.",

	"resend.title":       "The ack is lost, so the producer resends seq {seq}",
	"resend.verdict":     "verdict         {verdict}, originally at offsets {offsets}",
	"resend.base-offset": "base_offset     {baseOffset}",
	"resend.log-end":     "log end offset  {logEnd} (unchanged)",
	"resend.success":     "A duplicate is not an error. The broker returns the original offsets",
	"resend.no-write":    "and writes nothing: it skips the append altogether.",

	"gap.title":   "A gap: the producer skips {skipped} sequence numbers",
	"gap.verdict": "verdict         {verdict}: expected {expected}, got {got}",
	"gap.log-end": "log end offset  {logEnd} (unchanged)",
	"gap.lost":    "A gap means that a write was lost, not repeated.",
	"gap.loud":    "Sequence numbers turn that silent loss into an error,",
	"gap.worth":   "which may be worth more than the deduplication.",

	"overflow.title":  "Window overflow: an evicted batch is no longer recognised",
	"overflow.window": "The window is now {window}.",
	"overflow.resend": "Resending seq {seq} gives {verdict}: expected {expected}, got {got}.",
	"overflow.limit":  "That is why max.in.flight.requests.per.connection is limited to {batches}.",
	"overflow.beyond": "With more in flight, a batch could be evicted before its ack arrives.",

	"restart.title":     "Broker restart: the window is rebuilt from the last segment",
	"restart.producers": "The scan finds producer ids {producers}.",
	"restart.window":    "The rebuilt window is {window}.",
	"restart.resend":    "Resending seq {seq} gives {verdict}, originally at offsets {offsets}.",

	"limits.title":        "Two limits of deduplication",
	"limits.new-process":  "1. A restarted producer gets a new producer id.",
	"limits.new-pid":      "   The same records with id {producer}, seq {firstSeq}: {verdict}",
	"limits.new-base":     "   The records are all written again, from offset {baseOffset}.",
	"limits.scope":        "   Deduplication covers one session. It never compares payloads.",
	"limits.last-segment": "2. The scan at startup sees only the last segment.",
	"limits.small-segments": "   With segment.bytes={segmentBytes}, {batches} batches fill " +
		"{segments} segments.",
	"limits.before":      "   Window before the restart: {window}",
	"limits.after":       "   Window after the restart:  {window}",
	"limits.narrowed":    "   It shrinks from {before} to {after}. A batch in an older segment",
	"limits.rolled-away": "   was recognised before the restart, and is not after it.",

	"transactions.title": "Transactions: described here, but not implemented",
	"transactions.not-exactly-once": "Deduplication is not exactly-once. Transactions also need " +
		"a coordinator,",
	"transactions.state-topic": "the internal topic __transaction_state, and control records.",
	"transactions.replication": "All of that builds on the replication in chapter 8.",
	"transactions.three-lines": "With transactions, a log has three marks: LEO >= HW >= LSO.",
	"transactions.leo":         "  LEO  the next offset to be written",
	"transactions.hw":          "  HW   the end of the committed records; read_uncommitted stops here",
	"transactions.lso":         "  LSO  the first open transaction; read_committed stops here",
	"transactions.built":       "kaen-log implements the first two.",
	"transactions.result":      "Exactly-once is about the result at a sink that deduplicates.",
	"transactions.destination": "It does not cover charging a card or sending an SMS.",
}
