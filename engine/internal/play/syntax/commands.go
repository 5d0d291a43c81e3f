package syntax

import (
	"math"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
)

// spec describes a command. Parsing, help and completion all come from it, and a test compares it
// with the reference page.
type spec struct {
	name     string
	args     []param // by position
	words    string  // what the first argument may be instead of a number, separated by bars
	records  bool    // its arguments are records
	settings []param // its arguments are NAME=VALUE
	options  []param
	summary  message

	check func(*Parser, *Command) *Error // what the fields above cannot express; may be nil
}

var (
	acksOption       = param{name: "--acks", kind: kindAcks, hint: "A"}
	dropOption       = param{name: "--drop", kind: kindChoice, hint: "request|ack"}
	crashAfterOption = param{name: "--crash-after", kind: kindChoice, hint: event.StageNames,
		placeholder: "STAGE"}
	keepOption = param{name: "--keep", kind: kindSize, hint: "BYTES"}
	fromOption = param{name: "--from", kind: kindName, hint: "producer", placeholder: "NAME"}
	onOption   = param{name: "--on", kind: kindChoice, hint: BrokerNames, placeholder: "BROKER"}

	// These choose the consumer, or the group.
	fromConsumer = param{name: "--from", kind: kindName, hint: "consumer", placeholder: "NAME"}
	groupOption  = param{name: "--group", kind: kindName, hint: "group", placeholder: "G"}
	memberArg    = []param{{name: "NAME", kind: kindName, hint: "consumer"}}

	// These choose the log that a command acts on.
	topicOption = param{name: "--topic", kind: kindName, hint: "topic", placeholder: "NAME"}
	logOptions  = []param{topicOption, {name: "--partition", kind: kindInt, hint: "P"}}

	brokerArg      = param{name: "BROKER", kind: kindChoice, hint: BrokerNames}
	optionalBroker = []param{{name: "BROKER", kind: kindChoice, hint: BrokerNames, optional: true}}
	optionalCount  = []param{{name: "N", kind: kindInt, min: 1, optional: true}}
)

// onLog returns a command's own options, followed by those that choose its log.
func onLog(own ...param) []param { return append(own, logOptions...) }

