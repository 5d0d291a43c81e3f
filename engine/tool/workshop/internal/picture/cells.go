package picture

import (
	"slices"

	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/tool/workshop/internal/world"
)

// maxCells bounds a row, since a program can write any number of records.
const maxCells = 8

// cell is a record, a batch or an order, in the terms of the stage's cells.
type cell struct {
	subject any // as in level.Problem

	caption      string // over the cell
	above, value string // its two lines
	word         string // in the band at its foot
	tint         int
	look         string // "" for plain
	isDone       bool   // its word is good news
	isDuplicate  bool
	isMarker     bool // of a transaction
}

// row is a line of cells in a card.
type row struct {
	label string
	cells []cell

	flag   string // stands under the row, or is ""
	flagAt int    // the index of the cell before which it stands
}

func (p Painter) card(id, place, title string, rows ...row) jsonenc.Object {
	var list jsonenc.List
	for _, r := range rows {
		list = append(list, p.rowJSON(r))
	}
	return jsonenc.Object{"id", id, "place", place, "title", title, "rows", list}
}

func (p Painter) rowJSON(r row) jsonenc.Object {
	shown := r.cells
	if len(shown) > maxCells {
		rest := cell{value: p.Say("+{0}", "+{0}", len(shown)-maxCells+1), look: "ghost"}
		shown = append(slices.Clone(shown[:maxCells-1]), rest)
	}
	var cells jsonenc.List
	for _, c := range shown {
		cells = append(cells, p.cellJSON(c))
	}
	object := jsonenc.Object{"label", r.label, "cells", cells}
	if r.flag != "" {
		object = append(object, "flag", withoutEmpty(jsonenc.Object{
			"text", r.flag,
			"at", min(r.flagAt, len(shown)),
			"isMarked", p.isMarked(world.CommittedOffset{}),
		}))
	}
	return object
}

// cellJSON leaves out what is empty, because a page has every cell of two histories in it.
func (p Painter) cellJSON(c cell) jsonenc.Object {
	return withoutEmpty(jsonenc.Object{
		"caption", c.caption,
		"above", c.above,
		"value", c.value,
		"word", c.word,
		"tint", c.tint,
		"look", c.look,
		"isDone", c.isDone,
		"isDuplicate", c.isDuplicate,
		"isMarker", c.isMarker,
		"isMarked", p.isMarked(c.subject),
	})
}

func withoutEmpty(object jsonenc.Object) (kept jsonenc.Object) {
	for field := range slices.Chunk(object, 2) {
		if field[1] != "" && field[1] != false {
			kept = append(kept, field...)
		}
	}
	return kept
}

// markRepeats gives a word to each cell whose subject an earlier one has too.
func markRepeats(cells []cell, word string) []cell {
	for i := range cells {
		isSame := func(earlier cell) bool { return earlier.subject == cells[i].subject }
		if !cells[i].isMarker && slices.ContainsFunc(cells[:i], isSame) {
			cells[i].word, cells[i].isDuplicate = word, true
		}
	}
	return cells
}
