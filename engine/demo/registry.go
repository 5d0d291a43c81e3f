package demo

import (
	"cmp"
	"slices"
)

// Spec describes a demo's names and flags. The command line, the JavaScript functions, the HTTP
// queries and the elements' fields are all derived from it.
type Spec struct {
	Name       string   // in JSON and in URLs, such as "produce"
	Commands   []string // its names on the command line; help shows the first
	Function   string   // its name in JavaScript
	GoldenName string   // the name of its golden files, without ".txt"
	Summary    string   // one line for help
	Flags      []Flag
	Sections   []string // the IDs of all its sections in order, with those that a flag adds
}

// definition is everything that there is to know about a demo.
type definition struct {
	Spec         // with the demo's own flags; register adds the common ones, and the Sections
	position int // in every list of demos, counted from 1
	sections []section
	run      func(*env) []*Section
	english  translation
}

// section is a point at which a scenario can take a demo over.
type section struct {
	id  string
	log log // the one that the demo has started last, when the section ends
}

// sectionsOn returns sections that all end on one log.
func sectionsOn(l log, ids ...string) (all []section) {
	for _, id := range ids {
		all = append(all, section{id, l})
	}
	return all
}

// MaxNowMs is the largest clock value that the demos take.
const MaxNowMs = 1 << 62

// commonFlags are the flags that every demo has.
var commonFlags = []Flag{
	{Name: "now-ms", JSON: "nowMs", Kind: KindInt, Default: "1700000000000",
		Golden: "1700000000000", Max: MaxNowMs,
		Help: "broker clock and base timestamp of the records, in Unix ms"},
	{Name: "lang", JSON: "lang", Kind: KindChoice, Choices: "th|en", Default: "th",
		Help: "output language"},
	StoryFlag(),
	{Name: "dir", JSON: "dir", Kind: KindPath,
		Help: "write the segments to this directory instead of memory"},
}

// definitions is the table of demos, ordered by position.
var definitions []definition

// register adds a demo to the table. Each demo's file calls it from an init function.
func register(d definition) {
	d.Flags = slices.Concat(d.Flags, commonFlags)
	for _, s := range d.sections {
		d.Sections = append(d.Sections, s.id)
	}
	definitions = append(definitions, d)
	slices.SortStableFunc(definitions, func(a, b definition) int {
		return cmp.Compare(a.position, b.position)
	})
}

// Specs returns the demos in the order of the course.
func Specs() []Spec {
	specs := make([]Spec, len(definitions))
	for i, d := range definitions {
		specs[i] = d.Spec
	}
	return specs
}

// SpecOf finds a demo by its name, one of its commands or its function's name.
func SpecOf(word string) (Spec, bool) {
	d, ok := definitionOf(word)
	return d.Spec, ok
}

func definitionOf(word string) (definition, bool) {
	for _, d := range definitions {
		if d.Name == word || d.Function == word || slices.Contains(d.Commands, word) {
			return d, true
		}
	}
	return definition{}, false
}

// FlagOf finds a flag of the demo by its Name or its JSON name.
func (s Spec) FlagOf(word string) (Flag, bool) {
	for _, f := range s.Flags {
		if f.Name == word || f.JSON == word {
			return f, true
		}
	}
	return Flag{}, false
}
