package kafkaapi

import (
	"encoding/binary"
	"fmt"
	"io"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kerr"
)

var apiVersionsRange = kmsg.ApiVersionsResponseApiKey{ApiKey: kmsg.ApiVersions.Int16(),
	MaxVersion: 4}

// advertised returns the versions of every API.
func advertised() (all []kmsg.ApiVersionsResponseApiKey) {
	for _, a := range apis {
		all = append(all, kmsg.ApiVersionsResponseApiKey{ApiKey: a.key.Int16(),
			MinVersion: a.minVersion, MaxVersion: a.maxVersion})
	}
	return append(all, apiVersionsRange)
}

// apiVersions answers a version that it does not know in version 0, which every client can read.
//
// Source: ApiVersionsRequest.isValid and getErrorResponse, 4.1.0.
func (c call) apiVersions(body []byte) ([]byte, error) {
	response := kmsg.NewPtrApiVersionsResponse()
	response.ApiKeys = advertised()
	switch {
	case c.APIVersion < 0 || c.APIVersion > apiVersionsRange.MaxVersion:
		c.APIVersion, response.ErrorCode = 0, int16(kerr.UnsupportedVersion)
		response.ApiKeys = []kmsg.ApiVersionsResponseApiKey{apiVersionsRange}
	case c.APIVersion >= 3:
		name, version, err := clientSoftware(body)
		if err != nil {
			return nil, fmt.Errorf("ApiVersions request: %w", err)
		}
		if !isSoftwareName(name) || !isSoftwareName(version) {
			response.ErrorCode, response.ApiKeys = int16(kerr.InvalidRequest), nil
		}
	}
	return c.frame(response, 0), nil
}

// isSoftwareName accepts ASCII letters and digits, with dots and hyphens between them. A regular
// expression would add 300 kB to the program.
func isSoftwareName(name []byte) bool {
	for i, c := range name {
		alphanumeric := '0' <= c && c <= '9' || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z'
		if !alphanumeric && (c != '.' && c != '-' || i == 0 || i == len(name)-1) {
			return false
		}
	}
	return len(name) > 0
}

// clientSoftware returns the two strings of a flexible ApiVersions request. body starts at the
// header's tagged fields. kmsg would allocate for each tagged field.
func clientSoftware(body []byte) (name, version []byte, err error) {
	if len(body) > maxRequestBytes {
		return nil, nil, fmt.Errorf("%d bytes, and the limit is %d", len(body), maxRequestBytes)
	}
	take := func(size uint64) (taken []byte) {
		if size > uint64(len(body)) {
			size, err = 0, io.ErrUnexpectedEOF
		}
		taken, body = body[:size], body[size:]
		return taken
	}
	number := func() uint64 {
		n, size := binary.Uvarint(body)
		if take(uint64(size)); size == 0 {
			err = io.ErrUnexpectedEOF
		}
		return n
	}
	for tags := number(); tags > 0 && err == nil; tags-- {
		number()
		take(number())
	}
	name = take(number() - 1)
	version = take(number() - 1)
	return name, version, err
}
