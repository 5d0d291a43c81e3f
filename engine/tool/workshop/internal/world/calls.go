package world

import (
	"go.starlark.net/starlark"

	"kaenlog/engine/internal/text/narration"
)

// Call is something that a program can call. No fault strikes at one that is not a method.
type Call struct {
	Name string // "object.method", or the name of a function
	Help narration.Message

	params   []param
	do       func(*Run, arguments) (starlark.Value, error)
	isHelper bool // it only computes, so it does not count towards MaxCalls
}

// calls describes every call, for the interpreter, the help and the pages.
var calls = []Call{
	{
		Name: "network.receive",
		do:   (*Run).receiveBatch,
		Help: message{
			"Returns the next batch, with .producer, .sequence and .count (its number of records). " +
				"The run ends here once every batch is acked.",
			"คืน batch ถัดไป ซึ่งมี .producer, .sequence และ .count (จำนวน record) ถ้าทุก batch ได้ ack แล้ว " +
				"การรันจะจบที่นี่",
		},
	},
	{
		Name:   "network.ack",
		params: []param{{"batch", aBatch}, {"offset", anInteger}},
		do:     (*Run).ack,
		Help: message{
			"Tells the producer that the batch is stored at this offset.",
			"ตอบ producer ว่าเก็บ batch ไว้ที่ offset นี้แล้ว",
		},
	},
	{
		Name:   "network.refuse",
		params: []param{{"batch", aBatch}},
		do:     (*Run).refuse,
		Help: message{
			"Answers with an error. A batch that is refused or unanswered comes again.",
			"ตอบเป็น error โดย batch ที่โดนปฏิเสธหรือไม่ได้คำตอบจะมาใหม่",
		},
	},
	{
		Name:   "log.append",
		params: []param{{"batch", aBatch}},
		do:     (*Run).appendBatch,
		Help: message{
			"Adds the batch to the log, in the page cache (memory, not yet the disk), and returns its " +
				"offset. Each record takes one offset.",
			"เขียน batch ต่อท้าย log ใน page cache (ยังอยู่ใน memory ไม่ได้ลง disk) แล้วคืน offset ของ batch นั้น " +
				"แต่ละ record ใช้หนึ่ง offset",
		},
	},
	{
		Name: "log.sync",
		do:   (*Run).syncLog,
		Help: message{
			"Writes the whole log from the page cache to the disk.",
			"เขียน log ทั้งหมดจาก page cache ลง disk",
		},
	},
	{
		Name: "log.batches",
		do:   (*Run).storedBatches,
		Help: message{
			"Returns all batches in the log, synced or not. Each also has .offset.",
			"คืนทุก batch ใน log ไม่ว่าจะ sync แล้วหรือยัง แต่ละ batch มี .offset ด้วย",
		},
	},
	{
		Name: "file.read",
		do:   (*Run).readFile,
		Help: message{
			"Returns the file's bytes, as a list of numbers.",
			"คืน byte ทั้งหมดของ file เป็น list ของตัวเลข",
		},
	},
	{
		Name:   "file.truncate",
		params: []param{{"size", aPosition}},
		do:     (*Run).truncateFile,
		Help: message{
			"Keeps only the first size bytes of the file.",
			"ตัด file ให้เหลือ size byte แรก",
		},
	},
	{
		Name:     "uint32",
		params:   []param{{"data", aList}, {"at", aPosition}},
		do:       (*Run).readUint32,
		isHelper: true,
		Help: message{
			"Returns the big-endian number in the four bytes data[at:at + 4].",
			"อ่านสี่ byte ที่ data[at:at + 4] เป็นตัวเลขแบบ big-endian",
		},
	},
	{
		Name:     "crc32c",
		params:   []param{{"data", aList}},
		do:       (*Run).checksum,
		isHelper: true,
		Help: message{
			"Returns the CRC-32C checksum of a list of bytes.",
			"คืน checksum แบบ CRC-32C ของ byte ใน list",
		},
	},
	{
		Name: "consumer.poll",
		do:   (*Run).poll,
		Help: message{
			"Returns up to three records from the consumer's position, and moves the position past " +
				"them. A record has .offset and .order.",
			"คืน record ไม่เกินสามตัวจาก position ของ consumer แล้วเลื่อน position ผ่านไป แต่ละ record มี " +
				".offset และ .order",
		},
	},
	{
		Name:   "consumer.seek",
		params: []param{{"offset", aPosition}},
		do:     (*Run).seek,
		Help: message{
			"Moves the position, so that the next poll begins at this offset.",
			"ย้าย position ให้ poll ครั้งถัดไปเริ่มที่ offset นี้",
		},
	},
	{
		Name:   "consumer.commit",
		params: []param{{"offset?", aPosition}},
		do:     (*Run).commitOffset,
		Help: message{
			"Saves the offset at which a restart will begin. Without an offset, it saves the position. " +
				"Returns True, unless another copy of the program has taken over.",
			"บันทึก offset ที่จะเริ่มอ่านเมื่อโปรแกรมเริ่มใหม่ ถ้าไม่ระบุจะใช้ position ปัจจุบัน คำสั่งนี้คืน True แต่จะคืน False " +
				"ถ้าโปรแกรมอีกตัวรับงานไปแล้ว",
		},
	},
	{
		Name: "shop.receive",
		do:   (*Run).receiveOrder,
		Help: message{
			"Returns the next order, or None. An order comes only once, even after a crash.",
			"คืน order ถัดไป หรือ None ถ้าไม่มี แต่ละ order มาครั้งเดียว แม้โปรแกรมจะ crash",
		},
	},
	{
		Name:   "shop.confirm",
		params: []param{{"order", anOrder}},
		do:     (*Run).confirm,
		Help: message{
			"Tells the customer that the order is accepted.",
			"ยืนยันกับลูกค้าว่ารับ order แล้ว",
		},
	},
	{
		Name:   "kitchen.cook",
		params: []param{{"order", anOrder}},
		do:     (*Run).cook,
		Help: message{
			"Cooks the order and returns True. For an order that cannot be cooked, it returns False " +
				"every time.",
			"ทำอาหารตาม order แล้วคืน True ถ้าเป็น order ที่ทำไม่ได้จะคืน False ทุกครั้ง",
		},
	},
	{
		Name:   "cooks.start",
		params: []param{{"record", aRecord}},
		do:     (*Run).startCooking,
		Help: message{
			"Starts to cook the record's order in the background. " +
				"It is finished only once cooks.wait() has returned it. A crash drops unfinished work.",
			"เริ่มทำ order ของ record นี้อยู่เบื้องหลัง จะนับว่าเสร็จเมื่อ cooks.wait() คืน record นี้มา ถ้า crash " +
				"งานที่ยังไม่เสร็จจะหายไป",
		},
	},
	{
		Name: "cooks.wait",
		do:   (*Run).waitForCooks,
		Help: message{
			"Finishes one order, usually the oldest, and returns its record. " +
				"Returns None if nothing is cooking.",
			"รอจนเสร็จหนึ่ง order ซึ่งปกติคืออันที่เริ่มก่อน แล้วคืน record ของ order นั้น ถ้าไม่มีงานค้างจะคืน None",
		},
	},
	{
		Name:   "producer.send",
		params: []param{{"topic", aString}, {"order", anOrder}},
		do:     (*Run).send,
		Help: message{
			"Writes the order to a topic. Returns True once it is acked, or False after a timeout.",
			"ส่ง order เข้า topic คืน True เมื่อได้ ack หรือ False เมื่อ timeout",
		},
	},
	{
		Name:   "bank.charge",
		params: []param{{"order", anOrder}, {"key?", anything}},
		do:     (*Run).charge,
		Help: message{
			"Returns True once the order is charged, or False after a timeout. " +
				"The key is any value that you choose to name this charge. " +
				"If the bank has seen it before, it charges nothing and returns True.",
			"คืน True เมื่อตัดเงินแล้ว หรือ False เมื่อ timeout ส่วน key คือค่าที่คุณตั้งเองเพื่อระบุรายการนี้ " +
				"ถ้าธนาคารเคยเห็น key นี้แล้ว จะไม่ตัดเงินและคืน True",
		},
	},
	{
		Name:   "db.get",
		params: []param{{"table", aString}, {"key", anything}},
		do:     (*Run).dbGet,
		Help: message{
			"Returns a copy of the value, or None. Any string names a table.",
			"คืนสำเนาของค่า ถ้าไม่พบ key จะคืน None ส่วนชื่อตารางเป็น string อะไรก็ได้",
		},
	},
	{
		Name:   "db.put",
		params: []param{{"table", aString}, {"key", anything}, {"value", anything}},
		do:     (*Run).dbPut,
		Help: message{
			"Saves a copy of the value. Outside a transaction, each write is durable at once.",
			"บันทึกสำเนาของค่า ถ้าอยู่นอก transaction การเขียนแต่ละครั้งจะบันทึกถาวรทันที",
		},
	},
	{
		Name:   "db.add",
		params: []param{{"table", aString}, {"key", anything}, {"n", aNumber}},
		do:     (*Run).dbAdd,
		Help: message{
			"Adds n to the value, which starts at 0.",
			"บวก n เข้ากับค่าเดิม ซึ่งเริ่มที่ 0",
		},
	},
	{
		Name:   "db.delete",
		params: []param{{"table", aString}, {"key", anything}},
		do:     (*Run).dbDelete,
		Help: message{
			"Removes the key, if it is there.",
			"ลบ key นี้ถ้ามีอยู่",
		},
	},
	{
		Name:   "db.values",
		params: []param{{"table", aString}},
		do:     (*Run).dbValues,
		Help: message{
			"Returns the table's values, in the order in which their keys were inserted.",
			"คืนทุกค่าในตาราง เรียงตามลำดับที่เพิ่ม key เข้าไป",
		},
	},
	{
		Name: "db.begin",
		do:   (*Run).dbBegin,
		Help: message{
			"Begins a transaction, which a crash rolls back. Only one runs at a time.",
			"เริ่ม transaction ซึ่งจะ rollback ถ้า crash และรันได้ทีละหนึ่ง transaction",
		},
	},
	{
		Name: "db.commit",
		do:   (*Run).dbCommit,
		Help: message{
			"Saves all of the transaction's writes together.",
			"บันทึกทุกอย่างที่เขียนใน transaction พร้อมกัน",
		},
	},
	{
		Name: "db.rollback",
		do:   (*Run).dbRollback,
		Help: message{
			"Discards the transaction's writes.",
			"ยกเลิกทุกอย่างที่เขียนใน transaction",
		},
	},
	{
		Name:   "exit",
		params: []param{{"status?", anything}},
		do:     (*Run).exit,
		Help: message{
			"Starts the program again at its first line, with no variables, whatever the status. " +
				"To stop for good, let the program reach its end.",
			"เริ่มโปรแกรมใหม่จากบรรทัดแรกโดยไม่เหลือตัวแปรเดิม ไม่ว่า status จะเป็นอะไร ถ้าจะหยุดจริง " +
				"ให้ปล่อยโปรแกรมทำงานจนจบ",
		},
	},
}
