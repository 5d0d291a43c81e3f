package wire

import (
	"encoding/binary"
	"math"
)

// RequestHeader is the start of every request's payload. The body follows it.
//
// Header version 2 also has a list of tagged fields. Kafka has defined no such
// field, so a reader skips the list.
type RequestHeader struct {
	APIKey        int16   // the operation: 0 is Produce, and 1 is Fetch
	APIVersion    int16   // the version of the body's format
	CorrelationID int32   // chosen by the client, and copied into the response
	ClientID      *string // the client's name, or nil if it has none
}

// AppendRequestHeader appends h as header version 1 or 2. Version 2 has one more byte, the count of
// its tagged fields, which is 0. It panics if the client id has more than 32767 bytes, the largest
// number that its length field can hold.
//
// Source: RequestHeader.json, 4.1.0: validVersions 1-2, flexibleVersions 2+, and client_id
// with "flexibleVersions": "none".
func AppendRequestHeader(dst []byte, h RequestHeader, version int16) []byte {
	be := binary.BigEndian
	dst = be.AppendUint16(dst, uint16(h.APIKey))
	dst = be.AppendUint16(dst, uint16(h.APIVersion))
	dst = be.AppendUint32(dst, uint32(h.CorrelationID))
	if h.ClientID == nil {
		dst = be.AppendUint16(dst, math.MaxUint16)
	} else {
		if len(*h.ClientID) > math.MaxInt16 {
			panic("wire: client id is too long: " + bytesText(len(*h.ClientID)))
		}
		dst = be.AppendUint16(dst, uint16(len(*h.ClientID)))
		dst = append(dst, *h.ClientID...)
	}
	if version >= 2 {
		dst = appendNoTags(dst)
	}
	return dst
}

// DecodeRequestHeader decodes a header of version 1 or 2 at the start of the payload b, and returns
// the bytes after it. A header does not state its version: that follows from the API key and the
// API version.
//
// Errors: ErrUnexpectedEOF if b ends inside the header, or ErrInvalidData for a varint that is too
// long.
// Source: RequestHeader.parse, 4.1.0. As in Kafka, any negative length means no client id.
func DecodeRequestHeader(b []byte, version int16) (h RequestHeader, rest []byte, err error) {
	r := reader{b: b}
	h = r.requestHeader(version)
	if r.err != nil {
		return RequestHeader{}, nil, r.err
	}
	return h, b[r.pos:], nil
}

// requestHeader reads the fields of a request's header, in the order in which
// the client sends them. If the payload ends too soon, r.err is set.
func (r *reader) requestHeader(version int16) RequestHeader {
	h := RequestHeader{
		APIKey:        r.int16("api_key"),
		APIVersion:    r.int16("api_version"),
		CorrelationID: r.int32("correlation_id"),
		ClientID:      r.nullableString("client_id"),
	}
	if version >= 2 {
		r.skipTags() // at least one byte: the tag count
	}
	return h
}
