package batch

import "kaenlog/engine/kerr"

// StoredSize returns the size of the batch at some position in a segment file,
// if the file holds all of it. head has the first HeaderSize bytes from there,
// or all that there are. remaining is the number of bytes to the file's end.
//
// Errors: ErrCorrupt for what no interrupted write can leave, such as zeros;
// otherwise ErrTorn if the file ends too soon; otherwise ErrOldMagic, for what
// may be a valid message from an old broker. Positions count from head.
// Source: FileLogInputStream.nextBatch and LegacyRecord, 4.1.0.
func StoredSize(head []byte, remaining int64) (int64, error) {
	if remaining < sizeToMagic || len(head) < sizeToMagic {
		found := min(remaining, int64(len(head)))
		return 0, ErrTorn.At(0, "size", bytesText(found),
			"at least "+itoa(HeaderSize))
	}
	b := Batch(head) // it may be short, but has the length and the magic
	length, magic := b.Length(), b.Magic()
	switch {
	case length < minOldLength:
		return 0, badLength(length)
	case magic < 0 || magic > Magic: // Kafka reads a higher magic as 2
		return 0, checkMagic(magic)
	case magic == Magic && length < MinLength: // Kafka's CRC check finds this
		return 0, badLength(length)
	case b.Size() > remaining: // the file ends inside the batch
		return 0, ErrTorn.At(posLength, "length", itoa(length),
			"at most "+itoa(remaining-LengthPrefix))
	}
	if err := checkMagic(magic); err != nil {
		return 0, err
	}
	return b.Size(), nil
}

// CheckStored checks that a batch from a segment file is readable. b must have the size that
// StoredSize returned. A compressed batch passes, since its CRC covers the compressed bytes. So
// does a batch with fewer records than lastOffsetDelta + 1, or with none, because compaction leaves
// both. The records themselves are not decoded.
//
// Errors: those of StoredSize; ErrCRC; ErrCorrupt if b is longer than the batch, if lastOffsetDelta
// is negative, or if the count is negative or more than lastOffsetDelta + 1.
//
// Source: DefaultRecordBatch.ensureValid, 4.1.0.
//
// Differs from Kafka: it checks only the size and the CRC. Here the counts are checked too, since
// all code that rebuilds state from headers trusts them.
func CheckStored(b Batch) error {
	size, err := StoredSize(b, int64(len(b)))
	if err != nil {
		return err
	}
	if size < int64(len(b)) {
		return ErrCorrupt.At(posLength, "length", itoa(b.Length()), itoa(len(b)-LengthPrefix))
	}
	return CheckStoredSum(b, b.ComputeCRC())
}

// CheckStoredSum is the part of CheckStored that needs only the header, and the CRC-32C of the
// bytes from PosAttributes on. A reader can compute that checksum in pieces, if the batch is too
// large to hold in memory.
//
// Errors: ErrCRC and ErrCorrupt, as in CheckStored.
func CheckStoredSum(head Batch, sum uint32) error {
	if head.CRC() != sum {
		return badCRC(head.CRC(), sum)
	}
	delta, count := head.LastOffsetDelta(), head.Count()
	if delta < 0 {
		return ErrCorrupt.At(posLastOffsetDelta, "lastOffsetDelta", itoa(delta), "0 or more")
	}
	if count < 0 || int64(count) > int64(delta)+1 {
		return ErrCorrupt.At(posCount, "recordsCount", itoa(count), "0 to "+itoa(int64(delta)+1))
	}
	return nil
}

// checkMagic returns nil for magic 2, and the error for any other magic.
func checkMagic(magic int8) error {
	switch {
	case magic == Magic:
		return nil
	case magic == 0 || magic == 1:
		return ErrOldMagic.At(posMagic, "magic", itoa(magic), itoa(Magic))
	}
	return ErrCorrupt.At(posMagic, "magic", itoa(magic), itoa(Magic))
}

func badLength(length int32) error {
	return ErrCorrupt.At(posLength, "length", itoa(length), "at least "+itoa(MinLength))
}

func checkCRC(b Batch) error {
	if want := b.ComputeCRC(); b.CRC() != want {
		return badCRC(b.CRC(), want)
	}
	return nil
}

func badCRC(found, sum uint32) error {
	return ErrCRC.At(posCRC, kerr.CRCField, Hex32(found), Hex32(sum))
}

// checkCodec returns nil if the records are not compressed.
func checkCodec(b Batch) error {
	switch c := b.Codec(); {
	case c == CodecNone:
		return nil
	case c.Known():
		return ErrCompressed.At(posAttributes, "attributes", c.String(), CodecNone.String())
	default:
		return ErrInvalidRecord.WithMsg("unknown compression type").
			At(posAttributes, "attributes", c.String(), CodecNone.String())
	}
}
