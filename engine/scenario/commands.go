package scenario

import (
	"math"

	"kaenlog/engine/internal/sim"
)

// spec describes a command. Parsing, help and completion all come from it, and a test compares it
// with the reference page.
type spec struct {
	name     string
	args     []param // by position
	records  bool    // its arguments are records
	settings []param // its arguments are NAME=VALUE
	options  []param
	summary  message

	check func(*parser, *command) *Error // what the fields above cannot express; may be nil
	run   func(*Session, *command) *Error
}

var (
	acksOption       = param{name: "--acks", kind: kindAcks, hint: "A"}
	dropOption       = param{name: "--drop", kind: kindChoice, hint: "request|ack"}
	crashAfterOption = param{name: "--crash-after", kind: kindChoice, hint: sim.StageNames}
	keepOption       = param{name: "--keep", kind: kindInt, hint: "BYTES"}
)

var specs = []spec{
	{
		name: "config", run: (*Session).configure, check: checkConfig,
		settings: []param{
			{name: "fsync", kind: kindOnOff},
			{name: "snapshots", kind: kindOnOff},
			{name: "fencing", kind: kindOnOff},
			{name: "producer.id.expiration.ms", kind: kindInt, min: 1, max: math.MaxInt32},
			{name: "segment.bytes", kind: kindInt, min: 1, max: math.MaxInt32},
			{name: "segment.ms", kind: kindInt, min: 1},
			{name: "segment.index.bytes", kind: kindInt, min: 24, max: math.MaxInt32},
			{name: "index.interval.bytes", kind: kindInt, min: 1, max: math.MaxInt32},
			{name: "max.message.bytes", kind: kindInt, min: 1, max: math.MaxInt32},
		},
		summary: message{"set up the broker, before any other command",
			"ตั้งค่า broker ต้องมาก่อนคำสั่งอื่น"},
	},
	{
		name: "producer", run: (*Session).startProducer,
		args:    []param{{name: "NAME", kind: kindName}},
		options: []param{{name: "--idempotent"}, acksOption},
		summary: message{"start or restart a producer, and make it the current one",
			"เริ่มหรือ restart producer แล้วใช้ตัวนี้ส่ง batch ถัดไป"},
	},
	{
		name: "send", run: (*Session).send, check: checkFaults, records: true,
		options: []param{{name: "--from", kind: kindName, hint: "NAME"}, acksOption,
			{name: "--seq", kind: kindInt, hint: "N", max: math.MaxInt32},
			{name: "--epoch", kind: kindInt, hint: "N", max: math.MaxInt16}, dropOption,
			crashAfterOption, keepOption},
		summary: message{"send one batch; a record is KEY=VALUE, or VALUE alone",
			"ส่งหนึ่ง batch เขียน record เป็น KEY=VALUE หรือ VALUE อย่างเดียว"},
	},
	{
		name: "resend", run: (*Session).resend, check: checkFaults,
		args:    []param{{name: "N", kind: kindInt, min: 1, optional: true}},
		options: []param{dropOption, crashAfterOption, keepOption},
		summary: message{"send the Nth batch again, byte for byte; by default the last",
			"ส่ง batch ที่ N ซ้ำแบบเดิมทุก byte ถ้าไม่ระบุคือ batch ล่าสุด"},
	},
	{
		name: "fetch", run: (*Session).fetch,
		args:    []param{{name: "OFFSET", kind: kindInt, min: math.MinInt64}},
		options: []param{{name: "--max-bytes", kind: kindInt, hint: "N"}},
		summary: message{"read from an offset, as a consumer does",
			"อ่านตั้งแต่ offset ที่ระบุ แบบเดียวกับ consumer"},
	},
	{
		name: "fsync", run: (*Session).fsync,
		summary: message{"write the page cache to disk", "เขียนข้อมูลใน page cache ลง disk"},
	},
	{
		name: "roll", run: (*Session).roll,
		summary: message{"start a new segment", "ขึ้น segment ใหม่"},
	},
	{
		name: "wait", run: (*Session).wait,
		args: []param{{name: "DURATION", kind: kindDuration}},
		summary: message{"advance the clock, for example by 500ms, 30s or 7d",
			"เดินนาฬิกาไปข้างหน้า เช่น 500ms, 30s หรือ 7d"},
	},
	{
		name: "crash", run: (*Session).crash,
		options: []param{keepOption},
		summary: message{"cut the power; --keep lets that many unsynced bytes survive",
			"ดึงปลั๊ก ใช้ --keep กำหนดจำนวน byte ที่ยังไม่ sync แต่รอดมาได้"},
	},
	{
		name: "tear", run: (*Session).tear,
		args: []param{{name: "BYTES", kind: kindInt}},
		summary: message{"while the broker is down, remove bytes from the end of the log",
			"ตัด byte ออกจากท้าย log ใช้ตอน broker ดับ"},
	},
	{
		name: "flip", run: (*Session).flip,
		args: []param{{name: "POSITION", kind: kindInt}},
		summary: message{"while the broker is down, flip a byte's lowest bit in the last segment",
			"กลับ bit ต่ำสุดของ byte หนึ่งใน segment สุดท้าย ใช้ตอน broker ดับ"},
	},
	{
		name: "restart", run: (*Session).restart,
		options: []param{{name: "--no-truncate"}},
		summary: message{"start the broker and recover the log; a running one stops cleanly first",
			"เปิด broker แล้วกู้ log ถ้ายังทำงานอยู่จะปิดตามปกติก่อน"},
	},
	{
		name: "show", run: (*Session).show, check: checkShow,
		args: []param{{name: "argument", kind: kindChoice, hint: "log|producers|files|batch"},
			{name: "OFFSET", kind: kindInt, optional: true}},
		summary: message{"print the log, the producers, the files, or the batch at an offset",
			"แสดง log, producer, file หรือ batch ที่ offset นั้น"},
	},
	{
		name: "expect", run: (*Session).expect,
		settings: []param{
			{name: "log-start", kind: kindInt},
			{name: "log-end", kind: kindInt},
			{name: "high-watermark", kind: kindInt},
			{name: "segments", kind: kindInt},
			{name: "error", kind: kindError},
			{name: "verdict", kind: kindVerdict},
			{name: "base-offset", kind: kindInt, min: -1},
			{name: "values", kind: kindValues},
			{name: "offsets", kind: kindOffsets},
		},
		summary: message{"check the log, the last request or the last fetch",
			"ตรวจค่าของ log, request ล่าสุด หรือ fetch ล่าสุด"},
	},
}

