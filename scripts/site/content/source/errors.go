// Package source reads the site's text and JSON files, and collects errors by file and line.
package source

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"
	"sync"
)

// Pos is a line of a file.
type Pos struct {
	File string // from the repository root
	Line int    // from 1
}

// Start returns the first line of a file, which stands for the file as a whole.
func Start(file string) Pos { return Pos{file, 1} }

// At returns the position of a byte offset in src, the content of file.
func At(file string, src []byte, offset int) Pos {
	return Pos{file, 1 + bytes.Count(src[:min(offset, len(src))], []byte{'\n'})}
}

// String returns "file:line", the form that editors jump to.
func (p Pos) String() string { return fmt.Sprintf("%s:%d", p.File, p.Line) }

// Errors collects problems, so that one build reports many. The zero value is empty.
type Errors struct{ list []problem }

type problem struct {
	Pos
	message string
}

// Add records a problem.
func (e *Errors) Add(pos Pos, format string, args ...any) {
	e.list = append(e.list, problem{pos, fmt.Sprintf(format, args...)})
}

// InParallel works on all items at once, and adds the problems of each to errs.
func InParallel[T any](items []T, errs *Errors, work func(T, *Errors)) {
	found := make([]Errors, len(items))
	var all sync.WaitGroup
	for i, item := range items {
		all.Go(func() { work(item, &found[i]) })
	}
	all.Wait()
	for _, some := range found {
		errs.list = append(errs.list, some.list...)
	}
}

// Err returns the problems, one on each line, or nil. They are sorted, and duplicates are dropped
// because both languages may report the same one.
func (e *Errors) Err() error {
	slices.SortFunc(e.list, func(a, b problem) int {
		return cmp.Or(cmp.Compare(a.File, b.File), a.Line-b.Line, cmp.Compare(a.message, b.message))
	})
	e.list = slices.Compact(e.list)
	var all []error
	for _, p := range e.list {
		all = append(all, fmt.Errorf("%s: %s", p.Pos, p.message))
	}
	return errors.Join(all...)
}
