package transcript

import (
	"kaenlog/engine/internal/event"
)

// Requests.
var (
	verbatim = message{"{0}", "{0}"}

	startsPlain = message{"{0} starts without a producer id, acks={1}",
		"{0} เริ่มทำงานโดยไม่มี producer id, acks={1}"}
	startsWithID = message{"{0} starts with producer id {1}, acks={2}",
		"{0} เริ่มทำงานด้วย producer id {1}, acks={2}"}
	restartsWithID = message{"{0} restarts with the new producer id {1} and seq 0, acks={2}",
		"{0} restart แล้วได้ producer id ใหม่ {1} เริ่มนับ seq จาก 0, acks={2}"}
	sends = message{"{0} sends batch {1}: {2:record}{3}, {4} bytes, acks={5}",
		"{0} ส่ง batch {1}: {2} record{3}, {4} byte, acks={5}"}
	resends = message{"{0} resends batch {1}: {2:record}{3}, {4} bytes, acks={5}",
		"{0} ส่ง batch {1} ซ้ำ: {2} record{3}, {4} byte, acks={5}"}
	hashesKeys = message{"picks the partition by the key's hash: {0}",
		"เลือก partition จาก hash ของ key: {0}"}
	takesTurn = message{"takes the partitions in turn for records without a key: now {0}",
		"record ที่ไม่มี key จะวนไปทีละ partition รอบนี้คือ {0}"}

	brokerDown = message{"is down, so the request is lost", "ดับอยู่ จึงรับ request ไม่ได้"}
	reads      = message{"reads the request", "อ่าน request แล้ว"}
	assigns    = message{"assigns {0}, and has written nothing yet",
		"กำหนด {0} แล้ว แต่ยังไม่ได้เขียน"}
	oldID  = message{", old id {0}", ", id เดิม {0}"}
	evicts = message{"{0}, which evicts {1}", "{0} ส่วน {1} หลุดออกไป"}

	refusesAcks        = message{"acks must be 0, 1 or all", "acks ต้องเป็น 0, 1 หรือ all"}
	refusesMessageSize = message{"the batch exceeds max.message.bytes",
		"batch ใหญ่เกิน max.message.bytes"}
	refusesSegmentSize = message{"the batch exceeds segment.bytes", "batch ใหญ่เกิน segment.bytes"}
	refusesUnderMinISR = message{"the ISR is below min.insync.replicas, so nothing is written",
		"ISR เหลือน้อยกว่า min.insync.replicas จึงไม่เขียน"}
	refusesKeyless = message{"a compacted topic needs a key in every record: write KEY=VALUE",
		"topic แบบ compact ต้องมี key ทุก record ให้เขียนเป็น KEY=VALUE"}
	refusesTornTail = message{"the log ends in damaged bytes; restart truncates them",
		"ท้าย log ยังมี byte ที่เสียอยู่ ต้อง restart เพื่อตัดทิ้งก่อน"}

	writtenAndSynced = message{"{0} bytes at position {1}, synced; log end {2}",
		"เขียน {0} byte ที่ตำแหน่ง {1} และ sync แล้ว · log end {2}"}
	writtenToCache = message{"{0} bytes at position {1}, in the page cache only; log end {2}",
		"เขียน {0} byte ที่ตำแหน่ง {1} แต่ยังอยู่แค่ใน page cache · log end {2}"}

	ackSuccess = message{"success, base offset {0}", "สำเร็จ ได้ base offset {0}"}
	ackError   = message{"error {1}, {0}", "error {1}, {0}"}
	ackUnasked = message{"none, because acks=0", "ไม่มี เพราะ acks=0"}
	ackMissing = message{"none: the producer cannot tell what happened",
		"ไม่ได้รับ ack ทำให้ producer ไม่รู้ผล"}
	ackTimesOut = message{"none: the producer gives up with REQUEST_TIMED_OUT",
		"ไม่ได้รับ ack ทำให้ producer เลิกรอด้วย REQUEST_TIMED_OUT"}
	ackWaits = message{"waits for the high watermark, now {0}, to pass the batch; ISR {1}",
		"รอให้ high watermark ซึ่งตอนนี้คือ {0} เลย batch นี้ไป · ISR {1}"}
	ackWaitsForOthers = message{"waits for the other batches of the same request",
		"รอ batch อื่นที่อยู่ใน request เดียวกัน"}
	ackOfBatch = message{"(batch {0}) {1}", "(batch {0}) {1}"}
	mayRemain  = message{"; the batch may still be in the log", " แต่ batch อาจยังอยู่ใน log"}
)

