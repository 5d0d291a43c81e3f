package refusal

import (
	"slices"
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/kerr"
	"kaenlog/engine/wire"
)

type message = narration.Message

// The first reason that describes an error counts.
var reasons = slices.Concat(ofFrames, ofRequests, ofBatches, ofRecords, ofLogs)

var maxFrameBytes = strconv.Itoa(wire.MaxFrameBytes)

// ofFrames has what keeps a broker from reading a request.
var ofFrames = []reason{
	{msg: wire.ErrUnexpectedEOF.Msg, field: "size", text: message{
		"size has {2} bytes, and the connection brings only {1}",
		"size ยาว {2} byte แต่มีข้อมูลมาแค่ {1} byte"}},
	{msg: wire.ErrUnexpectedEOF.Msg, field: "payload", text: message{
		"size announces {2:byte}, and the connection brings only {1}",
		"size บอกว่าจะตามมาอีก {2} byte แต่มาจริงแค่ {1}"}},
	{msg: wire.ErrInvalidData.Msg, field: "size", text: message{
		"size is {1}, and must be from 0 to " + maxFrameBytes,
		"size เป็น {1} แต่ต้องอยู่ระหว่าง 0 ถึง " + maxFrameBytes}},
	{msg: wire.ErrUnsupported.Msg, field: "api_key", text: message{
		"api_key is {1}, and this broker reads only {2}, which is Produce",
		"api_key เป็น {1} แต่ broker ตัวนี้อ่านได้แค่ {2} คือ Produce"}},
	{msg: wire.ErrUnsupported.Msg, field: "api_version", text: message{
		"api_version is {1}, and this broker reads only version {2}",
		"api_version เป็น {1} แต่ broker ตัวนี้อ่านได้แค่ version {2}"}},
	{msg: wire.ErrInvalidData.Msg, field: "body", text: message{
		"the request that it reads ends there, with {1:byte} of the frame left over",
		"อ่าน request จบแล้ว แต่ frame ยังเหลืออีก {1} byte"}},
	{msg: wire.ErrUnexpectedEOF.Msg, field: "topic_data", text: tooManyElements},
	{msg: wire.ErrUnexpectedEOF.Msg, field: "partition_data", text: tooManyElements},
	{msg: wire.ErrUnexpectedEOF.Msg, text: message{
		"it needs {1:byte} for {0}, and the frame has {2} left",
		"ต้องอ่าน {0} ยาว {1} byte แต่ frame เหลือแค่ {2}"}},
	{msg: wire.ErrUnexpectedEOF.Msg, text: message{
		"size ends the frame there, and {0} is not complete",
		"size บอกว่า frame จบตรงนั้น ทั้งที่ยังอ่าน {0} ไม่ครบ"}},
	{msg: wire.ErrInvalidData.Msg, text: message{
		"it reads {0} there, and finds no valid length",
		"ตรงนั้นต้องเป็นความยาวของ {0} แต่ค่าที่อ่านได้ใช้ไม่ได้"}},
}

var tooManyElements = message{
	"it reads {1} as the number of {0}, and the rest of the frame has room for {2}",
	"อ่านจำนวน {0} ได้ {1} แต่ส่วนที่เหลือของ frame ใส่ได้แค่ {2} รายการ"}

// ofRequests has what is wrong around a batch.
var ofRequests = []reason{
	{code: kerr.InvalidRequiredAcks, text: message{
		"acks is {1}, and must be 0, 1 or -1",
		"acks เป็น {1} แต่ต้องเป็น 0, 1 หรือ -1"}},
	{code: kerr.UnknownTopicID, text: message{
		"no topic has that id",
		"ไม่มี topic ที่ใช้ id นี้"}},
	{code: kerr.UnknownTopicOrPartition, text: message{
		"the topic has no partition with that index",
		"topic นี้ไม่มี partition หมายเลขนั้น"}},
	{msg: request.ErrTwice.Msg, text: message{
		"the request names that partition more than once",
		"request ระบุ partition นี้มากกว่าหนึ่งครั้ง"}},
	{code: kerr.TransactionalIDAuthorizationFailed, text: message{
		"a batch's attributes say that it is transactional, and the request has no transactional id",
		"attributes บอกว่า batch อยู่ใน transaction แต่ request ไม่มี transactional id"}},
}

