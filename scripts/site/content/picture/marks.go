package picture

import (
	"errors"

	"kaenlog/engine/trace"
)

// Where the marks have what, in pixels.
const (
	marksTop    = 24
	marksPitch  = 20
	marksBar    = 12
	marksLine   = 30 // from one mark's line to the next
	marksTxnBar = 22 // the bar with the open transaction
)

// appended is the offsets of a batch, and the marks that were published after it.
type appended struct {
	assigned  trace.Assigned
	published trace.Published
}

// appendsOf returns the batches that were appended before the log was opened again.
func appendsOf(events []trace.Entry) ([]appended, error) {
	var assigned []trace.Assigned
	var published []trace.Published
	for _, entry := range events {
		if _, ok := entry.Event.(trace.Opened); ok && len(assigned) > 0 {
			break
		}
		switch e := entry.Event.(type) {
		case trace.Assigned:
			assigned = append(assigned, e)
		case trace.Published:
			if len(assigned) > 0 { // opening the log publishes its marks too
				published = append(published, e)
			}
		}
	}
	if len(assigned) != len(published) {
		return nil, errors.New("the assigned and the published batches differ in number")
	}
	if len(assigned) == 0 {
		return nil, errors.New("the run appended no batch")
	}
	all := make([]appended, len(assigned))
	for i := range all {
		all[i] = appended{assigned[i], published[i]}
	}
	return all, nil
}

// drawMarks draws what each append published, and below it, dashed, what no run has: an open
// transaction, and the mark that waits for it.
func drawMarks(c *canvas) error {
	appends, err := appendsOf(c.run.Events)
	if err != nil {
		return err
	}
	m := &marks{canvas: c, batches: len(appends), y: marksTop}
	for _, a := range appends {
		m.line = append(m.line, a.assigned.Last+1)
	}
	c.text("name", 0, 12, "published")
	newest := appends[len(appends)-1]
	m.lso = appends[max(0, len(appends)-2)].assigned.Base
	for i, a := range appends {
		switch i {
		case 0:
			m.say("first", a)
		case 1:
			m.say("published", newest)
		}
		m.row(a)
	}
	m.mark("way", "LEO ", newest.published.LogEnd)
	m.mark("kept", "HW ", newest.published.HighWatermark)
	m.transaction(newest)
	return nil
}

type marks struct {
	*canvas
	batches int
	y       int // where the next row may stand
	line    axis
	lso     int64 // the one that is drawn
}

func (m *marks) x(offset int64) int { return m.line.x(offset, Width-46) }

// say begins a step; all carry the same values.
func (m *marks) say(word string, a appended) {
	m.step(word, "batches base last logEnd highWatermark lso", int64(m.batches),
		a.assigned.Base, a.assigned.Last, a.published.LogEnd, a.published.HighWatermark, m.lso)
}

// row draws the log after an append, its newest batch, and both marks.
func (m *marks) row(a appended) {
	x, end, hw := m.x(a.assigned.Base), m.x(a.published.LogEnd), a.published.HighWatermark
	said := itoa(a.published.LogEnd)
	if x > 1 {
		m.rect("plain", 1, m.y, x-1, marksBar)
	} else {
		said = "LEO " + said + " · HW " + itoa(hw)
	}
	m.rect("producer moves", x, m.y, m.x(a.assigned.Last+1)-x, marksBar)
	m.path("kept", "M1 #H#", m.y+marksBar+2, m.x(hw))
	m.path("end-mark", "M##v#", end, m.y-1, marksBar+4)
	m.text("small", end+5, m.y+11, said)
	m.y += marksPitch
}

// mark draws how far a mark reaches, as a line below its name.
func (m *marks) mark(class, name string, offset int64) {
	m.text("strong", 0, m.y+16, name+itoa(offset))
	m.path(class, "M1 #H#", m.y+22, m.x(offset))
	m.y += marksLine
}

// transaction draws the newest batch and the one before as a transaction that nobody committed.
// That is dashed: the engine has none.
func (m *marks) transaction(newest appended) {
	m.say("open", newest)
	m.text("name", 0, m.y+18, "drawn, not run")
	read := m.y - marksLine + 16
	m.y += 22
	m.mark("way passing", "LSO ", m.lso)
	x, to := m.x(m.lso), m.x(newest.assigned.Last+1)
	m.rect("plain", 1, m.y+4, x-1, marksTxnBar)
	m.rect("plain in-cache moves", x, m.y+4, to-x, marksTxnBar)
	m.path("way passing", "M##v#", x, m.y-8, marksTxnBar+16)
	m.text("small end", to, m.y+marksTxnBar+20, "open transaction")
	m.say("read", newest)
	m.text("small end", to, read, "read_uncommitted")
	m.text("small end", to, m.y-marksLine+16, "read_committed")
	m.p.Height = m.y + marksTxnBar + 26
}
