package batch

import "encoding/binary"

// convert returns a copy of a valid, uncompressed batch in r.Codec. What it returns fits
// MaxMessageBytes, so nothing larger outlives the Decompressor's call.
//
// Source: LogValidator.buildRecordsAndAssignOffsets and UnifiedLog.append, 4.1.0.
//
// Differs from Kafka: it encodes each record again, relative to the first one's timestamp. Here the
// records keep their bytes, which a consumer cannot tell.
func (r *Rules) convert(plain Batch) (out Batch, err error) {
	out = plain
	if r.Codec != CodecNone {
		out = append(make(Batch, 0, min(int64(len(plain)), r.MaxMessageBytes)), plain[:HeaderSize]...)
		if out, err = r.Compress(r.Codec, out, plain[HeaderSize:]); err != nil {
			return nil, err
		}
	}
	if size := int64(len(out)); size > r.MaxMessageBytes {
		return nil, ErrTooLarge.WithMsg("the batch is too large in the topic's compression.type").
			At(posLength, "size", bytesText(size), "at most "+itoa(r.MaxMessageBytes)+" (max.message.bytes)")
	}
	if r.Codec == CodecNone {
		out = append(Batch(nil), plain...)
	}
	const kept = bitLogAppendTime | bitTransactional
	binary.BigEndian.PutUint16(out[posAttributes:], uint16(plain.Attributes()&kept|int16(r.Codec)))
	out.seal(plain.Count())
	return out, nil
}
