package kafkanote

// frameMessages are the notes on an edited frame. README.md lists the ids.
var frameMessages = []message{emptyResponse, bytesLeftOver, otherRequest, bytesBehindFrame,
	partitionTwice, nullRecords, compressedBatch, offsetDeltas, negativeEpoch, unknownServerError}

var (
	emptyResponse = message{"empty-response",
		"Kafka would keep the connection open. It ignores the {0:byte} left over, finds no partition " +
			"in the request, writes nothing, and sends a response without results.",
		"ถ้าเป็น Kafka จะไม่ปิด connection เพราะไม่สนใจ {0} byte ที่เหลือ และเมื่อไม่พบ partition ใน " +
			"request ก็จะไม่เขียนอะไร แล้วส่ง response ที่ไม่มีผลลัพธ์กลับมา"}
	bytesLeftOver = message{"bytes-left-over",
		"Kafka would ignore the {0:byte} left over, and go on with the request that it has read. " +
			"This broker closes the connection, so that a misread frame cannot pass unnoticed.",
		"ถ้าเป็น Kafka จะไม่สนใจ {0} byte ที่เหลือ แล้วทำงานต่อด้วย request ที่อ่านได้ " +
			"แต่ broker ตัวนี้ปิด connection เพื่อไม่ให้ frame ที่อ่านผิดตำแหน่งหลุดไปเงียบ ๆ"}
	otherRequest = message{"other-request",
		"Kafka also has other APIs, and reads Produce versions 3 to 13. It may answer this frame if " +
			"it has that API and version, and the bytes make sense as such a request.",
		"Kafka มี API อื่นด้วย และอ่าน Produce ได้ตั้งแต่ version 3 ถึง 13 จึงอาจตอบ frame นี้ " +
			"ถ้ารองรับ API กับ version ที่ระบุ และอ่าน byte เหล่านี้เป็น request แบบนั้นได้"}
	bytesBehindFrame = message{"bytes-behind-frame",
		"Kafka would go on to read the {0:byte} behind this frame, and handle any request there too. " +
			"Here the broker reads one frame for each request command.",
		"ถ้าเป็น Kafka จะอ่านอีก {0} byte ที่ตามหลัง frame นี้ต่อ และถ้าเป็น request ก็จะประมวลผลด้วย " +
			"แต่ที่นี่ broker อ่านแค่ frame เดียวต่อคำสั่ง request หนึ่งครั้ง"}
	partitionTwice = message{"partition-twice",
		"Kafka does not refuse a request for naming a partition twice. It appends at most one of " +
			"those batches, and has only one result for the partition.",
		"Kafka ไม่ปฏิเสธ request เพียงเพราะระบุ partition ซ้ำ แต่จะเขียนอย่างมากแค่ batch เดียว " +
			"และมีผลลัพธ์ให้ partition นั้นแค่อันเดียว"}
	nullRecords = message{"null-records",
		"Kafka 4.1.0 would never answer this request, because null records cause an exception that " +
			"it does not handle.",
		"ถ้าเป็น Kafka 4.1.0 จะไม่ตอบ request นี้เลย เพราะ records ที่เป็น null ทำให้เกิด exception " +
			"ที่ไม่มีใครจัดการ"}
	compressedBatch = message{"compressed-batch",
		"Kafka accepts gzip, snappy, lz4 and zstd. If the records are not really compressed as " +
			"attributes say, it refuses the batch, often with UNKNOWN_SERVER_ERROR (-1).",
		"Kafka รับ gzip, snappy, lz4 และ zstd แต่ถ้า record ไม่ได้บีบอัดจริงตามที่ attributes บอก " +
			"ก็จะปฏิเสธ batch ซึ่งมักได้ UNKNOWN_SERVER_ERROR (-1)"}
	offsetDeltas = message{"offset-deltas",
		"Kafka does not check the offset deltas of an uncompressed batch. So it can store a record " +
			"at another offset than it reports, or two records at one offset.",
		"Kafka ไม่ตรวจ offset delta ของ batch ที่ไม่ได้บีบอัด record จึงอาจไปอยู่คนละ offset กับที่ตอบ " +
			"หรือสอง record อาจได้ offset เดียวกัน"}
	negativeEpoch = message{"negative-epoch",
		"Kafka would refuse the producer epoch {0} with INVALID_PRODUCER_EPOCH (47), because it " +
			"takes -1 as the epoch of a producer that it has not seen.",
		"ถ้าเป็น Kafka จะปฏิเสธ producer epoch {0} ด้วย INVALID_PRODUCER_EPOCH (47) เพราะถือว่า " +
			"producer ที่ยังไม่เคยเห็นมี epoch เป็น -1"}
	unknownServerError = message{"unknown-server-error",
		"Kafka would refuse this batch too, but has no error code for the fault, and answers " +
			"UNKNOWN_SERVER_ERROR (-1).",
		"Kafka ก็ปฏิเสธ batch นี้ แต่ไม่มี error code สำหรับกรณีนี้ จึงตอบ UNKNOWN_SERVER_ERROR (-1)"}
)
