package cli

import (
	"encoding/hex"
	"math"
	"strings"

	"kaenlog/engine/demo"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/tool/internal/cliargs"
)

// filter selects what dump lists and what verify counts. The zero value selects everything.
type filter struct {
	active     bool
	from, to   int64 // inclusive
	producer   int64
	byProducer bool
	keys       map[string]bool // --key as text and, if it is 0xHEX, as bytes

	matches int64 // records of the current file
	heldPos int64 // of a batch that is listed once a key matches in it, or -1
}

// newFilter reads flags whose values were already validated.
func newFilter(w cliargs.Args) filter {
	f := filter{to: math.MaxInt64}
	for name, field := range map[string]*int64{
		"from-offset": &f.from, "to-offset": &f.to, "producer": &f.producer,
	} {
		if text, ok := w.Value(name); ok {
			*field, _ = demo.Int(text)
			f.active = true
		}
	}
	_, f.byProducer = w.Value("producer")
	if key, ok := w.Value("key"); ok {
		f.active, f.keys = true, map[string]bool{key: true}
		digits, isHex := strings.CutPrefix(key, "0x")
		if raw, err := hex.DecodeString(digits); isHex && err == nil {
			f.keys[string(raw)] = true
		}
	}
	return f
}

func (f *filter) hasOffsets(first, last int64) bool {
	return !f.active || last >= f.from && first <= f.to
}

func (f *filter) hasBatch(first, last, producer int64) bool {
	return f.hasOffsets(first, last) && (!f.byProducer || max(producer, -1) == f.producer)
}

func (f *filter) hasKey(key []byte) bool {
	return f.keys == nil || key != nil && f.keys[string(key)]
}

// hasEntry selects the entries of indexes, snapshots and checkpoints.
func (f *filter) hasEntry(fields []inspect.Field) bool {
	first, last, producerMatches := int64(math.MaxInt64), int64(-1), !f.byProducer
	for _, field := range fields {
		switch n, _ := field.Value.(int64); field.Name {
		case "offset", "startOffset", "firstOffset", "lastOffset":
			first, last = min(first, n), max(last, n)
		case "producerId":
			producerMatches = producerMatches || n == f.producer
		}
	}
	return f.keys == nil && producerMatches && f.hasOffsets(first, last)
}
