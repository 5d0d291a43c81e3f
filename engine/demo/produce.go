package demo

import (
	"fmt"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/wire"
)

func init() {
	register(definition{
		Name: "produce", Commands: []string{"produce-demo"}, Function: "produceDemo",
		GoldenName: "03-produce",
		Summary:    "trace a Produce request, from its bytes to the response",
		Flags: []Flag{
			acksFlag("acks for the \"offsets\" section; all is the same as -1"),
			{Name: "batches", JSON: "batches", Kind: KindInt, Default: "3", Golden: "3",
				Min: 1, Max: 64, Help: "number of batches to send in the \"offsets\" section"},
			{Name: "truncate-tail", JSON: "truncateTail", Kind: KindBool, Default: "false",
				Golden: "true", Help: "also simulate a torn write, then truncate it in recovery"},
		},
		position: 1,
		sections: sectionsOn(produceLog, "frame", "header-v2", "length-check", "offsets", "acks",
			"torn-tail"),
		run:     produceDemo,
		english: produceEnglish,
	})
}

// produceLog is the produce demo's log: in the demo's root, and without a producer id.
var produceLog = log{}

// produceDemo is chapter 3. It follows a Produce request from its frame to its response.
func produceDemo(e *env) []*Section {
	node, client := e.start(produceLog)
	sections := []*Section{
		e.end(frameSection(e, client)),
		e.end(headerSection(e)),
		e.end(lengthSection(client)),
		e.end(offsetsSection(e, client, node)),
		e.end(acksSection(e, client, node)),
	}
	if e.o.TruncateTail {
		sections = append(sections, e.end(tornSection(e, client, node)))
	}
	return sections
}

// frameSection takes a frame apart that stands behind header v1: what its first bytes say.
func frameSection(e *env, c *step.Producer) *Section {
	const headerVersion = 1
	body := request(firstCorrelationID, partition.AcksLeader,
		e.batch(batch.NoProducer, 1, stateSent)).AppendPayload(nil, headerVersion)
	frame := wire.AppendFrame(nil, body)
	e.bytes.Frame = frame
	c.KeepFrame(frame, headerVersion)
	route, err := wire.PeekRoute(frame)
	must(err)
	claim(int(route.Size) == len(body), "the frame length equals the payload size")

	s := newSection("frame", "frame หนึ่งอัน · {routeBytes} byte แรกส่งงานต่อได้โดยไม่ต้องแตะ body",
		wire.RouteSize)
	s.say("size",
		"frame ทั้งอันยาว {frameBytes} byte "+
			"({lengthBytes} byte ของความยาว + {payloadBytes} byte ของ payload)",
		len(frame), wire.LenPrefix, len(body))
	const shown = 24
	for pos := 0; pos < shown; pos += 16 {
		s.hex(pos, frame[pos:min(pos+16, shown)])
	}
	at := 0
	for _, f := range []struct {
		id, name, note string
		size           int
		value          int64
	}{
		{"field-size", "size", "", wire.LenPrefix, int64(route.Size)},
		{"field-api-key", "api_key", "   (0 = produce)", 2, int64(route.APIKey)},
		{"field-api-version", "api_version", "", 2, int64(route.APIVersion)},
		{"field-correlation-id", "correlation_id", "", 4, int64(route.CorrelationID)},
	} {
		text := fmt.Sprintf("  %02d..%02d  %-15s %d", at, at+f.size, f.name, f.value)
		s.say(f.id, text+f.note).with("from", at, "to", at+f.size, "value", f.value)
		at += f.size
	}
	// What stands between the route and the id itself is the id's length.
	bits := 8 * (strings.Index(string(frame), sim.ClientID) - at)
	s.say("field-client-id", fmt.Sprintf("  %02d..    %-15s NULLABLE_STRING · ยาว i%d แล้วตามด้วย byte",
		at, "client_id", bits)).with("from", at)
	return s
}

// hex adds a line of up to 16 bytes.
func (s *Section) hex(pos int, b []byte) {
	cells, ascii := "", ""
	var hex []string
	for i := range 16 {
		if i == 8 {
			cells += " "
		}
		if i >= len(b) {
			cells += "   "
			continue
		}
		hex = append(hex, fmt.Sprintf("%02x", b[i]))
		cells += hex[i] + " "
		letter := "."
		if b[i] >= 0x20 && b[i] < 0x7f {
			letter = string(rune(b[i]))
		}
		ascii += letter
	}
	s.say("hex", fmt.Sprintf("%08x  %s|%s|", pos, cells, ascii)).with("pos", pos,
		"hex", strings.Join(hex, " "), "ascii", ascii)
}

