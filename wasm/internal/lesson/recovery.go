//go:build js

package lesson

import (
	"errors"
	"strconv"
	"strings"
	"syscall/js"

	"kaenlog/wasm/internal/bridge"
	"kaenlog/wasm/internal/recovery"
)

// recoverSegment reports what recovery does to a damaged segment. The request has the segment's
// "name", the run's "files" with one on each line, and the positions "from" and "to" of the fields.
func recoverSegment(original, damaged, options js.Value) (any, error) {
	request, err := textsOf(options)
	if err != nil {
		return nil, err
	}
	noLimit := func(int) error { return nil }
	before, beforeErr := bridge.BytesOf(original, noLimit)
	after, afterErr := bridge.BytesOf(damaged, noLimit)
	from, fromErr := strconv.ParseInt(request["from"], 10, 64)
	to, toErr := strconv.ParseInt(request["to"], 10, 64)
	if err := errors.Join(beforeErr, afterErr, fromErr, toErr); err != nil {
		return nil, err
	}
	json, err := recovery.JSON(recovery.Segment{Name: request["name"],
		RunFiles: strings.Split(request["files"], "\n"), Original: before, Damaged: after}, from, to)
	if err != nil {
		return nil, err
	}
	return bridge.Object(map[string]any{"json": string(json), "bytes": bridge.Bytes()}), nil
}
