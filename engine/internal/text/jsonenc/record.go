package jsonenc

import (
	"encoding/hex"
	"unicode/utf8"
)

// WithRecord appends a record's key and value to an object: as text, and also in hex if not UTF-8.
func (o Object) WithRecord(key, value []byte) Object {
	return o.withData("key", key).withData("value", value)
}

func (o Object) withData(name string, data []byte) Object {
	if data == nil {
		return append(o, name, nil)
	}
	o = append(o, name, string(data))
	if !utf8.Valid(data) {
		o = append(o, name+"Hex", hex.EncodeToString(data))
	}
	return o
}