// headerSection sets the same request behind both header versions.
func headerSection(e *env) *Section {
	req := request(firstCorrelationID, partition.AcksLeader,
		e.batch(batch.NoProducer, 1, stateSent))
	body := len(req.AppendBody(nil))
	v1, v2 := req.AppendPayload(nil, 1), req.AppendPayload(nil, 2)
	h1, h2 := len(v1)-body, len(v2)-body

	tag, n := batch.Uvarint(v2[h1:h2])
	claim(n == h2-h1 && tag == 0, "the header's tag section is empty")
	header, decoded, err := wire.DecodeProduce(v2)
	must(err)
	_, _, trap := wire.DecodeProduce(v1)
	claim(trap != nil, "a version 13 body after header v1 is refused")

	s := newSection("header-v2", "กับดักของ header v2")
	s.say("sizes", "header v1 ยาว {v1Bytes} byte · header v2 ยาว {v2Bytes} byte", h1, h2)
	s.say("difference", "ต่างกัน {bytes} byte คือ TAG_BUFFER ที่ว่างเปล่า (unsigned varint ค่า {tagValue})",
		h2-h1, int64(tag))
	s.say("payloads", "payload ทั้งอันจึงยาว {v1Bytes} กับ {v2Bytes} byte ตามลำดับ", len(v1), len(v2))
	s.say("rendered-page", "หน้า protocol ที่ render แล้วของ Kafka วาด v2 ไว้เท่ากับ v1 และไม่มี TAG_BUFFER")
	s.say("json-source", "แต่ RequestHeader.json ประกาศ flexibleVersions 2+ · เชื่อ .json ไม่ใช่หน้า HTML")
	s.say("varints", "และ varint ของ protocol เป็นแบบ unsigned ส่วนของ record เป็น zigzag · คนละตัว")
	s.say("decoded", "decode payload v2 กลับได้ · correlation_id {correlationId} · acks {acks}",
		header.CorrelationID, decoded.Acks)
	return s
}

// lengthSection sends two frames whose length is wrong, each on a connection of its own,
// and tells why the broker left it.
func lengthSection(c *step.Producer) *Section {
	const tooLong, announced, actual = wire.MaxFrameBytes + 1, 8, 3
	s := newSection("length-check", "ตรวจความยาวก่อนจอง memory")
	s.say("too-long", "frame ที่อ้างว่ายาว {size} byte ถูกปฏิเสธ · {error}",
		tooLong, leftConnection(c, tooLong, 0))
	s.say("short", "frame ที่บอกว่ายาว {announced} byte แต่มีจริง {actual} · {error}",
		announced, actual, leftConnection(c, announced, actual))
	s.say("check-first", "ความยาวเป็นเลขที่อีกฝั่งเป็นคนบอก · ตรวจก่อน resize ไม่ใช่หลัง")
	return s
}

// leftConnection sends a length and some bytes behind it, and gives the kind of error with
// which the broker left the connection.
func leftConnection(c *step.Producer, size int32, actual int) string {
	kind := wire.KindName(c.SendBadFrame(size, actual))
	claim(kind != "", "a frame with a wrong length is refused")
	return kind
}

func offsetsSection(e *env, c *step.Producer, node *sim.Replica) *Section {
	s := newSection("offsets", "broker เป็นคนแจก offset · หนึ่งคำตอบต่อหนึ่ง batch")
	s.say("acks", "acks ที่ใช้ในหัวข้อนี้ = {acks}", e.o.Acks)
	t := &table{columns: []column{
		{head: "  batch", width: 7},
		{head: "   record", width: 9},
		{head: "   base_offset ที่ได้", width: 19},
		{head: "   log end หลังเขียน", width: 20},
		{head: "   error", left: 3},
	}}
	for b := range e.o.Batches {
		n := b + 2
		records := e.batch(batch.NoProducer, n, stateAcknowledged)
		e.story.nameBatches(byRow, b)
		a := e.send(c, node, e.o.Acks, c.Adopt(records, e.o.Acks), sim.Faults{})
		if b == 0 {
			e.keep(records, a, node.Log())
		}
		code := "-"
		if a.heard {
			code = decimal(int64(a.code))
		}
		t.row("row", []string{decimal(int64(b)), decimal(int64(n)), decimal(a.base),
			decimal(a.after), code},
			"batch", b, "records", n, "baseOffset", a.base, "logEnd", a.after, "error", code)
	}
	s.table(t)
	s.say("log-end", "log end offset สุดท้าย {logEnd}", node.Log().LogEnd())
	s.say("per-batch", "base_offset เป็นของ batch ไม่ใช่ของ record · record ที่เหลือหาเอาจาก offset_delta")
	return s
}

