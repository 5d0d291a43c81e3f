package syntax

import (
	"math"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/event"
)

// spec describes a command. Parsing, help and completion all come from it, and a test compares it
// with the reference page.
type spec struct {
	name     string
	args     []param // by position
	words    string  // what the last argument may be instead of a number, separated by bars
	records  bool    // its arguments are records
	settings []param // its arguments are NAME=VALUE
	options  []param
	summary  message
	mode     Mode // if only one has it

	// samples are the lines for which a story reports whether they could run next. {broker},
	// {consumer}, {producer} and {group} stand for each actor of that kind, and for none.
	samples []string

	isReadOnly   bool // it changes nothing, so every lesson allows it
	isDeliberate bool // nobody would try it without thinking, so Uses leaves it out
	startsClient bool // it can add a client or a group to the story

	check func(*Parser, *Command) *Error // what the fields above cannot express; may be nil
}

var (
	acksOption       = param{name: "--acks", kind: kindAcks, hint: "A", mode: stepMode}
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

// wordsFor returns the words that the argument at an index may be instead of its usual value.
func (s *spec) wordsFor(index int) []string {
	if s.words == "" || index != len(s.args)-1 {
		return nil
	}
	return strings.Split(s.words, "|")
}

// onLog returns a command's own options, followed by those that choose its log.
func onLog(own ...param) []param { return append(own, logOptions...) }

var specs = []spec{
	{
		name: "config", check: checkConfig, settings: settings,
		summary: message{"set up the brokers, before any other command",
			"ตั้งค่า broker ต้องมาก่อนคำสั่งอื่น"},
	},
	{
		name: "demo", mode: stepMode, check: checkDemo,
		args: demoArg(), options: demoOptions(demo.Specs()...),
		summary: message{"as the first command: run a demo, and continue on its broker",
			"ใช้เป็นคำสั่งแรก: รัน demo แล้วทำต่อบน broker ของ demo นั้น"},
		samples:      []string{"demo produce"},
		isDeliberate: true,
		startsClient: true,
	},
	{
		name: "topic", check: checkTopic, settings: topicSettings,
		args: []param{{name: "NAME", kind: kindName, hint: "topic"}},
		summary: message{"create a topic, add partitions or, in Kafka mode, change its settings",
			"สร้าง topic หรือเพิ่ม partition และใน Kafka mode ใช้แก้ setting ได้ด้วย"},
		samples: []string{"topic new"},
	},
	{
		name: "producer", check: checkProducer, settings: producerSettings(),
		args: []param{{name: "NAME", kind: kindName, hint: "producer"}},
		options: []param{{name: "--idempotent"}, {name: "--acks", kind: kindAcks, hint: "A"},
			{name: "--transactional", mode: stepMode},
			{name: "--id", kind: kindName, hint: "transactional id", placeholder: "ID", mode: stepMode}},
		summary: message{"start or restart a producer, and make it the current one",
			"เริ่มหรือ restart producer แล้วใช้ตัวนี้ส่ง batch ถัดไป"},
		samples:      []string{"producer app"},
		startsClient: true,
	},
	{
		name: "send", check: checkFaults, records: true,
		options: append(onLog(fromOption, acksOption,
			param{name: "--seq", kind: kindInt, hint: "N", max: math.MaxInt32, mode: stepMode},
			param{name: "--epoch", kind: kindInt, hint: "N", max: math.MaxInt16, mode: stepMode},
			dropOption, crashAfterOption, keepOption,
			param{name: "--spacing", kind: kindDuration, hint: "DURATION", mode: stepMode}, delayOption),
			jsonOption),
		summary: message{"send records as a batch; a record is KEY=VALUE, or VALUE alone",
			"ส่ง record เป็น batch เขียน record เป็น KEY=VALUE หรือ VALUE อย่างเดียว"},
		samples:      []string{"send tea"},
		startsClient: true,
	},
	{
		name: "delete", check: checkDelete,
		args:    []param{{name: "KEY", kind: kindKey}},
		options: onLog(fromOption, acksOption, dropOption, crashAfterOption, keepOption),
		summary: message{"send a tombstone: a record with this key and a null value",
			"ส่ง tombstone คือ record ที่มี key นี้และ value เป็น null"},
		samples:      []string{"delete table1"},
		startsClient: true,
	},
	{
		name: "load", mode: kafkaMode, check: checkLoad, args: []param{rateArg},
		options: []param{fromOption, topicOption,
			{name: "--keys", kind: kindInt, hint: "K", min: 1, max: maxLoadKeys}},
		summary: message{"Kafka mode: send numbered records from now on; load 0 stops",
			"Kafka mode: ส่ง record ที่มีเลขกำกับไปเรื่อย ๆ หยุดด้วย load 0"},
		samples:      []string{"load 1/s", "load 0"},
		startsClient: true,
	},
	{
		name: "resend", mode: stepMode, check: checkFaults,
		args:    optionalCount,
		options: []param{dropOption, crashAfterOption, keepOption},
		summary: message{"send the Nth batch again, byte for byte; by default the last",
			"ส่ง batch ที่ N ซ้ำแบบเดิมทุก byte ถ้าไม่ระบุคือ batch ล่าสุด"},
		samples: []string{"resend"},
	},
	{
		name: "request", mode: stepMode, options: []param{setOption, insertOption, removeOption},
		summary: message{"send a copy of the last frame, with edits; show frame has the positions",
			"ส่งสำเนาของ frame ล่าสุดโดยแก้ byte ได้ ดูตำแหน่งได้จาก show frame"},
		samples:      []string{"request"},
		isDeliberate: true,
	},
	{
		name: "txn", mode: stepMode, check: checkTxn, args: txnArgs, options: txnOptions,
		summary: message{"begin, commit or abort a transaction, or add a consumer's offsets to it",
			"เริ่ม commit หรือ abort transaction หรือใส่ offset ของ consumer เข้าไปด้วย"},
		samples:      []string{"txn begin", "txn commit", "txn abort", "txn offsets"},
		startsClient: true,
	},
	{
		name: "deliver", mode: stepMode,
		summary: message{"let the requests that --delay has kept in the network arrive",
			"ปล่อย request ที่ --delay ค้างไว้ใน network ให้ไปถึงปลายทาง"},
		samples: []string{"deliver"},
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
		samples:      []string{"fetch earliest"},
		startsClient: true,
	},
	{
		name: "lookup",
		args: []param{{name: "OFFSET", kind: kindInt}}, options: onLog(onOption),
		summary: message{"find an offset through the index, and count the bytes read",
			"หา offset ผ่าน index แล้วนับว่าอ่านไปกี่ byte"},
		samples: []string{"lookup 0 --on {broker}"},
	},
	{
		name: "consumer", check: checkConsumer, args: memberArg, settings: consumerSettings(),
		options: []param{topicOption, groupOption, {name: "--auto-commit"},
			{name: "--instance", kind: kindName, hint: "ID"}, isolationOption,
			{name: "--rate", kind: kindRate, hint: "N/s", mode: kafkaMode},
			{name: "--commit", kind: kindChoice, hint: "before|after", mode: kafkaMode},
			failOnOption, onErrorOption},
		summary: message{"start or restart a consumer at its committed offset, or a member of a group",
			"เริ่มหรือ restart consumer จาก offset ที่ commit ไว้ ใส่ --group เพื่อเข้า group"},
		samples:      []string{"consumer reader"},
		startsClient: true,
	},
	{
		name: "rate", mode: kafkaMode, args: []param{memberArg[0], rateArg},
		summary: message{"Kafka mode: change the speed of a consumer, or of a group's members",
			"Kafka mode: เปลี่ยนความเร็วของ consumer หรือของทุก member ใน group"},
		samples: []string{"rate {consumer} 1/s"},
	},
	{
		name: "poll", mode: stepMode, args: optionalCount,
		options: onLog(fromConsumer),
		summary: message{"fetch the consumer's next N records; by default all",
			"ให้ consumer ดึง N record ถัดไป ถ้าไม่ระบุคือทั้งหมด"},
		samples: []string{"poll --from {consumer}"},
	},
	{
		name: "process", mode: stepMode, args: optionalCount,
		options: []param{fromConsumer,
			{name: "--to", kind: kindName, hint: "topic", placeholder: "TOPIC"}, {name: "--sms"}},
		summary: message{"process N of the polled records; by default all",
			"process record ที่ poll มา N ตัว ถ้าไม่ระบุคือทั้งหมด"},
		samples: []string{"process --from {consumer}"},
	},
	{
		name: "commit", mode: stepMode,
		options: onLog(fromConsumer),
		summary: message{"commit the consumer's position", "commit position ของ consumer"},
		samples: []string{"commit --from {consumer}"},
	},
	{
		name: "seek", words: "earliest|latest",
		args: []param{{name: "OFFSET", kind: kindInt}}, options: onLog(fromConsumer),
		summary: message{"move the consumer's position, without a commit",
			"ย้าย position ของ consumer โดยยังไม่ commit"},
		samples: []string{"seek earliest --from {consumer}"},
	},
	{
		name: "rebalance", mode: stepMode,
		summary: message{"let all running members join their groups and get their partitions",
			"ให้ member ทุกตัวที่ทำงานอยู่ join group แล้วรับ partition ของตัวเอง"},
		samples: []string{"rebalance"},
	},
	{
		name: "leave", args: memberArg,
		summary: message{"close a member cleanly, so that it leaves its group",
			"ปิด member ตามปกติ และออกจาก group"},
		samples: []string{"leave {consumer}"},
	},
	{
		name: "freeze", args: memberArg,
		summary: message{"stop a member's process, heartbeats included",
			"ทำให้ member ค้าง ไม่ส่งแม้แต่ heartbeat"},
		samples: []string{"freeze {consumer}"},
	},
	{
		name: "thaw", args: memberArg,
		summary: message{"resume a frozen member, which does not know that it was stopped",
			"ให้ member ที่ค้างอยู่ทำงานต่อ โดยยังเข้าใจว่าทุกอย่างเหมือนเดิม"},
		samples: []string{"thaw {consumer}"},
	},
	{
		name: "fsync", args: optionalBroker,
		options: onLog(),
		summary: message{"write the page cache to disk", "เขียนข้อมูลใน page cache ลง disk"},
		samples: []string{"fsync {broker}"},
	},
	{
		name: "roll", args: optionalBroker,
		options: onLog(),
		summary: message{"start a new segment", "ขึ้น segment ใหม่"},
		samples: []string{"roll {broker}"},
	},
	{
		name: "retain", mode: stepMode, args: optionalBroker,
		options: onLog(),
		summary: message{"delete the segments that exceed the retention limits",
			"ลบ segment ที่เกินขีดจำกัดของ retention"},
		samples: []string{"retain {broker}"},
	},
	{
		name: "compact", mode: stepMode, check: checkCompact, args: optionalBroker,
		options: onLog(param{name: "--crash-after", kind: kindChoice, hint: event.SwapSteps,
			placeholder: "STEP"}, param{name: "--offsets"}),
		summary: message{"keep only each key's last record in the older segments",
			"เก็บแค่ record ล่าสุดของแต่ละ key ใน segment เก่า"},
		samples: []string{"compact {broker}"},
	},
	{
		name: "wait",
		args: []param{{name: "DURATION", kind: kindDuration}},
		summary: message{"advance the clock, for example by 500ms, 30s or 7d",
			"เดินนาฬิกาไปข้างหน้า เช่น 500ms, 30s หรือ 7d"},
		samples: []string{"wait 1s"},
	},
	{
		name: "fault", mode: kafkaMode, check: checkFault, words: "off",
		args: []param{{name: "RULE", kind: kindFault}},
		summary: message{"Kafka mode: drop, delay or fail clients' requests from now on",
			"Kafka mode: ทำให้ request ของ client หาย ช้า หรือได้ error นับจากนี้"},
		samples: []string{"fault Produce,drop-response,once", "fault off"},
	},
	{
		name: "stop", mode: kafkaMode, args: optionalBroker,
		summary: message{"Kafka mode: shut a broker down, after it has handed over",
			"Kafka mode: ปิด broker ตามปกติ โดยส่งต่อหน้าที่ leader ก่อน"},
		samples: []string{"stop {broker}"},
	},
	{
		name: "kill", mode: kafkaMode, check: checkKill,
		args: []param{{name: "NAME", kind: kindName, hint: "process", optional: true}},
		summary: message{"Kafka mode: end a broker, a consumer or a producer at once",
			"Kafka mode: จบ process ของ broker, consumer หรือ producer ทันที"},
		samples: []string{"kill {broker}", "kill {consumer}", "kill {producer}"},
	},
	{
		name: "slow", mode: kafkaMode,
		args: []param{brokerArg, {name: "DURATION", kind: kindDuration}},
		summary: message{"Kafka mode: delay each fetch of a follower, until heal",
			"Kafka mode: ทำให้ทุก fetch ของ follower ช้าลง จนกว่าจะ heal"},
		samples: []string{"slow {broker} 5s"},
	},
	{
		name: "reset", mode: kafkaMode, words: "earliest|latest",
		args:    []param{{name: "GROUP", kind: kindName, hint: "group"}, {name: "OFFSET", kind: kindInt}},
		options: onLog(),
		summary: message{"Kafka mode: set the committed offsets of a group without members",
			"Kafka mode: ตั้ง committed offset ใหม่ให้ group ที่ไม่มี member"},
		samples: []string{"reset {group} earliest"},
	},
	{
		name: "crash", check: checkMachine, args: optionalBroker, words: Controller,
		options: []param{keepOption},
		summary: message{"cut the power; --keep lets that many unsynced bytes survive",
			"ดึงปลั๊ก ใช้ --keep กำหนดจำนวน byte ที่ยังไม่ sync แต่รอดมาได้"},
		samples: []string{"crash {broker}", "crash controller"},
	},
	{
		name: "tear",
		args: []param{{name: "BYTES", kind: kindSize}}, options: onLog(onOption),
		summary: message{"while the broker is down, remove bytes from the end of the log",
			"ตัด byte ออกจากท้าย log ใช้ตอน broker ดับ"},
		samples: []string{"tear 1 --on {broker}"},
	},
	{
		name: "flip",
		args: []param{{name: "POSITION", kind: kindSize}}, options: onLog(onOption),
		summary: message{"while the broker is down, flip a byte's lowest bit in the last segment",
			"กลับ bit ต่ำสุดของ byte หนึ่งใน segment สุดท้าย ใช้ตอน broker ดับ"},
		samples: []string{"flip 0 --on {broker}"},
	},
	{
		name: "restart", check: checkMachine, args: optionalBroker,
		words:   Coordinator + "|" + Controller,
		options: []param{{name: "--no-truncate", mode: stepMode}, {name: "--blank", mode: kafkaMode}},
		summary: message{"start the broker and recover the log; a running one stops cleanly first",
			"เปิด broker แล้วกู้ log ถ้ายังทำงานอยู่จะปิดตามปกติก่อน"},
		samples: []string{"restart {broker}", "restart {broker} --blank", "restart coordinator",
			"restart controller"},
	},
	{
		name: "replicate", mode: stepMode, args: optionalBroker,
		options: onLog(),
		summary: message{"make a follower fetch once; by default, all fetch until caught up",
			"ให้ follower fetch หนึ่งครั้ง ถ้าไม่ระบุคือทุกตัวจนไม่มีอะไรเปลี่ยน"},
		samples: []string{"replicate {broker}"},
	},
	{
		name: "isolate", args: optionalBroker,
		options: []param{{name: "--controller", mode: kafkaMode}},
		summary: message{"cut a broker off from the others", "ตัดการติดต่อของ broker กับตัวอื่น"},
		samples: []string{"isolate {broker}", "isolate {broker} --controller"},
	},
	{
		name: "heal", args: optionalBroker,
		summary: message{"reconnect an isolated broker; by default all",
			"ให้ broker กลับมาติดต่อตัวอื่นได้ ถ้าไม่ระบุคือทุกตัว"},
		samples: []string{"heal {broker}"},
	},
	{
		name: "elect", check: checkElect,
		args: []param{{name: "BROKER", kind: kindChoice, hint: BrokerNames, optional: true,
			mode: stepMode}},
		options: onLog(param{name: "--preferred", mode: kafkaMode}, param{name: "--unclean"}),
		summary: message{"make a running broker the leader; one outside the ISR needs --unclean",
			"ตั้ง broker ที่ทำงานอยู่เป็น leader ถ้าอยู่นอก ISR ต้องใส่ --unclean"},
		samples: []string{"elect {broker}", "elect {broker} --unclean", "elect --preferred"},
	},
	{
		name: "show", check: checkShow, options: onLog(onOption),
		args: []param{{name: "argument", kind: kindChoice,
			hint: "log|producers|files|index|batch|replicas|consumers|offsets|partitions|groups|" +
				"transactions|frame"},
			{name: "OFFSET", kind: kindInt, optional: true}},
		summary: message{"print the log, the batch at an offset, the last frame, or other state",
			"แสดง log, batch ที่ offset นั้น, frame ล่าสุด หรือสถานะอื่น"},
		isReadOnly: true,
	},
	{
		name: "describe",
		args: []param{{name: "argument", kind: kindChoice, hint: "groups|topics"}},
		summary: message{"print the tables of kafka-consumer-groups or kafka-topics",
			"แสดงตารางแบบ kafka-consumer-groups หรือ kafka-topics"},
		isReadOnly: true,
	},
	{
		name: "logs",
		mode: kafkaMode,
		args: []param{{name: "NAME", kind: kindName, hint: "client"}},
		summary: message{"Kafka mode: print what a producer or a consumer has logged",
			"Kafka mode: แสดง log ของ producer หรือ consumer"},
		isReadOnly: true,
	},
	{
		name: "expect", check: checkExpect, settings: expectations,
		options: append(onLog(onOption, fromConsumer, groupOption), anyOrderOption),
		summary: message{"check the log, the cluster, the consumer or the last request",
			"ตรวจค่าของ log, cluster, consumer หรือ request ล่าสุด"},
		isReadOnly: true,
	},
}
