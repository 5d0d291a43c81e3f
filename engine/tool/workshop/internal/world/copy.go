package world

import "go.starlark.net/starlark"

// The limits of a value that leaves the program.
const (
	maxItems = 10_000
	maxDepth = 32
)

// copyOf returns a deep copy of a value, so that no variable can outlive a crash inside a service.
func (r *Run) copyOf(v starlark.Value) (starlark.Value, error) {
	c := copier{run: r}
	copied := c.copy(v, 0)
	return copied, c.err
}

// copier keeps its first error, and copies nothing after that.
type copier struct {
	run   *Run
	items int
	err   error
}

func (c *copier) copy(v starlark.Value, depth int) starlark.Value {
	c.items++
	if c.err == nil && (c.items > maxItems || depth > maxDepth) {
		c.err = c.run.mistake(
			"This value is too large or too deeply nested to store, or contains itself.",
			"เก็บค่านี้ไม่ได้ เพราะใหญ่เกินไป ซ้อนลึกเกินไป หรือมีตัวเองอยู่ข้างใน")
	}
	if c.err != nil {
		return starlark.None
	}
	switch v := v.(type) {
	case starlark.NoneType, starlark.Bool, starlark.Int, starlark.Float, starlark.String,
		starlark.Bytes, Order, Record:
		return v
	case starlark.Tuple:
		return starlark.Tuple(c.copyEach(v, depth))
	case *starlark.List:
		return starlark.NewList(c.copyEach(v, depth))
	case *starlark.Set:
		set := starlark.NewSet(0)
		for _, item := range c.copyEach(v, depth) {
			must(set.Insert(item))
		}
		return set
	case *starlark.Dict:
		dict := starlark.NewDict(0)
		for key, value := range v.Entries() {
			must(dict.SetKey(c.copy(key, depth+1), c.copy(value, depth+1)))
		}
		return dict
	}
	c.err = c.run.mistake("Only data can be stored, and not a value of type {0}.",
		"เก็บได้เฉพาะข้อมูล จึงเก็บค่าชนิด {0} ไม่ได้", v.Type())
	return starlark.None
}

func (c *copier) copyEach(items starlark.Iterable, depth int) (copies []starlark.Value) {
	for item := range starlark.Elements(items) {
		copies = append(copies, c.copy(item, depth+1))
	}
	return copies
}
