package batch

// What a produced batch is refused for. Rows go from top to bottom, and the first that holds
// is the answer; so do the lines within a row. Nothing is written before the last has passed.
//
//	input                                                        answer            code
//	ParseProduced
//	  no bytes                                                   ErrNoBatch          87
//	  fewer than 17 bytes                                        ErrCutShort         87
//	  magic 0 or 1                                               ErrOldMagic         87
//	  length at least 49, and more than the bytes there are      ErrCutShort         87
//	  length at least 49, and bytes behind it                    ErrManyBatches      87
//	  magic over 2 or negative, or length under 49               ErrCorrupt           2
//	the partition's own: acks not -1, 0 or 1                                         21
//	Rules.Validate
//	  base offset not 0                                          ErrBaseOffset       87
//	  larger than max.message.bytes                              ErrTooLarge         10
//	  CRC differs                                                ErrCRC               2
//	  codec 1 to 4                                               ErrCompressed       76
//	  codec 5 to 7                                               ErrInvalidRecord    87
//	  lastOffsetDelta negative; count under 1, or not that + 1   ErrInvalidRecord    87
//	  control bit                                                ErrInvalidRecord    87
//	  producer id without a sequence                             ErrInvalidRecord    87
//	  records fewer, more, malformed; deltas not 0, 1, 2 …       ErrInvalidRecord    87
//	  if set: a timestamp too far ahead or behind                a RecordsError      32
//	  if set: a record without a key                             a RecordsError      87
//	  if set: too large in the topic's codec                     ErrTooLarge         10
//	  larger than segment.bytes                                  ErrSegmentTooSmall  18
//	the partition's own: the sequence is not the expected one                        45

// ParseProduced finds the one batch in what a Produce request holds for a partition. On
// success the batch is all of records, its magic is 2 and its length is legal; nothing else
// about it is known. The batch is records itself, not a copy.
//
// Errors: as in the table above, with the position in records.
//
// Source: ProduceRequest.validateRecords, and ByteBufferLogInputStream.nextBatchSize, 4.1.0.
//
// Differs from Kafka: it drops bytes behind the batch that are no whole one (under 12, or a second
// batch cut short), and answers others that are no batch, zeros say, with 2. Here anything behind
// it is more than one batch, so that no caller loses bytes unawares. Magic 0 with a length under 14
// is 2 there, and 87 here. The broker follows Kafka in all of these before it calls ParseProduced.
// If nothing else is wrong, a length of 14 to 38 makes Kafka's header read run off its buffer,
// which is answered with -1 for the whole request. Kafka notices a length of 39 to 48 only with
// the CRC, and so after a wrong acks or base offset.
func ParseProduced(records []byte) (Batch, error) {
	have := int64(len(records))
	if have == 0 {
		return nil, ErrNoBatch.At(0, "records", bytesText(have), "one record batch")
	}
	if have < sizeToMagic {
		return nil, ErrCutShort.At(0, "records", bytesText(have), "at least "+itoa(HeaderSize))
	}
	b := Batch(records)
	magic, length := b.Magic(), b.Length()
	if magic == 0 || magic == 1 {
		return nil, checkMagic(magic)
	}
	if length >= MinLength {
		if b.Size() > have {
			return nil, ErrCutShort.At(posLength, "length", itoa(length),
				"at most "+itoa(have-LengthPrefix))
		}
		if b.Size() < have {
			return nil, ErrManyBatches.At(b.Size(), "records",
				bytesText(have-b.Size())+" after the first batch", "none")
		}
	}
	if err := checkMagic(magic); err != nil {
		return nil, err
	}
	if length < MinLength {
		return nil, badLength(length)
	}
	return b, nil
}

// checkHeader looks at what a produced header alone can get wrong.
func checkHeader(b Batch) error {
	delta, count := b.LastOffsetDelta(), b.Count()
	if delta < 0 {
		return ErrInvalidRecord.At(posLastOffsetDelta, "lastOffsetDelta", itoa(delta),
			"0 or more")
	}
	if want := int64(delta) + 1; int64(count) != want {
		return ErrInvalidRecord.At(posCount, "recordsCount", itoa(count),
			itoa(want)+" (lastOffsetDelta + 1)")
	}
	if b.IsControl() {
		return ErrInvalidRecord.WithMsg("a producer must not send control batches").
			At(posAttributes, "attributes", "a control batch", "a data batch")
	}
	if b.HasProducerID() && !b.HasSequence() {
		return ErrInvalidRecord.WithMsg("a batch with a producer id needs a sequence number").
			At(posBaseSequence, "baseSequence", itoa(b.BaseSequence()), "0 or more")
	}
	return nil
}