// synonyms are what people try for a command, and the command that does it.
var synonyms = [][2]string{{"produce", "send"}, {"write", "send"}, {"retry", "resend"},
	{"consume", "fetch"}, {"read", "fetch"}, {"sleep", "wait"}, {"kill", "crash"},
	{"start", "restart"}, {"sync", "fsync"}, {"flush", "fsync"}, {"assert", "expect"}}

func checkConfig(p *parser, c *command) *Error {
	if p.started {
		return p.fail(c.column, errLateConfig)
	}
	return nil
}

func checkFaults(p *parser, c *command) *Error {
	if crash := c.get("--crash-after"); crash.param != nil && c.get("--drop").text == "request" {
		return p.fail(crash.column, errDropAndCrash)
	}
	if keep := c.get("--keep"); keep.param != nil && !c.has("--crash-after") {
		return p.fail(keep.column, errKeep)
	}
	return nil
}

func checkShow(p *parser, c *command) *Error {
	switch offset, isBatch := c.get("OFFSET"), c.get("argument").text == "batch"; {
	case isBatch && offset.param == nil:
		return p.fail(c.column, errMissing, "OFFSET", "show batch OFFSET")
	case !isBatch && offset.param != nil:
		return p.fail(offset.column, errExtra, offset.text, "show "+c.get("argument").text)
	}
	return nil
}
