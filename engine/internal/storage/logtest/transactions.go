package logtest

import "kaenlog/engine/batch"

// Transactional returns a transactional batch with one record.
func Transactional(offset, producer int64) []byte {
	b := Batch(offset, batch.NewRecord{Timestamp: Time + offset, Value: []byte("v")})
	return withProducer(b, 0x10, producer)
}

// Marker returns a producer's COMMIT or ABORT marker.
func Marker(offset, producer int64, commit bool) []byte {
	b := Batch(offset, batch.NewRecord{Timestamp: Time + offset, Key: Pack([3]byte{}, commit),
		Value: make([]byte, 6)})
	return withProducer(b, 0x30, producer)
}

func withProducer(b []byte, attributes int16, producer int64) []byte {
	const posProducerID = 43
	b = Overwrite(b, posProducerID, producer, int16(0))
	return Seal(Overwrite(b, batch.PosAttributes, attributes))
}
