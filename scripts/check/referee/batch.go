package referee

import (
	"encoding/binary"
	"hash/crc32"

	"kaenlog/engine/batch"
)

// AsTransactional sets the transactional attribute of an encoded batch in place, and returns it.
func AsTransactional(b []byte) []byte {
	const posCRC = batch.PosAttributes - 4
	b[batch.PosAttributes+1] |= 0x10
	binary.BigEndian.PutUint32(b[posCRC:],
		crc32.Checksum(b[batch.PosAttributes:], crc32.MakeTable(crc32.Castagnoli)))
	return b
}
