package frames

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"
	"testing"

	"kaenlog/engine/batch"
)

const posCRC = batch.PosAttributes - 4 // in a batch

// edited returns the bytes that request sends with the given options. It shares no code with the
// command, so that a wrong edit there shows as a difference.
func edited(t *testing.T, frame []byte, options string) []byte {
	t.Helper()
	number := func(text string) int {
		n, err := strconv.Atoi(text)
		if err != nil {
			t.Fatalf("%s: %v", options, err)
		}
		return n
	}
	inserted, kept := make([][]byte, len(frame)+1), make([][]byte, len(frame)+1)
	for pos, b := range frame {
		kept[pos] = []byte{b}
	}
	for option := range slices.Chunk(strings.Fields(options), 2) {
		place, digits, _ := strings.Cut(option[1], "=")
		first, last, isRange := strings.Cut(place, "..")
		if !isRange {
			last = first
		}
		data, err := hex.DecodeString(digits)
		if err != nil {
			t.Fatalf("%s: %v", options, err)
		}
		switch pos := number(first); option[0] {
		case "--set":
			for i, b := range data {
				kept[pos+i] = []byte{b}
			}
		case "--insert":
			inserted[pos] = data
		case "--remove":
			clear(kept[pos : number(last)+1])
		default:
			t.Fatalf("unknown option %s", option[0])
		}
	}
	var sent bytes.Buffer
	for pos := range kept {
		sent.Write(inserted[pos])
		sent.Write(kept[pos])
	}
	return sent.Bytes()
}

// batchSpan returns where the first batch starts and ends in a frame with header v2.
func batchSpan(t *testing.T, frame []byte) (start, end int) {
	t.Helper()
	request, ok := decodeProduce(frame)
	if !ok {
		t.Fatalf("no Produce request: %x", frame)
	}
	records := request.Topics[0].Partitions[0].Records
	start = bytes.Index(frame, records)
	return start, start + len(records)
}

// withCRC adds the option that corrects the batch's CRC after options that do not move the batch.
func withCRC(t *testing.T, frame []byte, options string) string {
	sent := edited(t, frame, options)
	start, end := batchSpan(t, sent)
	sum := crc32.Checksum(sent[start+batch.PosAttributes:end], crc32.MakeTable(crc32.Castagnoli))
	return fmt.Sprintf("%s --set %d=%08x", options, start+posCRC, sum)
}
