package kafkafmt

import "encoding/binary"

// cursor reads protocol fields. After its first failure it returns zero values.
type cursor struct {
	rest   []byte
	failed bool
}

func (c *cursor) done() bool { return !c.failed && len(c.rest) == 0 }

func (c *cursor) take(n int64) (b []byte) {
	if c.failed = c.failed || n < 0 || n > int64(len(c.rest)); !c.failed {
		b, c.rest = c.rest[:n], c.rest[n:]
	}
	return b
}

func (c *cursor) int(size int64) (n int64) {
	for _, b := range c.take(size) {
		n = n<<8 | int64(b)
	}
	return n << (64 - 8*size) >> (64 - 8*size)
}

func (c *cursor) uvarint() int64 {
	n, size := binary.Uvarint(c.rest)
	c.failed = c.failed || size <= 0 || n >= 1<<32
	c.take(int64(size))
	return int64(n)
}

func (c *cursor) string(compact bool) string {
	if compact {
		return string(c.take(c.uvarint() - 1))
	}
	return string(c.take(c.int(2)))
}

// compactNullableString returns "" for null.
func (c *cursor) compactNullableString() string { return string(c.take(max(c.uvarint()-1, 0))) }

func (c *cursor) compactStrings() (all []string) {
	for n := c.uvarint() - 1; n > 0 && !c.failed; n-- {
		all = append(all, c.string(true))
	}
	return all
}

// nullableBytes reads a length of lenSize bytes, which is -1 for null, and what follows it.
func (c *cursor) nullableBytes(lenSize int64) []byte {
	if n := c.int(lenSize); n != -1 {
		return c.take(n)
	}
	return nil
}

func (c *cursor) skipTags() {
	for tags := c.uvarint(); tags > 0 && !c.failed; tags-- {
		c.uvarint()
		c.take(c.uvarint())
	}
}

// appendString appends a string of at most 32,767 bytes.
func appendString(dst []byte, s string) []byte {
	return append(binary.BigEndian.AppendUint16(dst, uint16(len(s))), s...)
}

func appendNullableString(dst []byte, s string) []byte {
	if s == "" {
		return append(dst, 0xff, 0xff)
	}
	return appendString(dst, s)
}

func appendBytes(dst, b []byte) []byte {
	return append(binary.BigEndian.AppendUint32(dst, uint32(len(b))), b...)
}

func appendNullableBytes(dst, b []byte) []byte {
	if b == nil {
		return append(dst, 0xff, 0xff, 0xff, 0xff)
	}
	return appendBytes(dst, b)
}

func appendCompactLength(dst []byte, n int) []byte { return binary.AppendUvarint(dst, uint64(n+1)) }

func appendCompactString(dst []byte, s string) []byte {
	return append(appendCompactLength(dst, len(s)), s...)
}

func appendCompactNullableString(dst []byte, s string) []byte {
	if s == "" {
		return append(dst, 0)
	}
	return appendCompactString(dst, s)
}

func appendCompactStrings(dst []byte, all []string) []byte {
	dst = appendCompactLength(dst, len(all))
	for _, s := range all {
		dst = appendCompactString(dst, s)
	}
	return dst
}