// Consumers.
var (
	startsAtBeginning = message{"{0} has no committed offset, so it starts at the log start, {1}",
		"{0} ยังไม่เคย commit จึงเริ่มที่ log start คือ offset {1}"}
	startsAtEnd = message{"{0} has no committed offset, so it starts at the high watermark, {1}",
		"{0} ยังไม่เคย commit จึงเริ่มที่ high watermark คือ offset {1}"}
	startsAtStable = message{
		"{0} has no committed offset, so it starts at the last stable offset, {1}",
		"{0} ยังไม่เคย commit จึงเริ่มที่ last stable offset คือ {1}"}
	forgets = message{"{0} restarts, and forgets its position, {1}",
		"{0} restart จึงลืม position เดิมคือ {1}"}
	forgetsAll = message{"{0} restarts, and forgets its positions",
		"{0} restart จึงลืม position เดิมทั้งหมด"}
	startsAtCommit = message{"{0} starts at its committed offset, {1}",
		"{0} เริ่มที่ offset {1} ซึ่ง commit ไว้"}
	losesRecords = message{"{0:record} committed but never processed: {1}",
		"มี {0} record ที่ commit ไปแล้วแต่ยังไม่ได้ process: {1}"}
	resets = message{"finds position {0} out of range, and resets to the log start, {1}",
		"position {0} อยู่นอกช่วงของ log จึงกลับไปเริ่มที่ log start คือ offset {1}"}
	resetsToEnd = message{"finds position {0} out of range, and resets to the high watermark, {1}",
		"position {0} อยู่นอกช่วงของ log จึงไปเริ่มที่ high watermark คือ offset {1}"}
	resetsToStable = message{
		"finds position {0} out of range, and resets to the last stable offset, {1}",
		"position {0} อยู่นอกช่วงของ log จึงไปเริ่มที่ last stable offset คือ {1}"}
	sendsSMS = message{"{0} sends an SMS for each, which no abort takes back: {1}",
		"{0} ส่ง SMS ออกไป record ละหนึ่งข้อความ ซึ่ง abort เรียกคืนไม่ได้: {1}"}
	seeks       = message{"{0} moves its position from {1} to {2}", "{0} ย้าย position จาก {1} ไปที่ {2}"}
	hasPosition = message{"{0} is at position {1}, with {2:record} to process",
		"{0} อยู่ที่ position {1} มี {2} record รอ process"}
	positionIn    = message{"{0} in {1}", "{0} ใน {1}"}
	processes     = message{"{0} processes {1}", "{0} process {1}"}
	processesNone = message{"{0} has nothing to process; poll fetches more",
		"{0} ไม่มี record รอ process ต้อง poll ก่อน"}
	repeatsRecords = message{"{0:record} processed before: {1}", "มี {0} record ที่ process ซ้ำ: {1}"}
	commits        = message{"{0} commits position {1}, as record {2} of " + event.OffsetsDir,
		"{0} commit position {1} เก็บเป็น record ที่ {2} ของ " + event.OffsetsDir}
)

// Notes on what a learner probably did not mean.
var (
	notePayload = message{"only sequences are compared, so these records are not stored",
		"broker เทียบแค่ seq จึงไม่ได้เก็บ record ชุดนี้"}
	noteAcks = message{"Kafka's clients allow idempotence only with acks=all",
		"client ของ Kafka เปิด idempotence ได้เฉพาะกับ acks=all"}
	noteJSON = message{`double quotes are syntax; to keep them, write "a\"b" for a"b`,
		`เครื่องหมาย " เป็น syntax ถ้าจะเก็บไว้ ให้เขียน a"b เป็น "a\"b"`}
	noteApostrophe = message{"an apostrophe is a letter; only double quotes join words",
		"' นับเป็นตัวอักษรธรรมดา ถ้าค่ามีช่องว่างให้ครอบด้วย \""}
	noteHyphen = message{"{0} is sent as a record; the option is -{0}",
		"ส่ง {0} ไปเป็น record ถ้าหมายถึง option ให้เขียน -{0}"}
)

