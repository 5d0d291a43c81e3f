package inspector

import (
	"encoding/hex"
	"fmt"

	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/cli"
)

// sampleOrders are the batches of a sample; each order is a key and a value.
var sampleOrders = [][][2]string{
	{{"table1", "khao soi"}, {"table1", "tea"}},
	{{"table2", "rice"}},
	{{"table3", "soup"}, {"table3", "egg"}},
	{{"table4", "khao soi"}, {"table4", "mango"}},
}

const (
	sampleTimeMs    = 1700000000000
	sampleTornBytes = 24 // missing from the last batch of the torn sample
)

// Sample returns the name and the bytes, in hex, of a small segment. It is "sound", "torn" as by a
// power cut during its last write, or "corrupt" by one flipped bit in its second batch.
//
// Errors: any other kind.
func Sample(kind string) ([]byte, error) {
	var data []byte
	var ends []int
	var offset int64
	for i, orders := range sampleOrders {
		var records []batch.NewRecord
		for _, order := range orders {
			records = append(records, batch.NewRecord{Timestamp: sampleTimeMs + 1000*int64(i),
				Key: []byte(order[0]), Value: []byte(order[1])})
		}
		b, err := batch.Append(nil, batch.NoProducer, records)
		if err != nil {
			return nil, err
		}
		batch.Batch(b).Stamp(offset, 0)
		data, offset = append(data, b...), offset+int64(len(records))
		ends = append(ends, len(data))
	}
	switch kind {
	case "sound":
	case "torn":
		data = data[:len(data)-sampleTornBytes]
	case "corrupt":
		data[ends[1]-2] ^= 1 // the last byte of the value, before the header count
	default:
		return nil, fmt.Errorf("unknown sample %q: use sound, torn or corrupt", kind)
	}
	return cli.AppendObject(nil, "name", segment.FileName(0, segment.LogSuffix),
		"hex", hex.EncodeToString(data)), nil
}