var specs = []spec{
	{
		name: "config", check: checkConfig, settings: settings,
		summary: message{"set up the brokers, before any other command",
			"ตั้งค่า broker ต้องมาก่อนคำสั่งอื่น"},
	},
	{
		name: "topic", check: checkTopic, settings: topicSettings,
		args: []param{{name: "NAME", kind: kindName, hint: "topic"}},
		summary: message{"create a topic, or add partitions to one with partitions=N",
			"สร้าง topic หรือเพิ่ม partition ให้ topic เดิมด้วย partitions=N"},
	},
	{
		name: "producer", check: checkProducer,
		args: []param{{name: "NAME", kind: kindName, hint: "producer"}},
		options: []param{{name: "--idempotent"}, acksOption, {name: "--transactional"},
			{name: "--id", kind: kindName, hint: "transactional id", placeholder: "ID"}},
		summary: message{"start or restart a producer, and make it the current one",
			"เริ่มหรือ restart producer แล้วใช้ตัวนี้ส่ง batch ถัดไป"},
	},
	{
		name: "send", check: checkFaults, records: true,
		options: append(onLog(fromOption, acksOption,
			param{name: "--seq", kind: kindInt, hint: "N", max: math.MaxInt32},
			param{name: "--epoch", kind: kindInt, hint: "N", max: math.MaxInt16}, dropOption,
			crashAfterOption, keepOption,
			param{name: "--spacing", kind: kindDuration, hint: "DURATION"}, delayOption),
			jsonOption),
		summary: message{"send records as a batch; a record is KEY=VALUE, or VALUE alone",
			"ส่ง record เป็น batch เขียน record เป็น KEY=VALUE หรือ VALUE อย่างเดียว"},
	},
	{
		name: "delete", check: checkDelete,
		args:    []param{{name: "KEY", kind: kindKey}},
		options: onLog(fromOption, acksOption, dropOption, crashAfterOption, keepOption),
		summary: message{"send a tombstone: a record with this key and a null value",
			"ส่ง tombstone คือ record ที่มี key นี้และ value เป็น null"},
	},
	{
		name: "resend", check: checkFaults,
		args:    optionalCount,
		options: []param{dropOption, crashAfterOption, keepOption},
		summary: message{"send the Nth batch again, byte for byte; by default the last",
			"ส่ง batch ที่ N ซ้ำแบบเดิมทุก byte ถ้าไม่ระบุคือ batch ล่าสุด"},
	},
	{
		name: "txn", check: checkTxn, args: txnArgs, options: txnOptions,
		summary: message{"begin, commit or abort a transaction, or add a consumer's offsets to it",
			"เริ่ม commit หรือ abort transaction หรือใส่ offset ของ consumer เข้าไปด้วย"},
	},
	{
		name: "deliver",
		summary: message{"let the requests that --delay has kept in the network arrive",
			"ปล่อย request ที่ --delay ค้างไว้ใน network ให้ไปถึงปลายทาง"},
	},
	{
		name: "fetch", words: "earliest|latest",
		args: []param{{name: "OFFSET", kind: kindInt, min: math.MinInt64}},
		options: onLog(param{name: "--max-bytes", kind: kindSize, hint: "N"},
			param{name: "--min-bytes", kind: kindSize, hint: "N", max: math.MaxInt32},
			param{name: "--max-wait", kind: kindDuration, hint: "DURATION"}, isolationOption,
			fromConsumer),
		summary: message{"read from an offset, as a consumer does; the fetch can wait for data",
			"อ่านตั้งแต่ offset ที่ระบุ แบบเดียวกับ consumer และให้รอข้อมูลได้"},
	},
	{
		name: "lookup",
		args: []param{{name: "OFFSET", kind: kindInt}}, options: onLog(onOption),
		summary: message{"find an offset through the index, and count the bytes read",
			"หา offset ผ่าน index แล้วนับว่าอ่านไปกี่ byte"},
	},
	{
		name: "consumer", check: checkConsumer, args: memberArg,
		options: []param{topicOption, groupOption, {name: "--auto-commit"},
			{name: "--instance", kind: kindName, hint: "ID"}, isolationOption},
		summary: message{"start or restart a consumer at its committed offset, or a member of a group",
			"เริ่มหรือ restart consumer จาก offset ที่ commit ไว้ ใส่ --group เพื่อเข้า group"},
	},
	{
		name: "poll", args: optionalCount,
		options: onLog(fromConsumer),
		summary: message{"fetch the consumer's next N records; by default all",
			"ให้ consumer ดึง N record ถัดไป ถ้าไม่ระบุคือทั้งหมด"},
	},
	{
		name: "process", args: optionalCount,
		options: []param{fromConsumer,
			{name: "--to", kind: kindName, hint: "topic", placeholder: "TOPIC"}, {name: "--sms"}},
		summary: message{"process N of the polled records; by default all",
			"process record ที่ poll มา N ตัว ถ้าไม่ระบุคือทั้งหมด"},
	},
	{
		name:    "commit",
		options: onLog(fromConsumer),
		summary: message{"commit the consumer's position", "commit position ของ consumer"},
	},
	{
		name: "seek", words: "earliest|latest",
		args: []param{{name: "OFFSET", kind: kindInt}}, options: onLog(fromConsumer),
		summary: message{"move the consumer's position, without a commit",
			"ย้าย position ของ consumer โดยยังไม่ commit"},
	},
	{
		name: "rebalance",
		summary: message{"let all running members join their groups and get their partitions",
			"ให้ member ทุกตัวที่ทำงานอยู่ join group แล้วรับ partition ของตัวเอง"},
	},
	{
		name: "leave", args: memberArg,
		summary: message{"close a member cleanly, so that it leaves its group",
			"ปิด member ตามปกติ และออกจาก group"},
	},
	{
		name: "freeze", args: memberArg,
		summary: message{"stop a member's process, heartbeats included",
			"ทำให้ member ค้าง ไม่ส่งแม้แต่ heartbeat"},
	},
	{
		name: "thaw", args: memberArg,
		summary: message{"let a frozen member continue with what it believed",
			"ให้ member ที่ค้างอยู่ทำงานต่อ โดยยังเข้าใจว่าทุกอย่างเหมือนเดิม"},
	},
	{
		name: "fsync", args: optionalBroker,
		options: onLog(),
		summary: message{"write the page cache to disk", "เขียนข้อมูลใน page cache ลง disk"},
	},
	{
		name: "roll", args: optionalBroker,
		options: onLog(),
		summary: message{"start a new segment", "ขึ้น segment ใหม่"},
	},
	{
		name: "retain", args: optionalBroker,
		options: onLog(),
		summary: message{"delete the segments that exceed the retention limits",
			"ลบ segment ที่เกินขีดจำกัดของ retention"},
	},
	{
		name: "compact", check: checkCompact, args: optionalBroker,
		options: onLog(param{name: "--crash-after", kind: kindChoice, hint: event.SwapSteps,
			placeholder: "STEP"}, param{name: "--offsets"}),
		summary: message{"keep only each key's last record in the older segments",
			"เก็บแค่ record ล่าสุดของแต่ละ key ใน segment เก่า"},
	},
	{
		name: "wait",
		args: []param{{name: "DURATION", kind: kindDuration}},
		summary: message{"advance the clock, for example by 500ms, 30s or 7d",
			"เดินนาฬิกาไปข้างหน้า เช่น 500ms, 30s หรือ 7d"},
	},
	{
		name: "crash", args: optionalBroker,
		options: []param{keepOption},
		summary: message{"cut the power; --keep lets that many unsynced bytes survive",
			"ดึงปลั๊ก ใช้ --keep กำหนดจำนวน byte ที่ยังไม่ sync แต่รอดมาได้"},
	},
	{
		name: "tear",
		args: []param{{name: "BYTES", kind: kindSize}}, options: onLog(onOption),
		summary: message{"while the broker is down, remove bytes from the end of the log",
			"ตัด byte ออกจากท้าย log ใช้ตอน broker ดับ"},
	},
	{
		name: "flip",
		args: []param{{name: "POSITION", kind: kindSize}}, options: onLog(onOption),
		summary: message{"while the broker is down, flip a byte's lowest bit in the last segment",
			"กลับ bit ต่ำสุดของ byte หนึ่งใน segment สุดท้าย ใช้ตอน broker ดับ"},
	},
	{
		name: "restart", check: checkRestart, args: optionalBroker, words: Coordinator,
		options: []param{{name: "--no-truncate"}},
		summary: message{"start the broker and recover the log; a running one stops cleanly first",
			"เปิด broker แล้วกู้ log ถ้ายังทำงานอยู่จะปิดตามปกติก่อน"},
	},
	{
		name: "replicate", args: optionalBroker,
		options: onLog(),
		summary: message{"make a follower fetch once; by default, all fetch until caught up",
			"ให้ follower fetch หนึ่งครั้ง ถ้าไม่ระบุคือทุกตัวจนไม่มีอะไรเปลี่ยน"},
	},
	{
		name: "isolate", args: optionalBroker,
		summary: message{"cut a broker off from the others", "ตัดการติดต่อของ broker กับตัวอื่น"},
	},
	{
		name: "heal", args: optionalBroker,
		summary: message{"reconnect an isolated broker; by default all",
			"ให้ broker กลับมาติดต่อตัวอื่นได้ ถ้าไม่ระบุคือทุกตัว"},
	},
	{
		name: "elect", args: []param{brokerArg},
		options: onLog(param{name: "--unclean"}),
		summary: message{"make a running broker the leader; one outside the ISR needs --unclean",
			"ตั้ง broker ที่ทำงานอยู่เป็น leader ถ้าอยู่นอก ISR ต้องใส่ --unclean"},
	},
	{
		name: "show", check: checkShow, options: onLog(onOption),
		args: []param{{name: "argument", kind: kindChoice,
			hint: "log|producers|files|index|batch|replicas|consumers|offsets|partitions|groups|" +
				"transactions"},
			{name: "OFFSET", kind: kindInt, optional: true}},
		summary: message{"print the log, the batch at an offset, or other state",
			"แสดง log, batch ที่ offset นั้น หรือสถานะอื่น"},
	},
	{
		name: "expect", check: checkExpect, settings: expectations,
		options: append(onLog(onOption, fromConsumer, groupOption), anyOrderOption),
		summary: message{"check the log, the cluster, the consumer or the last request",
			"ตรวจค่าของ log, cluster, consumer หรือ request ล่าสุด"},
	},
}