// ofBatches has what is wrong with a batch's header.
var ofBatches = []reason{
	{msg: batch.ErrNoBatch.Msg, text: message{
		"the partition gets no batch",
		"ไม่มี batch ให้ partition นี้"}},
	{msg: batch.ErrCutShort.Msg, field: "records", text: message{
		"records has {1:byte}, and a batch's header needs {2}",
		"records ยาว {1} byte แต่ header ของ batch ต้องใช้ {2}"}},
	{msg: batch.ErrCutShort.Msg, text: message{
		"the batch's length is {1}, and only {2} bytes of records follow",
		"length ของ batch เป็น {1} แต่ records เหลือแค่ {2} byte"}},
	{msg: batch.ErrManyBatches.Msg, text: message{
		"a second batch starts there, and a partition may get only one",
		"มี batch ที่สองเริ่มตรงนั้น แต่ส่งได้ partition ละ batch เดียว"}},
	{msg: "the bytes after the batch cannot start another", text: message{
		"by its length the batch ends there, and the bytes that follow are no batch",
		"ตามค่า length แล้ว batch จบตรงนั้น แต่ byte ที่ตามมาไม่ใช่ batch"}},
	{msg: "a batch in the request has an invalid length or magic", text: message{
		"another partition's batch has an invalid length or magic, which fails the whole request",
		"batch ของ partition อื่นมี length หรือ magic ผิด จึงไม่ผ่านทั้ง request"}},
	{field: "magic", text: message{
		"magic is {1}, and must be {2}",
		"magic เป็น {1} แต่ต้องเป็น {2}"}},
	{msg: batch.ErrCorrupt.Msg, field: "length", text: message{
		"the batch's length is {1}, and must be at least {2}",
		"length ของ batch เป็น {1} แต่ต้องไม่ต่ำกว่า {2}"}},
	{msg: batch.ErrBaseOffset.Msg, text: message{
		"baseOffset is {1}, and must be 0, because only the broker assigns offsets",
		"baseOffset เป็น {1} แต่ต้องเป็น 0 เนื่องจาก broker เป็นคนแจก offset"}},
	{code: kerr.MessageTooLarge, text: message{
		"the batch has {1} bytes, and max.message.bytes is {2}",
		"batch ยาว {1} byte แต่ max.message.bytes คือ {2}"}},
	{msg: batch.ErrSegmentTooSmall.Msg, text: message{
		"the batch has {1} bytes, and segment.bytes is {2}",
		"batch ยาว {1} byte แต่ segment.bytes คือ {2}"}},
	{field: kerr.CRCField, text: message{
		"crc is {1}, and the batch's bytes give {2}",
		"crc เป็น {1} แต่คำนวณจาก byte ของ batch ได้ {2}"}},
	{msg: batch.ErrCompressed.Msg, text: message{
		"attributes say that the batch is compressed, which this broker does not support",
		"attributes บอกว่า batch ถูกบีบอัด ซึ่ง broker ตัวนี้ไม่รองรับ"}},
	{msg: "unknown compression type", text: message{
		"attributes name a compression type that does not exist",
		"attributes ระบุวิธีบีบอัดที่ไม่มีอยู่จริง"}},
	{msg: "a producer must not send control batches", text: message{
		"attributes say that it is a control batch, which only a broker may write",
		"attributes บอกว่าเป็น control batch ซึ่งมีแต่ broker ที่เขียนได้"}},
	{field: "lastOffsetDelta", text: message{
		"lastOffsetDelta is {1}, and must not be negative",
		"lastOffsetDelta เป็น {1} แต่ต้องไม่ติดลบ"}},
	{msg: batch.ErrInvalidRecord.Msg, field: "recordsCount", text: message{
		"recordsCount is {1}, and lastOffsetDelta says that there are {2}",
		"recordsCount เป็น {1} แต่ตาม lastOffsetDelta ต้องมี {2}"}},
	{code: kerr.InvalidRecord, field: "baseSequence", text: message{
		"baseSequence is {1}, and a batch with a producer id needs 0 or more",
		"baseSequence เป็น {1} แต่ batch ที่มี producer id ต้องใช้ 0 ขึ้นไป"}},
}