// keep keeps a batch as it was sent, and as the log gives it back.
func (e *env) keep(sent []byte, a answer, p *partition.Partition) {
	e.bytes.Sent = sent
	if a.after == a.before {
		return
	}
	stored, err := p.Read(a.before, len(sent))
	must(err)
	e.bytes.Stored = stored
}

func acksSection(e *env, c *step.Producer, node *sim.Replica) *Section {
	s := newSection("acks", "acks เปลี่ยนเวลาที่ตอบ ไม่เคยเปลี่ยนสิ่งที่เขียน")
	t := &table{columns: []column{
		{head: "  acks", width: 6},
		{head: "   คำตอบ" + spaces(23), width: 32, left: 3},
		{head: "log end ก่อน → หลัง"},
	}}
	gateSays := ""
	for i, acks := range []int16{partition.AcksNone, partition.AcksLeader, partition.AcksAll, 2} {
		b := c.Adopt(e.batch(batch.NoProducer, 1, stateAcknowledged), acks)
		if e.only == "" {
			e.story.nameBatches(byAcks, int(acks))
		} else { // the recovery demo only counts these batches
			e.story.nameBatches(byRow, e.o.Batches+i)
		}
		a := e.send(c, node, acks, b, sim.Faults{})
		acksClaims(acks, a)
		moved := decimal(a.before) + " → " + decimal(a.after)
		values := []any{"acks", acks, "logEndBefore", a.before, "logEndAfter", a.after}
		var id, said string
		switch {
		case !a.heard:
			id, said = "row-no-answer", "ไม่ส่ง frame ตอบกลับเลย"
		case a.code == kerr.None:
			id, said = "row-ok", "ok · base_offset "+decimal(a.base)
			values = append(values, "baseOffset", a.base)
		default:
			id, said = "row-error", answerName(a.code)
			values = append(values, "error", said)
		}
		if acks == partition.AcksAll {
			gateSays = said
		}
		t.row(id, []string{decimal(int64(acks)), said, moved}, values...)
	}
	s.table(t)
	s.say("acks-0", "acks=0 เขียนลง disk เหมือนกันทุกอย่าง แค่ไม่มีใครได้ยินคำตอบ")
	s.say("acks-2", "acks=2 ไม่ใช่ค่าที่รับได้ · log end ไม่ขยับ เพราะคำขอถูกปฏิเสธก่อนถึง disk")
	s.say("gate", "acks=-1 ยังตอบ {error} เพราะ gate ของบทที่ 1 ถึง 7 ตอบ", gateSays)
	s.say("gate-next", `"ยังไม่พร้อม" เสมอ · บทที่ 8 เป็นคนเอา replica จริงมาใส่`)
	return s
}

// answerName is Kafka's name of a code in small letters; that of 20 without the words that
// tell it from 19, which the lesson's table has no room for.
func answerName(c kerr.Code) string {
	name := []byte(strings.TrimSuffix(c.String(), "_AFTER_APPEND"))
	for i, b := range name {
		if b >= 'A' && b <= 'Z' {
			name[i] = b + 'a' - 'A'
		}
	}
	return string(name)
}

// acksClaims holds an answer to the sentences under the table.
func acksClaims(acks int16, a answer) {
	switch acks {
	case partition.AcksNone, partition.AcksLeader:
		a.claim(a.wrote(1), "acks 0 and 1 write a record")
	case partition.AcksAll:
		a.claim(a.wrote(1) && a.code == kerr.NotEnoughReplicasAfterAppend && a.base == -1,
			"acks -1 writes a record and reports too few replicas")
	default:
		a.claim(a.wrote(0) && a.code == kerr.InvalidRequiredAcks && a.base == -1,
			"other acks are refused and write nothing")
	}
}

var produceEnglish = translation{lines: produceEnglishLines,
	alignment: map[string]string{"offsets": "rrrrr", "acks": "rlrr"}}

var produceEnglishLines = map[string]string{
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
}
