package story

import (
	"bytes"
	"slices"

	"kaenlog/engine/internal/text/jsonenc"
)

// draft holds changes of rows until it is known which entry they belong to.
type draft struct {
	entry   *entry // a placeholder, whose changes go to this draft
	changes []rowChange

	// The changes are slices of these buffers, which are reused once the draft is empty.
	data   []byte
	fields [][]byte
}

// rowChange is one change of a row.
type rowChange struct {
	row    row
	fields [][]byte // each is encoded, as in `"size":71`
}

func newDraft() *draft {
	d := &draft{}
	d.entry = &entry{draft: d}
	return d
}

// add adds a change, whose fields are names and values in turn.
func (d *draft) add(r row, fields []any) {
	first := len(d.fields)
	for i := 0; i < len(fields); i += 2 {
		start := len(d.data)
		d.data = jsonenc.Append(d.data, fields[i])
		d.data = append(d.data, ':')
		d.data = jsonenc.Append(d.data, fields[i+1])
		d.fields = append(d.fields, d.data[start:])
	}
	d.changes = append(d.changes, rowChange{r, slices.Clip(d.fields[first:])})
}

// addCopy adds a change of another draft.
func (d *draft) addCopy(c rowChange) {
	copied := rowChange{row: c.row}
	for _, field := range c.fields {
		copied.fields = append(copied.fields, bytes.Clone(field))
	}
	d.changes = append(d.changes, copied)
}

// drop removes the first count changes, which must not be used afterwards.
func (d *draft) drop(count int) {
	d.changes = slices.Delete(d.changes, 0, count)
	if len(d.changes) == 0 {
		d.data = d.data[:0]
		d.fields = d.fields[:0]
	}
}

// merge combines those of the first count changes that are about the same row, and returns the
// results. It works in place, so the caller must drop those changes afterwards.
func (d *draft) merge(count int) (merged []*rowChange) {
	latest := make(map[row]*rowChange, count/2)
	for i := range count {
		c := &d.changes[i]
		earlier := latest[c.row]
		switch {
		case earlier != nil && c.isRemoval():
			earlier.fields = nil // most batches come and go within one entry
		case earlier != nil && !earlier.isRemoval():
			for _, field := range c.fields {
				earlier.set(field)
			}
		default:
			latest[c.row] = c
			merged = append(merged, c)
		}
	}
	return merged
}

func (c *rowChange) isRemoval() bool { return len(c.fields) == 0 }

// set adds an encoded field, or replaces the one with the same name.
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

// appendObject appends the fields as a JSON object.
func (c *rowChange) appendObject(dst []byte) []byte {
	dst = append(dst, '{')
	for i, field := range c.fields {
		if i > 0 {
			dst = append(dst, ',')
		}
		dst = append(dst, field...)
	}
	return append(dst, '}')
}