func checkConfig(p *Parser, c *Command) *Error {
	if p.started {
		return p.fail(c.Column, errLateConfig)
	}
	return nil
}

func checkTopic(p *Parser, c *Command) *Error {
	switch name := c.Get("NAME"); {
	case meta.CheckName(name.Text) == nil:
		return nil
	case strings.Contains(name.Text, "="):
		return p.fail(name.Column, errMissing, "NAME", c.synopsis())
	default:
		return p.fail(name.Column, errTopicName)
	}
}

func checkFaults(p *Parser, c *Command) *Error {
	if crash := c.Get("--crash-after"); crash.Given() && c.Get("--drop").Text == "request" {
		return p.fail(crash.Column, errDropAndCrash)
	}
	if keep := c.Get("--keep"); keep.Given() && !c.Has("--crash-after") {
		return p.fail(keep.Column, errKeep)
	}
	return checkDelay(p, c, "--drop", "--crash-after")
}

func checkDelete(p *Parser, c *Command) *Error {
	c.Batch = []batch.NewRecord{{Key: c.Get("KEY").Data}}
	return checkFaults(p, c)
}

func checkConsumer(p *Parser, c *Command) *Error {
	for _, name := range []string{"--auto-commit", "--instance"} {
		if c.Has(name) && !c.Has(groupOption.name) {
			return p.fail(c.Get(name).Column, errNeedsGroup, name)
		}
	}
	return nil
}

func checkRestart(p *Parser, c *Command) *Error {
	if v := c.Get("--no-truncate"); v.Given() && c.Broker().Text == Coordinator {
		return p.fail(v.Column, errExtra, v.name, "restart "+Coordinator)
	}
	return nil
}

func checkShow(p *Parser, c *Command) *Error {
	switch offset, isBatch := c.Get("OFFSET"), c.Get("argument").Text == "batch"; {
	case isBatch && !offset.Given():
		return p.fail(c.Column, errMissing, "OFFSET", "show batch OFFSET")
	case !isBatch && offset.Given():
		return p.fail(offset.Column, errExtra, offset.Text, "show "+c.Get("argument").Text)
	}
	return nil
}

func checkCompact(p *Parser, c *Command) *Error {
	if c.Has("--offsets") && len(c.Values) > 1 {
		return p.fail(c.Get("--offsets").Column, errOffsetsOnly)
	}
	return nil
}
