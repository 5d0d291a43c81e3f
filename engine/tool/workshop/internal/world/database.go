package world

import (
	"maps"
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// Database has tables of keys and values. It stores and returns copies, so a stored value never
// changes.
type Database struct {
	tables map[string]*starlark.Dict // as committed

	// changed has the open transaction's copy of each table that it has written to. It is nil outside
	// a transaction.
	changed map[string]*starlark.Dict

	written []string // the tables, in the order of their first writes
}

func (d *Database) inTransaction() bool { return d.changed != nil }

func (d *Database) tableNames() []string { return slices.Sorted(maps.Keys(d.tables)) }

// Saved returns a table for reading, without the writes of the open transaction.
func (d *Database) Saved(name string) *starlark.Dict {
	if table, ok := d.tables[name]; ok {
		return table
	}
	return starlark.NewDict(0)
}

// current is Saved with those writes.
func (d *Database) current(name string) *starlark.Dict {
	if table, ok := d.changed[name]; ok {
		return table
	}
	return d.Saved(name)
}

// Holds reports whether some table has an order, or its record, as a value.
func (d *Database) Holds(order Order) bool {
	for _, table := range d.tables {
		for _, value := range table.Entries() {
			if record, ok := value.(Record); ok {
				value = record.Order
			}
			if value == order {
				return true
			}
		}
	}
	return false
}

// write edits a copy of a table, and keeps that in the open transaction or else saves it.
func (r *Run) write(name string, edit func(*starlark.Dict) error) error {
	table := r.DB.current(name).Union(starlark.NewDict(0))
	if err := edit(table); err != nil {
		return err
	}
	if !slices.Contains(r.DB.written, name) {
		r.DB.written = append(r.DB.written, name)
	}
	if r.DB.inTransaction() {
		r.DB.changed[name] = table
	} else {
		r.save(name, table)
	}
	return nil
}

// save makes a table durable. No transaction may be open.
func (r *Run) save(name string, table *starlark.Dict) {
	if !isSameTable(r.DB.Saved(name), table) {
		r.noteLastingWork()
	}
	if r.DB.tables == nil {
		r.DB.tables = map[string]*starlark.Dict{}
	}
	r.DB.tables[name] = table
}

// isSameTable also compares the order of the rows, which db.values shows.
func isSameTable(a, b *starlark.Dict) bool {
	return a.Len() == b.Len() && slices.EqualFunc(a.Items(), b.Items(), isSameRow)
}

func isSameRow(a, b starlark.Tuple) bool {
	isSame, err := starlark.EqualDepth(a, b, 2*maxDepth)
	return err == nil && isSame
}

func (r *Run) store(name string, key, value starlark.Value) error {
	key, err := r.copyOf(key)
	if err != nil {
		return err
	}
	value, err = r.copyOf(value)
	if err != nil {
		return err
	}
	return r.write(name, func(table *starlark.Dict) error { return table.SetKey(key, value) })
}

func (r *Run) dbGet(args arguments) (starlark.Value, error) {
	name, key := args.text(0), args[1]
	value, isFound, err := r.DB.current(name).Get(key)
	if err != nil {
		return nil, err
	}
	if !isFound {
		r.tell(`Returns None, because "{0}" has no key {1}.`, `คืน None เพราะ "{0}" ไม่มี key {1}`,
			name, key)
		return starlark.None, nil
	}
	r.tell(`Returns {2} for the key {1} in "{0}".`, `ได้ {2} จาก key {1} ใน "{0}"`, name, key, value)
	return r.copyOf(value)
}

func (r *Run) dbPut(args arguments) (starlark.Value, error) {
	name, key, value := args.text(0), args[1], args[2]
	if err := r.store(name, key, value); err != nil {
		return nil, err
	}
	r.tell(`Sets the key {1} in "{0}" to {2}.`, `ตั้งค่าของ key {1} ใน "{0}" เป็น {2}`, name, key, value)
	r.aboutKey(key)
	return starlark.None, nil
}

func (r *Run) aboutKey(key starlark.Value) {
	if text, isString := starlark.AsString(key); isString {
		r.about(text)
	}
}

func (r *Run) dbAdd(args arguments) (starlark.Value, error) {
	name, key, n := args.text(0), args[1], args[2]
	old, isFound, err := r.DB.current(name).Get(key)
	switch {
	case err != nil:
		return nil, err
	case !isFound:
		old = starlark.MakeInt(0)
	case !isNumber(old):
		return nil, r.mistake(`db.add needs a number, but the key {1} in "{0}" has {2}.`,
			`db.add บวกได้เฉพาะตัวเลข แต่ key {1} ใน "{0}" มีค่า {2}`, name, key, old)
	}
	total, err := starlark.Binary(syntax.PLUS, old, n)
	if err != nil {
		return nil, err
	}
	if err := r.store(name, key, total); err != nil {
		return nil, err
	}
	r.tell(`Adds {2} to {1} in "{0}", which makes {3}.`, `บวก {2} ให้ {1} ใน "{0}" รวมเป็น {3}`,
		name, key, n, total)
	r.aboutKey(key)
	return starlark.None, nil
}

func (r *Run) dbDelete(args arguments) (starlark.Value, error) {
	name, key := args.text(0), args[1]
	var isFound bool
	err := r.write(name, func(table *starlark.Dict) (err error) {
		_, isFound, err = table.Delete(key)
		return err
	})
	switch {
	case err != nil:
		return nil, err
	case isFound:
		r.tell(`Removes the key {1} from "{0}".`, `ลบ key {1} ออกจาก "{0}"`, name, key)
	default:
		r.tell(`Removes nothing, because "{0}" has no key {1}.`,
			`ไม่ได้ลบอะไร เพราะ "{0}" ไม่มี key {1}`, name, key)
	}
	return starlark.None, nil
}

func (r *Run) dbValues(args arguments) (starlark.Value, error) {
	name := args.text(0)
	values := starlark.NewList(nil)
	for _, stored := range r.DB.current(name).Entries() {
		value, err := r.copyOf(stored)
		must(err) // it has been copied before
		must(values.Append(value))
	}
	r.tell(`Returns {1} from "{0}".`, `ได้ {1} จาก "{0}"`, name, values)
	return values, nil
}

func (r *Run) dbBegin(arguments) (starlark.Value, error) {
	if r.DB.inTransaction() {
		return nil, r.mistake(
			"A transaction is still open. End it with db.commit() or db.rollback() before the next "+
				"db.begin().",
			"transaction เดิมยังเปิดอยู่ ให้ปิดด้วย db.commit() หรือ db.rollback() ก่อนเรียก db.begin() อีกครั้ง")
	}
	r.DB.changed = map[string]*starlark.Dict{}
	r.tell("Begins a transaction.", "เริ่ม transaction")
	return starlark.None, nil
}

func (r *Run) dbCommit(arguments) (starlark.Value, error) {
	changed := r.endTransaction("Commits the transaction.", "commit transaction")
	for name, table := range changed {
		r.save(name, table)
	}
	return starlark.None, nil
}

func (r *Run) dbRollback(arguments) (starlark.Value, error) {
	r.endTransaction("Rolls the transaction back.", "rollback transaction")
	return starlark.None, nil
}

// endTransaction tells how the transaction ends, and returns its tables. As in SQL databases, it is
// no error if none is open.
func (r *Run) endTransaction(en, th string) (changed map[string]*starlark.Dict) {
	if !r.DB.inTransaction() {
		r.tell("Does nothing, because no transaction is open.", "ไม่มีผล เพราะไม่มี transaction เปิดอยู่")
		return nil
	}
	r.tell(en, th)
	changed = r.DB.changed
	r.DB.changed = nil
	return changed
}

// abandonTransaction follows the end of a process.
func (r *Run) abandonTransaction() {
	if r.DB.inTransaction() {
		r.DB.changed = nil
		r.note("The open transaction was not committed, so the database discards its writes.",
			"transaction ที่เปิดอยู่ยังไม่ได้ commit ฐานข้อมูลจึงทิ้งทุกอย่างที่เขียนในนั้น")
	}
}
