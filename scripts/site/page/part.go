package page

import (
	"html/template"
	"slices"
)

// block is a top-level block of a page.
type block struct {
	kind        blockKind
	html        template.HTML
	level       int // of a heading
	isParagraph bool
	isProgram   bool // "In your code"
	isExercise  bool
	wide        bool
	folds       bool     // an h2 after ":::deeper"
	section     *section // of an h2

	steps, footnote template.HTML // of a player, which stand in the prose
}

type blockKind int

const (
	prose   blockKind = iota
	figure            // a diagram
	listing           // an excerpt of the engine, which is too wide for the column of prose
	player            // a playground or a demo
	tool              // the inspector or the HTTP form
)

// part is a run of prose and the exhibits beside it. A player is the only exhibit of its part, and
// stays beside the prose after it too.
type part struct {
	Prose, Exhibits, Steps, After template.HTML
	Summary                       template.HTML // its h2, if that folds the section
	Section                       *section      // the one that it begins, if any
	Program                       template.HTML // "In your code", if that ends a part with steps

	level           int // of the h1 or h2 that it starts with; 0 for neither
	wide, hasPlayer bool
	hasExercise     bool
}

// Classes returns the part's CSS classes.
func (p *part) Classes() string {
	classes := []string{"part goes-on", "part has-title has-heading", "part has-heading asks"}[p.level]
	if p.Exhibits == "" {
		classes += " words-only"
	}
	if p.hasPlayer {
		classes += " has-player"
	}
	if p.hasExercise {
		classes += " has-exercise"
	}
	if p.Steps != "" {
		classes += " has-steps"
	}
	if p.Program != "" {
		classes += " has-program"
	}
	if p.wide {
		classes += " wide"
	}
	return classes
}

// arrange groups blocks into parts.
func arrange(blocks []block) (parts []*part) {
	for len(blocks) > 0 {
		n := partLength(blocks)
		parts, blocks = append(parts, newPart(blocks[:n])), blocks[n:]
	}
	return parts
}

// partLength returns how many blocks the first part has. A part ends at the next h2. With a player
// it also ends where the next player, tool or listing is introduced; without, where prose follows
// an exhibit.
func partLength(blocks []block) int {
	if i := slices.IndexFunc(blocks[1:], func(b block) bool { return b.level == 2 }); i >= 0 {
		blocks = blocks[:i+1]
	}
	needsColumn := func(b block) bool { return b.kind != prose && b.kind != figure }
	first := slices.IndexFunc(blocks, needsColumn)
	if first >= 0 && blocks[first].kind == player {
		after := blocks[first+1:]
		if next := slices.IndexFunc(after, needsColumn); next >= 0 {
			return first + 1 + introduction(after[:next])
		}
		return len(blocks)
	}
	for i := 1; i < len(blocks); i++ {
		if blocks[i-1].kind != prose && (blocks[i].kind == prose || blocks[i].kind == player) {
			return i
		}
	}
	return len(blocks)
}

// introduction returns where, in the blocks between two exhibits, those about the second begin: at
// the last h3, or else at a final paragraph.
func introduction(between []block) int {
	for i, b := range slices.Backward(between) {
		if b.level == 3 {
			return i
		}
	}
	if n := len(between); n > 0 && between[n-1].isParagraph {
		return n - 1
	}
	return len(between)
}

func newPart(blocks []block) *part {
	p := &part{hasPlayer: slices.ContainsFunc(blocks, func(b block) bool { return b.kind == player })}
	if blocks[0].level <= 2 {
		p.level, p.Section = blocks[0].level, blocks[0].section
	}
	for i, b := range blocks {
		p.wide = p.wide || b.wide
		p.hasExercise = p.hasExercise || b.isExercise
		switch {
		case b.folds:
			p.Summary = b.html
		case b.kind == player, b.kind != prose && !p.hasPlayer:
			p.Exhibits += b.html
			p.Steps, p.After = b.steps, b.footnote
		case b.isProgram && p.Steps != "" && i == len(blocks)-1:
			p.Program = b.html
		case p.Exhibits != "":
			p.After += b.html
		default:
			p.Prose += b.html
		}
	}
	return p
}
