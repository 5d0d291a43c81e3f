package story

import (
	"cmp"
	"strings"

	"kaenlog/engine/kerr"
)

// errorNames has a few words for each error that a lesson meets.
var errorNames = []struct {
	code   kerr.Code
	en, th string
}{
	{kerr.OffsetOutOfRange, "out of range", "อยู่นอกช่วง"},
	{kerr.CorruptMessage, "corrupt", "ข้อมูลเสีย"},
	{kerr.UnknownTopicOrPartition, "no such partition", "ไม่มี partition นี้"},
	{kerr.UnknownTopicID, "no such topic", "ไม่มี topic นี้"},
	{kerr.UnsupportedCompressionType, "compressed", "ถูกบีบอัด"},
	{kerr.TransactionalIDAuthorizationFailed, "no txn id", "ไม่มี txn id"},
	{kerr.NotLeaderOrFollower, "not the leader", "ไม่ใช่ leader"},
	{kerr.RequestTimedOut, "timed out", "หมดเวลา"},
	{kerr.MessageTooLarge, "too large", "ใหญ่เกิน"},
	{kerr.NotEnoughReplicas, "too few copies", "replica ไม่พอ"},
	{kerr.NotEnoughReplicasAfterAppend, "too few copies", "replica ไม่พอ"},
	{kerr.InvalidRequiredAcks, "invalid acks", "ค่า acks ผิด"},
	{kerr.UnknownMemberID, "not a member", "ไม่ใช่ member"},
	{kerr.RebalanceInProgress, "rebalancing", "กำลัง rebalance"},
	{kerr.OutOfOrderSequenceNumber, "out of order", "ผิดลำดับ"},
	{kerr.InvalidProducerEpoch, "old epoch", "epoch เก่า"},
	{kerr.ConcurrentTransactions, "txn busy", "txn ยังไม่จบ"},
	{kerr.KafkaStorageError, "storage error", "storage error"},
	{kerr.ProducerFenced, "fenced", "ถูก fence"},
}

// errorName turns the name of an error, such as OFFSET_OUT_OF_RANGE, into words for a label.
func (w wording) errorName(name string) string {
	for _, each := range errorNames {
		if each.code.String() == name {
			return w.say(each.en, each.th)
		}
	}
	return strings.ToLower(strings.ReplaceAll(name, "_", " "))
}

// fail marks a response that has an error. One that is dropped keeps that fate.
func (w wording) fail(e *entry, code kerr.Code) {
	e.err = code.String()
	e.label = w.errorName(e.err) + " (error " + itoa(int64(code)) + ")"
	if e.fate == delivered {
		e.fate = failed
	}
}

