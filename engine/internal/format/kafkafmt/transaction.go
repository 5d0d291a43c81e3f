package kafkafmt

import "encoding/binary"

// TransactionStates are Kafka's names for the values of Transaction.State. The last two are never
// stored.
var TransactionStates = [...]string{"Empty", "Ongoing", "PrepareCommit", "PrepareAbort",
	"CompleteCommit", "CompleteAbort", "Dead", "PrepareEpochFence"}

// Transaction is a transactional id as __transaction_state stores it. If Deleted is set, only ID
// is.
type Transaction struct {
	ID string

	Deleted            bool
	ProducerID         int64
	ProducerEpoch      int16
	TimeoutMs          int32
	State              int8 // see TransactionStates
	Partitions         []TopicPartitions
	UpdatedMs, StartMs int64

	// The tagged fields. The producer ids are -1 except when the epochs have run out.
	PreviousProducerID, NextProducerID int64
	ClientVersion                      int16 // 2 for KIP-890, else 0
}

const tagPreviousProducer, tagNextProducer, tagClientVersion = 0, 1, 2

// ParseTransaction decodes a record of __transaction_state, as strictly as ParseOffsetCommit.
//
// Source: TransactionLogKey.json and TransactionLogValue.json (versions 0 and 1), 4.1.0.
func ParseTransaction(key, value []byte) (Transaction, bool) {
	k := cursor{rest: key}
	isTransaction := k.int(2) == 0
	t := Transaction{ID: k.string(false), Deleted: value == nil}
	if ok := isTransaction && k.done() && t.ID != ""; !ok || t.Deleted {
		return t, ok
	}
	v := cursor{rest: value}
	version := v.int(2)
	flexible := version == 1
	count := func() int64 {
		if flexible {
			return v.uvarint() - 1
		}
		return v.int(4)
	}
	t.ProducerID, t.ProducerEpoch = v.int(8), int16(v.int(2))
	t.TimeoutMs, t.State = int32(v.int(4)), int8(v.int(1))
	for topics := count(); topics > 0 && !v.failed; topics-- {
		topic := TopicPartitions{Topic: v.string(flexible)}
		for n := count(); n > 0 && !v.failed; n-- {
			topic.Partitions = append(topic.Partitions, int32(v.int(4)))
		}
		if t.Partitions = append(t.Partitions, topic); flexible {
			v.skipTags()
		}
	}
	t.UpdatedMs, t.StartMs = v.int(8), v.int(8)
	if t.PreviousProducerID, t.NextProducerID = -1, -1; flexible {
		t.parseTags(&v)
	}
	return t, (version == 0 || flexible) && v.done() && t.State >= 0 &&
		int(t.State) < len(TransactionStates)
}

func (t *Transaction) parseTags(v *cursor) {
	for tags := v.uvarint(); tags > 0 && !v.failed; tags-- {
		tag := v.uvarint()
		field := cursor{rest: v.take(v.uvarint())}
		switch tag {
		case tagPreviousProducer:
			t.PreviousProducerID = field.int(8)
		case tagNextProducer:
			t.NextProducerID = field.int(8)
		case tagClientVersion:
			t.ClientVersion = int16(field.int(2))
		}
		v.failed = v.failed || field.failed
	}
}

// Encode returns the record of a transactional id, with key version 0 and value version 1.
func (t Transaction) Encode() (key, value []byte) {
	be := binary.BigEndian
	if key = appendString([]byte{0, 0}, t.ID); t.Deleted {
		return key, nil
	}
	b := be.AppendUint16(be.AppendUint64([]byte{0, 1}, uint64(t.ProducerID)), uint16(t.ProducerEpoch))
	b = append(be.AppendUint32(b, uint32(t.TimeoutMs)), byte(t.State))
	if t.State == 0 {
		b = append(b, 0) // the list is null while the state is Empty
	} else {
		b = binary.AppendUvarint(b, uint64(len(t.Partitions)+1))
		for _, topic := range t.Partitions {
			b = append(binary.AppendUvarint(b, uint64(len(topic.Topic)+1)), topic.Topic...)
			b = binary.AppendUvarint(b, uint64(len(topic.Partitions)+1))
			for _, index := range topic.Partitions {
				b = be.AppendUint32(b, uint32(index))
			}
			b = append(b, 0) // no tagged fields
		}
	}
	b = append(be.AppendUint64(be.AppendUint64(b, uint64(t.UpdatedMs)), uint64(t.StartMs)), 0)
	tags := len(b) - 1
	for tag, id := range [...]int64{t.PreviousProducerID, t.NextProducerID} {
		if id != -1 {
			b = be.AppendUint64(append(b, byte(tag), 8), uint64(id))
			b[tags]++
		}
	}
	if t.ClientVersion != 0 {
		b = be.AppendUint16(append(b, tagClientVersion, 2), uint16(t.ClientVersion))
		b[tags]++
	}
	return key, b
}
