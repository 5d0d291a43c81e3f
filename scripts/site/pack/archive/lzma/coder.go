package lzma

import "math/bits"

// prob is the probability that a bit is 0, in 2048ths, less one half: its zero value is even odds.
type prob int16

const even = 1024

// price is a number of bits, in 16ths.
type price int32

// prices has -log2(p/2048) for each p/8. It is computed with integers, as floating point results
// may differ between processors.
var prices = func() (table [256]price) {
	for i := range table {
		x, log := uint64(8*i+4), 0 // four squarings give p to the 16th, as x * 2**log
		for range 4 {
			x, log = x*x, 2*log
			excess := max(0, bits.Len64(x)-31)
			x, log = x>>excess, log+excess
		}
		table[i] = price(11*16 + 1 - log - bits.Len64(x))
	}
	return table
}()

func (p prob) price(bit uint32) price {
	return prices[uint8((uint32(p+even)^(-bit&2047))>>3)]
}

// coder is a range encoder. While isPricing is set it only adds up what the bits would cost.
type coder struct {
	out   []byte
	low   uint64
	width uint32

	isPricing bool
	spent     price
}

func newCoder(header []byte) coder { return coder{out: append(header, 0), width: 1<<32 - 1} }

func (c *coder) bit(p *prob, bit uint32) {
	if c.isPricing {
		c.spent += p.price(bit)
		return
	}
	bound := c.width >> 11 * uint32(*p+even)
	if bit == 0 {
		c.width = bound
		*p += (even - *p) >> 5
	} else {
		c.low += uint64(bound)
		c.width -= bound
		*p -= (even + *p) >> 5
	}
	c.normalize()
}

// tree codes the low n bits of value, highest first, each in the context of those before it.
func (c *coder) tree(probs []prob, n int, value uint32) {
	for node := uint32(1); n > 0; n-- {
		bit := value >> (n - 1) & 1
		c.bit(&probs[node], bit)
		node = node<<1 | bit
	}
}

// reversedTree is tree with the lowest bit first.
func (c *coder) reversedTree(probs []prob, n int, value uint32) {
	c.tree(probs, n, bits.Reverse32(value)>>(32-n))
}

// direct codes the low n bits of value at even odds.
func (c *coder) direct(n int, value uint32) {
	if c.isPricing {
		c.spent += price(16 * n)
		return
	}
	for ; n > 0; n-- {
		c.width >>= 1
		c.low += uint64(c.width * (value >> (n - 1) & 1))
		c.normalize()
	}
}

func (c *coder) normalize() {
	if c.width < 1<<24 {
		c.width <<= 8
		c.shift()
	}
}

// shift writes the top byte of low, after carrying into the bytes before it.
func (c *coder) shift() {
	for i, carry := len(c.out)-1, c.low >= 1<<32; carry; i-- {
		c.out[i]++
		carry = c.out[i] == 0
	}
	c.out = append(c.out, byte(c.low>>24))
	c.low = c.low & (1<<24 - 1) << 8
}

func (c *coder) finish() []byte {
	for range 4 {
		c.shift()
	}
	return c.out
}