// errorText returns a clause that explains an error code.
func (w wording) errorText(code kerr.Code) string {
	switch code {
	case kerr.InvalidRequiredAcks:
		return w.say("acks must be 0, 1 or all", "acks ต้องเป็น 0, 1 หรือ all")
	case kerr.MessageTooLarge:
		return w.say("the batch is larger than max.message.bytes", "batch ใหญ่กว่า max.message.bytes")
	case kerr.RecordListTooLarge:
		return w.say("the batch is larger than segment.bytes", "batch ใหญ่กว่า segment.bytes")
	case kerr.InvalidRecord:
		return w.say(
			"a compacted topic needs a key on every record",
			"topic ที่ compact ต้องมี key ทุก record")
	case kerr.NotEnoughReplicas:
		return w.say("too few replicas are in sync", "replica ใน ISR มีไม่พอ")
	case kerr.NotEnoughReplicasAfterAppend:
		return w.say(
			"written, but too few replicas have it",
			"batch ลง log แล้ว แต่ replica ใน ISR มีไม่พอ")
	case kerr.RequestTimedOut:
		return w.say(
			"the followers are late, but the batch may stay in the log",
			"follower มา fetch ไม่ทันเวลา แต่ batch อาจยังอยู่ใน log")
	case kerr.NotLeaderOrFollower:
		return w.say("it is no longer the leader", "broker ตัวนี้ไม่ได้เป็น leader แล้ว")
	case kerr.FencedLeaderEpoch:
		return w.say("a new leader epoch has begun", "leader epoch ใหม่เริ่มแล้ว")
	case kerr.OutOfOrderSequenceNumber:
		return w.say("the sequence is not the next one", "seq ไม่ใช่ตัวถัดไป")
	case kerr.InvalidProducerEpoch:
		return w.say("the producer epoch is out of date", "producer epoch เก่าไปแล้ว")
	case kerr.OffsetOutOfRange:
		return w.say("that offset is outside its log", "offset นั้นอยู่นอกช่วงของ log")
	case kerr.RebalanceInProgress:
		return w.say("a rebalance is under way", "กำลังมี rebalance")
	case kerr.UnknownMemberID:
		return w.say("it is not a member of the group", "ไม่ได้เป็น member ของ group แล้ว")
	case kerr.IllegalGeneration:
		return w.say("its generation is not the group's", "generation ไม่ตรงกับของ group")
	case kerr.FencedInstanceID:
		return w.say("another consumer has its instance id", "มี consumer ตัวอื่นใช้ instance id นี้แล้ว")
	case kerr.KafkaStorageError:
		return w.say("its log needs recovery", "log ยังไม่ผ่าน recovery")
	}
	return cmp.Or(w.txnErrorText(code), w.say("error code {0}", "error code {0}", int64(code)))
}

// txnErrorText is errorText for the errors that only transactions get. It returns "" for others.
func (w wording) txnErrorText(code kerr.Code) string {
	switch code {
	case kerr.ProducerFenced:
		return w.say("its epoch is out of date", "epoch เก่าไปแล้ว")
	case kerr.ConcurrentTransactions:
		return w.say(
			"the last transaction still needs its markers",
			"transaction ก่อนหน้ายังเขียน marker ไม่ครบ")
	case kerr.InvalidTxnState:
		return w.say(
			"the transaction is not in a state that allows it",
			"สถานะของ transaction ตอนนี้ทำแบบนั้นไม่ได้")
	case kerr.TransactionAbortable:
		return w.say(
			"no open transaction has that partition",
			"partition นั้นไม่ได้อยู่ใน transaction ที่เปิดอยู่")
	case kerr.InvalidProducerIDMapping:
		return w.say(
			"the transactional id does not have that producer id",
			"producer id ไม่ตรงกับของ transactional id นี้")
	case kerr.TransactionCoordinatorFenced:
		return w.say("it has heard from a newer coordinator", "มี coordinator ที่ใหม่กว่าเขียนมาแล้ว")
	}
	return ""
}

// sayError marks a response as failed, and writes its sentence.
func (w wording) sayError(e *entry, code kerr.Code) {
	why := w.errorText(code)
	if e.request.refusal != "" && (len(e.partitions) == 1 || e.request.isEdited) {
		why = e.request.refusal
	}
	w.fail(e, code)
	e.text = w.say(
		"{0} answers {1} with {2}: {3}.",
		"{0} ตอบ {1} ว่า {2} เพราะ{3}",
		e.from.title, e.to.title, e.err, w.Clause(why))
}

// sayLateAnswer describes the response to a request that its producer has given up.
func (w wording) sayLateAnswer(e *entry) {
	e.text = w.say(
		"The late request succeeds, but {0} no longer waits for it, and never finds out.",
		"request ที่มาช้าทำสำเร็จ แต่ {0} เลิกรอไปแล้ว จึงไม่รู้เรื่องนี้เลย",
		e.to.title)
	if e.err != "" {
		e.weight = surprise
		e.text = w.say(
			"The late request is refused with {0}: {1}.",
			"request ที่มาช้าโดนปฏิเสธด้วย {0} เพราะ{1}",
			e.err, w.Clause(e.request.refusal))
	}
}