// ofRecords has what is wrong after that header.
var ofRecords = []reason{
	{field: "recordsCount", text: message{
		"recordsCount is {1}, and the batch ends after {2:record}",
		"recordsCount เป็น {1} แต่ batch มีแค่ {2} record"}},
	{field: "recordsCount", text: message{
		"recordsCount is {1}, and the batch has bytes left after that many",
		"recordsCount เป็น {1} แต่อ่านครบแล้ว batch ยังมี byte เหลือ"}},
	{msg: "record offsets are not consecutive", text: message{
		"the record's offsetDelta is {1}, and must be {2}",
		"offsetDelta ของ record เป็น {1} แต่ต้องเป็น {2}"}},
	{msg: "a record in a compacted topic needs a key", text: message{
		"the record has no key, which a compacted topic needs",
		"record ไม่มี key ซึ่ง topic ที่ compact ต้องมี"}},
	{msg: "record timestamp is too far in the future", text: message{
		"a record's timestamp is {1}, which is over an hour ahead of the broker's clock",
		"timestamp ของ record เป็น {1} ซึ่งล้ำหน้านาฬิกาของ broker เกินหนึ่งชั่วโมง"}},
	{code: kerr.InvalidTimestamp, text: message{
		"the topic does not accept the record's timestamp",
		"topic นี้ไม่รับ timestamp ของ record"}},
	{msg: "trailing bytes after the record's last header", text: message{
		"the record's fields end there, {1:byte} before its recordLength does",
		"field ของ record จบตรงนั้น ก่อนถึงท้าย recordLength {1} byte"}},
	{code: kerr.InvalidRecord, field: "length", text: message{
		"recordLength is too small for a record, or reaches past the batch",
		"recordLength สั้นเกินกว่าจะเป็น record หรือยาวเลยท้าย batch"}},
	{msg: "field length exceeds the record", text: message{
		"{0} has the length {1}, and the record has {2:byte} left",
		"{0} ยาว {1} byte แต่ record เหลือแค่ {2}"}},
	{msg: "invalid header count", text: message{
		"headersCount is {1}, which the rest of the record cannot hold",
		"headersCount เป็น {1} ซึ่งส่วนที่เหลือของ record ใส่ไม่ได้"}},
	{msg: "record header has a null key", text: message{
		"a header of the record has a null key",
		"header ของ record มี key เป็น null"}},
	{msg: "truncated record", text: message{
		"the record ends before its {0} does",
		"record จบลงก่อนจะอ่าน {0} ได้ครบ"}},
	{msg: "varint is too long", text: message{
		"the varint of the record's {0} has too many bytes",
		"varint ของ {0} ใน record ยาวเกินกำหนด"}},
}

// ofLogs has why a partition does not take a valid batch now.
var ofLogs = []reason{
	{code: kerr.OutOfOrderSequenceNumber, text: message{
		"baseSequence is {1}, and the producer's next is {2}",
		"baseSequence เป็น {1} แต่ตัวถัดไปของ producer นี้ต้องเป็น {2}"}},
	{code: kerr.InvalidProducerEpoch, text: message{
		"producerEpoch is {1}, and that producer id has reached epoch {2}",
		"producerEpoch เป็น {1} แต่ producer id นี้ขึ้น epoch {2} ไปแล้ว"}},
	{code: kerr.InvalidTxnState, text: message{
		"the batch is not transactional, and its producer id has an open transaction",
		"batch ไม่ได้อยู่ใน transaction แต่ producer id นี้มี transaction เปิดค้างอยู่"}},
	{code: kerr.NotLeaderOrFollower, text: message{
		"another broker leads that partition",
		"leader ของ partition นั้นคือ broker ตัวอื่น"}},
	{code: kerr.NotEnoughReplicas, text: message{
		"acks is -1, and fewer replicas than min.insync.replicas are in sync",
		"acks เป็น -1 แต่ replica ใน ISR มีน้อยกว่า min.insync.replicas"}},
	{code: kerr.KafkaStorageError, text: message{
		"that partition's log ends in damaged bytes",
		"ท้าย log ของ partition นั้นยังมี byte ที่เสียอยู่"}},
}