// The broker and its disk.
var (
	skipsSync = message{"acknowledges a batch without waiting for fsync",
		"ตอบ ack โดยไม่รอ fsync"}
	synced        = message{"syncs {0:byte}", "sync แล้ว {0} byte"}
	nothingToSync = message{"everything is synced already", "sync ครบอยู่แล้ว"}
	rolled        = message{"syncs the old segment and starts {0}",
		"sync segment เดิม แล้วขึ้น segment ใหม่ {0}"}
	emptySegment = message{"the active segment is empty, so it stays",
		"segment ปัจจุบันยังว่าง จึงใช้อันเดิมต่อ"}
	clock = message{"is now {0}", "ตอนนี้คือ {0}"}

	crashLosesNothing = message{"fails; everything written was synced",
		"ไฟดับ แต่ที่เขียนไว้ sync ครบแล้ว"}
	crashLoses = message{"fails and loses {0:unsynced byte}",
		"ไฟดับ ข้อมูลที่ยังไม่ sync หายไป {0} byte"}
	crashKeeps = message{"fails; the disk keeps {0} of {1:unsynced byte}",
		"ไฟดับ ข้อมูลที่ยังไม่ sync เหลือรอด {0} จาก {1} byte"}
	torn    = message{"{0} shrinks from {1} to {2:byte}", "{0} สั้นลงจาก {1} เหลือ {2} byte"}
	flipped = message{"byte {0} ({1}) changes from 0x{2} to 0x{3}",
		"byte {0} ({1}) เปลี่ยนจาก 0x{2} เป็น 0x{3}"}

	stops         = message{"stops cleanly", "ปิดตามปกติ"}
	stopsAndSyncs = message{"syncs {0:byte} and stops cleanly", "sync {0} byte แล้วปิดตามปกติ"}
	starts        = message{"starts with log end {0} and {1:segment}",
		"เปิดแล้ว · log end {0}, {1} segment"}
	rebuilt = message{"{1} is rebuilt for producer id {0}",
		"สร้าง window ของ producer id {0} ขึ้นใหม่: {1}"}
	savesSnapshot = message{"saves {1:producer} in {0}", "บันทึก {1} producer ลง {0}"}
	loadsSnapshot = message{"restores {1:producer} from {0}", "โหลด {1} producer จาก {0}"}
	expires       = message{"producer id {0} has expired, so its window is removed",
		"producer id {0} หมดอายุแล้ว จึงลบ window ทิ้ง"}
	truncates = message{"the batch at position {0} {1}; truncates {2:byte} from there",
		"batch ที่ตำแหน่ง {0} {1} จึงตัดทิ้ง {2} byte ตั้งแต่ตรงนั้น"}
	leavesTail = message{"is skipped: {0:unreadable byte} stay from position {1} on",
		"ข้ามการกู้ log จึงยังเหลือ {0} byte ที่อ่านไม่ได้ ตั้งแต่ตำแหน่ง {1}"}
	isIncomplete = message{"is incomplete", "ไม่ครบ"}
	failsCRC     = message{"fails its CRC check", "ตรวจ CRC ไม่ผ่าน"}
	isOutOfOrder = message{"has an offset that does not fit with what precedes it",
		"มี offset ที่ไม่เข้ากับส่วนก่อนหน้า"}
	hasBadHeader = message{"has an invalid header", "มี header ผิดรูปแบบ"}

	segmentSize = message{"{0}, {1:byte}", "{0}, {1} byte"}
	batchPlace  = message{"{0}, {1:byte} at position {2}", "{0}, {1} byte ที่ตำแหน่ง {2}"}
	batchIs     = message{"(the batch {0})", "(batch {0})"}
	hasStable   = message{"last stable offset {0}; high watermark {1}",
		"last stable offset {0} · high watermark {1}"}
	batchIsEmpty  = message{"(empty)", "(ว่าง)"}
	stateSynced   = message{"synced", "sync แล้ว"}
	stateDamaged  = message{"damaged", "เสีย"}
	unsyncedBytes = message{"{0} in the page cache only", "{0} byte ยังอยู่แค่ใน page cache"}
	noWindows     = message{"is down, so it has no windows", "ดับอยู่ จึงไม่มี window"}
	noFiles       = message{"has been down since the partition was created, so it has no files",
		"ดับอยู่ตั้งแต่สร้าง partition นี้ จึงยังไม่มี file"}
	noProducers = message{"none has started yet", "ยังไม่มี"}
)
