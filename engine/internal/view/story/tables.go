package story

import (
	"slices"
	"strconv"

	"kaenlog/engine/internal/text/jsonenc"
)

// row identifies a row of a table.
type row struct{ table, id string }

// tables writes changes of rows into entries. The fields of a change are names and values in turn.
type tables struct {
	limit   *sizeLimit
	serials map[string]int // the last number of each prefix of an id
	added   []row          // every row of the current cluster, even if it has been removed
	shown   map[row][]any  // the fields that were last passed to show
	buffer  []byte         // reused to avoid an allocation

	evidenceBytes int // the size of the encoded changes to the tables of evidenceRows
}

func newTables(limit *sizeLimit) *tables {
	return &tables{limit: limit, serials: map[string]int{}, shown: map[row][]any{}}
}

// isFull reports whether the story has reached its size limit, after which changes are ignored.
func (t *tables) isFull() bool { return t.limit.isReached }

// newID returns the next id with a prefix, such as "r1" and then "r2".
func (t *tables) newID(prefix string) string {
	t.serials[prefix]++
	return prefix + strconv.Itoa(t.serials[prefix])
}

// add creates a row.
func (t *tables) add(e *entry, r row, fields ...any) {
	t.added = append(t.added, r)
	t.set(e, r, fields...)
}

// set changes some fields of a row. Without any field, it removes the row.
func (t *tables) set(e *entry, r row, fields ...any) {
	switch {
	case t.isFull():
	case e.draft != nil:
		e.draft.add(r, fields)
	case len(fields) == 0:
		t.encode(e, r, nil)
	default:
		t.encode(e, r, jsonenc.Object(fields))
	}
}

func (t *tables) remove(e *entry, r row) { t.set(e, r) }

// removeAll removes the rows of the current cluster.
func (t *tables) removeAll(e *entry) {
	for _, r := range t.added {
		t.remove(e, r)
	}
	t.added = nil
	clear(t.shown)
}

// move moves all changes of one entry to another. Only a draft's changes can move to a draft.
func (t *tables) move(to, from *entry) {
	if from.draft == nil {
		to.takeChanges(from)
		return
	}
	for _, c := range from.draft.changes {
		t.write(to, c)
	}
	from.draft.drop(len(from.draft.changes))
}

// write copies a change from a draft to an entry.
func (t *tables) write(e *entry, c rowChange) {
	switch {
	case t.isFull():
	case e.draft != nil:
		e.draft.addCopy(c)
	case c.isRemoval():
		t.encode(e, c.row, nil)
	default:
		t.buffer = c.appendObject(t.buffer[:0])
		t.encode(e, c.row, jsonenc.Raw(t.buffer))
	}
}

// encode counts each change as it is made, so that even one huge step stays within the limit.
func (t *tables) encode(e *entry, r row, fields any) {
	before := len(e.changes)
	e.changes.Add(jsonenc.Object{"table", r.table, "id", r.id, "set", fields})
	t.limit.spend(len(e.changes) - before)
	if isEvidenceTable(r.table) {
		t.evidenceBytes += len(e.changes) - before
	}
}

// show creates a row, or changes the fields that differ from the last call for that row. Every call
// for a row must list the same fields in the same order.
func (t *tables) show(e *entry, r row, fields ...any) {
	old := t.shown[r]
	t.shown[r] = fields
	if old == nil {
		t.add(e, r, fields...)
		return
	}
	var changed []any
	for i := 1; i < len(fields); i += 2 {
		if i >= len(old) || !isSame(fields[i], old[i]) {
			changed = append(changed, fields[i-1], fields[i])
		}
	}
	if changed != nil {
		t.set(e, r, changed...)
	}
}

// showWhole is like show, but also repeats the fields that have not changed.
func (t *tables) showWhole(e *entry, r row, fields ...any) {
	t.shown[r] = fields
	t.add(e, r, fields...)
}

func isSame(value, old any) bool {
	switch value := value.(type) {
	case []string:
		return slices.Equal(value, old.([]string))
	case jsonenc.Raw:
		was, _ := old.(jsonenc.Raw)
		return slices.Equal(value, was)
	}
	return value == old
}

func (t *tables) isShown(r row) bool { return t.shown[r] != nil }

// hide removes a row that show has created, if there is one.
func (t *tables) hide(e *entry, r row) {
	if t.isShown(r) {
		delete(t.shown, r)
		t.remove(e, r)
	}
}
