package jsonenc

// Stream places the punctuation of JSON that is written piece by piece, because it may not fit in
// memory. The caller keeps the buffer, and may empty it between any two calls.
type Stream struct {
	needsComma bool
}

// Key appends the name of a member. The caller appends its value.
func (s *Stream) Key(dst []byte, name string) []byte {
	return append(AppendString(s.separate(dst), name), ':')
}

// Open begins an object or an array, as bracket says. It is a member if name is not empty.
func (s *Stream) Open(dst []byte, name string, bracket byte) []byte {
	if name == "" {
		dst = s.separate(dst)
	} else {
		dst = s.Key(dst, name)
	}
	s.needsComma = false
	return append(dst, bracket)
}

// Close ends an object or an array.
func (s *Stream) Close(dst []byte, bracket byte) []byte {
	s.needsComma = true
	return append(dst, bracket)
}

func (s *Stream) separate(dst []byte) []byte {
	if s.needsComma {
		return append(dst, ',')
	}
	s.needsComma = true
	return dst
}
