package picture

import (
	"fmt"

	"kaenlog/engine/wire/layout"
)

// drawFrame draws the frame that section frame takes apart, each byte in the group of who
// writes it: a field a step, and the whole at last.
func drawFrame(c *canvas) error {
	w := layout.Walk{Bytes: c.run.Bytes.Frame}
	w.Frame()
	if w.Err != nil {
		return fmt.Errorf("decoding the frame: %w", w.Err)
	}
	g := &grid{canvas: c, y: c.legend(), b: w.Bytes, owner: w.Owner}
	g.paint()
	g.edges(w.Fields)
	g.ascii()
	c.p.Height = g.bottom()
	for _, f := range w.Fields {
		c.step(f.Name, "from to size", int64(f.From), int64(f.From+f.Size), int64(f.Size)).
			with("value", f.Value)
		g.outline("here", f.From, f.From+f.Size).To = len(c.p.Steps)
	}
	c.step("whole", "bytes", int64(len(w.Bytes)))
	return nil
}
