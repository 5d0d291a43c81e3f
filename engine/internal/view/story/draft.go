package story

import (
	"bytes"
	"slices"

	"kaenlog/engine/internal/text/jsonenc"
)

// draft holds changes in Kafka mode until it is known which entry they belong to. A record's way
// through the cluster changes the same rows many times, and an entry keeps only the result.
type draft struct {
	entry   // stands for that entry meanwhile
	changed []rowChange
}

// rowChange has the encoded fields of a change, as in `"size":71`, or none if it removes the row.
type rowChange struct {
	row
	fields [][]byte
}

func (d *draft) add(r row, fields jsonenc.Object) {
	c, data := rowChange{r, make([][]byte, 0, len(fields)/2)}, make([]byte, 0, 12*len(fields))
	for i := 0; i < len(fields); i += 2 {
		start := len(data)
		data = jsonenc.Append(append(jsonenc.Append(data, fields[i]), ':'), fields[i+1])
		c.fields = append(c.fields, data[start:])
	}
	d.changed = append(d.changed, c)
}

func (c *rowChange) set(field []byte) {
	name := field[:bytes.IndexByte(field, ':')+1]
	for i, old := range c.fields {
		if bytes.HasPrefix(old, name) {
			c.fields[i] = field
			return
		}
	}
	c.fields = append(c.fields, field)
}

// publish moves the first count changes of the draft to an entry.
func (s *Story) publish(e *entry, count int) {
	var merged []*rowChange
	open := map[row]*rowChange{}
	for i := range count {
		c := &s.kafka.changed[i]
		if first := open[c.row]; first != nil && len(first.fields) > 0 && len(c.fields) > 0 {
			for _, field := range c.fields {
				first.set(field)
			}
		} else if first != nil && len(c.fields) == 0 {
			first.fields = nil // most batches come and go within one entry
		} else {
			open[c.row], merged = c, append(merged, c)
		}
	}
	for _, c := range merged {
		s.write(e, *c)
	}
	s.kafka.changed = slices.Delete(s.kafka.changed, 0, count)
}

func (s *Story) write(e *entry, c rowChange) {
	if len(c.fields) == 0 {
		s.remove(e, c.row)
	} else {
		s.change(e, c.row, jsonenc.Raw("{"+string(bytes.Join(c.fields, []byte(",")))+"}"))
	}
}
