package resync

import (
	"hash/crc32"
	"slices"
)

const (
	blockSize   = 4 << 10
	scratchSize = 16 * blockSize
)

// rangeCRC gives the CRC of any byte range from the CRCs of the file's prefixes. Summing each
// candidate batch directly would take quadratic time, as each may claim the rest of the file.
// The table takes 4 bytes for each block, or 2 MiB for the largest segment.
type rangeCRC struct {
	poly     uint32
	table    *crc32.Table
	prefixes []uint32 // [i] is the CRC of the first i blocks; extended on demand
}

// checksum returns the CRC of the bytes in [from, to).
func (f *Finder) checksum(c *rangeCRC, from, to int64) uint32 {
	if c.table == nil {
		c.table, c.prefixes = crc32.MakeTable(c.poly), []uint32{0}
	}
	if to-from <= windowSize {
		return crc32.Checksum(f.bytes(from, to), c.table)
	}
	// CRCs are linear: crc(AB) = crc(A)·x^(8·len(B)) + crc(B), modulo the polynomial.
	shifted := f.prefix(c, from)
	power := uint32(1 << (31 - 8)) // x^8; bit 31 is x^0
	for n := to - from; n > 0; n >>= 1 {
		if n&1 != 0 {
			shifted = c.multiply(shifted, power)
		}
		power = c.multiply(power, power)
	}
	return f.prefix(c, to) ^ shifted
}

// prefix returns the CRC of the bytes before pos.
func (f *Finder) prefix(c *rangeCRC, pos int64) uint32 {
	blockStart := pos - pos%blockSize
	for from := int64(len(c.prefixes)-1) * blockSize; from < blockStart; from += scratchSize {
		for block := range slices.Chunk(f.bytes(from, min(from+scratchSize, blockStart)), blockSize) {
			c.prefixes = append(c.prefixes, crc32.Update(c.prefixes[len(c.prefixes)-1], c.table, block))
		}
	}
	return crc32.Update(c.prefixes[pos/blockSize], c.table, f.bytes(blockStart, pos))
}

// multiply multiplies two bit-reversed polynomials over GF(2), modulo the CRC's polynomial.
func (c *rangeCRC) multiply(a, b uint32) (product uint32) {
	for ; a != 0; a <<= 1 {
		product ^= b * (a >> 31)
		b = b>>1 ^ c.poly*(b&1)
	}
	return product
}
