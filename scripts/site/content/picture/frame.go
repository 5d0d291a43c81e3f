package picture

import (
	"fmt"
	"slices"

	"kaenlog/engine/wire/layout"
)

// drawFrame draws the frame that section frame takes apart, each byte in the group of who
// writes it: a field a step, and the whole at last.
func drawFrame(c *canvas) error {
	w := layout.Walk{Bytes: c.run.Bytes.Frame}
	w.Frame(1)
	if w.Err != nil {
		return fmt.Errorf("decoding the frame: %w", w.Err)
	}
	w.Fields = joinTags(w.Fields)
	g := &grid{canvas: c, y: c.legend(), b: w.Bytes, owner: w.Owner}
	g.paint()
	g.edges(w.Fields)
	g.ascii()
	c.p.Height = g.bottom()
	for _, f := range w.Fields {
		if f.Value == nil {
			f.Value = "null"
		}
		c.step(f.Name, "from to size", int64(f.From), int64(f.From+f.Size), int64(f.Size)).
			with("value", f.Value)
		g.outline("here", f.From, f.From+f.Size).To = len(c.p.Steps)
	}
	c.step("whole", "bytes", int64(len(w.Bytes)))
	return nil
}

// joinTags makes one step of the empty lists of tagged fields that end a frame. Its value is the
// number of lists.
func joinTags(fields []layout.Field) []layout.Field {
	first := slices.IndexFunc(fields, func(f layout.Field) bool { return f.Name == "tags" })
	lists := len(fields) - first
	fields[first].Size, fields[first].Value = lists, int64(lists)
	return fields[:first+1]
}
